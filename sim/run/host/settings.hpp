// The settings a process runs with: the scenario's, and what a `start` or `restart` has changed since.
#pragma once

#include <cstdint>
#include <string_view>

#include "core/protocol/config.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// Of a broker or controller.
BrokerConfig broker_settings(const World& world, const Host& host);
/// One member of broker_settings(), with Kafka's `name` for it. It is cheap enough to call for every request.
std::int32_t broker_setting(const World& world, const Host& host, std::string_view name,
                            std::int32_t BrokerConfig::*member);
ProducerConfig producer_settings(const Host& host, const ProducerSpec& spec);
ConsumerConfig consumer_settings(const Host& host, const MemberSpec& member);

/// A sink that writes its offsets down with its results and commits none: it goes on where those stand.
inline bool keeps_own_offsets(const MemberSpec& member) {
  return member.deduplicate == Deduplicate::offset && member.commit == CommitMode::none && !member.pipeline.on();
}

}  // namespace kafkasim::sim
