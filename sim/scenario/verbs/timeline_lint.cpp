// Warnings about scenarios that are valid but probably do not do what their author intends.
#include <algorithm>

#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/network_verbs.hpp"
#include "sim/scenario/sections/section_readers.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {

namespace {

/// A partition that names no controller leaves it connected to all sides, so it fences no broker.
bool leaves_controller_out(const Context& context, const Entry& entry) {
  if (!entry.is<verbs::Partition>()) return false;
  const auto is_client = [](const Target& target) {
    return target.kind == TargetKind::client || target.kind == TargetKind::clients;
  };
  int sides_with_brokers = 0;
  for (const std::vector<Target>& side : entry.get<verbs::Partition>().sides) {
    for (const Target& target : side)
      if (target.names_controllers() || target.kind == TargetKind::others || target.kind == TargetKind::entry ||
          (target.kind == TargetKind::rack && context.controller_racks.contains(target.name)))
        return false;
    sides_with_brokers += std::ranges::all_of(side, is_client) ? 0 : 1;
  }
  return sides_with_brokers > 1;
}

/// The record keys that producers write to some topics or to a queue.
class WrittenKeys {
 public:
  void add(const KeySpec& key) {
    if (key.kind == KeySpec::Kind::constant) constants_.push_back(key.constant);
    if (key.kind != KeySpec::Kind::none && key.kind != KeySpec::Kind::constant)
      numbered_ = std::max(numbered_, key.keys);
  }
  bool contains(const std::string& key) const {
    const auto number = read_integer(key.starts_with('k') ? std::string_view{key}.substr(1) : "");
    const bool numbered = number && *number >= 0 && *number < numbered_ && key == "k" + std::to_string(*number);
    return numbered || std::ranges::contains(constants_, key);
  }
  /// The end of a warning, such as "; the keys are k0 to k9".
  std::string text() const {
    if (numbered_ > 0) return "; the keys are k0 to k" + std::to_string(numbered_ - 1);
    return constants_.empty() ? "; the records have no keys" : "; the key is '" + constants_.front() + "'";
  }

 private:
  std::int64_t numbered_ = 0;  // the number of keys of the form k0, k1, ...
  std::vector<std::string> constants_;
};

template <class Names>
bool intersects(const Names& a, const Names& b) {
  return std::ranges::any_of(a, [&b](const auto& name) { return std::ranges::contains(b, name); });
}

void warn_of_unwritten(Context& context, const std::vector<std::string>& failing, const SlowRecordSpec& slow,
                       const WrittenKeys& written, const Place& place) {
  for (const std::string& key : failing)
    if (!written.contains(key))
      context.warning(place,
                      "no record has the key " + in_quotes(key) + ", so this key causes no failure" + written.text());
  for (const std::string& key : slow.records.keys)
    if (!written.contains(key))
      context.warning(
          place, "no record has the key " + in_quotes(key) + ", so this key makes no record slow" + written.text());
}

}  // namespace

void warn_of_failing_keys(Context& context, const Scenario& scenario) {
  // A `send` entry with batches can write any key. A pipeline writes the keys of its input.
  const bool any_key = std::ranges::any_of(scenario.timeline, verbs::sends_given_keys);
  for (const GroupSpec& group : scenario.consumers) {
    const MemberSpec& member = group.prototype;
    if ((member.failure.records.keys.empty() && member.slow.records.keys.empty()) || any_key) continue;
    WrittenKeys written;
    bool from_pipeline = false;
    for (const ProducerSpec& producer : scenario.producers) {
      if (!intersects(producer.topics, group.topics)) continue;
      from_pipeline = from_pipeline || !producer.pipeline.empty();
      written.add(producer.key);
    }
    for (const TopicSpec& topic : scenario.topics)
      if (topic.preload && intersects(std::vector{topic.name}, group.topics)) written.add(topic.preload->key);
    if (!from_pipeline) warn_of_unwritten(context, member.failure.records.keys, member.slow, written, group.place);
  }
  for (const QueueGroupSpec& group : scenario.receivers) {
    WrittenKeys written;
    for (const SenderSpec& sender : scenario.senders)
      if (intersects(sender.queues, std::vector{group.queue})) written.add(sender.key);
    warn_of_unwritten(context, group.failing_keys, group.slow, written, group.place);
  }
}

void warn_of_missing_client_rack(Context& context, const Scenario& scenario) {
  const auto& brokers = scenario.cluster.broker_configs;
  if (!scenario.cluster.config.rack_aware_selector &&
      std::ranges::none_of(brokers, [](const auto& broker) { return broker.second.rack_aware_selector; }))
    return;
  for (const GroupSpec& group : scenario.consumers) {
    const auto member = std::ranges::find_if(
        group.members, [](const MemberSpec& spec) { return !spec.rack.empty() && spec.config.client_rack.empty(); });
    if (member == group.members.end()) continue;
    const std::string config = "config: { client.rack: " + member->rack + " }";
    const bool has_one_rack = member->rack == group.prototype.rack || member->pipeline.on();
    context.warning(group.place, "group " + in_quotes(group.name) +
                                     " fetches from the leader: 'rack' only places its machine, and Kafka selects a "
                                     "replica by client.rack; add " + config +
                                     (has_one_rack ? "" : " to member " + std::to_string(member->number)));
  }
}

void warn_of_entries(Context& context, const std::vector<Entry>& timeline) {
  for (std::size_t i = 0; i < timeline.size(); ++i) {
    const Entry& entry = timeline[i];
    if (context.dedicated_controllers && leaves_controller_out(context, entry))
      context.warning(
          entry.place,
          "the controller is not on any side of this network partition, so it still reaches every broker and elects no "
          "new leader; add 'controller' to one side, or to all sides if you mean this");
    if (i == 0 && entry.verb().stops_process && entry.when.kind == When::Kind::previous)
      context.warning(entry.place, "this entry has no time, so it happens at 0s; write at: 10s, or at: 0s");
  }
}

}  // namespace kafkasim::sim
