#include "sim/scenario/schema/share_settings.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <variant>

#include "sim/scenario/literals/iso_duration.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

struct ShareBrokerSetting {
  std::string_view name;
  std::variant<Duration ShareBrokerConfig::*, std::int32_t ShareBrokerConfig::*> member;
  std::string_view doc;
};

constexpr ShareBrokerSetting kShareBrokerSettings[] = {
    {"group.share.heartbeat.interval.ms", &ShareBrokerConfig::heartbeat_interval,
     "The default of the group setting `share.heartbeat.interval.ms`."},
    {"group.share.min.heartbeat.interval.ms", &ShareBrokerConfig::min_heartbeat_interval,
     "The lowest allowed `share.heartbeat.interval.ms`."},
    {"group.share.max.heartbeat.interval.ms", &ShareBrokerConfig::max_heartbeat_interval,
     "The highest allowed `share.heartbeat.interval.ms`."},
    {"group.share.session.timeout.ms", &ShareBrokerConfig::session_timeout,
     "The default of the group setting `share.session.timeout.ms`."},
    {"group.share.min.session.timeout.ms", &ShareBrokerConfig::min_session_timeout,
     "The lowest allowed `share.session.timeout.ms`."},
    {"group.share.max.session.timeout.ms", &ShareBrokerConfig::max_session_timeout,
     "The highest allowed `share.session.timeout.ms`."},
    {"group.share.assignment.interval.ms", &ShareBrokerConfig::assignment_interval,
     "The default of the group setting `share.assignment.interval.ms`."},
    {"group.share.min.assignment.interval.ms", &ShareBrokerConfig::min_assignment_interval,
     "The lowest allowed `share.assignment.interval.ms`."},
    {"group.share.max.assignment.interval.ms", &ShareBrokerConfig::max_assignment_interval,
     "The highest allowed `share.assignment.interval.ms`."},
    {"group.share.record.lock.duration.ms", &ShareBrokerConfig::record_lock_duration,
     "The default of the group setting `share.record.lock.duration.ms`."},
    {"group.share.min.record.lock.duration.ms", &ShareBrokerConfig::min_record_lock_duration,
     "The lowest allowed `share.record.lock.duration.ms`."},
    {"group.share.max.record.lock.duration.ms", &ShareBrokerConfig::max_record_lock_duration,
     "The highest allowed `share.record.lock.duration.ms`."},
    {"group.share.delivery.count.limit", &ShareBrokerConfig::delivery_count_limit,
     "The default of the group setting `share.delivery.count.limit`."},
    {"group.share.min.delivery.count.limit", &ShareBrokerConfig::min_delivery_count_limit,
     "The lowest allowed `share.delivery.count.limit`."},
    {"group.share.max.delivery.count.limit", &ShareBrokerConfig::max_delivery_count_limit,
     "The highest allowed `share.delivery.count.limit`."},
    {"group.share.partition.max.record.locks", &ShareBrokerConfig::partition_max_record_locks,
     "The default of the group setting `share.partition.max.record.locks`."},
    {"group.share.min.partition.max.record.locks", &ShareBrokerConfig::min_partition_max_record_locks,
     "The lowest allowed `share.partition.max.record.locks`."},
    {"group.share.max.partition.max.record.locks", &ShareBrokerConfig::max_partition_max_record_locks,
     "The highest allowed `share.partition.max.record.locks`."},
    {"group.share.max.size", &ShareBrokerConfig::max_size, "The most members that a share group can have."},
    {"group.share.max.share.sessions", &ShareBrokerConfig::max_share_sessions,
     "The most share sessions that a broker keeps. A member has one with each leader of its partitions."},
    {"share.coordinator.state.topic.num.partitions", &ShareBrokerConfig::state_topic_num_partitions,
     "The number of partitions of `__share_group_state`."},
    {"share.coordinator.state.topic.replication.factor", &ShareBrokerConfig::state_topic_replication_factor,
     "The replication factor of `__share_group_state`. If it is set above the number of brokers, the topic cannot be "
     "created."},
    {"share.coordinator.state.topic.min.isr", &ShareBrokerConfig::state_topic_min_isr,
     "The min.insync.replicas of `__share_group_state`."},
    {"share.coordinator.write.timeout.ms", &ShareBrokerConfig::state_write_timeout,
     "How long the share coordinator waits for the replication of a write."},
    {"share.coordinator.state.topic.prune.interval.ms", &ShareBrokerConfig::state_topic_prune_interval,
     "How often the share coordinator deletes the records of `__share_group_state` that it no longer needs."},
};

