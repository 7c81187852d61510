// The rules of KafkaConfig, GroupCoordinatorConfig, ShareGroupConfig, LogConfig and DynamicBrokerConfig.
#include "sim/scenario/sections/config_rules.hpp"

#include <cstdint>
#include <initializer_list>
#include <iterator>
#include <utility>

#include <fmt/format.h>

#include "core/base/invariant.hpp"
#include "core/protocol/broker_settings.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/releases.hpp"
#include "sim/scenario/sections/section_readers.hpp"

namespace kafkasim::sim {
namespace {

/// Returns the written value or Kafka's default. It is empty if unknown: a saved scenario has no unmodelled values.
std::string_view effective_text(Section section, const SettingTexts& texts, std::string_view name) {
  const KafkaSetting* setting = find_setting(section, name);
  INVARIANT(setting != nullptr, "a rule names real settings");
  const auto found = texts.find(name);
  return found == texts.end() ? setting->fallback : std::string_view{found->second};
}

std::optional<std::int64_t> effective_number(Section section, const SettingTexts& texts, std::string_view name) {
  const std::string_view text = effective_text(section, texts, name);
  return setting_number(*find_setting(section, name), text);
}

bool spells_true(std::string_view text) { return text.starts_with('t') || text.starts_with('T'); }

/// Whether a local retention limit is above the total one. A negative total is unlimited; -2 means "like the total".
bool local_exceeds(std::optional<std::int64_t> local, std::int64_t total) {
  return local && total >= 0 && *local != -2 && (*local == -1 || *local > total);
}

class BrokerRules {
 public:
  BrokerRules(const SettingTexts& settings, const UserSettings& changed) : settings_{settings}, changed_{changed} {}

  std::vector<Violation> check(BrokerCheck when) {
    logs(when);
    not_above("replica.fetch.wait.max.ms", "replica.lag.time.max.ms");
    not_above("replica.fetch.wait.max.ms", "replica.socket.timeout.ms");
    connections();
    groups();
    return std::move(violations_);
  }

 private:
  std::optional<std::int64_t> number(std::string_view name) const {
    return effective_number(Section::broker, settings_, name);
  }

  void violated(std::initializer_list<std::string_view> names, std::string text) {
    for (const std::string_view name : names)
      if (changed_.has(name)) return violations_.push_back({changed_.place(name, {}), std::move(text)});
  }

  void not_above(std::string_view low, std::string_view high) {
    const auto a = number(low), b = number(high);
    if (a && b && *a > *b) violated({low, high}, in_quotes(low) + " must not be above " + in_quotes(high));
  }

  void below(std::string_view low, std::string_view high) {
    const auto a = number(low), b = number(high);
    if (a && b && *a >= *b) violated({low, high}, in_quotes(low) + " must be below " + in_quotes(high));
  }

  void at_least(std::string_view name, std::int64_t minimum) {
    if (number(name).value_or(minimum) < minimum)
      violated({name}, in_quotes(name) + " must be at least " + std::to_string(minimum));
  }

  void logs(BrokerCheck when) {
    std::string_view retention = "log.retention.hours";
    std::int64_t unit = 3'600'000;
    if (settings_.contains("log.retention.minutes")) retention = "log.retention.minutes", unit = 60'000;
    if (settings_.contains("log.retention.ms")) retention = "log.retention.ms", unit = 1;
    const std::int64_t retention_ms = number(retention).value_or(-1) * unit;
    if (retention_ms == 0) violated({retention}, in_quotes(retention) + " must be at least 1, or -1 for no limit");
    at_least("log.roll.ms", 1);
    at_least("log.roll.jitter.ms", 0);
    at_least("log.cleaner.threads", 1);
    const auto threads = number("log.cleaner.threads"), buffer = number("log.cleaner.dedupe.buffer.size");
    if (threads && buffer && *threads > 0 && *buffer / *threads <= (1 << 20))
      violated({"log.cleaner.dedupe.buffer.size", "log.cleaner.threads"},
               "'log.cleaner.dedupe.buffer.size' must be above 1 MiB for each of the 'log.cleaner.threads'");
    if (when == BrokerCheck::at_start) {
      not_above("log.cleaner.min.compaction.lag.ms", "log.cleaner.max.compaction.lag.ms");
      if (!settings_.contains("log.flush.interval.ms")) at_least("log.flush.scheduler.interval.ms", 0);  // the fallback
      if (!spells_true(effective_text(Section::broker, settings_, "remote.log.storage.system.enable"))) return;
    }
    if (local_exceeds(number("log.local.retention.ms"), retention_ms))
      violated({"log.local.retention.ms", retention},
               "'log.local.retention.ms' must not exceed " + in_quotes(retention));
    if (local_exceeds(number("log.local.retention.bytes"), number("log.retention.bytes").value_or(-1)))
      violated({"log.local.retention.bytes", "log.retention.bytes"},
               "'log.local.retention.bytes' must not exceed 'log.retention.bytes'");
  }

