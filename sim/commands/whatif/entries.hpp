// Entries of a timeline as what may have led to a harm.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

struct Finding;
struct Result;

/// Something breaks, is slow or cut off; what puts it right is none.
bool is_fault(Verb verb);
/// "'crash: leader of orders-0'"
std::string entry_text(const Entry& entry);
/// A few entries that may have led to a finding: those that it blames, then the nearest in time.
std::vector<std::size_t> blows_before(const Scenario& scenario, const Result& result, const Finding& finding);
/// It stays in its place and does nothing.
void be_quiet(Entry& entry);

}  // namespace kafkasim::sim
