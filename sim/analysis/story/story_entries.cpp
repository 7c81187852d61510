// The message of a timeline entry: what it does, and how it ends.
#include <utility>

#include "sim/analysis/story/narration.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/verbs/verbs.hpp"

namespace kafkasim::sim {
namespace {

// "orders-0", or "topic orders" for all its partitions.
std::vector<std::string> assigned_names(const std::vector<AssignedPartition>& partitions) {
  std::vector<std::string> names;
  for (const AssignedPartition& assigned : partitions)
    names.push_back(assigned.partition < 0 ? say("story.topic", {{"topic", assigned.topic}})
                                           : assigned.topic + "-" + std::to_string(assigned.partition));
  return names;
}

std::vector<Message> offset_messages(const CallSpec& call) {
  std::vector<Message> offsets;
  for (const auto& [partition, offset] : call.offsets)
    offsets.push_back({"story.offset", {{"partition", assigned_names({partition})}, {"offset", offset}}});
  return offsets;
}

// The target of a seek or of an offset reset.
std::vector<Message> seek_target(const CallSpec& call) {
  if (!call.offsets.empty()) return offset_messages(call);
  const Duration time = call.time.time;
  const char* id = call.to == CallSpec::To::beginning ? "story.target.beginning"
                   : call.to == CallSpec::To::end     ? "story.target.end"
                   : call.to == CallSpec::To::offset  ? "story.target.offset"
                   : !call.time.from_now              ? "story.target.time"
                   : time < Duration{}                ? "story.target.past"
                                                      : "story.target.future";
  return {Message{
      id, {{"partitions", assigned_names(call.partitions)}, {"offset", call.offset}, {"time", std::max(time, -time)}}}};
}

std::vector<Message> degradations(const DegradeSpec& link) {
  std::vector<Message> parts;
  if (link.latency.first > 0) parts.push_back({"story.link.latency", {{"latency", Duration{link.latency.first}}}});
  if (link.jitter.first > 0) parts.push_back({"story.link.jitter", {{"jitter", Duration{link.jitter.first}}}});
  if (link.loss.numerator > 0)
    parts.push_back({"story.link.loss", {{"lost", link.loss.numerator}, {"of", link.loss.denominator}}});
  if (link.bandwidth_bits > 0) parts.push_back({"story.link.bandwidth", {{"bytes", Bytes{link.bandwidth_bits / 8}}}});
  return parts;
}

std::string topic_setting(const TopicConfig& config, const std::string& setting) {
  for (const auto& [name, value] : setting_values(config))
    if (name == setting) return value;
  return "";
}

class EntryMessages {
 public:
  EntryMessages(const FactIndex& index, std::size_t entry)
      : index_{index},
        scenario_{index.view.scenario()},
        number_{entry},
        entry_{scenario_.timeline[entry]},
        state_{index.view.timeline().entries[entry]} {}

  Message action() const {
    Message message = by_operator(entry_.verb) ? admin_request() : on_consumer(entry_.verb) ? call() : other_action();
    if (entry_.lasts) message.set({"span", state_.ended != kNever ? state_.ended - state_.struck : entry_.lasts->low});
    return message.set(hosts()).set({"does", verb_word(entry_, several())});
  }

  Message end() const {
    if (entry_.verb == Verb::partition) return {"story.partition-heals"};
    const VerbWords& words = row_of(entry_.verb).words;
    const std::string does = several() ? words.end_several : words.end;
    if (does.empty()) return {};
    return {"story.action-ends", {hosts(), {"does", does}, {"from", targets(entry_.from)}}};
  }

 private:
  bool several() const { return state_.hosts.empty() ? entry_.targets.size() > 1 : state_.hosts.size() > 1; }

  // As the scenario writes them. The name of a client or a group gets its kind.
  std::vector<std::string> targets(const std::vector<Target>& written) const {
    std::vector<std::string> names;
    for (const Target& target : written) {
      std::string& name = names.emplace_back(target.text);
      if (target.kind != TargetKind::client) continue;
      for (const GroupSpec& group : scenario_.consumers)
        if (group.name == target.name) name = say("story.group", {{"group", group.name}});
      for (std::size_t host = 0; host < index_.facts.nodes.size(); ++host)
        if (index_.facts.nodes[host].name == target.name) name = index_.name(static_cast<HostIndex>(host));
    }
    return names;
  }