  void connections() {
    if (number("queued.max.request.bytes").value_or(0) > 0)
      not_above("socket.request.max.bytes", "queued.max.request.bytes");
    if (number("connections.max.idle.ms").value_or(-1) >= 0)
      below("connection.failed.authentication.delay.ms", "connections.max.idle.ms");
    if (!settings_.contains("max.connections.per.ip.overrides") && number("max.connections.per.ip").value_or(1) == 0)
      violated({"max.connections.per.ip"}, "'max.connections.per.ip' of 0 needs 'max.connections.per.ip.overrides'");
  }

  /// Checks that a setting such as `group.share.session.timeout.ms` lies between its `min.` and `max.` settings.
  void within_bounds(const std::string& prefix, const std::string& name) {
    not_above(prefix + "min." + name, prefix + name);
    not_above(prefix + name, prefix + "max." + name);
  }

  void groups() {
    for (const char* protocol : {"consumer", "share", "streams"}) {
      const std::string prefix = std::string{"group."} + protocol + ".";
      within_bounds(prefix, "heartbeat.interval.ms");
      within_bounds(prefix, "session.timeout.ms");
      below(prefix + "heartbeat.interval.ms", prefix + "session.timeout.ms");
      not_above(prefix + "min.assignment.interval.ms", prefix + "max.assignment.interval.ms");
    }
    for (const char* name : {"delivery.count.limit", "partition.max.record.locks", "record.lock.duration.ms"})
      within_bounds("group.share.", name);
    not_above("group.share.max.size", "group.share.max.share.sessions");
    not_above("group.streams.num.standby.replicas", "group.streams.max.standby.replicas");
  }

