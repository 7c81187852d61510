#include "core/protocol/broker_settings.hpp"

#include <algorithm>
#include <iterator>
#include <vector>

#include "core/base/invariant.hpp"
#include "core/protocol/settings/kafka_setting.hpp"
#include "core/protocol/topic_settings.hpp"

namespace kafkasim {
namespace {

/// The modelled settings that can change while a broker runs. The bit of a setting is its position here.
const std::vector<const KafkaSetting*>& dynamic_rows() {
  static const std::vector<const KafkaSetting*> kDynamic = [] {
    std::vector<const KafkaSetting*> rows;
    for (const KafkaSetting& setting : modelled_broker_settings())
      if (const SettingDetails& details = setting.details;
          details.dynamic && (details.member.of<BrokerConfig>().is_set() || details.copy_for_broker != nullptr))
        rows.push_back(&setting);
    INVARIANT(rows.size() <= 32, "DynamicSettings::own has a bit for each dynamic setting");
    return rows;
  }();
  return kDynamic;
}

constexpr std::int32_t BrokerConfig::*kPools[] = {&BrokerConfig::num_io_threads, &BrokerConfig::num_network_threads,
                                                  &BrokerConfig::num_replica_fetchers,
                                                  &BrokerConfig::num_recovery_threads_per_data_dir};

/// Calls `visit(row)` for each setting in `own`.
template <class Visit>
void each_row(std::uint32_t own, Visit&& visit) {
  for (std::size_t i = 0; i < dynamic_rows().size(); ++i)
    if ((own & (std::uint32_t{1} << i)) != 0) visit(*dynamic_rows()[i]);
}

}  // namespace

std::uint32_t dynamic_bit(std::string_view setting) {
  for (std::size_t i = 0; i < dynamic_rows().size(); ++i)
    if (dynamic_rows()[i]->name == setting) return std::uint32_t{1} << i;
  return 0;
}

BrokerConfig with_settings(BrokerConfig config, const DynamicSettings& settings) {
  each_row(settings.own, [&](const KafkaSetting& row) {
    row.details.member.of<BrokerConfig>().copy(config, *settings.values);
    if (row.details.copy_for_broker != nullptr) row.details.copy_for_broker(config, *settings.values);
  });
  return config;
}

DynamicSettings merged(const DynamicSettings& older, const DynamicSettings& newer) {
  const BrokerConfig before = older.values ? *older.values : BrokerConfig{};
  return {SharedValue{with_settings(before, newer)}, older.own | newer.own};
}

TopicConfig with_cluster_defaults(const TopicConfig& topic, const DynamicSettings& cluster_wide) {
  std::uint32_t inherited = 0;
  each_row(cluster_wide.own, [&](const KafkaSetting& row) {
    for (const KafkaSetting& of_topic : modelled_topic_settings())
      if (of_topic.details.inherits == row.name) inherited |= own_bit(of_topic.name);
  });
  inherited &= ~topic.own;
  if (inherited == 0) return topic;
  TopicConfig changed = with_settings(topic, topic_defaults(*cluster_wide.values), inherited);
  changed.own = topic.own;
  return changed;
}

bool may_resize(const BrokerConfig& current, const BrokerConfig& next) {
  return std::ranges::all_of(kPools, [&](std::int32_t BrokerConfig::* pool) {
    const std::int64_t from = current.*pool;
    const std::int64_t to = next.*pool;
    return to == from || (to >= 1 && to >= from / 2 && to <= 2 * from);
  });
}

}  // namespace kafkasim
