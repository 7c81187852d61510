#include "sim/import/kubernetes/helm_commands.hpp"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <optional>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/import/compose/shell.hpp"
#include "sim/import/kubernetes/resources.hpp"

namespace kafkasim::sim::kubernetes {
namespace {

constexpr std::string_view kHelmOptionsWithValue =
    "--set* -f --values --version --repo -n --namespace --timeout --kube-* --kubeconfig --description -o --output "
    "--username --password --post-renderer* --name-template --history-max --*-file -l --labels -s --show-only "
    "--name";
constexpr int kHighestHelmIndex = 999;

Node empty_helm_value(Node::Kind kind) {
  Node node;
  node.kind = kind;
  return node;
}

// Reads Helm's "a.b[0].c=1,d={x,y}". A backslash escapes the next character.
class HelmSetReader {
 public:
  HelmSetReader(std::string_view text, const std::string& path) : rest_{text}, path_{path} {}

  /// With `takes_rest`, the value is the whole text after the first '='.
  void read_into(Node& values, bool takes_rest) {
    while (!rest_.empty()) {
      Node& target = take_path(values);
      target = takes_rest ? value_node(take_until("")) : take_value();
      take(',');
    }
  }

 private:
  [[noreturn]] void refuse() const {
    throw OutputError{printable_line(path_) + ": a value of --set is malformed; write KEY=VALUE, and \\, for a comma"};
  }

  bool take(char wanted) {
    if (!rest_.starts_with(wanted)) return false;
    rest_.remove_prefix(1);
    return true;
  }

  std::string take_until(std::string_view ends) {
    std::string text;
    for (; !rest_.empty() && !ends.contains(rest_.front()); rest_.remove_prefix(1)) {
      if (!ends.empty() && rest_.size() > 1) take('\\');
      text += rest_.front();
    }
    return text;
  }

  Node& take_path(Node& values) {
    Node* node = &values;
    for (int depth = 0; depth < kMaxDepth; ++depth) {
      node = take('[') ? &take_item(*node) : &take_field(*node);
      if (take('=')) return *node;
      if (!take('.') && !rest_.starts_with('[')) break;
    }
    refuse();
  }

  Node& take_field(Node& map) {
    const std::string key = take_until(".[=,");
    if (key.empty()) refuse();
    if (!map.is_map()) map = empty_helm_value(Node::Kind::map);
    if (map.find(key) == nullptr) map.fields.push_back({key, {}, {}});
    return *map.find(key);
  }

  Node& take_item(Node& list) {
    const std::string digits = take_until("]");
    const auto index = static_cast<std::size_t>(parse_count(digits, kHighestHelmIndex));
    if (!take(']') || (index == 0 && digits != "0")) refuse();
    if (!list.is_list()) list = empty_helm_value(Node::Kind::list);
    list.items.resize(std::max(list.items.size(), index + 1));
    return list.items[index];
  }

  // The readers of values recognize an unknown part by the form of a placeholder.
  static Node value_node(const std::string& text) {
    Node node = empty_helm_value(text == "null" ? Node::Kind::nothing : Node::Kind::text);
    for (const char letter : node.is_text() ? text : "")
      node.text += letter == kUnknownText ? "${VARIABLE}" : std::string{letter};
    return node;
  }

  Node take_value() {
    if (!take('{')) return value_node(take_until(","));
    Node list = empty_helm_value(Node::Kind::list);
    for (; !take('}'); take(',')) {
      if (rest_.empty()) refuse();
      list.items.push_back(value_node(take_until(",}")));
    }
    return list;
  }

  std::string_view rest_;
  const std::string& path_;
};

void add_helm_option(const std::string& option, const std::string& value, HelmCommand& command) {
  const bool is_known = compose::is_determined(value);
  if (option == "--set" || option == "--set-string" || option == "--set-literal") {
    if (compose::is_determined(value.substr(0, value.find('='))))
      HelmSetReader{value, command.path}.read_into(command.sets, option == "--set-literal");
    else
      command.unread.push_back(option);
  } else if ((option == "-f" || option == "--values") && is_known) {
    for (const std::string& name : list_items(value))
      command.values_files.push_back((std::filesystem::path{command.path}.parent_path() / name).string());
  } else if (option == "--version" && is_known) {
    const std::string number = value.substr(std::min(value.find_first_of("0123456789"), value.size()));
    command.chart = parse_count(number.substr(0, number.find('.')));
  } else if (option == "--repo") {
    command.names_bitnami = command.names_bitnami || value.contains("bitnami");
  } else if (is_among(option, "--set* -f --values --version --post-renderer --reuse-values")) {
    command.unread.push_back(option);
  }
}

// `words` follow the name of the program. Returns the command if they install a chart named kafka.
std::optional<HelmCommand> read_helm_call(const compose::Words& words, const std::string& path) {
  HelmCommand command;
  command.path = path;
  command.sets.kind = Node::Kind::map;
  compose::Words operands;
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (!words[i].starts_with('-')) {
      operands.push_back(words[i]);
      continue;
    }
    const std::size_t equals = words[i].find('=');
    const std::string option = words[i].substr(0, equals);
    std::string value = equals == std::string::npos ? "" : words[i].substr(equals + 1);
    if (equals == std::string::npos && (is_among(option, kHelmOptionsWithValue) || option.ends_with("-file")) &&
        i + 1 < words.size())
      value = words[++i];
    add_helm_option(option, value, command);
  }
  if (operands.size() < 2 || !is_among(operands[0], "install upgrade template")) return std::nullopt;
  const std::string& chart = operands[std::min<std::size_t>(2, operands.size() - 1)];
  command.names_bitnami = command.names_bitnami || chart.contains("bitnami");
  if (operands.size() > 3) command.unread.emplace_back("further arguments");
  if (compose::base_name(chart) != "kafka") return std::nullopt;
  return command;
}

}  // namespace

std::vector<HelmCommand> helm_commands(const InputFile& file) {
  if (!file.text.contains("helm") || is_among(file.extension, ".yaml .yml .json .properties")) return {};
  Container script;
  script.command = {"sh", "-c", file.text};
  std::vector<HelmCommand> commands;
  for (const compose::ShellCall& call : compose::trace_container(script).calls) {
    const auto helm =
        std::ranges::find_if(call.words, [](const std::string& word) { return compose::base_name(word) == "helm"; });
    if (helm == call.words.end() || call.words.front() == "echo") continue;
    if (auto command = read_helm_call({std::next(helm), call.words.end()}, file.path))
      commands.push_back(std::move(*command));
  }
  return commands;
}

}  // namespace kafkasim::sim::kubernetes
