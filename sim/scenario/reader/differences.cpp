#include "sim/scenario/reader/differences.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/librdkafka_settings.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/schema/releases.hpp"
#include "sim/scenario/schema/setting_path.hpp"
#include "sim/scenario/schema/share_settings.hpp"
#include "sim/scenario/sections/section_readers.hpp"
#include "sim/scenario/yaml/private_values.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxDifferences = 5;
constexpr std::size_t kMaxValueLength = 40;  // a longer value is too long for a label

// Returns a text such as "1", "orders and invoices" or "1,2,3", or nullopt for a map or a value that is too long.
std::optional<std::string> node_text(const Node& node) {
  std::string text = node.text;
  if (node.is_list()) {
    for (const Node& item : node.items) {
      if (!item.is_text()) return std::nullopt;
      const bool has_words = item.text.contains(' ');
      text += (text.empty() ? "" : node.items.size() == 2 ? " and " : has_words ? ", " : ",") + item.text;
    }
    if (text.empty()) text = "none";
  }
  if (text.starts_with("org.apache.kafka.")) text.erase(0, text.rfind('.') + 1);  // omit the Java package
  if (node.is_map() || text.size() > kMaxValueLength) return std::nullopt;
  return text;
}

// Adds the dotted path of every value below `node` that is not a map.
void collect_paths(const Node& node, const std::string& path, std::vector<std::string>& paths) {
  if (!node.is_map()) {
    if (!std::ranges::contains(paths, path)) paths.push_back(path);
    return;
  }
  for (const Field& field : node.fields)
    collect_paths(field.value, path.empty() ? field.key : path + "." + field.key, paths);
}

// Finds the node at a dotted path. Keys may contain dots themselves. Timeline entries are addressed by their ids.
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

// The library of a client's map, which may be null.
ClientKind library_of(const Node* client) {
  const Node* library = client == nullptr ? nullptr : client->find("client");
  return library != nullptr && library->text == "librdkafka" ? ClientKind::librdkafka : ClientKind::java;
}

// The map of the client or topic that a path such as "producers.p.config.acks" belongs to.
const Node* owning_node(const Node& tree, std::string_view path) {
  return at_path(tree, path.substr(0, path.find('.', path.find('.') + 1)));
}

// The value that a librdkafka client gives to the setting at `path` under its other name, or null.
const Node* under_alias(const Node* client, std::string_view path) {
  const std::optional<SettingPath> parts = setting_path(path);
  const Node* config = library_of(client) == ClientKind::librdkafka ? client->find("config") : nullptr;
  if (config == nullptr || !parts) return nullptr;
  for (const Field& field : config->fields)
    if (canonical_name(field.key) == canonical_name(parts->setting)) return &field.value;
  return nullptr;
}

