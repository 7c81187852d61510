// The message of a timeline entry: what it does, and how it ends.
#include <algorithm>
#include <utility>

#include "sim/analysis/story/narration.hpp"
#include "sim/record/recorder/activity.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/control_verbs.hpp"
#include "sim/scenario/model/machine_verbs.hpp"
#include "sim/scenario/model/network_verbs.hpp"
#include "sim/scenario/model/process_verbs.hpp"
#include "sim/scenario/model/quota_verbs.hpp"
#include "sim/scenario/model/security_verbs.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"

namespace kafkasim::sim {
namespace {

// "orders-0", or "topic orders" for all its partitions.
std::vector<std::string> assigned_names(const std::vector<AssignedPartition>& partitions) {
  std::vector<std::string> names;
  for (const AssignedPartition& assigned : partitions)
    names.push_back(assigned.partition < 0 ? "topic " + assigned.topic
                                           : assigned.topic + "-" + std::to_string(assigned.partition));
  return names;
}

std::vector<Message> offset_messages(const PartitionOffsets& given) {
  std::vector<Message> offsets;
  for (const auto& [partition, offset] : given)
    offsets.push_back({"story.offset", {{"partition", assigned_names({partition})}, {"offset", offset}}});
  return offsets;
}

// The target of a seek or of an offset reset.
std::vector<Message> seek_target(const SeekTarget& target) {
  if (!target.offsets.empty()) return offset_messages(target.offsets);
  const Duration time = target.time.time;
  const char* id = target.to == SeekTarget::To::beginning ? "story.target.beginning"
                   : target.to == SeekTarget::To::end     ? "story.target.end"
                   : target.to == SeekTarget::To::offset  ? "story.target.offset"
                   : !target.time.from_now                ? "story.target.time"
                   : time < Duration{}                    ? "story.target.past"
                                                          : "story.target.future";
  return {Message{
      id,
      {{"partitions", assigned_names(target.partitions)}, {"offset", target.offset}, {"time", std::max(time, -time)}}}};
}

std::vector<Message> degradations(const verbs::Degrade& link) {
  std::vector<Message> parts;
  if (link.latency.first > 0) parts.push_back({"story.link.latency", {{"latency", Duration{link.latency.first}}}});
  if (link.jitter.first > 0) parts.push_back({"story.link.jitter", {{"jitter", Duration{link.jitter.first}}}});
  if (link.loss.numerator > 0)
    parts.push_back(
        {"story.link.loss",
         {{"lost", link.loss.numerator}, {"of", link.loss.denominator}, {"percentage", ratio_label(link.loss, 100)}}});
  if (link.bandwidth_bits > 0) parts.push_back({"story.link.bandwidth", {{"bytes", Bytes{link.bandwidth_bits / 8}}}});
  return parts;
}

Message damage_message(const verbs::Damage& damage) {
  const MessageArgument partition{"partition", assigned_names({damage.partition})};
  if (damage.flip) return {"story.damage-flip", {partition, {"offset", *damage.flip}}};
  return {damage.cut ? "story.damage-cut" : "story.damage-append",
          {partition, {"bytes", Bytes{damage.cut.value_or(damage.append.value_or(0))}}}};
}

std::string topic_setting(const TopicConfig& config, const std::string& setting) {
  for (const auto& [name, value] : setting_values(config))
    if (name == setting) return value;
  return "";
}

class EntryMessages {
 public:
  EntryMessages(const FactIndex& index, std::size_t entry, EntryState state)
      : index_{index},
        scenario_{index.view.scenario()},
        number_{entry},
        entry_{scenario_.timeline[entry]},
        state_{std::move(state)} {}

  Message action() const {
    Message message = entry_.verb().admin_request   ? admin_request()
                      : entry_.verb().consumer_call ? call()
                                                    : other_action();
    if (entry_.lasts)
      message.set({"span", state_.ended != kNever ? state_.ended - state_.applied_at : entry_.lasts->low});
    if (entry_.lasts && state_.runs == 1 && !state_.hosts.empty() && state_.interruptions.size() == state_.hosts.size())
      message.set({"span", state_.interruptions.back().second - state_.applied_at});
    message.set(hosts()).set({"does", action_word(index_.view, entry_, state_.hosts, several())});
    if (const auto* start = entry_.get_if<verbs::ProcessStart>(); start != nullptr && start->version)
      return {"story.with-version", {{"action", message}, {"version", release_name(*start->version)}}};
    return message;
  }

  Message end() const {
    if (entry_.is<verbs::Partition>()) return {"story.partition-heals"};
    if (entry_.is<verbs::Acl, verbs::Expire>()) return security_message(entry_, true).set(hosts());
    if (verbs::is_rolling_restart(entry_) && several()) return {"story.rolling-restart-ends", {hosts()}};
    const VerbWords& words = entry_.verb().words;
    const std::string does = several() ? words.end_plural : words.end_singular;
    if (does.empty()) return {};
    return {"story.action-ends", {hosts(), {"does", does}, {"from", targets(verbs::from_targets(entry_))}}};
  }

