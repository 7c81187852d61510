#include "sim/scenario/reader/traits.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>

#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/sections/parts.hpp"
#include "sim/scenario/yaml/private_values.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMostTraits = 5;
constexpr std::size_t kLongest = 40;  // a longer value is no word for a difference

// "1", "[orders, invoices]"; none: a map, or too long.
std::optional<std::string> value_text(const Node& node) {
  std::string text = node.text;
  if (node.is_list()) {
    for (const Node& item : node.items) {
      if (!item.is_text()) return std::nullopt;
      text += (text.empty() ? "[" : ", ") + item.text;
    }
    text += text.empty() ? "[]" : "]";
  }
  if (text.starts_with("org.apache.kafka.")) text.erase(0, text.rfind('.') + 1);  // a class: its own name will do
  if (node.is_map() || text.size() > kLongest) return std::nullopt;
  return text;
}

// Dotted paths of all single values below a node.
void collect(const Node& node, const std::string& path, std::vector<std::string>& paths) {
  if (!node.is_map()) {
    if (std::find(paths.begin(), paths.end(), path) == paths.end()) paths.push_back(path);
    return;
  }
  for (const Field& field : node.fields) collect(field.value, path.empty() ? field.key : path + "." + field.key, paths);
}

// Keys hold dots; entries of the timeline go by their ids.
const Node* at_path(const Node& node, std::string_view path) {
  if (path.empty()) return &node;
  const auto below = [&](std::string_view key, const Node& child) -> const Node* {
    if (!path.starts_with(key) || (path.size() > key.size() && path[key.size()] != '.')) return nullptr;
    return at_path(child, path.substr(std::min(path.size(), key.size() + 1)));
  };
  for (const Field& field : node.fields)
    if (const Node* found = below(field.key, field.value)) return found;
  for (const Node& item : node.items)
    if (const Node* id = item.find("id"); id != nullptr && !id->text.empty())
      if (const Node* found = below(id->text, item)) return found;
  return nullptr;
}

// What holds where the file says nothing. The path names a client or a topic, or has a `*` for it.
std::optional<std::string> fallback(const std::string& path) {
  const std::string_view section = std::string_view{path}.substr(0, path.find('.'));
  if (const std::size_t at = path.find("config."); at != std::string::npos) {
    const bool of_producer = section == "producers" || path.find(".producer.config.") != std::string::npos;
    const Section whose = of_producer                                        ? Section::producer
                          : section == "consumers" || section == "pipelines" ? Section::consumer
                          : section == "topics"                              ? Section::topic
                                                                             : Section::broker;
    const KafkaSetting* setting = find_setting(whose, std::string_view{path}.substr(at + 7));
    if (setting == nullptr || setting->fallback.empty()) return std::nullopt;
    return std::string{setting->fallback};
  }
  if (section == "cluster")
    for (const Option& option : option_table()) {
      std::string dotted{option.path};
      std::replace(dotted.begin(), dotted.end(), '/', '.');
      if (dotted == path && !option.fallback.empty()) return std::string{option.fallback};
    }
  if (section != "producers" && section != "consumers" && section != "pipelines" && section != "topics")
    return std::nullopt;
  const std::size_t key = path.find('.', section.size() + 1);
  if (key == std::string::npos) return std::nullopt;
  const Option* option = find_option(std::string{section} + "/*/" + path.substr(key + 1));
  if (option == nullptr || option->fallback.empty()) return std::nullopt;
  return std::string{option->fallback};
}

// What a group says holds for its members: "consumers.g.members.2.process" is "consumers.g.process".
std::string of_the_group(std::string path) {
  const std::size_t members = path.find(".members.");
  if (!path.starts_with("consumers.") || members == std::string::npos) return path;
  const std::size_t end = path.find('.', members + 9);
  return end == std::string::npos ? path : path.erase(members, end - members);
}

// "acks" of "producers.p.config.acks", "kill.for" of "timeline.kill.for".
std::string short_name(const std::string& path) {
  // Of one member alone: "g/2 process".
  const std::size_t members = path.find(".members.");
  if (path.starts_with("consumers.") && members != std::string::npos) {
    const std::string rest = path.substr(members + 9);
    const std::size_t dot = rest.find('.');
    if (dot != std::string::npos)
      return path.substr(10, members - 10) + "/" + rest.substr(0, dot) + " " + short_name("." + rest.substr(dot + 1));
  }
  if (const std::size_t at = path.find("config."); at != std::string::npos) return path.substr(at + 7);
  if (path.starts_with("timeline.")) return path.substr(9);
  std::string_view longest;  // keys hold dots
  for (const Option& option : option_table())
    if (const std::string_view key = option.key();
        key.size() > longest.size() && path.ends_with("." + std::string{key}))
      longest = key;
  return longest.empty() ? path.substr(path.rfind('.') + 1) : std::string{longest};
}

