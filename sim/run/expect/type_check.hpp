// Type checks of expressions. They report comparisons whose sides can never be equal or cannot be ordered.
#pragma once

#include <optional>
#include <string>

#include "sim/run/expect/compiled.hpp"
#include "sim/scenario/expression/expression.hpp"

namespace kafkasim::sim {

/// The dimension of a metric with these arguments. A metric with one value per partition is a list for a whole topic.
Dimension dimension_of(const BoundName& name);
/// The dimension of one side of a comparison; `any` if it is not known.
Dimension dimension_of(const Term& term);
/// Whether the term is a list with one item for each partition of a topic, such as `leader(orders)`.
bool lists_partitions(const Term& term);

/// Returns the error in a comparison, with advice. Examples are a limit without its unit, swapped bounds, and a word
/// that the metric never has. `parsed` is the comparison as written, and `test` is its compiled form.
std::optional<ParseError> find_type_error(const Comparison& parsed, const Test& test, const Scenario& scenario);
/// Returns a warning if a percentage is compared with a fraction such as 0.5, which means half a percent.
std::optional<ParseError> find_ambiguous_percentage(const Comparison& parsed, const Test& test);

}  // namespace kafkasim::sim
