#include "sim/scenario/schema/share_settings.hpp"

#include <algorithm>
#include <iterator>
#include <optional>

#include "sim/scenario/literals/iso_duration.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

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
  return std::ranges::contains(kRefused, name);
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

}  // namespace kafkasim::sim