 private:
  bool several() const { return uses_written_targets() ? entry_.targets.size() > 1 : host_names().size() > 1; }

  // An entry for a group also applies to the members that start later. They do not exist yet, so it names the group.
  bool uses_written_targets() const {
    const auto has_started = [this](HostIndex host) {
      for (const ProcessFact& process : index_.facts.processes) {
        if (process.stamp.at > state_.applied_at) break;
        if (process.host == host) return true;
      }
      return false;
    };
    const auto is_client = [](const Target& target) { return target.kind == TargetKind::client; };
    return state_.hosts.empty() ||
           (state_.hosts.size() > entry_.targets.size() && !entry_.is<verbs::Start, verbs::Restart, verbs::Join>() &&
            !entry_.targets.empty() && std::all_of(entry_.targets.begin(), entry_.targets.end(), is_client) &&
            !std::all_of(state_.hosts.begin(), state_.hosts.end(), has_started));
  }

  // As the scenario writes them. The name of a client or a group gets its kind.
  std::vector<std::string> targets(const std::vector<Target>& written) const {
    std::vector<std::string> names;
    for (const Target& target : written) {
      std::string& name = names.emplace_back(target.text);
      if (target.kind != TargetKind::client) continue;
      for (const GroupSpec& group : scenario_.consumers)
        if (group.name == target.name) name = (group.share() ? "share group " : "group ") + group.name;
      for (std::size_t host = 0; host < index_.facts.hosts.size(); ++host)
        if (index_.facts.hosts[host].name == target.name) name = index_.name(static_cast<HostIndex>(host));
    }
    return names;
  }

  // The clients in the process of a pipeline's instance are named once, as that instance.
  std::vector<std::string> host_names() const {
    std::vector<HostIndex> sorted = state_.hosts;
    if (!verbs::is_rolling_restart(entry_)) std::sort(sorted.begin(), sorted.end());
    std::erase_if(sorted, [this](HostIndex host) {
      const HostIndex process = index_.host_fact(host).process;
      return process != host && index_.host_fact(process).instance &&
             std::find(state_.hosts.begin(), state_.hosts.end(), process) != state_.hosts.end();
    });
    return index_.names(sorted);
  }

  MessageArgument hosts() const {
    constexpr std::size_t kMostNamed = 4;
    if (uses_written_targets()) return {"hosts", targets(entry_.targets)};
    const std::vector<std::string> names = host_names();
    if (names.size() <= kMostNamed) return {"hosts", names};
    return {"hosts", Message{"story.many-hosts", {{"first", names.front()}, {"others", names.size() - 1}}}};
  }

  // A verb that is not named here gets the general message, which consists of its targets and its VerbWords.
  Message other_action() const {
    if (const auto* partition = entry_.get_if<verbs::Partition>()) return network_partition(*partition);
    if (const auto* isolate = entry_.get_if<verbs::Isolate>())
      return {isolate->except_clients ? "story.isolate-except-clients" : "story.isolate"};
    if (const auto* cut = entry_.get_if<verbs::Cut>())
      return {cut->direction == verbs::Direction::both  ? "story.cut"
              : cut->direction == verbs::Direction::out ? "story.cut-outgoing"
                                                        : "story.cut-incoming",
              {{"from", targets(cut->from)}}};
    if (const auto* degrade = entry_.get_if<verbs::Degrade>())
      return {"story.degrade", {{"to", targets(degrade->to)}, {"changes", degradations(*degrade)}}};
    if (entry_.is<verbs::Hold, verbs::Drop>()) return intercepted(entry_.get<verbs::MessageFault>());
    if (const auto* reject = entry_.get_if<verbs::Reject>()) return injection_message(*reject);
    if (const auto* release = entry_.get_if<verbs::Release>()) return {"story.release", {{"id", release->id}}};
    if (const auto* heal = entry_.get_if<verbs::Heal>())
      return {heal->all_faults ? "story.heal-all" : "story.heal", {{"id", heal->id}}};
    if (const auto* undo = entry_.get_if<verbs::Undo>()) return {"story.undo", {{"id", undo->id}}};
    if (const auto* note = entry_.get_if<verbs::Note>()) return {"story.note", {{"text", note->text}}};
    if (entry_.is<verbs::Quota>()) return quota_message(index_, number_);
    if (entry_.is<verbs::Acl, verbs::Expire>()) return security_message(entry_, false);
    if (const auto* damage = entry_.get_if<verbs::Damage>()) return damage_message(*damage);
    if (const auto* records = entry_.get_if<verbs::SendRecords>()) return send(*records);
    if (const auto* rate = entry_.get_if<verbs::Rate>())
      return {"story.rate", {present_if(!rate_text(rate->to).empty(), {"rate", Rate{rate->to.per_1000s}})}};
    if (const auto* clock = entry_.get_if<verbs::Clock>())
      return {"story.clock",
              {present_if(clock->by > Duration{}, {"ahead", clock->by}),
               present_if(clock->by < Duration{}, {"behind", -clock->by})}};
    if (const auto* slow = entry_.get_if<verbs::Slow>())
      return {"story.action",
              {{slow->process.kind == DistributionSpec::Kind::constant ? "time" : "mean", mean_time(slow->process)}}};
    return {verbs::is_rolling_restart(entry_) ? "story.rolling-restart" : "story.action"};
  }

