#include "sim/advice/fixes/config_change.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <limits>
#include <optional>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/advice/fixes/design_values.hpp"
#include "sim/advice/fixes/effective_settings.hpp"
#include "sim/advice/fixes/fix_table.hpp"
#include "sim/advice/fixes/known_risks.hpp"
#include "sim/common/text/catalogue.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/process_verbs.hpp"
#include "sim/scenario/model/quota_verbs.hpp"
#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/librdkafka_settings.hpp"
#include "sim/scenario/schema/releases.hpp"

namespace kafkasim::sim {
namespace {

const Entry* move_with_lowest_throttle(const Scenario& scenario) {
  const Entry* lowest = nullptr;
  std::int64_t rate = kUnlimited;
  for (const Entry& entry : scenario.timeline)
    if (const auto* move = entry.get_if<verbs::Reassign>(); move != nullptr && move->throttle.value_or(rate) < rate) {
      lowest = &entry;
      rate = move->throttle.value_or(rate);
    }
  return lowest;
}

// The name of an entry in the path of a change. Empty if it has no id and shares its line.
std::string path_name(const Scenario& scenario, const Entry& entry) {
  if (!entry.id.empty()) return entry.id;
  const auto on_its_line = [&](const Entry& other) { return other.place.line == entry.place.line; };
  const bool alone = std::ranges::count_if(scenario.timeline, on_its_line) == 1;
  return alone && entry.place.line > 0 ? "line-" + std::to_string(entry.place.line) : "";
}

// The placeholders that name the entry with the lowest quota of each type, the last start with an older version, and
// the last restart that is not a rolling one.
PlaceholderValues timeline_placeholders(const Scenario& scenario) {
  const Release newest = series_of(scenario.release);
  PlaceholderValues values{{"newest version", release_name(newest)}};
  std::array<std::int64_t, kQuotaTypes> lowest{kUnlimited, kUnlimited, kUnlimited};
  for (const Entry& entry : scenario.timeline) {
    if (const auto* start = entry.get_if<verbs::ProcessStart>(); start && start->version.value_or(newest) < newest)
      values["rollback"] = path_name(scenario, entry);
    if (entry.is<verbs::Restart>() && !verbs::is_rolling_restart(entry)) values["at once"] = path_name(scenario, entry);
    const auto* quota = entry.get_if<verbs::Quota>();
    for (std::size_t type = 0; quota != nullptr && type < kQuotaTypes; ++type) {
      if (quota->limits[type].value_or(kUnlimited) >= lowest[type]) continue;
      lowest[type] = *quota->limits[type];
      values[kQuotaNames[type]] = path_name(scenario, entry);
    }
  }
  return values;
}

std::string first_group_of(const std::string& topic, const Scenario& scenario) {
  for (const GroupSpec& group : scenario.consumers)
    if (std::ranges::contains(group.topics, topic)) return group.name;
  return "";
}

// The values of the fix table's placeholders in one scenario. An empty value means that the row does not apply.
class Placeholders {
 public:
  Placeholders(const Finding& finding, const Symptom& symptom, const Scenario& scenario)
      : cluster_{&scenario.cluster}, about_controller_{symptom.kind == SymptomKind::controller} {
    if (about_controller_) return;  // no setting of a client or topic changes it
    for (const GroupSpec& group : scenario.consumers)
      if (group.name == symptom.client) group_ = &group;
    for (const ProducerSpec& producer : scenario.producers)
      if (producer_ == nullptr &&
          (group_ == nullptr ? matches_client(producer.name, symptom.client) : shares_topic(producer)))
        producer_ = &producer;
    for (const ProducerSpec& producer : scenario.producers)
      if (finding.deciding_host == producer.name) producer_ = &producer;
    // The cause can name a member of another group, such as a pipeline that feeds the client.
    for (const GroupSpec& group : scenario.consumers)
      if (group_ != nullptr && finding.deciding_host.starts_with(group.name + "/")) group_ = &group;
    for (const QueueGroupSpec& group : scenario.receivers)
      if (group.name == symptom.client) receivers_ = group.name;
    for (const QueueSpec& queue : scenario.queues)
      if (queue.name == finding.deciding_host) queue_ = queue.name;
    for (const QueueSpec& queue : scenario.queues)
      if (queue.name == queue_ && queue.kind == QueueKind::sqs) visibility_timeout_ = queue.sqs.visibility_timeout;
    producers_ = &scenario.producers;
    topics_ = &scenario.topics;
    std::string topic;
    if (!finding.deciding_topic.empty())
      topic = finding.deciding_topic;
    else if (group_ != nullptr && !group_->topics.empty())
      topic = group_->topics.front();
    else if (producer_ != nullptr && !producer_->topics.empty())
      topic = producer_->topics.front();
    for (const TopicSpec& spec : scenario.topics)
      if (spec.name == topic) topic_ = &spec;
    find_entries(scenario);
    values_ = timeline_placeholders(scenario);
    values_.merge(design_values(scenario, producer_, group_, topic_));
    for (const std::string& partition : finding.partition_names)
      if (std::string& groups = values_["quiet topic"]; group_ != nullptr && groups.empty())
        groups = own_group_for(partition.substr(0, partition.rfind('-')), *group_, scenario);
    values_["reader"] = group_ != nullptr ? group_->name : first_group_of(topic, scenario);
    throttled_move_ = move_with_lowest_throttle(scenario);
    if (throttled_move_ != nullptr) throttled_move_name_ = path_name(scenario, *throttled_move_);
    if (const auto schemas = scenario.registry.topics.find(topic); schemas != scenario.registry.topics.end())
      last_schema_ = std::to_string(schemas->second.size() + 1);
    stalls_ = scenario.cluster.disk.stalls.has_value();
    capacity_ = scenario.cluster.disk.capacity_bytes.value_or(0);
    consumer_protocol_ = finding.variant == kConsumerProtocolVariant;
    slow_record_ = finding.explanation.find(StepKind::slow_work) != nullptr;
  }