struct ShareSettingDoc {
  Section section;
  std::string_view name;
  std::string_view doc;
};

constexpr ShareSettingDoc kShareSettingDocs[] = {
    {Section::consumer, "share.acknowledgement.mode",
     "How a share consumer acknowledges records. With implicit, the next poll() or commit accepts all records of the "
     "last poll(). With explicit, the application acknowledges each record."},
    {Section::consumer, "share.acquire.mode",
     "How many records a share consumer acquires. With batch_optimized, it gets whole batches and can exceed "
     "max.poll.records. With record_limit, it gets at most max.poll.records."},
    {Section::group, "share.heartbeat.interval.ms", "The time between two heartbeats of a member of a share group."},
    {Section::group, "share.session.timeout.ms",
     "The time without a heartbeat after which the coordinator removes a member from a share group."},
    {Section::group, "share.assignment.interval.ms", "The minimum time between two runs of a share group's assignor."},
    {Section::group, "share.record.lock.duration.ms",
     "The duration of an acquisition lock. A record that is not acknowledged in this time is redelivered."},
    {Section::group, "share.delivery.count.limit",
     "The most deliveries of a record. A record that is not accepted at its last delivery is archived."},
    {Section::group, "share.partition.max.record.locks",
     "The limit on the records in flight in one partition, counted from the first record that is not complete."},
    {Section::group, "share.auto.offset.reset",
     "Where a share group starts in a partition for which it has no state: earliest, latest, or by_duration with an "
     "ISO 8601 duration, as in by_duration:PT1H."},
    {Section::group, "share.isolation.level",
     "The visibility of transactional records in a share group: read_uncommitted or read_committed."},
    {Section::group, "share.renew.acknowledge.enable", "Whether the members may renew acquisition locks."},
};

const ShareBrokerSetting* find_share_broker_setting(std::string_view name) {
  for (const ShareBrokerSetting& setting : kShareBrokerSettings)
    if (setting.name == name) return &setting;
  return nullptr;
}

// All these settings have at most 32 bits.
std::int32_t share_number(Section section, std::string_view name, std::string_view text) {
  return static_cast<std::int32_t>(setting_number(*find_setting(section, name), text).value_or(0));
}

std::string apply_share_offset_reset(ShareGroupConfig& config, std::string_view text) {
  constexpr std::string_view kDurationPrefix = "by_duration:";
  if (text == "earliest" || text == "latest") {
    config.auto_offset_reset = text == "earliest" ? ShareOffsetReset::earliest : ShareOffsetReset::latest;
    return {};
  }
  const std::optional<Duration> age =
      text.starts_with(kDurationPrefix) ? read_iso_duration(text.substr(kDurationPrefix.size())) : std::nullopt;
  if (!age)
    return "'" + std::string(text) + "' is not valid; write earliest, latest or a value such as by_duration:PT1H";
  config.auto_offset_reset = ShareOffsetReset::by_duration;
  config.auto_offset_reset_duration = *age;
  return {};
}

}  // namespace

std::string_view share_setting_doc(Section section, std::string_view name) {
  if (const ShareBrokerSetting* setting = section == Section::broker ? find_share_broker_setting(name) : nullptr)
    return setting->doc;
  for (const ShareSettingDoc& setting : kShareSettingDocs)
    if (setting.section == section && setting.name == name) return setting.doc;
  return {};
}

void apply_share_setting(ShareBrokerConfig& config, std::string_view name, std::string_view text) {
  const ShareBrokerSetting* setting = find_share_broker_setting(name);
  if (setting == nullptr) return;
  const std::int32_t number = share_number(Section::broker, name, text);
  if (const auto* time = std::get_if<Duration ShareBrokerConfig::*>(&setting->member))
    config.*(*time) = number * 1ms;
  else
    config.*std::get<std::int32_t ShareBrokerConfig::*>(setting->member) = number;
}

void apply_share_setting(ShareConsumerConfig& config, std::string_view name, std::string_view text) {
  // Kafka ignores the case of these words.
  if (name == "share.acknowledgement.mode")
    config.explicit_acknowledgement = text.starts_with('e') || text.starts_with('E');
  if (name == "share.acquire.mode") config.record_limit = text.starts_with('r') || text.starts_with('R');
}

