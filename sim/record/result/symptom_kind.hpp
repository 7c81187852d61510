// The kinds of problem that a producer or a group can have, and their amounts in a result.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/common/text/message.hpp"
#include "sim/run/figures/figure.hpp"

namespace kafkasim::sim {

struct Result;

/// Classes of symptoms, the most serious first. A fix must not cause a problem that is as serious as the one that it
/// prevents.
enum class SymptomSeverity : std::uint8_t { loss, reordering, duplication, delay };

std::string_view name(SymptomKind kind);
SymptomSeverity severity_of(SymptomKind kind);
/// Whether `client` is `filter` or an instance of it, as "checkout/2" is of "checkout". An empty filter matches all.
bool matches_client(std::string_view client, std::string_view filter);
/// The amount of a symptom for the producers and groups that match `filter`. Times are nanoseconds.
std::int64_t amount(const Result& result, SymptomKind kind, std::string_view filter);
/// Whether the amount is a time and not a count.
bool is_time(SymptomKind kind);
/// Formats an amount: "3,993 records", "9.4 s".
Message amount_message(SymptomKind kind, std::int64_t amount);

/// The names of a run's producers and groups. The instances of one client share a name.
std::vector<std::string> clients_of(const Result& result);
/// amount() for each of clients_of(), in one pass over the result.
std::vector<std::pair<std::string, std::int64_t>> amounts_by_client(const Result& result, SymptomKind kind);

}  // namespace kafkasim::sim