// Returns the value that applies if the file does not set `path`. The name of a client or topic in it may be `*`.
std::optional<std::string> default_value(const std::string& path, ClientKind kind, Release release) {
  if (path == "kafka") return release_name(release);
  for (const NamedRule& rule : named_rules())
    if (path == "rules." + std::string{rule.name}) return rules_of(release).*rule.member ? "true" : "false";
  const std::string_view section = std::string_view{path}.substr(0, path.find('.'));
  if (const std::optional<SettingPath> parts = setting_path(path)) {
    const KafkaSetting* setting =
        find_setting(kind == ClientKind::java ? parts->section : section_of(parts->section, kind), parts->setting);
    if (setting == nullptr || setting->fallback.empty()) return std::nullopt;
    if (kind == ClientKind::librdkafka && has_derived_default(setting->name)) return std::nullopt;
    if (is_newer_setting(release, setting->section, setting->name)) return std::nullopt;
    return std::string{setting_in(release, *setting).fallback};
  }
  if (path == "cluster.features.eligible.leader.replicas.version" && !rules_of(release).elr) return "0";
  if (path == "cluster.zookeeper") return std::to_string(kDefaultZooKeeperServers);
  if (path == "cluster.features.transaction.version")
    return std::to_string(broker_defaults(rules_of(release)).transaction_version);
  if (section == "cluster")
    for (const Option& option : option_table()) {
      std::string dotted{option.path};
      std::ranges::replace(dotted, '/', '.');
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

// A producer derives the defaults of acks and enable.idempotence from its other settings. Returns the value that it
// then uses, or nullopt for any other path.
std::optional<std::string> derived_default(const Scenario& scenario, std::string_view path) {
  const std::optional<SettingPath> parts = setting_path(path);
  if (!parts || (parts->top != "producers" && parts->top != "pipelines")) return std::nullopt;
  for (const ProducerSpec& producer : scenario.producers) {
    if (without_instance(producer.name) != parts->name) continue;
    if (parts->setting == "enable.idempotence") return producer.config.enable_idempotence ? "true" : "false";
    if (parts->setting == "acks" && producer.config.acks == Acks::all) return "all";
  }
  return std::nullopt;
}

// Members inherit the keys of their group, so this maps "consumers.g.members.2.process" to "consumers.g.process".
std::string group_level_path(std::string path) {
  const std::size_t members = path.find(".members.");
  if (!path.starts_with("consumers.") || members == std::string::npos) return path;
  const std::size_t end = path.find('.', members + 9);
  return end == std::string::npos ? path : path.erase(members, end - members);
}

// Shortens "producers.p.config.acks" to "acks", and "timeline.kill.for" to "kill.for".
std::string short_path(const std::string& path) {
  // A key of a single member becomes "g/2 process".
  const std::size_t members = path.find(".members.");
  if (path.starts_with("consumers.") && members != std::string::npos) {
    const std::string rest = path.substr(members + 9);
    const std::size_t dot = rest.find('.');
    if (dot != std::string::npos)
      return path.substr(10, members - 10) + "/" + rest.substr(0, dot) + " " + short_path("." + rest.substr(dot + 1));
  }
  if (const std::optional<SettingPath> parts = setting_path(path)) return std::string{parts->setting};
  if (path.starts_with("timeline.")) return path.substr(9);
  std::string_view longest;  // keys may contain dots
  for (const Option& option : option_table())
    if (const std::string_view key = option.key();
        key.size() > longest.size() && path.ends_with("." + std::string{key}))
      longest = key;
  // The user chooses the keys of these maps, so such a key means nothing alone.
  for (const char* map : {"racks.", "partition.", "fail.offsets."})
    if (const std::size_t at = ("." + path).rfind("." + std::string{map}); longest.empty() && at != std::string::npos)
      if (!path.contains("config.")) return path.substr(at);
  return longest.empty() ? path.substr(path.rfind('.') + 1) : std::string{longest};
}

// Removes Kafka's Java packages from class names, which gives "RangeAssignor, CooperativeStickyAssignor".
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

// Kafka uses Long.MAX_VALUE for "no limit".
std::string display_value(const std::string& name, const std::string& value) {
  if (value != "9223372036854775807") return without_packages(value);
  return name.starts_with("flush.") ? "never" : "no limit";
}

// Has a column for each variant or client, and a row for each key whose values differ.
class DifferenceTable {
 public:
  /// If `brief` is true, a value that most columns share is shown only once.
  DifferenceTable(std::size_t count, bool brief) : count_{count}, brief_{brief} {}

  void row(const std::string& path, const std::vector<std::optional<std::string>>& values) {
    const bool equal = std::ranges::all_of(values, [&](const auto& value) { return value == values.front(); });
    if (equal || is_unmodelled_key(path) || rows_.size() == kMaxDifferences) return;
    std::string name = short_path(path);
    // Two clients may differ in the same setting.
    if (std::ranges::any_of(rows_, [&](const Row& other) { return other.name == name; })) name = path;
    rows_.push_back({name, values});
  }

  std::string text(std::size_t column) const {
    const std::size_t baseline = baseline_column();
    std::vector<std::string> settings, absent;
    for (const Row& row : rows_) {
      const std::optional<std::string>& value = row.values[column];
      if (baseline != kNone && column != baseline && value == row.values[baseline]) continue;
      if (!brief_ && value.value_or("null") == "null") continue;  // a client lists only the keys that it has
      if (!value)
        absent.push_back(row.name);
      else if (!value->empty())
        settings.push_back(row.name + "=" + display_value(row.name, *value));
    }
    const std::string text = joined(settings, ", ");
    // An absent key is worth a mention only if nothing else tells the column from the others.
    if (absent.empty() || (!text.empty() && (baseline == kNone || baseline == column))) return text;
    return text + (text.empty() ? "" : ", ") + "without " + joined(absent, " or ");
  }

 private:
  struct Row {
    std::string name;
    std::vector<std::optional<std::string>> values;  // absent if the key is not set, and empty if it is too long
  };
  static constexpr std::size_t kNone = SIZE_MAX;

  // With at least three columns and rows, the baseline is the first column that has the majority value in every row.
  // The other columns then list only their differences from the baseline.
  std::size_t baseline_column() const {
    if (!brief_ || count_ < 3 || rows_.size() < 3) return kNone;
    for (std::size_t column = 0; column < count_; ++column)
      if (std::ranges::all_of(rows_, [&](const Row& row) {
            return std::ranges::count(row.values, row.values[column]) * 2 > std::ssize(row.values);
          }))
        return column;
    return kNone;
  }

  std::size_t count_;
  bool brief_;
  std::vector<Row> rows_;
};

// Whether `path` is a setting that this group's kind of consumer does not have, so that no default applies.
bool is_foreign_setting(const Node* group, std::string_view path) {
  const std::optional<SettingPath> parts = setting_path(path);
  if (group == nullptr || !parts) return false;
  const Node* share = group->find("share");
  const std::string_view name = parts->setting;
  return share != nullptr && read_boolean(share->text).value_or(false) ? is_refused_by_share_consumers(name)
                                                                       : name.starts_with("share.");
}

void describe_variants(std::vector<Scenario>& scenarios, const std::vector<Node>& trees,
                       const std::vector<const Field*>& variants) {
  std::vector<std::string> paths;
  for (const Field* variant : variants)
    if (variant != nullptr) collect_paths(variant->value, "", paths);
  DifferenceTable table{scenarios.size(), true};
  for (const std::string& path : paths) {
    std::vector<std::optional<std::string>> values;
    for (std::size_t i = 0; i < trees.size(); ++i) {
      const Node& tree = trees[i];
      const Node* node = at_path(tree, path);
      if (node == nullptr) node = at_path(tree, group_level_path(path));
      if (node == nullptr) node = under_alias(owning_node(tree, path), path);
      if (node != nullptr)
        values.emplace_back(node_text(*node).value_or(""));
      else if (is_excluded_by_protocol(tree, path) || is_foreign_setting(owning_node(tree, path), path) ||
               (scenarios[i].cluster.zookeeper > 0 && (path == "cluster.controllers" || path == "cluster.combined")))
        values.emplace_back();
      else if (path == "cluster.zookeeper" && scenarios[i].cluster.zookeeper == 0)
        values.emplace_back("none");
      else if (const std::optional<std::string> derived = derived_default(scenarios[i], path))
        values.push_back(derived);
      else
        values.push_back(
            default_value(group_level_path(path), library_of(owning_node(tree, path)), scenarios[i].release));
    }
    table.row(path, values);
  }
  // The release has a default mode, so variants can differ in the mode without naming it.
  const auto in_kraft_mode = [](const Scenario& scenario) { return scenario.cluster.zookeeper == 0; };
  const bool names_mode = std::ranges::any_of(scenarios, in_kraft_mode) &&
                          !std::ranges::all_of(scenarios, in_kraft_mode) &&
                          !std::ranges::contains(paths, "cluster.zookeeper");
  for (std::size_t i = 0; i < scenarios.size(); ++i) {
    std::string text = table.text(i);
    if (names_mode && !text.empty()) text += ", ";
    if (names_mode) text += in_kraft_mode(scenarios[i]) ? "KRaft mode" : "ZooKeeper mode";
    if (!text.empty()) scenarios[i].traits.push_back({scenarios[i].variant, std::move(text)});
  }
}

// Describes the differences between the clients of `section`, which is "producers" or "consumers".
void describe_clients(Scenario& scenario, const Node& tree, const std::string& section) {
  const Node* clients = tree.find(section);
  if (clients == nullptr || clients->fields.size() < 2) return;
  std::vector<std::string> paths;
  for (const Field& client : clients->fields) collect_paths(client.value, "", paths);
  DifferenceTable table{clients->fields.size(), false};
  for (const std::string& path : paths) {
    std::vector<std::optional<std::string>> values;
    for (const Field& client : clients->fields) {
      const Node* node = at_path(client.value, path);
      if (node == nullptr) node = under_alias(&client.value, path);
      if (node != nullptr)
        values.push_back(node_text(*node));
      else if (const auto derived = derived_default(scenario, section + "." + client.key + "." + path))
        values.push_back(derived);
      else
        values.push_back(goes_with(client.value, path) && !is_foreign_setting(&client.value, path)
                             ? default_value(section + ".*." + path, library_of(&client.value), scenario.release)
                             : std::nullopt);
    }
    table.row(path, values);
  }
  for (std::size_t i = 0; i < clients->fields.size(); ++i)
    if (!table.text(i).empty()) scenario.traits.push_back({clients->fields[i].key, table.text(i)});
}

}  // namespace

bool is_excluded_by_protocol(const Node& tree, const std::string& path) {
  const std::optional<SettingPath> parts = setting_path(path);
  if (!parts) return false;
  const std::string_view name = parts->setting;
  if (name != "partition.assignment.strategy" && name != "session.timeout.ms" && name != "heartbeat.interval.ms")
    return false;
  const Node* protocol = at_path(tree, std::string{parts->owner} + ".config.group.protocol");
  return protocol != nullptr && protocol->text == "consumer";
}

void describe_differences(std::vector<Scenario>& scenarios, const std::vector<Node>& trees,
                          const std::vector<const Field*>& variants) {
  if (scenarios.size() > 1) describe_variants(scenarios, trees, variants);
  for (std::size_t i = 0; i < scenarios.size(); ++i) {
    describe_clients(scenarios[i], trees[i], "producers");
    describe_clients(scenarios[i], trees[i], "consumers");
  }
}

}  // namespace kafkasim::sim
