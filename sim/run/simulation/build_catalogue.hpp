// Assigns ids to the topics, groups and transactional ids of a scenario. Brokers and clients use only these ids.
#pragma once

#include <string_view>

#include "core/protocol/catalogue.hpp"

namespace kafkasim::sim {

struct Scenario;

inline constexpr std::string_view kOffsetsTopic = "__consumer_offsets";
inline constexpr std::string_view kTransactionsTopic = "__transaction_state";
inline constexpr std::string_view kShareStateTopic = "__share_group_state";

/// The catalogue includes the internal topics that the scenario needs, and the topics that its timeline creates.
CataloguePtr build_catalogue(const Scenario& scenario);

}  // namespace kafkasim::sim
