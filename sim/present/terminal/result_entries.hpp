// The entries of the section Result, for all variants of a scenario together.
#pragma once

#include <string>
#include <vector>

#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// A line, and the variants for which it holds.
struct VariantLine {
  std::string text;
  std::vector<std::string> variants{};
  friend bool operator==(const VariantLine&, const VariantLine&) = default;
};

/// One harm with its causes.
struct ResultEntry {
  VariantLine statement;
  std::vector<VariantLine> causes{};
  bool has_cause = false;  // otherwise `causes` only says so
};

/// A wait that only follows from another one has no entry. A start-up or a short latency has one only if nothing else
/// has happened in any variant.
bool is_shown_in_result(const std::vector<Result>& variants, const Problem& problem);

/// The worst entry comes first. `with_all` adds all other problems, and each of many clients.
std::vector<ResultEntry> result_entries(const std::vector<Result>& variants, bool with_all);

}  // namespace kafkasim::sim
