// What a line compares: sides that could never be equal, or never in any order, are a mistake of whoever wrote them.
#pragma once

#include <optional>
#include <string>

#include "sim/run/expect/compiled.hpp"
#include "sim/scenario/expression/expression.hpp"

namespace kafkasim::sim {

Dimension dimension_of(const BoundName& name);
/// The dimension of one side of a comparison; `any` if it is not known.
Dimension dimension_of(const Term& term);

/// The mistake in a comparison, with the mend: a limit without its unit, bounds the wrong way round, a word that the
/// name never says. `from` is the line as read, `test` the same with its names looked up.
std::optional<ParseError> incomparable(const Comparison& from, const Test& test, const Scenario& scenario);
/// A share against 0.5, which is half a percent.
std::optional<ParseError> doubtful_share(const Comparison& from, const Test& test);

}  // namespace kafkasim::sim