  MessageArgument hosts() const {
    constexpr std::size_t kMostNamed = 4;
    if (state_.hosts.empty()) return {"hosts", targets(entry_.targets)};
    std::vector<HostIndex> sorted = state_.hosts;
    if (!entry_.one_by_one) std::sort(sorted.begin(), sorted.end());
    const std::vector<std::string> names = index_.names(sorted);
    if (names.size() <= kMostNamed) return {"hosts", names};
    return {"hosts", Message{"story.many-hosts", {{"first", names.front()}, {"others", names.size() - 1}}}};
  }

  Message other_action() const {
    switch (entry_.verb) {
      case Verb::partition:
        return network_partition();
      case Verb::isolate:
        return {entry_.except_clients ? "story.isolate-except-clients" : "story.isolate"};
      case Verb::cut:
        return {entry_.direction == Direction::both  ? "story.cut"
                : entry_.direction == Direction::out ? "story.cut-outgoing"
                                                     : "story.cut-incoming",
                {{"from", targets(entry_.from)}}};
      case Verb::degrade:
        return {"story.degrade", {{"to", targets(entry_.to)}, {"changes", degradations(entry_.degrade)}}};
      case Verb::hold:
      case Verb::drop:
        return intercepted();
      case Verb::release:
        return {"story.release", {{"id", entry_.undo_id}}};
      case Verb::heal:
        return {entry_.heal_all ? "story.heal-all" : "story.heal", {{"id", entry_.undo_id}}};
      case Verb::undo:
        return {"story.undo", {{"id", entry_.undo_id}}};
      case Verb::note:
        return {"story.note", {{"text", entry_.text}}};
      case Verb::send:
      case Verb::resend:
        return send();
      case Verb::rate:
        return {"story.rate", {present_if(!rate_text(entry_.rate).empty(), {"rate", Rate{entry_.rate.per_1000s}})}};
      case Verb::clock:
        return {"story.clock",
                {present_if(entry_.clock.by > Duration{}, {"ahead", entry_.clock.by}),
                 present_if(entry_.clock.by < Duration{}, {"behind", -entry_.clock.by})}};
      default:
        return {entry_.one_by_one ? "story.rolling-restart" : "story.action"};
    }
  }

  Message network_partition() const {
    std::vector<Message> sides;
    for (const std::vector<Target>& side : entry_.sides) sides.push_back({"story.side", {{"hosts", targets(side)}}});
    return {"story.partition", {{"sides", sides}}};
  }

  Message intercepted() const {
    const std::int64_t count = entry_.messages.count.value_or(0);
    return {entry_.verb == Verb::hold ? "story.hold" : "story.drop",
            {present_if(count > 0, {"count", count}),
             {"single", count == 1},
             {"type", entry_.text},
             {"from", targets(entry_.from)},
             {"to", targets(entry_.to)}}};
  }

  Message send() const {
    std::vector<std::string> deleted_keys;
    std::int64_t records = entry_.send.records + std::ssize(entry_.send.values) + std::ssize(entry_.send.again);
    for (const std::vector<GivenRecord>& batch : entry_.send.batches)
      for (const GivenRecord& record : batch) {
        ++records;
        if (record.key && !record.value) deleted_keys.push_back(*record.key);
      }
    return {"story.send",
            {{"records", records},
             {"tombstones", deleted_keys},
             present_if(entry_.send.commits.has_value(), {"commits", entry_.send.commits.value_or(false)})}};
  }

  Message call() const {
    const CallSpec& spec = entry_.call;
    if (entry_.verb == Verb::poll) return poll();
    if (entry_.verb == Verb::seek) return {"story.seek", {{"target", seek_target(spec)}}};
    if (entry_.verb == Verb::commit)
      return {spec.async ? "story.commit-async" : "story.commit", {{"offsets", offset_messages(spec)}}};
    return {"story.call", {{"partitions", assigned_names(spec.partitions)}, {"topics", spec.topics}}};
  }