std::string apply_share_setting(ShareGroupConfig& config, std::string_view name, std::string_view text) {
  const auto number = [&] { return share_number(Section::group, name, text); };
  if (name == "share.heartbeat.interval.ms") config.heartbeat_interval = number() * 1ms;
  if (name == "share.session.timeout.ms") config.session_timeout = number() * 1ms;
  if (name == "share.assignment.interval.ms") config.assignment_interval = number() * 1ms;
  if (name == "share.record.lock.duration.ms") config.record_lock_duration = number() * 1ms;
  if (name == "share.delivery.count.limit") config.delivery_count_limit = number();
  if (name == "share.partition.max.record.locks") config.partition_max_record_locks = number();
  if (name == "share.isolation.level") config.read_committed = text == "read_committed";
  if (name == "share.renew.acknowledge.enable")
    config.renew_acknowledge_enable = text.starts_with('t') || text.starts_with('T');
  return name == "share.auto.offset.reset" ? apply_share_offset_reset(config, text) : "";
}

bool is_refused_by_share_consumers(std::string_view name) {
  static constexpr std::string_view kRefused[] = {
      "auto.offset.reset",   "enable.auto.commit",    "group.instance.id",
      "group.protocol",      "group.remote.assignor", "heartbeat.interval.ms",
      "interceptor.classes", "isolation.level",       "partition.assignment.strategy",
      "session.timeout.ms"};
  return std::find(std::begin(kRefused), std::end(kRefused), name) != std::end(kRefused);
}

SettingValues member_setting_values(const MemberSpec& member, const ShareBrokerConfig& broker) {
  const ConsumerConfig& consumer = member.config;
  const ShareGroupConfig& group = member.share_group;
  SettingValues values = setting_values(consumer);
  if (!member.share) return values;
  std::erase_if(values, [](const auto& value) {
    return is_refused_by_share_consumers(value.first) || value.first == "auto.commit.interval.ms";
  });
  const auto add_time = [&](const char* name, std::optional<Duration> own, Duration fallback) {
    values.emplace_back(name, std::to_string(own.value_or(fallback) / 1ms));
  };
  values.emplace_back("share.acknowledgement.mode", consumer.share.explicit_acknowledgement ? "explicit" : "implicit");
  values.emplace_back("share.acquire.mode", consumer.share.record_limit ? "record_limit" : "batch_optimized");
  add_time("share.heartbeat.interval.ms", group.heartbeat_interval, broker.heartbeat_interval);
  add_time("share.session.timeout.ms", group.session_timeout, broker.session_timeout);
  add_time("share.assignment.interval.ms", group.assignment_interval, broker.assignment_interval);
  add_time("share.record.lock.duration.ms", group.record_lock_duration, broker.record_lock_duration);
  values.emplace_back("share.delivery.count.limit",
                      std::to_string(group.delivery_count_limit.value_or(broker.delivery_count_limit)));
  values.emplace_back("share.partition.max.record.locks",
                      std::to_string(group.partition_max_record_locks.value_or(broker.partition_max_record_locks)));
  values.emplace_back("share.auto.offset.reset", group.auto_offset_reset == ShareOffsetReset::latest ? "latest"
                                                 : group.auto_offset_reset == ShareOffsetReset::earliest
                                                     ? "earliest"
                                                     : "by_duration:" + iso_duration(group.auto_offset_reset_duration));
  values.emplace_back("share.isolation.level", group.read_committed ? "read_committed" : "read_uncommitted");
  values.emplace_back("share.renew.acknowledge.enable", group.renew_acknowledge_enable ? "true" : "false");
  return values;
}

SettingValues default_share_member_values(const ShareBrokerConfig& broker) {
  MemberSpec member;
  member.share = true;
  return member_setting_values(member, broker);
}

SettingValues share_setting_values(const ShareBrokerConfig& config) {
  SettingValues values;
  for (const ShareBrokerSetting& setting : kShareBrokerSettings) {
    const auto* time = std::get_if<Duration ShareBrokerConfig::*>(&setting.member);
    const std::int64_t number =
        time != nullptr ? config.*(*time) / 1ms : config.*std::get<std::int32_t ShareBrokerConfig::*>(setting.member);
    values.emplace_back(setting.name, std::to_string(number));
  }
  return values;
}

}  // namespace kafkasim::sim
