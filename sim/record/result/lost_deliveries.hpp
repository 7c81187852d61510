// Counts the lost records that a group had already received.
#pragma once

#include <cstdint>

namespace kafkasim::sim {

class History;
struct GroupHistory;
struct Verdict;

/// The acknowledged records that no log has at the end, and that poll() had returned to the group.
std::int64_t delivered_and_lost(const History& history, const Verdict& verdict, const GroupHistory& group);

}  // namespace kafkasim::sim
