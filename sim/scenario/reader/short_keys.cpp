#include "sim/scenario/reader/short_keys.hpp"

#include <algorithm>
#include <cstddef>
#include <string_view>

#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/option_table.hpp"

namespace kafkasim::sim {
namespace {

struct KeyMeaning {
  std::string_view section;
  std::string path;
  bool is_written = false;
};

bool begins_with_key(std::string_view path, std::string_view key) {
  return path.starts_with(key) && (path.size() == key.size() || path[key.size()] == '.');
}

// The option below `pattern` with which the path begins, or null.
const Option* first_option(std::string_view pattern, std::string_view path) {
  for (const Option* option : options_below(pattern))
    if (option->modelled && begins_with_key(path, option->key())) return option;
  return nullptr;
}

bool is_setting_of(std::string_view section, std::string_view name) {
  if (section == "cluster" || section == "topics")
    return is_modelled(section == "cluster" ? Section::broker : Section::topic, name);
  return (section != "consumers" &&
          (is_modelled(Section::producer, name) || is_modelled(Section::librdkafka_producer, name))) ||
         (section != "producers" && (is_modelled(Section::consumer, name) || is_modelled(Section::group, name) ||
                                     is_modelled(Section::librdkafka_consumer, name)));
}

// A pipeline has the settings of a producer and of a consumer.
bool is_kafka_setting_name(std::string_view name) {
  return is_setting_of("pipelines", name) || is_setting_of("topics", name) || is_setting_of("cluster", name);
}

// `owner` is the cluster, a topic or a client at `path`. It is null for a cluster that the scenario does not describe.
void add_meaning(std::string_view section, const std::string& path, const Node* owner, const std::string& key,
                 std::vector<KeyMeaning>& meanings) {
  const std::string pattern = section == "cluster" ? "cluster" : std::string{section} + "/*";
  const Option* option = first_option(pattern, key);
  // A setting can begin like a key: `partition.assignment.strategy`.
  const bool is_option = option != nullptr && option->key() == key;
  if (is_setting_of(section, key) && !is_option) {
    const Node* config = owner == nullptr ? nullptr : owner->find("config");
    meanings.push_back({section, path + ".config." + key, config != nullptr && config->find(key) != nullptr});
  } else if (option != nullptr && option->kind != ValueKind::config && (is_option || !is_kafka_setting_name(key))) {
    meanings.push_back({section, path + "." + key, owner != nullptr && owner->find(option->key()) != nullptr});
  }
}

std::vector<KeyMeaning> meanings_of(const Node& root, const std::string& key) {
  std::vector<KeyMeaning> meanings;
  if (first_option("", key) != nullptr) return meanings;
  for (const std::string_view section : {"producers", "consumers", "pipelines", "topics"}) {
    const Node* owners = root.find(section);
    for (std::size_t i = 0; owners != nullptr && i < owners->fields.size(); ++i) {
      const Field& owner = owners->fields[i];
      const std::string path = std::string{section} + "." + owner.key;
      add_meaning(section, path, &owner.value, key, meanings);
      if (key.starts_with(owner.key + "."))
        add_meaning(section, path, &owner.value, key.substr(owner.key.size() + 1), meanings);
    }
  }
  add_meaning("cluster", "cluster", root.find("cluster"), key, meanings);
  if (const Node* timeline = root.find("timeline"))
    for (const Node& entry : timeline->items)
      if (const Node* id = entry.find("id"); id != nullptr && key.starts_with(id->text + "."))
        meanings.push_back({"timeline", "timeline." + key});
  return meanings;
}

bool has_one_topic(const Node& root) {
  const Node* topics = root.find("topics");
  if (topics == nullptr || topics->fields.size() != 1 || topics->fields.front().key.starts_with("__")) return false;
  const Node* timeline = root.find("timeline");
  const auto creates_topic = [](const Node& entry) { return entry.find("create_topic") != nullptr; };
  return timeline == nullptr || std::ranges::none_of(timeline->items, creates_topic);
}

// A setting of topics can have a default with the same name in the cluster. Both then give the topics the value, unless
// one of several topics has its own. Returns null if the meanings differ in more than that.
const KeyMeaning* meaning_for_all_topics(const Node& root, const std::vector<KeyMeaning>& meanings) {
  if (meanings.size() < 2 || !meanings.back().path.starts_with("cluster.config.")) return nullptr;
  const auto of_topic = [](const KeyMeaning& meaning) { return meaning.section == "topics"; };
  if (!std::all_of(meanings.begin(), meanings.end() - 1, of_topic)) return nullptr;
  if (has_one_topic(root)) return &meanings.front();
  const auto is_written = [](const KeyMeaning& meaning) { return meaning.is_written; };
  return std::none_of(meanings.begin(), meanings.end() - 1, is_written) ? &meanings.back() : nullptr;
}

}  // namespace

std::vector<std::string> paths_of_key(const Node& root, const std::string& key) {
  std::vector<KeyMeaning> meanings = meanings_of(root, key);
  std::string_view writing_section;
  bool has_several = false;
  for (const KeyMeaning& meaning : meanings) {
    if (!meaning.is_written) continue;
    has_several = has_several || (!writing_section.empty() && writing_section != meaning.section);
    writing_section = meaning.section;
  }
  if (!writing_section.empty() && !has_several)
    std::erase_if(meanings, [&](const KeyMeaning& meaning) { return meaning.section != writing_section; });
  if (const KeyMeaning* only = meaning_for_all_topics(root, meanings)) return {only->path};
  std::vector<std::string> paths;
  for (const KeyMeaning& meaning : meanings) paths.push_back(meaning.path);
  if (paths.empty()) paths.push_back(key);
  return paths;
}

std::string full_path(const Node& root, const std::string& key) {
  const std::vector<std::string> paths = paths_of_key(root, key);
  return paths.size() == 1 ? paths.front() : key;
}

std::string shortest_key(const Node& root, const std::string& path) {
  std::string rest = path.substr(path.find('.') + 1);  // with the name of the topic or client
  if (const std::size_t config = ("." + rest).find(".config."); config != std::string::npos)
    rest.erase(config, std::string_view{"config."}.size());
  for (std::size_t start = rest.size(); start-- > 0;) {
    if (start > 0 && rest[start - 1] != '.') continue;
    const std::vector<KeyMeaning> meanings = meanings_of(root, rest.substr(start));
    if (meanings.size() == 1 && meanings.front().path == path) return rest.substr(start);
  }
  return path;
}

Change with_shortest_key(const Node& root, const Change& change) {
  return change.moved_to(KeyPath::parse(shortest_key(root, change.path().text())));
}

}  // namespace kafkasim::sim
