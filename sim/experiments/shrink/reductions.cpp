#include "sim/experiments/shrink/reductions.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

#include "sim/common/util/median.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/literals/spec_parser.hpp"

namespace kafkasim::sim {
namespace {

using Edits = std::vector<TreeEdit>;
using TreePath = std::vector<std::size_t>;  // the index of a field or an item at each level

// A value somewhere in the tree.
struct TreeValue {
  const Node* node = nullptr;
  TreePath path;
  std::string_view section;  // the top-level key above it
  std::string_view key;      // an item of a list has the key of the list
};

void collect_values(const TreeValue& parent, std::vector<TreeValue>& values) {
  const Node& node = *parent.node;
  for (std::size_t i = 0; i < node.fields.size() + node.items.size(); ++i) {
    TreeValue child = parent;
    child.node = node.is_map() ? &node.fields[i].value : &node.items[i];
    child.path.push_back(i);
    if (node.is_map()) child.key = node.fields[i].key;
    if (parent.path.empty()) child.section = child.key;
    values.push_back(child);
    collect_values(child, values);
  }
}

// All values in file order. A map or a list comes before its content.
std::vector<TreeValue> values_of(const Node& root) {
  std::vector<TreeValue> values;
  collect_values({&root, {}, {}, {}}, values);
  return values;
}

Node& node_at(Node& root, std::span<const std::size_t> path) {
  Node* node = &root;
  for (const std::size_t i : path) node = node->is_map() ? &node->fields[i].value : &node->items[i];
  return *node;
}

TreeEdit replacement(const TreeValue& value, Node node) {
  return [path = value.path, node = std::move(node)](Node& root) { node_at(root, path) = node; };
}

bool is_any_of(std::string_view key, std::initializer_list<std::string_view> keys) {
  return std::ranges::contains(keys, key);
}

std::size_t entry_count(const Node& root) {
  const Node* timeline = root.find("timeline");
  return timeline == nullptr ? 0 : timeline->items.size();
}

// A whole number within a text, such as the 200 in "poisson(200/s)".
struct EmbeddedNumber {
  std::string prefix;
  std::int64_t number = 0;
  std::string suffix;