  std::string value(std::string_view placeholder) const {
    if (const auto found = values_.find(placeholder); found != values_.end()) return found->second;
    if (placeholder == "q") return queue_;
    if (placeholder == "r") return receivers_;
    if (placeholder == "10v")
      return visibility_timeout_ == Duration{} ? "" : std::to_string(visibility_timeout_ / 1ms * 10) + "ms";
    if (placeholder == "size limit") return consumer_protocol_ ? "group.consumer.max.size" : "group.max.size";
    if (placeholder == "last schema") return last_schema_;
    if (placeholder == "roll") return rolling_restart_;
    if (placeholder == "deploy") return deployment_;
    if (placeholder == "by hand") return unclean_election_;
    if (placeholder == "unused") return unused_topic();
    if (placeholder == "fit") return slow_record_ ? "" : records_per_poll();
    if (placeholder == "calm") return stalls_ ? "p99.99 1ms" : "";
    if (placeholder == "10c") return capacity_ == 0 ? "" : std::to_string(capacity_ * 10) + "B";
    if (placeholder == "more") return assignment();
    // At most one of these has the placeholder.
    return producer_value(placeholder) + group_value(placeholder) + topic_value(placeholder) +
           control_value(placeholder) + throttle_value(placeholder) + release_value(placeholder);
  }

 private:
  void find_entries(const Scenario& scenario) {
    for (const Entry& entry : scenario.timeline)
      if (verbs::is_rolling_restart(entry) && !entry.targets.empty() && entry.targets.front().text.contains("broker"))
        rolling_restart_ = path_name(scenario, entry);
      else if (verbs::is_rolling_restart(entry))
        deployment_ = path_name(scenario, entry);
    for (const Entry& entry : scenario.timeline)
      if (entry.is<verbs::Elect>() && entry.get<verbs::Elect>().unclean) unclean_election_ = path_name(scenario, entry);
  }

