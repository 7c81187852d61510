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

// Even steps over more than two orders of magnitude would leave out the small values.
bool needs_geometric_steps(double low, double high) { return low > 0 && high > 100 * low; }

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

// Positions in `cells`.
std::set<std::size_t> first_steps(const SweepDefinition& sweep, const std::vector<std::size_t>& cells) {
  const std::vector<SweepValue>& values = sweep.axes.back().values;
  const auto number = [&](std::size_t position) { return values[cells[position] % values.size()].number.value_or(0); };
  const double low = number(0), high = number(cells.size() - 1);
  // std::sqrt is exact on every platform, unlike std::pow. Three square roots give the eighth root.
  static_assert(kBoundarySteps == 9);
  const double factor = needs_geometric_steps(low, high) ? std::sqrt(std::sqrt(std::sqrt(high / low))) : 0;
  std::set<std::size_t> positions{0, cells.size() - 1};
  std::size_t position = 0;
  double target = low;
  for (std::size_t step = 1; step + 1 < kBoundarySteps; ++step) {
    target = factor > 0 ? target * factor : target + (high - low) / (kBoundarySteps - 1);
    while (position + 1 < cells.size() && number(position + 1) - target <= target - number(position)) ++position;
    positions.insert(position);
  }
  return positions;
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
  std::map<std::size_t, bool> outcomes;
  if (cells.empty()) return outcomes;
  std::size_t previous = 0;
  for (const std::size_t position : first_steps(sweep, cells)) {
    const bool outcome = outcomes[cells[position]] = fails(cells[position]);
    if (outcome != outcomes[cells[previous]])
      for (std::size_t low = previous, high = position; high - low > 1;) {
        const std::size_t middle = (low + high) / 2;
        outcomes[cells[middle]] = fails(cells[middle]);
        (outcomes[cells[middle]] == outcome ? high : low) = middle;
      }
    previous = position;
  }
  return outcomes;
}

}  // namespace kafkasim::sim
