#include "sim/experiments/sweep/boundary_search.hpp"

#include <algorithm>
#include <cmath>
#include <expected>
#include <set>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/experiments/sweep/unit_number.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::int64_t kDefaultIntervals = 200;

// The largest multiple of `resolution` by 1, 2, 5, 10, 20 and so on that gives enough intervals.
std::int64_t default_precision(std::int64_t range, std::int64_t resolution) {
  std::int64_t precision = resolution;
  for (std::int64_t power = resolution; power <= range / kDefaultIntervals; power *= 10)
    for (const std::int64_t factor : {1, 2, 5})
      if (power * factor <= range / kDefaultIntervals) precision = power * factor;
  return precision;
}

// The amounts between the ends, with three significant digits.
std::set<std::int64_t> geometric_amounts(const UnitNumber& low, const UnitNumber& high) {
  const std::int64_t resolution = resolution_between(low, high);
  const std::int64_t first_step = low.amount / resolution;
  std::set<std::int64_t> amounts;
  for (int i = 1; i < kDefaultIntervals; ++i) {
    const double share = static_cast<double>(i) / kDefaultIntervals;
    const double steps = static_cast<double>(first_step) * std::pow(high.number() / low.number(), share);
    std::int64_t scale = 1;
    while (steps >= 1000 * static_cast<double>(scale)) scale *= 10;
    const std::int64_t amount = std::llround(steps / static_cast<double>(scale)) * scale * resolution;
    amounts.insert(std::clamp(amount, low.amount, high.amount));
  }
  return amounts;
}

}  // namespace

std::expected<std::string, std::string> boundary_values(const std::string& range, const std::string& precision) {
  const std::size_t dots = range.find("..");
  std::optional<UnitNumber> low = read_unit_number(range.substr(0, dots));
  std::optional<UnitNumber> high = read_unit_number(dots == std::string::npos ? "" : range.substr(dots + 2));
  if (!low || !high || !unify_kinds(*low, *high) || low->amount >= high->amount)
    return std::unexpected("write PATH=LOW..HIGH with LOW below HIGH, such as timeline.pause.for=2s..12s");
  const std::optional<UnitNumber> given = read_unit_number(precision);
  if (!precision.empty() && (!given || given->kind != low->kind || given->amount == 0))
    return std::unexpected("--precision must be above 0 and have a unit like the ends of the range");
  const std::int64_t length = high->amount - low->amount;
  const std::int64_t step = given ? given->amount : default_precision(length, resolution_between(*low, *high));
  if (length / step >= std::int64_t{kMaxCells} - 1)
    return std::unexpected("the range has more than 10,000 values; use a larger --precision");
  std::set<std::int64_t> amounts;
  if (!given && needs_geometric_steps(low->number(), high->number()))
    amounts = geometric_amounts(*low, *high);
  else
    for (std::int64_t i = 1; i <= length / step; ++i) amounts.insert(low->amount + i * step);
  amounts.insert({low->amount, high->amount});
  std::vector<std::string> texts;
  for (const std::int64_t amount : amounts) texts.push_back(amount_text(amount, *low));
  return joined(texts, ",");
}

std::string boundary_expectation(const std::string& selection, const std::vector<ScenarioPtr>& variants) {
  const std::string text{trimmed(selection)};
  if (const auto number = read_integer(text)) {
    const std::vector<ExpectLine>& lines = variants.front()->expect;
    if (*number < 1 || *number > std::ssize(lines))
      throw OutputError{"--of " + text + ": the list 'expect' has no such line; give the text of a condition"};
    return lines[static_cast<std::size_t>(*number) - 1].text;
  }
  if (text.find_first_of("<=>") != std::string::npos || text.contains(" between ")) return text;
  std::set<std::string> matches;
  for (const ScenarioPtr& variant : variants)
    for (const ExpectLine& line : variant->expect)
      if (line.text.contains(text)) matches.insert(line.text);
  if (matches.size() > 1 && !matches.contains(text))
    throw OutputError{"--of " + text + ": matches " + joined({matches.begin(), matches.end()}) + "; give one of them"};
  return matches.size() == 1 ? *matches.begin() : text;
}

std::size_t failed_expectation_number(const RunRecord& record, const SweepDefinition& sweep) {
  for (std::size_t i = 0; i < record.expectations.size(); ++i)
    if (const auto& [text, holds] = record.expectations[i];
        !holds && (sweep.boundary->empty() || text == *sweep.boundary))
      return i + 1;
  return 0;
}

bool fails_boundary(const RunRecord& record, const SweepDefinition& sweep) {
  return !record.error.empty() || failed_expectation_number(record, sweep) > 0;
}

std::vector<std::size_t> searched_cells(const SweepDefinition& sweep, std::size_t first_cell) {
  std::vector<std::size_t> cells;
  for (std::size_t cell = first_cell; cell < first_cell + sweep.cells_per_task(); ++cell)
    if (sweep.is_valid(cell)) cells.push_back(cell);
  return cells;
}

std::map<std::size_t, bool> search_boundary(const SweepDefinition& sweep, std::size_t first_cell,
                                            const std::function<bool(std::size_t cell)>& fails) {
  const std::vector<std::size_t> cells = searched_cells(sweep, first_cell);
  const std::vector<SweepValue>& values = sweep.axes.back().values;
  std::vector<double> numbers;
  numbers.reserve(cells.size());
  for (const std::size_t cell : cells) numbers.push_back(values[cell % values.size()].number.value_or(0));
  std::map<std::size_t, bool> outcomes;
  for (const auto& [position, outcome] : search_edges(numbers, [&](std::size_t at) { return fails(cells[at]); }))
    outcomes[cells[position]] = outcome;
  return outcomes;
}

}  // namespace kafkasim::sim
