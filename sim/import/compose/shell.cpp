#include "sim/import/compose/shell.hpp"

#include <algorithm>
#include <filesystem>
#include <span>
#include <utility>

#include "sim/common/util/strings.hpp"
#include "sim/import/compose/interpolation.hpp"
#include "sim/import/compose/shell_syntax.hpp"
#include "sim/import/compose/shell_words.hpp"
#include "sim/scenario/literals/text_file.hpp"

namespace kafkasim::sim::compose {
namespace {

using Statements = std::span<const ShellStatement>;

bool is_shell(std::string_view word) { return has_word("sh bash ash dash zsh", base_name(word)); }

bool is_assignment(std::string_view word) {
  const std::string_view rest = word.substr(name_length(word));
  return rest.size() < word.size() && (rest.starts_with('=') || rest.starts_with("+="));
}

Words words_from(const Words& words, std::size_t first) {
  return {words.begin() + static_cast<std::ptrdiff_t>(std::min(first, words.size())), words.end()};
}

// The index of the keyword that closes the first block in `statements`, or their number.
std::size_t end_of_block(Statements statements, std::string_view opening, std::string_view closing) {
  int depth = 0;
  for (std::size_t i = 0; i < statements.size(); ++i) {
    if (statements[i].words.empty()) continue;
    if (statements[i].words[0] == opening) ++depth;
    if (statements[i].words[0] == closing && --depth == 0) return i;
  }
  return statements.size();
}

class ShellTracer {
 public:
  explicit ShellTracer(const Container& container) : container_{container} {
    scope_.variables = trace_.exported = container.variables;
  }

  ShellTrace trace() {
    Words words = container_.entrypoint;
    words.append_range(container_.command);
    call(words, "");
    for (auto& [name, value] : trace_.exported) value = value_in(scope_.variables, name);
    return std::move(trace_);
  }

 private:
  static constexpr int kMaxCallDepth = 24;

  // Charges work against the limit. Returns false if a limit is exceeded.
  bool spend(std::size_t bytes) {
    budget_ -= static_cast<std::int64_t>(bytes) + 40;
    trace_.truncated = trace_.truncated || budget_ < 0 || depth_ > kMaxCallDepth;
    return !trace_.truncated;
  }

  void run_script(std::string_view script) {
    if (!spend(script.size())) return;
    trace_.text += script;
    run(parse_shell(script));
  }

  void run(Statements statements) {
    ++depth_;
    const int outer_branches = std::exchange(branches_, 0);
    const bool was_conditional = conditional_;
    for (std::size_t i = 0; i < statements.size() && spend(0); ++i) {
      const Words& words = statements[i].words;
      if (words.empty()) continue;
      const Statements rest = statements.subspan(i + 1);
      if (words[0] == "for" || (words.size() > 1 && words.back() == "()")) {
        const bool is_loop = words[0] == "for";
        const Statements body = rest.first(is_loop ? end_of_block(rest, "do", "done") : end_of_block(rest, "{", "}"));
        if (is_loop)
          run_loop(words, body);
        else
          functions_[words[words.size() - 2]].assign_range(body);
        i += body.size();
      } else if (has_word("if case fi esac", words[0])) {
        branches_ = std::max(branches_ + (has_word("if case", words[0]) ? 1 : -1), 0);
        conditional_ = was_conditional || branches_ > 0;
      } else if (!has_word("then elif else while until do done { } !", words[0])) {
        run_statement(statements[i]);
      }
    }
    branches_ = outer_branches;
    conditional_ = was_conditional;
    --depth_;
  }

  void run_loop(const Words& header, Statements body) {
    if (header.size() < 3) return run(body);  // the counter of an arithmetic loop stays unknown
    for (const std::string& value : expand(words_from(header, 3))) {
      if (!spend(0)) return;
      scope_.variables[header[1]] = value;
      run(body);
    }
  }

  Words expand(const Words& written, bool splits = true) {
    Words words;
    for (const std::string& word : written)
      for (std::string& part : expand_word(word, scope_, splits))
        if (spend(part.size())) words.push_back(std::move(part));
    for (const std::string& script : std::exchange(scope_.substitutions, {})) run_script(script);
    return words;
  }

  std::string expand_text(const std::string& word) { return joined(expand({word}, false), " "); }