  const SettingTexts& settings_;
  const UserSettings& changed_;
  std::vector<Violation> violations_;
};

std::optional<Violation> remote_storage_violation(const Context& context, const UserSettings& user,
                                                  const TopicConfig& config, bool complete) {
  if (!spells_true(effective_text(Section::topic, user.texts, "remote.storage.enable"))) return std::nullopt;
  const Place place = user.place("remote.storage.enable", {});
  if (!spells_true(effective_text(Section::broker, context.cluster_settings.texts, "remote.log.storage.system.enable")))
    return Violation{place, "remote.storage.enable needs remote.log.storage.system.enable in cluster.config"};
  if (!complete) return std::nullopt;
  if (config.compacts) return Violation{place, "remote.storage.enable does not allow cleanup.policy: compact"};
  const std::int64_t retention_ms = config.retention == kNever.time_since_epoch() ? -1 : config.retention / 1ms;
  if (local_exceeds(effective_number(Section::topic, user.texts, "local.retention.ms"), retention_ms))
    return Violation{user.place("local.retention.ms", place), "local.retention.ms is above retention.ms"};
  if (local_exceeds(effective_number(Section::topic, user.texts, "local.retention.bytes"), config.retention_bytes))
    return Violation{user.place("local.retention.bytes", place), "local.retention.bytes is above retention.bytes"};
  return std::nullopt;
}

/// Whether every broker asks for more replicas of an internal topic than there are brokers. Any broker may create it.
bool cannot_be_created(Context& context, const std::string& topic, const std::string& setting, const char* effect) {
  if (context.topics.contains(topic) || context.broker_settings.empty()) return false;
  const auto too_many = [&](const SettingTexts& texts) {
    return texts.contains(setting) && effective_number(Section::broker, texts, setting).value_or(0) > context.brokers;
  };
  bool fails = true;
  for (const auto& [broker, texts] : context.broker_settings) fails = fails && too_many(texts);
  std::vector<Place> places;
  for (const UserSettings& overrides : context.own_broker_settings)
    if (overrides.has(setting)) places.push_back(overrides.place(setting, {}));
  if (!fails) {
    for (const Place& place : places)
      context.no_effect(place, in_quotes(setting) + " has no effect here: the simulator reads it from cluster.config");
    return false;
  }
  context.warning(places.empty() ? context.cluster_settings.place(setting, {}) : places.front(),
                  fmt::format("{} is above the number of brokers, {}: {} cannot be created "
                              "(INVALID_REPLICATION_FACTOR). FindCoordinator returns COORDINATOR_NOT_AVAILABLE, so {}",
                              in_quotes(setting), context.brokers, topic, effect));
  return true;
}

}  // namespace

std::vector<Violation> change_broker(SettingTexts& settings, const UserSettings& changed, BrokerCheck when) {
  if (changed.texts.empty()) return {};
  for (const auto& [name, text] : changed.texts) settings[name] = text;
  return BrokerRules{settings, changed}.check(when);
}

void start_broker(Context& context, SettingTexts& settings, const UserSettings& changed) {
  // The checks use the defaults of the newest release. This is the only one of their settings whose default changed.
  const KafkaSetting& lag_time = *find_setting(Section::broker, "replica.lag.time.max.ms");
  if (const std::string_view older = setting_in(context.release, lag_time).fallback; older != lag_time.fallback)
    settings.try_emplace(std::string{lag_time.name}, older);
  for (const Violation& violation : change_broker(settings, changed, BrokerCheck::at_start))
    context.error(violation.place, violation.text + ": brokers refuse to start");
}

bool is_dynamic(std::string_view broker_setting) {
  if (broker_setting == "allow.everyone.if.no.acl.found") return true;  // accepted, but the authorizer ignores it
  if (is_modelled(Section::broker, broker_setting)) return dynamic_bit(broker_setting) != 0;
  for (const std::string_view prefix : {"ssl.", "sasl.", "listener"})
    if (broker_setting.starts_with(prefix)) return true;
  const KafkaSetting* setting = find_setting(Section::broker, broker_setting);
  return setting != nullptr && setting->details.dynamic;
}

std::optional<Violation> topic_violation(const Context& context, const UserSettings& user, const TopicConfig& config,
                                         bool complete) {
  const bool has_min = user.has("min.compaction.lag.ms"), has_max = user.has("max.compaction.lag.ms");
  if ((complete ? has_min || has_max : has_min && has_max) && config.min_compaction_lag > config.max_compaction_lag)
    return Violation{user.place(has_min ? "min.compaction.lag.ms" : "max.compaction.lag.ms", {}),
                     "min.compaction.lag.ms is above max.compaction.lag.ms"};
  return remote_storage_violation(context, user, config, complete);
}

void warn_of_cluster_settings(Context& context, const UserSettings& user) {
  for (const std::string_view name : {"num.partitions", "default.replication.factor"})
    if (user.has(name))
      context.no_effect(user.place(name, {}), in_quotes(name) +
                                                  " has no effect here, unless this broker creates a topic "
                                                  "automatically: the controller uses the value in cluster.config");
  for (const std::string_view name : {"auto.leader.rebalance.enable", "leader.imbalance.check.interval.seconds",
                                      "unclean.leader.election.interval.ms"})
    if (user.has(name))
      context.no_effect(user.place(name, {}),
                        in_quotes(name) + " has no effect here: the controller uses the value in cluster.config");
  for (const std::string_view name :
       {"offsets.topic.num.partitions", "transaction.state.log.num.partitions", "transaction.state.log.min.isr"})
    if (user.has(name))
      context.no_effect(user.place(name, {}),
                        in_quotes(name) + " has no effect here: the simulator reads it from cluster.config");
}

void check_internal_topics(Context& context, ClusterSpec& cluster) {
  // Before KIP-115, the topic gets as many replicas as there are brokers.
  cluster.lacks_offsets_topic = context.release >= Release{0, 11} &&
                                cannot_be_created(context, "__consumer_offsets", "offsets.topic.replication.factor",
                                                  "no consumer group can form or commit offsets");
  cluster.lacks_transactions_topic = cannot_be_created(
      context, "__transaction_state", "transaction.state.log.replication.factor", "initTransactions() times out");
  cluster.lacks_share_state_topic =
      cannot_be_created(context, "__share_group_state", "share.coordinator.state.topic.replication.factor",
                        "no share group gets an assignment");
}

void warn_of_long_transactions(Context& context, const Place& place, Duration span, const ProducerConfig& config) {
  if (span <= config.transaction_timeout) return;
  context.warning(place, "this time is longer than transaction.timeout.ms, " +
                             std::to_string(config.transaction_timeout / 1ms) +
                             ": the coordinator aborts each of these transactions");
}

}  // namespace kafkasim::sim