  Message network_partition(const verbs::Partition& partition) const {
    std::vector<Message> sides;
    for (const std::vector<Target>& side : partition.sides) sides.push_back({"story.side", {{"hosts", targets(side)}}});
    return {"story.partition", {{"sides", sides}}};
  }

  Message intercepted(const verbs::MessageFault& fault) const {
    const std::int64_t count = fault.count.value_or(0);
    return {entry_.is<verbs::Hold>() ? "story.hold" : "story.drop",
            {present_if(count > 0, {"count", count}),
             {"single", count == 1},
             {"type", fault.type},
             {"from", targets(fault.from)},
             {"to", targets(fault.to)}}};
  }

  static Message send(const verbs::SendRecords& sent) {
    std::vector<std::string> deleted_keys;
    for (const std::vector<verbs::GivenRecord>& batch : sent.batches)
      for (const verbs::GivenRecord& record : batch)
        if (record.key && !record.value) deleted_keys.push_back(*record.key);
    return {"story.send",
            {{"records", sent.record_count()},
             {"tombstones", deleted_keys},
             present_if(sent.commits.has_value(), {"commits", sent.commits.value_or(false)})}};
  }

  Message call() const {
    if (entry_.is<verbs::Poll>()) return poll();
    if (const auto* seek = entry_.get_if<verbs::Seek>()) return {"story.seek", {{"target", seek_target(seek->target)}}};
    if (const auto* commit = entry_.get_if<verbs::Commit>())
      return {commit->async ? "story.commit-async" : "story.commit", {{"offsets", offset_messages(commit->offsets)}}};
    if (const auto* acknowledge = entry_.get_if<verbs::Acknowledge>())
      return {"story.acknowledge",
              {{"type", verbs::Acknowledge::kTypeNames[static_cast<std::size_t>(acknowledge->type)]},
               {"partitions", assigned_names(acknowledge->partitions)},
               {"offsets", offset_messages(acknowledge->offsets)}}};
    if (const auto* flow = entry_.get_if<verbs::FlowControl>())
      return {"story.call", {{"partitions", assigned_names(flow->partitions)}}};
    if (const auto* subscribe = entry_.get_if<verbs::Subscribe>())
      return {"story.call", {{"topics", subscribe->topics}}};
    return {"story.call"};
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
             present_if(result.returned - state_.applied_at >= 500ms, {"at", result.returned}),
             present_if(result.values.empty() && ranges.size() <= 3, {"ranges", ranges})}};
  }

  Message admin_request() const {
    const bool succeeded = state_.got.empty() ? state_.status != EntryStatus::started : state_.got == "ok";
    Message message = admin_operation().set({"succeeded", succeeded});
    if (const auto* request = entry_.get_if<verbs::TopicRequest>()) message.set({"topic", request->topic.name});
    if (const auto* request = entry_.get_if<verbs::GroupRequest>()) message.set({"group", request->group});
    if (const auto* request = entry_.get_if<verbs::PartitionRequest>())
      message.set({"partitions", assigned_names(request->partitions)});
    return message;
  }

  Message admin_operation() const {
    if (entry_.is<verbs::CreateTopic>()) return {"story.admin.create-topic"};
    if (const auto* add = entry_.get_if<verbs::AddPartitions>())
      return {"story.admin.add-partitions", {{"count", add->topic.partitions}}};
    if (const auto* change = entry_.get_if<verbs::AlterConfig>()) return configuration_change(*change);
    if (const auto* finalize = entry_.get_if<verbs::Finalize>())
      return {"story.admin.finalize", {{"version", release_name(finalize->version)}}};
    if (entry_.is<verbs::DeleteGroup>()) return {"story.admin.delete-group"};
    if (const auto* reset = entry_.get_if<verbs::ResetOffsets>())
      return {"story.admin.reset-offsets", {{"target", seek_target(reset->target)}}};
    if (const auto* deletion = entry_.get_if<verbs::DeleteRecords>())
      return {deletion->before < 0 ? "story.admin.delete-all-records" : "story.admin.delete-records",
              {{"offset", deletion->before}}};
    if (const auto* reassign = entry_.get_if<verbs::Reassign>()) return reassignment(*reassign);
    if (entry_.is<verbs::DeleteTopic>()) return {"story.admin.delete-topic"};
    if (entry_.is<verbs::RemoveBroker>()) return {"story.admin.remove-broker"};
    if (entry_.is<verbs::Fence>()) return {"story.admin.fence"};
    if (entry_.is<verbs::AbortTransaction>()) return {"story.admin.abort-transaction"};
    if (const auto* elect = entry_.get_if<verbs::Elect>())
      return {elect->unclean ? "story.admin.unclean-election" : "story.admin.preferred-election"};
    return {"story.admin.request", {{"verb", entry_.verb().name}}};
  }