  void assign(const std::string& word) {
    const std::string name = word.substr(0, name_length(word)), written = word.substr(word.find('=') + 1);
    const bool appends = word[name.size()] == '+';
    if (written.starts_with('(')) {
      Words items = appends ? scope_.arrays[name] : Words{};
      for (const ShellStatement& line : parse_shell(written))
        for (std::string& item : expand(line.words)) items.push_back(std::move(item));
      scope_.arrays[name] = std::move(items);
      return;
    }
    const std::string before = value_in(scope_.variables, name);
    const std::string value = (appends ? before : "") + expand_text(written);
    const bool depends_on_branch = branches_ > 0 && !before.empty() && before != value;
    scope_.variables[name] = depends_on_branch || !spend(value.size()) ? std::string{kUnknownText} : value;
  }

  // `read` gives known values only for a here-string. The last variable gets the rest of the text.
  void read_input(const Words& words, const std::string& input_word, const std::string& separators) {
    std::string rest = input_word.empty() ? std::string{kUnknownText} : expand_text(input_word);
    const bool is_known = is_determined(rest);
    for (std::size_t i = 1; i < words.size(); ++i) {
      if (words[i].starts_with('-')) continue;
      if (words[i - 1].starts_with('-') && words[i - 1].ends_with('a'))
        scope_.arrays[words[i]] = list_items(rest, separators);
      const std::size_t end =
          std::min(i + 1 < words.size() ? rest.find_first_of(separators) : rest.size(), rest.size());
      scope_.variables[words[i]] = is_known ? rest.substr(0, end) : std::string{kUnknownText};
      rest.erase(0, end + 1);
    }
  }

  void run_statement(const ShellStatement& statement) {
    std::size_t first = 0;
    for (; first < statement.words.size() && is_assignment(statement.words[first]); ++first)
      assign(statement.words[first]);
    const Words written = words_from(statement.words, first);
    if (written.empty()) return;
    if (has_word("export local readonly declare unset", written[0])) {
      for (const std::string& word : words_from(written, 1)) {
        const std::string name = word.substr(0, name_length(word));
        if (is_assignment(word)) assign(word);
        if (written[0] == "export") trace_.exported[name];
        if (written[0] == "unset") trace_.exported.erase(name);
        if (written[0] == "unset") scope_.variables.erase(name);
      }
      return;
    }
    const Words words = expand(written);
    if (words.empty() || !spend(statement.document.size())) return;
    if (words[0] == "read") {
      const std::string separators = value_in(scope_.variables, "IFS");
      read_input(words, statement.input_word, separators.empty() ? " " : separators);
      if (first > 0) scope_.variables.erase("IFS");
    } else if (words[0] == "shift") {
      set_arguments(words_from(scope_.arrays["@"], words.size() > 1 ? std::size_t(parse_count(words[1])) : 1));
    } else if (!statement.output.empty() && !conditional_ &&
               (words[0] == "echo" || (words[0] == "cat" && !statement.document.empty()))) {
      write_file(statement, words);
    } else {
      Words with_output = words;
      if (statement.output.contains(".properties")) with_output.push_back(">" + expand_text(statement.output));
      call(with_output, statement.document);
    }
  }

  void write_file(const ShellStatement& statement, const Words& words) {
    const std::string name = base_name(expand_text(statement.output));
    WrittenFile& file = trace_.files[name];
    if (!statement.appends) file = {"", true};
    if (words[0] == "cat") {
      file.text += interpolate(statement.document, scope_.variables);
      return;
    }
    const bool has_option = words.size() > 1 && words[1].starts_with('-');
    std::string line = joined(words_from(words, has_option ? 2 : 1), " ");
    if (has_option) line = with_all_replaced(line, "\\n", "\n");
    file.text += line + "\n";
  }

  void set_arguments(Words arguments) {
    for (std::size_t i = 0; i < std::max(arguments.size(), scope_.arrays["@"].size()); ++i)
      if (i < arguments.size())
        scope_.variables[std::to_string(i + 1)] = arguments[i];
      else
        scope_.variables.erase(std::to_string(i + 1));
    scope_.arrays["@"] = std::move(arguments);
  }

