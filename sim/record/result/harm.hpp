// The kinds of problem that a producer or a group can have, and their amounts in a result.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/common/text/message.hpp"

namespace kafkasim::sim {

struct Result;

enum class Harm : std::uint8_t {
  lost,        // acknowledged, and in no log
  failed,      // never stored: rejected, expired, or never passed to send()
  removed,     // by retention or compaction
  passed,      // written before a group started at the end, or deleted before it started
  skipped,     // a group never receives it, or never processes it
  reordered,   // stored, delivered or processed after a later one
  uncertain,   // reported as failed, and stored
  duplicated,  // stored or delivered more than once
  outage,      // the longest time without an acknowledgement or a delivery
  pause,       // the longest time that a partition had no consumer
  lag,         // consumer lag when the traffic ended
  latency,     // the 99th percentile
  // Only findings have an amount of these.
  aborted,   // delivered records of aborted transactions
  errors,    // calls that threw, and requests that were rejected
  blocked,   // the time that a call blocked
  retained,  // records that retention or compaction has not removed yet
};
inline constexpr std::size_t kHarms = 16;

/// The most serious first. A fix must not cause a problem that is as serious as the one that it prevents.
enum class Gravity : std::uint8_t { gone, disorder, twice, waiting };

std::string_view name(Harm harm);
Gravity gravity(Harm harm);
/// Whether that client is the one, or an instance of it: "checkout/2" of "checkout".
bool belongs(std::string_view client, std::string_view of);
/// How much of it befell a producer or a group; "" stands for all of them. Times are nanoseconds.
std::int64_t amount(const Result& result, Harm harm, std::string_view of);
bool is_time(Harm harm);
/// "3,993 records", "9.4 s".
Message amount_message(Harm harm, std::int64_t amount);

/// Producers and groups of a run by name, instances as one.
std::vector<std::string> clients_of(const Result& result);

}  // namespace kafkasim::sim
