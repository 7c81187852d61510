// Numbers for all that a scenario names: the system knows topics, groups and transactional ids by these.
#pragma once

#include <string_view>

#include "core/protocol/catalogue.hpp"

namespace kafkasim::sim {

struct Scenario;

inline constexpr std::string_view kOffsetsTopic = "__consumer_offsets";
inline constexpr std::string_view kTransactionsTopic = "__transaction_state";

CataloguePtr catalogue_of(const Scenario& scenario);

}  // namespace kafkasim::sim