  void run_with_arguments(const std::vector<ShellStatement>& statements, Words arguments) {
    const Words outer = scope_.arrays["@"];
    set_arguments(std::move(arguments));
    run(statements);
    set_arguments(outer);
  }

  // Returns false if the container has no text for the script.
  bool run_file(const Words& words, bool is_script) {
    const auto mounted = find_mounted(container_, words[0]);
    const bool has_text = mounted && mounted->text && !mounted->text->contains({"\0", 1});
    if (has_text && trace_.read_scripts.insert(mounted->source).second) trace_.text += *mounted->text;
    if (has_text && spend(mounted->text->size())) run_with_arguments(parse_shell(*mounted->text), words_from(words, 1));
    // The user's own script can have the name of a tool, but it then has none of the tool's options.
    const bool is_tool =
        base_name(words[0]).starts_with("kafka-") &&
        has_any_part(joined(words, " "), "--bootstrap-server --zookeeper --broker-list --create --topic");
    if (!has_text && !is_tool && (is_script || mounted || words[0].ends_with(".sh")))
      trace_.unread_scripts.insert(words[0]);
    return has_text;
  }

  void call(Words words, const std::string& document) {
    if (const auto start = std::ranges::find_if(words,
                                                [](const std::string& word) {
                                                  return !has_word("exec sudo nohup time env", word) &&
                                                         !is_assignment(word);
                                                });
        start != words.begin())
      words.erase(words.begin(), start);
    if (words.empty()) return;
    if (const auto function = functions_.find(words[0]); function != functions_.end())
      return run_with_arguments(std::vector{function->second}, words_from(words, 1));  // it may redefine itself
    if (words[0] == "eval") return run_script(joined(words_from(words, 1), " "));
    // A shell can also be an argument of a program such as `docker exec` or `timeout`.
    const auto shell = std::ranges::find_if(words, is_shell);
    bool is_script = words[0] == "." || words[0] == "source";
    if (is_script) words.erase(words.begin());
    if (!is_script && shell != words.end() && !has_word("echo printf apk apt-get which", words[0])) {
      bool is_inline = false;
      auto operand = shell + 1;
      for (; operand != words.end() && (operand->starts_with('-') || *operand == "pipefail"); ++operand)
        is_inline = is_inline || (!operand->starts_with("--") && operand->contains("c"));
      if (operand == words.end() || is_inline) return run_script(operand == words.end() ? document : *operand);
      words.erase(words.begin(), operand);
      is_script = true;
    }
    if (!words.empty() && !run_file(words, is_script)) trace_.calls.push_back({std::move(words), conditional_});
  }

  const Container& container_;
  ShellTrace trace_;
  ShellScope scope_;
  std::map<std::string, std::vector<ShellStatement>> functions_;
  std::int64_t budget_ = 4'000'000;
  int depth_ = 0;
  int branches_ = 0;  // the open conditions in the current block
  bool conditional_ = false;
};

}  // namespace

ShellTrace trace_container(const Container& container) { return ShellTracer{container}.trace(); }

std::optional<ContainerMount> find_mounted(const Container& container, std::string path) {
  if (path.starts_with("./")) path.erase(0, 2);
  if (path.starts_with(std::string{kUnknownText} + "/")) path.erase(0, 2);
  const bool is_relative = !path.starts_with('/');
  std::optional<ContainerMount> best;
  for (const ContainerMount& mount : container.mounts) {
    const std::string folder = mount.target.ends_with('/') ? mount.target : mount.target + "/";
    const bool is_file = mount.target == path || (is_relative && mount.target.ends_with("/" + path));
    if (!is_file && (mount.source.empty() || !(is_relative || path.starts_with(folder)))) continue;
    ContainerMount file = mount;
    if (!is_file) file.source += "/" + path.substr(is_relative ? 0 : folder.size());
    std::error_code error;
    if (!file.text && std::filesystem::is_regular_file(file.source, error))
      file.text = read_text_file(file.source, TextEncoding::latin1).text;
    // A folder that exists does not provide a file that it lacks.
    if (!file.text &&
        (is_file ? !base_name(path).contains(".") : is_relative || std::filesystem::is_directory(mount.source, error)))
      continue;
    if (!best || file.target.size() > best->target.size()) best = std::move(file);
  }
  return best;
}

}  // namespace kafkasim::sim::compose