  static Message reassignment(const verbs::Reassign& reassign) {
    std::vector<std::string> replicas;
    for (const int broker : reassign.replicas) replicas.push_back(std::to_string(broker));
    const bool removes = reassign.throttle == kUnlimited;
    const MessageArgument rate =
        present_if(reassign.throttle && !removes, {"rate", Bytes{reassign.throttle.value_or(0)}});
    if (!replicas.empty()) return {"story.admin.reassign", {{"ids", replicas}, rate}};
    if (!reassign.throttle) return {"story.admin.cancel-reassignment"};
    return {removes ? "story.admin.remove-throttle" : "story.admin.set-throttle", {rate}};
  }

  Message configuration_change(const verbs::AlterConfig& change) const {
    if (!change.group.empty())
      return {"story.admin.alter-group", {{"group", change.group}, {"settings", change.settings}}};
    if (change.broker)
      return {*change.broker < 0 ? "story.admin.alter-all-brokers" : "story.admin.alter-broker",
              {{"broker", std::to_string(*change.broker)}, {"settings", change.settings}}};
    std::vector<Message> changes;
    for (const std::string& setting : change.settings)
      changes.push_back({"story.setting-change",
                         {{"setting", setting},
                          {"from", previous_value(change.topic.name, setting)},
                          {"to", topic_setting(change.topic.config, setting)}}});
    return {"story.admin.alter-topic", {{"changes", changes}}};
  }

  // The value from the topic's creation or from the last successful change.
  std::string previous_value(const std::string& topic_name, const std::string& setting) const {
    std::string value;
    for (const TopicSpec& topic : scenario_.automatic_topics)
      if (topic.name == topic_name) value = topic_setting(topic.config, setting);
    for (const TopicSpec& topic : scenario_.topics)
      if (topic.name == topic_name) value = topic_setting(topic.config, setting);
    for (const ActionFact& action : index_.facts.actions) {
      if (action.entry == number_) break;
      const Entry& earlier = scenario_.timeline[action.entry];
      const bool sets = earlier.is<verbs::CreateTopic, verbs::DeleteTopic>() ||
                        (earlier.is<verbs::AlterConfig>() &&
                         std::ranges::contains(earlier.get<verbs::AlterConfig>().settings, setting));
      if (!sets) continue;
      const TopicSpec& topic = earlier.get<verbs::TopicRequest>().topic;
      if (topic.name == topic_name && index_.view.timeline().entries[action.entry].got == "ok")
        value = topic_setting(topic.config, setting);
    }
    return value;
  }

  const FactIndex& index_;
  const Scenario& scenario_;
  std::size_t number_;
  const Entry& entry_;
  const EntryState state_;
};

}  // namespace

EntryState first_state(const FactIndex& index, std::size_t entry) {
  EntryState state = index.view.timeline().entries[entry];
  const Entry& written = index.view.scenario().timeline[entry];
  if (written.when.kind == When::Kind::every)
    for (const ActionFact& action : index.facts.actions)
      if (action.entry == entry && !action.hosts.empty()) state.hosts = action.hosts;
  if (const EntryMiss& miss = state.miss;
      miss.at == state.applied_at && miss.hosts.size() < state.hosts.size() &&
      miss.obstacle != EntryObstacle::no_partition &&
      (written.verb().stops_process || written.is<verbs::Start, verbs::Freeze, verbs::Thaw, verbs::Leave>()))
    std::erase_if(state.hosts, [&miss](HostIndex host) { return std::ranges::contains(miss.hosts, host); });
  return state;
}

Message action_message(const FactIndex& index, std::size_t entry) {
  return EntryMessages{index, entry, first_state(index, entry)}.action();
}

Message end_message(const FactIndex& index, std::size_t entry) {
  EntryState state = first_state(index, entry);
  for (const auto& [host, at] : state.interruptions)
    if (at < state.ended && state.runs == 1 && std::erase(state.hosts, host) > 0 && state.hosts.empty()) return {};
  return EntryMessages{index, entry, std::move(state)}.end();
}

}  // namespace kafkasim::sim
