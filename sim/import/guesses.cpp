#include "sim/import/guesses.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <map>
#include <sstream>
#include <utility>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/topic_pattern.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

std::string with_marked_guesses(const std::string& scenario, const std::vector<Guess>& guesses) {
  Diagnostics ignored;
  const Node root = parse_yaml("", scenario, ignored);
  std::map<int, std::string> comments;  // by line
  for (const Guess& guess : guesses) {
    const Field* field = nullptr;
    const Node* map = &root;
    for (const std::string& key : guess.path) {
      field = map == nullptr ? nullptr : map->find_field(key);
      map = field == nullptr ? nullptr : &field->value;
    }
    if (field != nullptr) comments[field->place.line] = "  # guess: " + guess.comment;
  }
  std::string marked;
  std::istringstream lines{scenario};
  int number = 0;
  for (std::string line; std::getline(lines, line);) marked += line + comments[++number] + "\n";
  return marked;
}

ImportedSettings safe_producer_settings(Release release) {
  if (release >= Release{3, 0}) return {};  // KIP-679
  if (release >= Release{0, 11}) return {{"acks", "all"}, {"enable.idempotence", "true"}};
  return {{"acks", "all"}, {"retries", "2147483647"}, {"max.in.flight.requests.per.connection", "1"}};
}

// One member can get the records of all producers, and commit after each record. It then processes about 250 records a
// second. The total leaves it so much spare capacity that the backlog of a fault adds little to its recovery time.
std::string example_rate(int instances, const std::vector<ImportedUser>& users) {
  // The 100 bytes of a record, with the headers of its own batch and request, fill about half of this share of a quota.
  constexpr std::int64_t kQuotaBytesPerRecord = 500;
  std::int64_t total_per_minute = 1200;
  for (const ImportedUser& user : users)
    for (const auto& [name, value] : user.quotas) {
      std::int64_t bytes = 0;
      if (name.ends_with("_byte_rate") &&
          std::from_chars(value.data(), value.data() + value.size(), bytes).ec == std::errc{} &&
          bytes / kQuotaBytesPerRecord < total_per_minute)
        total_per_minute = std::min(total_per_minute, 60 * bytes / kQuotaBytesPerRecord);
    }
  const std::int64_t per_minute = std::max<std::int64_t>(1, total_per_minute / std::max(instances, 1));
  return per_minute >= 60 ? std::to_string(per_minute / 60) + "/s" : std::to_string(per_minute) + "/min";
}

std::vector<std::string> topics_of_pattern(const std::string& pattern, const std::vector<ImportedTopic>& topics) {
  const TopicPattern matcher{pattern};
  std::int64_t budget = 10'000'000;  // steps of the matcher
  std::vector<std::string> names;
  for (const ImportedTopic& topic : topics)
    if (matcher.problem().empty() && !is_system_topic(topic.name) && matcher.matches(topic.name, budget) && budget >= 0)
      names.push_back(topic.name);
  return names;
}

std::string example_topic_of_pattern(const std::string& pattern) {
  constexpr std::pair<const char*, const char*> kExamples[] = {
      {"\\.*", ""},  {".*", "example"}, {".+", "example"}, {"\\w+", "example"}, {"[a-z]+", "example"},
      {"\\d+", "1"}, {"[0-9]+", "1"},   {"[.]", "."},      {"\\", ""},          {"^", ""},
      {"$", ""},     {"(?:", "("}};
  std::string name = pattern;
  for (const auto& [part, example] : kExamples) name = with_all_replaced(name, part, example);
  // The example takes the first alternative of each group.
  for (std::size_t bar = name.find('|'); bar != std::string::npos; bar = name.find('|'))
    name.erase(bar, name.find(')', bar) - bar);
  std::erase_if(name, [](char letter) { return letter == '(' || letter == ')'; });
  ImportedTopic topic;
  topic.name = name;
  return topics_of_pattern(pattern, {topic}).empty() ? "" : name;
}

}  // namespace kafkasim::sim