  Message poll() const {
    // The first result of a repeated poll would be taken for all of them.
    const auto found = index_.facts.polls.find(number_);
    if (found == index_.facts.polls.end() || entry_.when.kind == When::Kind::every) return {"story.action"};
    const PollFact& result = found->second;
    if (result.records == 0) return {"story.poll-empty"};
    std::vector<Message> ranges;
    for (const PollFact::Range& range : result.ranges)
      ranges.push_back(
          {range.end - range.first == 1 ? "story.offset" : "story.offsets",
           {{"partition", index_.name(range.partition)}, {"offset", range.first}, {"last", range.end - 1}}});
    return {"story.poll",
            {{"records", result.records},
             {"values", result.values},
             present_if(result.values.empty() && ranges.size() <= 3, {"ranges", ranges})}};
  }

  Message admin_request() const {
    const bool succeeded = state_.got.empty() ? state_.status != EntryStatus::started : state_.got == "ok";
    return admin_operation()
        .set({"succeeded", succeeded})
        .set({"topic", entry_.topic.name})
        .set({"group", entry_.call.group})
        .set({"partitions", assigned_names(entry_.partitions)});
  }

  Message admin_operation() const {
    const CallSpec& spec = entry_.call;
    std::vector<std::string> replicas;
    for (const int broker : entry_.replicas) replicas.push_back(std::to_string(broker));
    switch (entry_.verb) {
      case Verb::create_topic:
        return {"story.admin.create-topic"};
      case Verb::add_partitions:
        return {"story.admin.add-partitions", {{"count", entry_.topic.partitions}}};
      case Verb::alter_config:
        return configuration_change();
      case Verb::delete_group:
        return {"story.admin.delete-group"};
      case Verb::reset_offsets:
        return {"story.admin.reset-offsets", {{"target", seek_target(spec)}}};
      case Verb::delete_records:
        return {spec.offset < 0 ? "story.admin.delete-all-records" : "story.admin.delete-records",
                {{"offset", spec.offset}}};
      case Verb::reassign:
        return {replicas.empty() ? "story.admin.cancel-reassignment" : "story.admin.reassign", {{"ids", replicas}}};
      case Verb::fence:
        return {"story.admin.fence"};
      case Verb::abort_transaction:
        return {"story.admin.abort-transaction"};
      default:
        return {entry_.unclean ? "story.admin.unclean-election" : "story.admin.preferred-election"};
    }
  }

  Message configuration_change() const {
    if (entry_.broker)
      return {*entry_.broker == 0 ? "story.admin.alter-all-brokers" : "story.admin.alter-broker",
              {{"broker", std::to_string(*entry_.broker)}, {"settings", entry_.settings}}};
    std::vector<Message> changes;
    for (const std::string& setting : entry_.settings)
      changes.push_back({"story.setting-change",
                         {{"setting", setting},
                          {"from", previous_value(setting)},
                          {"to", topic_setting(entry_.topic.config, setting)}}});
    return {"story.admin.alter-topic", {{"changes", changes}}};
  }

  // The value from the topic's creation or from the last successful change.
  std::string previous_value(const std::string& setting) const {
    std::string value;
    for (const TopicSpec& topic : scenario_.topics)
      if (topic.name == entry_.topic.name) value = topic_setting(topic.config, setting);
    for (const ActionFact& action : index_.facts.actions) {
      if (action.entry == number_) break;
      const Entry& earlier = scenario_.timeline[action.entry];
      const bool sets = earlier.verb == Verb::create_topic ||
                        (earlier.verb == Verb::alter_config && has_element(earlier.settings, setting));
      if (sets && earlier.topic.name == entry_.topic.name && index_.view.timeline().entries[action.entry].got == "ok")
        value = topic_setting(earlier.topic.config, setting);
    }
    return value;
  }

  const FactIndex& index_;
  const Scenario& scenario_;
  std::size_t number_;
  const Entry& entry_;
  const EntryState& state_;
};

}  // namespace

Message action_message(const FactIndex& index, std::size_t entry) { return EntryMessages{index, entry}.action(); }

Message end_message(const FactIndex& index, std::size_t entry) { return EntryMessages{index, entry}.end(); }

}  // namespace kafkasim::sim