  std::string throttle_value(std::string_view placeholder) const {
    if (throttled_move_ == nullptr) return "";
    if (placeholder == "throttled move") return throttled_move_name_;
    const std::int64_t rate = throttled_move_->get<verbs::Reassign>().throttle.value_or(0);
    if (placeholder != "10t" || rate == 0 || rate > kUnlimited / 10) return "";
    if (rate % 100'000 == 0) return std::to_string(rate / 100'000) + "MB/s";
    return rate % 100 == 0 ? std::to_string(rate / 100) + "KB/s" : std::to_string(rate * 10) + "B/s";
  }
  // The placeholders that have a value only in older releases. Most are the release that changed a rule.
  std::string release_value(std::string_view placeholder) const {
    if (about_controller_) return "";
    const Rules& rules = cluster_->config.rules;
    if (placeholder == "queue timeout") return rules.delivery_timeout ? "" : "request.timeout.ms";
    if (placeholder == "before kip91") return rules.delivery_timeout ? "" : "true";
    if (placeholder == "poll limit") return rules.heartbeat_thread ? "" : "session.timeout.ms";
    if (placeholder == "poll size") return rules.heartbeat_thread ? "" : "max.poll.records";
    if (placeholder == "kip62") return rules.heartbeat_thread ? "" : "0.10.1";
    if (placeholder == "kip91") return rules.delivery_timeout ? "" : "2.1";
    if (placeholder == "kip211") return rules.active_groups_keep_offsets ? "" : "2.1";
    if (cluster_->zookeeper > 0) return "";
    if (placeholder == "KRaft unclean")
      return !rules.kraft_unclean_election && topic_ != nullptr && topic_->config.unclean_leader_election_enable ? "3.9"
                                                                                                                 : "";
    if (placeholder == "last batch") return rules.cleaner_keeps_last_batch ? "" : "4.0";
    if (placeholder == "kip903") return rules.isr_checks_broker_epoch ? "" : "3.5";
    return placeholder == "elr" && !rules.elr ? "4.1" : "";
  }
  std::string control_value(std::string_view placeholder) const {
    const auto next_odd = [](int count) { return std::to_string(count + 1 + count % 2); };
    if (cluster_->zookeeper > 0) {
      if (placeholder == "ZooKeeper session") return "zookeeper.session.timeout.ms";
      return placeholder == "more servers" ? next_odd(cluster_->zookeeper) : "";
    }
    if (placeholder == "KRaft session") return about_controller_ ? "" : "broker.session.timeout.ms";
    if (placeholder == "separate") return cluster_->combined ? "false" : "";
    return placeholder == "more voters" ? next_odd(cluster_->controllers) : "";
  }
  std::string producer_value(std::string_view placeholder) const {
    if (producer_ == nullptr) return "";
    const bool waits_for_responses = producer_->config.client.is_librdkafka() && producer_->config.enable_idempotence;
    if (placeholder == "p" || (placeholder == "loop" && (producer_->transaction || !producer_->pipeline.empty())) ||
        (placeholder == "idempotent librdkafka" && waits_for_responses))
      return without_instance(producer_->name);
    const bool is_sticky =
        producer_->key.kind == KeySpec::Kind::none && producer_->partition.kind == PartitionChoice::Kind::partitioner;
    if (placeholder == "keyless" && is_sticky && topic_ != nullptr && partitions() > 1) return producer_value("p");
    const KeySpec& key_spec = producer_->key;
    const bool is_even = key_spec.kind == KeySpec::Kind::uniform || key_spec.kind == KeySpec::Kind::sequence;
    constexpr std::int64_t kFewKeys = 20;
    if (placeholder == "skewed" && key_spec.kind != KeySpec::Kind::none && (!is_even || key_spec.keys < kFewKeys))
      return producer_value("p");
    if (placeholder == "10a" && producer_->rate.kind == RateSpec::Kind::await)
      return std::to_string(std::int64_t{10} * producer_->rate.loops);
    if (placeholder == "pipe") return producer_->pipeline;
    for (const auto& [key, partitions] : producer_->partition.by_key)
      if (placeholder == "pinned key" && partitions.size() > 1 && key.find_first_of("\"\\") == std::string::npos)
        return "{ \"" + key + "\": " + std::to_string(partitions.front()) + " }";
    if (placeholder == "its id") return producer_->transactional_id;
    if (placeholder == "own id") return producer_->transactional_id + "-of-its-own";
    return "";
  }
  std::string group_value(std::string_view placeholder) const {
    if (group_ == nullptr) return "";
    if (placeholder == "g" || placeholder == (consumer_protocol_ ? "kip848" : "classic")) return group_->name;
    if (placeholder == "async" && group_->prototype.commit == CommitMode::async) return group_->name;
    if (placeholder == "several" && group_->members.size() > 1 && !group_->share()) return group_->name;
    if (placeholder == "eager" && !consumer_protocol_) return group_value("several");
    if (placeholder == "backoff") return backoff_for_outage();
    if (placeholder == "new topic" && group_->prototype.failure.dead_letter.empty() && unused_topic().empty())
      return "dead-letters";
    if (placeholder == "share" && group_->share()) return group_->name;
    for (const MemberSpec& member : group_->members)
      if (placeholder == "store" && member.pipeline.stateful()) return member.pipeline.name;
    if (placeholder == "standbys") return group_->members.size() > 1 ? std::to_string(group_->members.size() - 1) : "";
    if (placeholder == "threads" && group_->prototype.workers.threads == 0) return "{ threads: 8, order: key }";
    if (placeholder == "2m") return std::to_string(group_->members.size() * 2);
    if (placeholder == "s/4") return slow_record_ ? shorter_slow_time() : "";
    if (placeholder == "w/4") return slow_record_ ? "" : shorter_processing_time();
    return "";
  }
  std::string topic_value(std::string_view placeholder) const {
    if (topic_ == nullptr) return "";
    if (placeholder == "t") return topic_->name;
    if (placeholder == "max batch") return std::to_string(topic_->config.max_message_bytes);
    if (placeholder == "2p") return std::to_string(partitions() * 2);
    if (placeholder == "4p") return std::to_string(partitions() * 4);
    if (placeholder == "defaults") return "{}";
    if (placeholder == "all") return std::to_string(partitions());
    if (placeholder == "10r") return std::to_string(topic_->config.retention / 1ms * 10);
    return "";
  }
  bool shares_topic(const ProducerSpec& producer) const {
    return std::ranges::any_of(producer.topics,
                               [&](const std::string& topic) { return std::ranges::contains(group_->topics, topic); });
  }
  // The name of a topic that has no producer, and so can serve as a dead letter topic.
  std::string unused_topic() const {
    for (const TopicSpec& topic : *topics_) {
      const auto writes = [&](const ProducerSpec& producer) {
        return std::ranges::contains(producer.topics, topic.name);
      };
      if (std::ranges::none_of(*producers_, writes)) return topic.name;
    }
    return "";
  }
  std::size_t partitions() const {
    return topic_->assignment.empty() ? static_cast<std::size_t>(topic_->partitions) : topic_->assignment.size();
  }
  std::string records_per_poll() const {
    const std::int64_t work = group_ == nullptr || group_->members.empty() ? 0 : group_->members.front().process.first;
    if (work <= 0) return "";
    const ConsumerConfig& config = group_->members.front().config;
    const bool counts_two_polls = config.group_protocol == GroupProtocol::consumer && !config.client.is_librdkafka() &&
                                  config.client.rules.poll_may_skip_notification;
    const std::int64_t time = config.max_poll_interval.count() / (counts_two_polls ? 4 : 2);
    return std::to_string(std::max<std::int64_t>(1, time / work));
  }
  // A backoff with which the retries of a record outlast the time in which processing fails.
  std::string backoff_for_outage() const {
    const FailureSpec& failure = group_->prototype.failure;
    if (!failure.given || failure.retries <= 0 || !failure.records.during) return "";
    return std::to_string((failure.records.during->high - failure.records.during->low) / failure.retries / 1s + 1) +
           "s";
  }
  // A quarter of a time, in the largest unit that gives a whole number.
  static std::string quarter_of(std::int64_t time_ns) {
    const std::int64_t micros = std::max<std::int64_t>(1, time_ns / 4 / 1000);
    if (micros % 1'000'000 == 0) return std::to_string(micros / 1'000'000) + "s";
    return micros % 1000 == 0 ? std::to_string(micros / 1000) + "ms" : std::to_string(micros) + "us";
  }
  std::string shorter_slow_time() const {
    const DistributionSpec& process = group_->prototype.slow.process;
    if (process.kind != DistributionSpec::Kind::constant || process.first == 0) return "";
    return quarter_of(process.first);
  }
  std::string shorter_processing_time() const {
    // A change of the group's processing time does not reach members that set their own.
    const bool overridden = std::ranges::any_of(group_->members, [&](const MemberSpec& member) {
      return member.process.first != group_->prototype.process.first;
    });
    const std::int64_t work = group_->members.empty() || overridden ? 0 : group_->members.front().process.first;
    return work == 0 ? "" : quarter_of(work);
  }