// "RangeAssignor, CooperativeStickyAssignor": classes without the packages that Kafka has them in.
std::string without_packages(const std::string& value) {
  constexpr std::string_view kPackage = "org.apache.kafka.";
  std::string text;
  for (std::size_t at = 0; at < value.size();) {
    if (value.compare(at, kPackage.size(), kPackage) == 0) {
      const std::size_t end = std::min(value.find_first_of(", ]", at), value.size());
      at = value.rfind('.', end) + 1;
      continue;
    }
    text += value[at++];
  }
  return text;
}

// Kafka's greatest number stands for none.
std::string people_value(const std::string& name, const std::string& value) {
  if (value != "9223372036854775807") return without_packages(value);
  return name.starts_with("flush.") ? "never" : "no limit";
}

// One column of values for each of those that are compared; what all have alike is left out.
class Table {
 public:
  /// `brief`: what most have alike is said once.
  Table(std::size_t count, bool brief) : count_{count}, brief_{brief} {}

  void row(const std::string& path, const std::vector<std::optional<std::string>>& values) {
    const bool equal =
        std::all_of(values.begin(), values.end(), [&](const auto& one) { return one == values.front(); });
    if (equal || names_unmodelled(path) || rows_.size() == kMostTraits) return;
    std::string name = short_name(path);
    // Two clients may differ in the same setting.
    if (std::any_of(rows_.begin(), rows_.end(), [&](const Row& other) { return other.name == name; })) name = path;
    rows_.push_back({name, values});
  }

  std::string text(std::size_t column) const {
    const std::size_t usual = usual_column();
    std::string text;
    for (const Row& row : rows_) {
      const std::optional<std::string>& value = row.values[column];
      if (usual != kNone && column != usual && value == row.values[usual]) continue;
      if (!brief_ && value.value_or("null") == "null") continue;  // a client is told by what it has
      text += (text.empty() ? "" : ", ") + row.name + (value ? "=" + people_value(row.name, *value) : " not set");
    }
    return text;
  }

 private:
  struct Row {
    std::string name;
    std::vector<std::optional<std::string>> values;
  };
  static constexpr std::size_t kNone = SIZE_MAX;

  // Of many that differ in many settings the first that has only usual values stands for them: the others need only say
  // what is special.
  std::size_t usual_column() const {
    if (!brief_ || count_ < 3 || rows_.size() < 3) return kNone;
    for (std::size_t column = 0; column < count_; ++column)
      if (std::all_of(rows_.begin(), rows_.end(), [&](const Row& row) {
            return std::count(row.values.begin(), row.values.end(), row.values[column]) * 2 > std::ssize(row.values);
          }))
        return column;
    return kNone;
  }

  std::size_t count_;
  bool brief_;
  std::vector<Row> rows_;
};

void of_variants(std::vector<Scenario>& scenarios, const std::vector<Node>& trees,
                 const std::vector<const Field*>& variants) {
  std::vector<std::string> paths;
  for (const Field* variant : variants)
    if (variant != nullptr) collect(variant->value, "", paths);
  Table table{scenarios.size(), true};
  for (const std::string& path : paths) {
    std::vector<std::optional<std::string>> values;
    for (const Node& tree : trees) {
      const Node* node = at_path(tree, path);
      if (node == nullptr) node = at_path(tree, of_the_group(path));
      values.push_back(node == nullptr ? fallback(of_the_group(path)) : value_text(*node));
    }
    table.row(path, values);
  }
  for (std::size_t i = 0; i < scenarios.size(); ++i)
    if (!table.text(i).empty()) scenarios[i].traits.push_back({scenarios[i].variant, table.text(i)});
}

// Several producers, or several groups.
void of_clients(Scenario& scenario, const Node& tree, const std::string& section) {
  const Node* all = tree.find(section);
  if (all == nullptr || all->fields.size() < 2) return;
  std::vector<std::string> paths;
  for (const Field& client : all->fields) collect(client.value, "", paths);
  Table table{all->fields.size(), false};
  for (const std::string& path : paths) {
    std::vector<std::optional<std::string>> values;
    for (const Field& client : all->fields) {
      const Node* node = at_path(client.value, path);
      if (node != nullptr)
        values.push_back(value_text(*node));
      else
        values.push_back(goes_with(client.value, path) ? fallback(section + ".*." + path) : std::nullopt);
    }
    table.row(path, values);
  }
  for (std::size_t i = 0; i < all->fields.size(); ++i)
    if (!table.text(i).empty()) scenario.traits.push_back({all->fields[i].key, table.text(i)});
}

}  // namespace

void find_traits(std::vector<Scenario>& scenarios, const std::vector<Node>& trees,
                 const std::vector<const Field*>& variants) {
  if (scenarios.size() > 1) of_variants(scenarios, trees, variants);
  for (std::size_t i = 0; i < scenarios.size(); ++i) {
    of_clients(scenarios[i], trees[i], "producers");
    of_clients(scenarios[i], trees[i], "consumers");
  }
}

}  // namespace kafkasim::sim
