#include "core/base/lookup.hpp"
#include "sim/run/simulation/gc_roots.hpp"
#include "core/protocol/broker_settings.hpp"
#include "core/protocol/topic_settings.hpp"

#include <algorithm>

#include "core/log/held_batches.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/expect/metric_uses.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/simulation/build_catalogue.hpp"
#include "sim/run/simulation/producer_traits.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/control_verbs.hpp"

namespace kafkasim::sim {
namespace {

// Why this use of a metric needs old records; empty if it does not.
std::string reason_to_keep(const MetricUse& use) {
  switch (use.name->past) {
    case Past::none:
    case Past::polls:  // a few bytes for each poll()
      return "";
    case Past::dates:
      return use.over_time ? use.text + " over time reads old records" : "";
    case Past::records:
      return use.text + " reads old records";
    case Past::deliveries:
      return use.text + " reads the result of every poll()";
  }
  return "";
}

// The long-term average of the records per second that a producer sends.
std::int64_t rate_of(const ProducerSpec& producer) {
  constexpr std::int64_t kLoopRate = 100'000;
  const RateSpec& rate = producer.rate;
  const std::int64_t even = rate.per_1000s / 1000;
  switch (rate.kind) {
    case RateSpec::Kind::none:
      return 0;
    case RateSpec::Kind::even:
    case RateSpec::Kind::poisson:
      return even;
    case RateSpec::Kind::on_off:
      return even * nanoseconds(rate.on) / std::max<std::int64_t>(1, nanoseconds(rate.on + rate.off));
    case RateSpec::Kind::steps: {
      std::int64_t most = 0;
      for (const RateStep& step : rate.steps) most = std::max({most, step.from_milli, step.to_milli});
      return most / 1000;
    }
    case RateSpec::Kind::max:
    case RateSpec::Kind::await:
      return kLoopRate;
  }
  return 0;
}

// The duration of the run, as far as the scenario states it.
Duration planned_duration(const Scenario& scenario) {
  if (scenario.duration) return *scenario.duration;
  Duration last = scenario.recovery.earliest_end;
  for (const Entry& entry : scenario.timeline) last = std::max({last, entry.when.at.high, entry.when.until});
  return last;
}

// An upper bound of the run's duration, regardless of its conditions.
Duration max_run_time(const Scenario& scenario) {
  if (scenario.duration) return *scenario.duration + scenario.settle;
  Duration total = planned_duration(scenario) + scenario.settle + 1h;
  total += scenario.recovery.wait.value_or(Duration{}) * (1 + std::ssize(scenario.timeline));
  for (const Entry& entry : scenario.timeline)
    total +=
        entry.when.lasting +
        (entry.is<verbs::Wait>() ? std::max(entry.get<verbs::Wait>().within, verbs::wait_duration(entry).low) : 0s) +
        (entry.lasts ? entry.lasts->high : 0s);
  return total;
}

// Whether log.cleanup.policy includes compact on some broker at some time, other than through cluster.config.
bool brokers_may_compact(const Scenario& scenario) {
  for (const auto& [broker, config] : scenario.cluster.broker_configs)
    if (config.log_compacts) return true;
  for (const Entry& entry : scenario.timeline) {
    const auto* change = entry.get_if<verbs::AlterConfig>();
    if (change != nullptr && change->broker && with_settings(BrokerConfig{}, change->set_on_brokers).log_compacts)
      return true;
    for (const SettingText& setting : entry.action().new_settings())
      if (setting.name == "log.cleanup.policy" && setting.text.contains("compact")) return true;
  }
  return false;
}

// Calls visit(name, place in the file) for each non-internal topic that is compacted at some time.
template <class Visit>
void for_each_compacted(const Scenario& scenario, Visit&& visit) {
  const bool by_default = brokers_may_compact(scenario);
  const auto check_topic = [&](const TopicSpec& topic, const Place& place) {
    const bool internal =
        topic.name == kOffsetsTopic || topic.name == kTransactionsTopic || topic.name == kShareStateTopic;
    const bool inherits = by_default && (topic.config.own & own_bit("cleanup.policy")) == 0;
    if ((topic.config.compacts || inherits) && !topic.name.empty() && !internal) visit(topic.name, place);
  };
  for (const TopicSpec& topic : scenario.topics) check_topic(topic, topic.place);
  for (const TopicSpec& topic : scenario.automatic_topics) check_topic(topic, topic.place);
  for (const Entry& entry : scenario.timeline)
    if (entry.is<verbs::CreateTopic, verbs::AlterConfig>())
      check_topic(entry.get<verbs::TopicRequest>().topic, entry.place);
}

const TopicSpec* topic_of(const Scenario& scenario, const std::string& name) {
  return find_element(scenario.topics, [&](const TopicSpec& topic) { return topic.name == name; });
}

// The retry topics and dead letter topics of all groups.
std::vector<std::string> forwarding_topics(const Scenario& scenario) {
  std::vector<std::string> topics;
  for (const GroupSpec& group : scenario.consumers) {
    const FailureSpec& failure = group.prototype.failure;
    if (!failure.dead_letter.empty()) topics.push_back(failure.dead_letter);
    for (const RetryTopic& retry : failure.retry_topics) topics.push_back(retry.topic);
  }
  return topics;
}

// Whether the outputs of this pipeline can be retired: see pipeline_gc.hpp. Its inputs must keep their offsets, and
// only the check of effects may ask for the input of an output that all consumers have passed.
bool can_retire_outputs(const Scenario& scenario, const GroupSpec& own, const MemberSpec& member) {
  for (const std::string& topic : compacted_topics(scenario))
    if (topic == member.pipeline.to) return false;
  const std::vector<std::string> forwarding = forwarding_topics(scenario);
  for (const std::string& topic : forwarding)
    if (may_read(own, topic)) return false;
  return std::ranges::none_of(scenario.consumers, [&](const GroupSpec& group) {
    if (member.pipeline.stateful() && may_read(group, member.pipeline.store.changelog)) return true;
    return group.one_by_one() && group.used_by_timeline;
  });
}

// Why this group needs old records; empty if it does not.
std::string reason_to_keep(const Scenario& scenario, const GroupSpec& group) {
  for (const MemberSpec& member : group.members)
    if (member.pipeline.on() && !can_retire_outputs(scenario, group, member))
      return "each output of pipeline '" + member.pipeline.name + "' is compared with its input when the run ends";
  return "";
}

}  // namespace

bool may_read(const GroupSpec& group, const std::string& topic) {
  const auto subscribes = [&topic](const auto& reader) { return std::ranges::contains(reader.topics, topic); };
  return subscribes(group) || subscribes(group.prototype) || std::ranges::any_of(group.members, subscribes) ||
         std::ranges::any_of(group.assign,
                             [&topic](const AssignedPartition& assigned) { return assigned.topic == topic; });
}

bool tracks_each_record(const Scenario& scenario) {
  return std::ranges::any_of(scenario.consumers, [](const GroupSpec& group) { return group.one_by_one(); });
}

bool no_broker_faults(const Scenario& scenario) {
  if (scenario.outside) return false;                      // `kafkasim tell` can add any fault
  if (scenario.cluster.disk.capacity_bytes) return false;  // a broker whose disks are full stops by itself
  return std::ranges::all_of(scenario.timeline, [](const Entry& entry) {
    return !entry.verb().fault || entry.verb().affects == Affects::links;
  });
}

std::vector<std::string> compacted_topics(const Scenario& scenario) {
  std::vector<std::string> names;
  for_each_compacted(scenario, [&names](const std::string& name, const Place&) { names.push_back(name); });
  return names;
}

std::vector<GcRoot> gc_roots(const Scenario& scenario) {
  std::vector<GcRoot> found;
  const auto add = [&](const Place& place, std::string reason) {
    if (!reason.empty()) found.push_back({place, std::move(reason)});
  };
  for (const MetricUse& use : metric_uses(scenario)) add(use.place, reason_to_keep(use));
  for (const Entry& entry : scenario.timeline) add(entry.place, std::string{entry.action().needs_history(scenario)});
  if (scenario.mirror) add(scenario.mirror->place, "the second cluster keeps every replicated record");
  for (const GroupSpec& group : scenario.consumers) add(group.place, reason_to_keep(scenario, group));
  for (const ProducerSpec& producer : scenario.producers) {
    if (producer.on_failure == OnSendFailure::resend)
      add(producer.place, "'on.failure: resend' may store a record twice at any time");
    if (producer.resend_after) add(producer.place, "'resend.after' may store a record twice at any time");
    if (may_have_keys(scenario, producer) && keys_can_split(scenario, producer))
      add(producer.place, "keys of '" + producer.name + "' can be in several partitions, so each record is checked");
  }
  return found;
}

bool commits_may_expire(const Scenario& scenario, const GroupSpec& group) {
  Duration retention = scenario.cluster.config.offsets_retention;
  for (const auto& [id, config] : scenario.cluster.broker_configs)
    retention = std::min(retention, config.offsets_retention);
  if (retention > max_run_time(scenario)) return false;
  // The offsets expire if the group becomes empty, or if a group with manual assignment stops committing.
  const bool stops = std::ranges::any_of(group.members, [](const MemberSpec& member) {
    return member.stop.has_value() || member.on_commit_error.ends_process();
  });
  return stops || !group.assign.empty() || std::ranges::any_of(scenario.timeline, [](const Entry& entry) {
           return entry.verb().fault || entry.is<verbs::Leave>();
         });
}

std::vector<GcRoot> late_consumer_roots(const Scenario& scenario) {
  std::vector<GcRoot> found;
  for (const GroupSpec& group : scenario.consumers) {
    std::vector<std::string> topics = group.topics;
    for (const AssignedPartition& assigned : group.assign) topics.push_back(assigned.topic);
    const auto begins_at_start = [](const MemberSpec& member) {
      return member.config.auto_offset_reset == OffsetReset::earliest ||
             member.config.auto_offset_reset == OffsetReset::by_duration;
    };
    if (std::ranges::none_of(group.members, begins_at_start)) continue;
    const bool expires = commits_may_expire(scenario, group);
    const bool commits =
        !expires && std::ranges::any_of(group.members, [](const MemberSpec& member) {
          return member.commit == CommitMode::automatic ? member.config.enable_auto_commit
                                                        : member.commit != CommitMode::none;
        });
    Duration until = kNever.time_since_epoch();
    for (const MemberSpec& member : group.members)
      if (commits && !member.manual_start) until = std::min(until, member.start.value_or(DurationRange{}).high);
    if (until == Duration{}) continue;
    const std::string reason = commits   ? "' starts late and consumes from the start of the log"
                               : expires ? "' can return to the start of the log when its committed offsets expire"
                                         : "' commits no offsets, so it can return to the start of the log";
    for (const std::string& topic : topics) found.push_back({group.place, "'" + group.name + reason, until, topic});
  }
  return found;
}

KeptRecords estimate_kept_records(const GcRoot& root, const Scenario& scenario) {
  KeptRecords kept;
  const Duration until = std::min(root.until, planned_duration(scenario));
  for (const ProducerSpec& producer : scenario.producers) {
    const bool writes_topic = root.topic.empty() || std::ranges::contains(producer.topics, root.topic);
    const Duration end = std::min(until, producer.stop.value_or(until));
    if (!writes_topic || end <= producer.start.low) continue;
    const std::int64_t rate = rate_of(producer);
    const std::int64_t seconds = nanoseconds(end - producer.start.low) / 1'000'000'000;
    const std::int64_t records = std::min(rate * seconds, producer.count.value_or(rate * seconds));
    if (records == 0) continue;
    const TopicSpec* topic = producer.topics.empty() ? nullptr : topic_of(scenario, producer.topics.front());
    // Keyless records fill one batch at a time, and others one per partition. A batch is sent when it is full or old.
    const bool spread =
        producer.key.kind != KeySpec::Kind::none || producer.partition.kind == PartitionChoice::Kind::round_robin;
    const std::int64_t open = spread && topic != nullptr ? topic->partitions : 1;
    const std::int64_t by_age =
        open * 1'000'000'000 / std::max<std::int64_t>(1'000'000, nanoseconds(producer.config.linger));
    const std::int64_t by_size = rate * (producer.value_size.first + 10) / std::max(1, producer.config.batch_size);
    const std::int64_t batches = records * std::clamp(by_age, std::min(by_size, rate), rate) / rate;
    kept.records += records;
    // Records that are spread over partitions each store their own time and size.
    if (spread) kept.bytes += records * static_cast<std::int64_t>(sizeof(RecordRun) + sizeof(RecordTimes));
    kept.bytes +=  // three replicas share the batch, and each has its place in the log
        batches * static_cast<std::int64_t>(sizeof(Payload) + sizeof(PayloadId) + 8 + sizeof(Batch) + 8 +
                                            3 * sizeof(core::HeldBatches::Entry));
  }
  return kept;
}

}  // namespace kafkasim::sim