  Node with(std::int64_t other) const { return scalar_node(prefix + std::to_string(other) + suffix); }
};

bool is_broker_target(const TreeValue& value) {
  return value.section == "timeline" && value.node->text.starts_with("broker ");
}

// A member of a group, such as "billing/3". The group can lose members only after the entry names an earlier one.
std::optional<EmbeddedNumber> member_in(const TreeValue& value) {
  constexpr std::size_t kMostDigits = 6;
  const std::string& text = value.node->text;
  const std::size_t slash = text.find_last_not_of("0123456789");
  if (value.section != "timeline" || slash == std::string::npos || text[slash] != '/') return std::nullopt;
  const std::string digits = text.substr(slash + 1);
  if (digits.empty() || digits.size() > kMostDigits) return std::nullopt;
  return EmbeddedNumber{text.substr(0, slash + 1), std::stoll(digits), ""};
}

// The count, rate, broker id or member number in the value.
std::optional<EmbeddedNumber> number_in(const TreeValue& value) {
  constexpr std::size_t kMostDigits = 12;  // sums cannot overflow
  if (std::optional<EmbeddedNumber> member = member_in(value)) return member;
  const std::string& text = value.node->text;
  const bool is_rate = is_any_of(value.key, {"rate", "to"}) && text.contains('/') && !text.contains('.');
  const bool is_size = is_any_of(value.key, {"brokers", "partitions", "replication.factor", "members", "instances",
                                             "count", "records", "burst", "threads"});
  const std::size_t begin = text.find_first_of("0123456789");
  if (begin == std::string::npos || !(is_rate || (is_size && begin == 0) || is_broker_target(value)))
    return std::nullopt;
  const std::size_t end = std::min(text.find_first_not_of("0123456789", begin), text.size());
  if (end - begin > kMostDigits || (is_rate && text[end] != '/')) return std::nullopt;
  return EmbeddedNumber{text.substr(0, begin), std::stoll(text.substr(begin, end - begin)), text.substr(end)};
}

std::optional<Duration> time_in(const TreeValue& value) {
  const bool is_time_key =
      is_any_of(value.key, {"duration", "at", "for", "delay", "wait", "lasting", "down", "between", "start", "stop"});
  return is_time_key ? fixed_time(value.node) : std::nullopt;
}

// Whole seconds to subtract from `time`, the largest first. At least 1 s remains.
std::vector<Duration> time_cuts(Duration time) {
  std::vector<Duration> cuts;
  for (const Duration cut : {time - 1s, time - time / 4, time / 2, time / 4, time / 8, Duration{1s}}) {
    const Duration seconds = std::chrono::floor<std::chrono::seconds>(cut);
    if (seconds > 0s && time - seconds >= 1s && (cuts.empty() || seconds < cuts.back())) cuts.push_back(seconds);
  }
  return cuts;
}

// Replaces `empirical(FILE)` with its median, its range or its maximum, so that the result needs no other file.
Edits replace_sample_files(const Node& root, const Scenario& scenario) {
  Edits edits;
  for (const TreeValue& value : values_of(root)) {
    if (sample_file(*value.node).empty()) continue;
    const bool sizes = value.key.ends_with("size");
    const std::vector<std::int64_t> samples =
        read_distribution(value.node->text, sizes ? Quantity::size : Quantity::offset,
                          std::filesystem::path{scenario.file}.parent_path().string())
            .value_or(DistributionSpec{})
            .samples;
    if (samples.empty()) continue;
    const auto text = [&](std::int64_t sample) {
      return sizes ? std::to_string(sample) + "B" : seconds_node(Duration{sample}).text;
    };
    for (const std::string& distribution :
         {text(median_of_sorted(samples)), "uniform(" + text(samples.front()) + ", " + text(samples.back()) + ")",
          text(samples.back())})
      edits.push_back(replacement(value, scalar_node(distribution)));
  }
  return edits;
}

// Removes all entries, then each half, each quarter, and so on down to single entries. Later entries go first, because
// they cannot influence earlier ones.
Edits drop_entries(const Node& root, const Scenario& /*scenario*/) {
  Edits edits;
  const std::size_t entries = entry_count(root);
  for (std::size_t size = entries; size > 0; size = size == 1 ? 0 : (size + 1) / 2)
    for (std::size_t end = entries; end > 0; end -= std::min(size, end))
      edits.emplace_back([end, count = std::min(size, end)](Node& tree) { remove_entries(tree, end - count, count); });
  return edits;
}

// Ends the run earlier, and removes the entries after its new end.
Edits cut_duration(const Node& root, const Scenario& scenario) {
  std::vector<Duration> durations;
  const auto has_rate = [](const TreeValue& value) { return value.section == "producers" && value.key == "rate"; };
  if (scenario.duration) {
    for (const Duration cut : time_cuts(*scenario.duration)) durations.push_back(*scenario.duration - cut);
  } else if (const std::vector<TreeValue> values = values_of(root); std::ranges::any_of(values, has_rate)) {
    // Without a duration, the load lasts for a minute after the last entry.
    durations = {5s, 15s, 30s, 60s};
  }
  Edits edits;
  for (const Duration duration : durations)
    edits.emplace_back([duration](Node& tree) {
      if (tree.find("duration") == nullptr) tree.fields.insert(tree.fields.begin() + 2, {"duration", {}, {}});
      set_field(tree, "duration", seconds_node(duration));
      for (std::size_t i = entry_count(tree); i-- > 0;)
        if (fixed_time(tree.find("timeline")->items[i].find("at")) >= duration) remove_entries(tree, i, 1);
    });
  return edits;
}

// Removes one key or list item: a client, a topic, a target, or a setting, which then has its default.
Edits drop_values(const Node& root, const Scenario& /*scenario*/) {
  Edits edits;
  for (const TreeValue& value : values_of(root)) {
    if (is_any_of(value.section, {"name", "seed", "duration"})) continue;
    if (value.section == "timeline" && (value.path.size() < 3 || value.key == "at")) continue;
    edits.emplace_back([path = value.path](Node& tree) {
      Node& parent = node_at(tree, std::span{path}.first(path.size() - 1));
      const auto index = static_cast<std::ptrdiff_t>(path.back());
      if (parent.is_map())
        parent.fields.erase(parent.fields.begin() + index);
      else
        parent.items.erase(parent.items.begin() + index);
    });
  }
  return edits;
}

Edits lower_numbers(const Node& root, const Scenario& /*scenario*/) {
  Edits edits;
  for (const TreeValue& value : values_of(root)) {
    const std::optional<EmbeddedNumber> found = number_in(value);
    if (!found) continue;
    const std::int64_t number = found->number;
    std::set<std::int64_t> smaller{2, number / 2, number <= 10 ? number - 1 : 1};
    for (std::int64_t power = 1; power < number; power *= 10) smaller.insert(power);
    for (const std::int64_t other : smaller)
      if (other > 0 && other < number) edits.push_back(replacement(value, found->with(other)));
  }
  const Node* cluster = root.find("cluster");
  if (cluster != nullptr && cluster->find("brokers") != nullptr) return edits;
  for (const char* brokers : {"1", "2"})
    edits.emplace_back([brokers](Node& tree) {
      const std::ptrdiff_t position = tree.fields.size() > 2 && tree.fields[2].key == "duration" ? 3 : 2;
      if (tree.find("cluster") == nullptr) tree.fields.insert(tree.fields.begin() + position, {"cluster", {}, {}});
      set_field(*tree.find("cluster"), "brokers", scalar_node(brokers));
    });
  return edits;
}

Edits round_times(const Node& root, const Scenario& /*scenario*/) {
  Edits edits;
  for (const TreeValue& value : values_of(root)) {
    const Duration time = time_in(value).value_or(Duration{});
    for (const Duration unit : {Duration{1s}, Duration{100ms}, Duration{10ms}, Duration{1ms}}) {
      if (time % unit == Duration{}) break;
      const Duration below = time - time % unit;
      if (below > Duration{}) edits.push_back(replacement(value, seconds_node(below)));
      edits.push_back(replacement(value, seconds_node(later(kStart + below, unit) - kStart)));
    }
  }
  return edits;
}

// Shortens the gap before an entry. All later entries and the end of the run move with it.
Edits close_gaps(const Node& root, const Scenario& /*scenario*/) {
  std::set<Duration> times;
  for (const TreeValue& value : values_of(root))
    if (value.key == "at" && time_in(value)) times.insert(*time_in(value));
  Edits edits;
  Duration previous{};
  for (const Duration from : times) {
    for (const Duration cut : time_cuts(from - previous))
      edits.emplace_back([from, cut](Node& tree) {
        const auto move = [&](Node* node) {
          if (const auto time = fixed_time(node); time && *time >= from) *node = seconds_node(*time - cut);
        };
        for (Node& entry : tree.find("timeline")->items) move(entry.find("at"));
        move(tree.find("duration"));
      });
    previous = from;
  }
  return edits;
}

// Shortens one fault or wait, or moves one entry to an earlier time.
Edits shorten_times(const Node& root, const Scenario& /*scenario*/) {
  Edits edits;
  for (const TreeValue& value : values_of(root))
    if (const std::optional<Duration> time = time_in(value); time && value.key != "duration")
      for (const Duration cut : time_cuts(*time)) edits.push_back(replacement(value, seconds_node(*time - cut)));
  return edits;
}

// An entry may be needed only because it moves a leader to the broker that a later entry names. This pass removes an
// entry and gives a later entry another broker.
Edits drop_and_retarget(const Node& root, const Scenario& scenario) {
  constexpr std::size_t kMostEntries = 6;  // the number of edits is quadratic
  constexpr int kMostBrokers = 6;
  Edits edits;
  if (entry_count(root) > kMostEntries) return edits;
  for (const TreeValue& value : values_of(root)) {
    const std::optional<EmbeddedNumber> target = is_broker_target(value) ? number_in(value) : std::nullopt;
    for (std::size_t dropped = 0; target && dropped < value.path[1]; ++dropped)
      for (int broker = scenario.cluster.first_broker;
           broker <= std::min<int>(scenario.cluster.last_broker(), kMostBrokers); ++broker)
        edits.emplace_back([retarget = replacement(value, target->with(broker)), dropped](Node& tree) {
          retarget(tree);
          remove_entries(tree, dropped, 1);
        });
  }
  return edits;
}

}  // namespace

Complexity complexity_of(const Node& root, const Scenario& scenario) {
  Complexity complexity;
  complexity.entries = std::ssize(scenario.timeline);
  complexity.machines = scenario.cluster.brokers + std::ssize(scenario.producers) + std::ssize(scenario.queues) +
                        std::ssize(scenario.senders) + std::ssize(scenario.receivers);
  for (const GroupSpec& group : scenario.consumers) complexity.machines += std::ssize(group.members);
  complexity.duration = scenario.duration.value_or(Duration::max()).count();
  for (const TreeValue& value : values_of(root)) {
    if (!sample_file(*value.node).empty()) ++complexity.sample_files;
    if (value.section != "duration") ++complexity.values;
    if (const std::optional<EmbeddedNumber> found = number_in(value)) complexity.numbers += found->number;
    const Duration time = time_in(value).value_or(Duration{});
    complexity.times += time / 1ms;
    for (Duration unit = 1s; time % unit != Duration{}; unit /= 10) ++complexity.decimals;
  }
  return complexity;
}

std::span<const ReductionPass> reduction_passes() {
  static constexpr ReductionPass kPasses[] = {replace_sample_files, cut_duration,  drop_entries,
                                              close_gaps,           drop_values,   drop_and_retarget,
                                              round_times,          shorten_times, lower_numbers};
  return kPasses;
}

void remove_entries(Node& root, std::size_t first, std::size_t count) {
  std::vector<Node>& entries = root.find("timeline")->items;
  const auto begin = entries.begin() + static_cast<std::ptrdiff_t>(first);
  entries.erase(begin, begin + static_cast<std::ptrdiff_t>(count));
  if (entries.empty()) erase_field(root, "timeline");
}

}  // namespace kafkasim::sim