  // The topic's explicit replica assignment, filled up to three replicas.
  std::string assignment() const {
    if (topic_ == nullptr || topic_->assignment.empty()) return "";
    return assignment_text(filled_assignment(*topic_, 3, *cluster_, cluster_->last_broker()));
  }

  const ClusterSpec* cluster_;
  bool about_controller_;  // the symptom is the time without a working controller
  const ProducerSpec* producer_ = nullptr;
  const std::vector<ProducerSpec>* producers_ = nullptr;
  const std::vector<TopicSpec>* topics_ = nullptr;
  const GroupSpec* group_ = nullptr;
  const TopicSpec* topic_ = nullptr;
  const Entry* throttled_move_ = nullptr;
  std::string throttled_move_name_;
  PlaceholderValues values_;
  std::string queue_, receivers_;
  std::string rolling_restart_;  // the id of the entry that restarts brokers one by one
  std::string deployment_;       // the id of the entry that restarts clients one by one
  std::string last_schema_;
  std::string unclean_election_;    // the id of the entry that requests an unclean election
  Duration visibility_timeout_{};   // of the SQS queue
  bool consumer_protocol_ = false;  // of the deciding member, or else of the group
  bool slow_record_ = false;        // the finding blames a slow record, not the usual processing time
  bool stalls_ = false;             // whether disks stall at random
  std::int64_t capacity_ = 0;       // of a log directory, in bytes
};

// Replaces the placeholders in a row's text. Returns "" if one of them has no value.
std::string expand(std::string_view text, const Placeholders& placeholders) {
  std::string out;
  for (std::size_t open = text.find('{'); open != std::string_view::npos; open = text.find('{')) {
    const std::size_t close = text.find('}', open);
    const std::string word = placeholders.value(text.substr(open + 1, close - open - 1));
    if (word.empty()) return "";
    out += std::string{text.substr(0, open)} + word;
    text.remove_prefix(close + 1);
  }
  return out + std::string{text};
}

// Rewrites a path of a pipeline's producer or group to the pipeline's own key. Returns "" if there is no such key.
std::string pipeline_path(const std::string& set, const Scenario& scenario) {
  for (const GroupSpec& group : scenario.consumers) {
    std::string pipeline = group.prototype.pipeline.name;
    for (const MemberSpec& member : group.members)  // several pipelines can share a group
      if (set.starts_with("producers." + member.pipeline.name + ".")) pipeline = member.pipeline.name;
    if (pipeline.empty()) continue;
    const std::string producer = "producers." + pipeline + ".", consumer = "consumers." + group.name + ".",
                      prefix = "pipelines." + pipeline + ".";
    for (const auto& [from, to] :
         {std::pair{producer + "config.", prefix + "producer.config."},
          std::pair{consumer + "config.", prefix + "consumer.config."},
          std::pair{consumer + "process=", prefix + "process="}, std::pair{consumer + "slow.", prefix + "slow."},
          std::pair{consumer + "deduplicate=", prefix + "deduplicate="},
          std::pair{producer + "transaction.", prefix + "transaction."},
          std::pair{consumer + "rack=", prefix + "rack="}, std::pair{consumer + "members=", prefix + "instances="}})
      if (set.starts_with(from)) return to + set.substr(from.size());
    if (set == consumer + "static=true" && group.members.size() == 1)
      return prefix + "consumer.config.group.instance.id=" + pipeline;
    if (set.starts_with(producer) || set.starts_with(consumer)) return "";
  }
  return set;
}

// The rows have Java's names, except for the settings that only librdkafka has. Returns the change with the name of the
// client's library, or "" if that library has no such setting.
std::string for_library(const std::string& set, const Scenario& scenario) {
  const std::optional<SettingPath> path = changed_setting(set);
  const ClientConfig* client = path ? client_at(*path, scenario) : nullptr;
  if (client == nullptr) return set;
  const Section role = path->section;
  const std::string owner{path->owner}, value = set.substr(set.find_first_of(kRelations));
  if (find_setting(role, path->setting) == nullptr)
    return client->is_librdkafka() || !is_modelled(section_of(role, ClientKind::librdkafka), path->setting) ? set : "";
  if (!client->is_librdkafka()) return set;
  if (path->setting == "max.poll.records") return owner + ".consume" + value;
  if (!has_same_value_in_librdkafka(role, path->setting)) return "";
  return owner + ".config." + std::string{librdkafka_equivalent(role, path->setting)} + value;
}

// Whether the change sets a setting or a value that the scenario's release does not have.
bool needs_newer_release(std::string_view set, const Scenario& scenario) {
  const std::optional<SettingPath> path = changed_setting(set);
  return path && !missing_setting(scenario.release, section_at(*path, scenario), path->setting,
                                  set.substr(set.find_first_of(kRelations) + 1))
                      .empty();
}

// Whether a row applies. A row with < or > does not apply if the setting is at or beyond the row's value already.
enum class Applicability : std::uint8_t { none, already_set, change };

// Replaces the < or > of a row with =, and compares the row's value with the current one.
Applicability resolve_comparison(std::string& set, const Scenario& scenario) {
  const std::size_t sign = set.find_first_of(kRelations);
  if (sign == std::string::npos) return Applicability::none;
  const char relation = std::exchange(set[sign], '=');
  const std::string current = effective_value(set.substr(0, sign), scenario), proposed = set.substr(sign + 1);
  if (current == proposed) return relation == '=' ? Applicability::already_set : Applicability::none;
  std::int64_t current_number = 0, proposed_number = 0;
  // Returns the unit after the number, or nothing if the text has no number.
  const auto parse_integer = [](const std::string& text, std::int64_t& number) {
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    return error == std::errc{} ? std::optional<std::string>{end} : std::nullopt;
  };
  const std::optional<std::string> unit = parse_integer(current, current_number);
  if (relation == '=' || !unit || unit != parse_integer(proposed, proposed_number)) return Applicability::change;
  if (current_number < 0) current_number = std::numeric_limits<std::int64_t>::max();  // no limit
  return (relation == '<') == (current_number > proposed_number) ? Applicability::change : Applicability::none;
}

std::optional<ConfigChange> change_with(const FixRow& row, const Placeholders& placeholders, const Scenario& scenario) {
  std::string set = for_library(expand(row.set, placeholders), scenario);
  if (needs_newer_release(set, scenario) || !follow_timeline(set, scenario)) return std::nullopt;
  const Applicability applicability = resolve_comparison(set, scenario);
  if (applicability == Applicability::none) return std::nullopt;
  const bool already_set = applicability == Applicability::already_set;
  // A member can also be static through its own group.instance.id, which this key does not remove.
  if (already_set && set.ends_with(".static=false")) return std::nullopt;
  // That a change for the symptom is in force already says nothing about this run.
  if (already_set && row.causes.front() == Cause::unknown) return std::nullopt;
  const bool needs_brokers = set.ends_with("replication.factor=3") && scenario.cluster.brokers < 3;
  std::string prerequisite =
      needs_brokers ? "cluster.brokers=3" : for_library(expand(row.prerequisite, placeholders), scenario);
  if (already_set || needs_newer_release(prerequisite, scenario) ||
      resolve_comparison(prerequisite, scenario) != Applicability::change)
    prerequisite.clear();
  ConfigChange change{.set = set, .tradeoff = row.tradeoff, .already_set = already_set, .prerequisite = prerequisite};
  add_known_risks(change, scenario);
  change.set = pipeline_path(set, scenario);
  change.prerequisite = pipeline_path(prerequisite, scenario);
  if (change.set.empty()) return std::nullopt;
  if (change.prerequisite.empty() && !already_set) change.conflicts = conflicting_keys(change.set, scenario);
  return change;
}

}  // namespace

std::optional<ConfigChange> change_of(const FixRow& row, const Finding& finding, const Symptom& symptom,
                                      const Scenario& scenario) {
  return change_with(row, Placeholders{finding, symptom, scenario}, scenario);
}

std::vector<ConfigChange> candidate_changes(const Finding& finding, const Symptom& symptom, const Scenario& scenario) {
  return applicable_changes(rows_for(symptom.kind, finding.explanation.cause), finding, symptom, scenario);
}

std::vector<ConfigChange> applicable_changes(const std::vector<FixRow>& rows, const Finding& finding,
                                             const Symptom& symptom, const Scenario& scenario) {
  const Placeholders placeholders{finding, symptom, scenario};
  std::vector<ConfigChange> changes;
  for (const FixRow& row : rows) {
    if (row.needs_fault && finding.explanation.impairments.empty()) continue;
    std::optional<ConfigChange> change = change_with(row, placeholders, scenario);
    const auto is_same = [&](const ConfigChange& other) {
      return other.set == change->set && other.prerequisite == change->prerequisite;
    };
    if (change && std::ranges::none_of(changes, is_same)) changes.push_back(std::move(*change));
  }
  return changes;
}

std::vector<ConfigChange> further_values(const ConfigChange& change, const Finding& finding, const Symptom& symptom,
                                         const Scenario& scenario) {
  if (change.direction == '=') return {};
  const std::string path = change.set.substr(0, change.set.find('=') + 1);
  const auto distance = [&](const ConfigChange& other) -> std::int64_t {
    if (!other.set.starts_with(path) || other.direction != change.direction || other.tradeoff != change.tradeoff)
      return 0;
    const std::int64_t step = std::stoll(other.set.substr(path.size())) - std::stoll(change.set.substr(path.size()));
    return change.direction == '<' ? -step : step;
  };
  std::vector<ConfigChange> further = applicable_changes(all_fix_rows(), finding, symptom, scenario);
  std::erase_if(further, [&](const ConfigChange& other) { return distance(other) <= 0; });
  stable_order(further, [&](const ConfigChange& a, const ConfigChange& b) { return distance(a) < distance(b); });
  for (ConfigChange& other : further) {
    if (!other.prerequisite.empty()) continue;
    other.prerequisite = change.prerequisite;
    other.risks = change.risks;
  }
  return further;
}

std::vector<Finding> related_findings(const Finding& finding, const Symptom& symptom) {
  std::vector<Finding> related = symptom.waits;
  for (const Cause cause : finding.explanation.lesser_causes) related.emplace_back(finding).explanation.cause = cause;
  return related;
}

}  // namespace kafkasim::sim
