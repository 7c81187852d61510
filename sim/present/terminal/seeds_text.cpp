// The output of --seeds: the rows of the summary over all seeds, and the expectations that fail.
#include <algorithm>
#include <map>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/client_tables.hpp"
#include "sim/present/terminal/coverage_text.hpp"
#include "sim/present/terminal/shown_rows.hpp"
#include "sim/present/terminal/style.hpp"
#include "sim/present/terminal/table_layout.hpp"
#include "sim/present/terminal/warnings_text.hpp"
#include "sim/record/result/coverage.hpp"

namespace kafkasim::sim {
namespace {

// Replaces the cells of the seeds by their minimum, median and maximum. Words and lists give the most common one.
void summarize_seeds(MetricRow& row, const std::vector<Result>& results) {
  const std::size_t seeds = row.values.size();
  const auto note_if_some = [&](std::size_t count, const Message& what) {
    if (count > 0 && count < seeds)
      row.note = {"summary.seeds.some", {{"what", what}, {"count", count}, {"seeds", seeds}}};
  };
  std::vector<std::size_t> numbers;
  std::map<std::string, std::size_t> frequency;
  std::size_t affected = 0, most_common = 0;
  for (std::size_t i = 0; i < seeds; ++i) {
    if (row.values[i].is_number()) numbers.push_back(i);
    affected += row.values[i].number >= (row.kind == RowKind::time ? Duration{1s}.count() : 1) ? 1 : 0;
    if (const std::size_t count = ++frequency[row.cells[i]]; count > frequency[row.cells[most_common]]) most_common = i;
  }
  row.paired_label = {};
  if (row.kind == RowKind::remark) {
    note_if_some(affected, row.label);
    if (row.note) row.label = row.note;
  } else if (numbers.empty()) {
    note_if_some(frequency[row.cells[most_common]], {});
    row.cells = {"", row.cells[most_common], ""};
  } else {
    bool comparable = false;
    stable_order(numbers, [&](std::size_t a, std::size_t b) { return less(row.values[a], row.values[b], comparable); });
    row.cells = {row.cells[numbers.front()], row.cells[numbers[(numbers.size() - 1) / 2]], row.cells[numbers.back()]};
    if (row.kind == RowKind::problem || row.kind == RowKind::count) note_if_some(affected, {});
    if (row.kind == RowKind::problem && affected > 0 && affected < seeds)
      row.note.set({"worst", std::to_string(results.at(numbers.back()).seed)});
    if (row.kind == RowKind::time) note_if_some(affected, {"summary.seeds.long-wait"});
    note_if_some(numbers.size(), {"summary.seeds.measured"});
  }
}

// Shows how near the expectations come to their limits.
SummaryTable expectation_table(const std::vector<Result>& results) {
  SummaryTable table{{"summary.subject.expectations"}};
  for (const ExpectationResult& line : results.front().expectations) {
    MetricRow row{{"summary.row.shown", {{"label", line.text}}}, RowKind::shown, false};
    for (const Result& result : results)
      for (const ExpectationResult& check : result.expectations)
        if (check.line == line.line && check.text == line.text && check.measured.is_number()) {
          add_shown_value({"", to_text(check.measured), check.measured, check.dimension}, row);
          row.visible = row.visible || check.measured.number != 0;
          break;
        }
    if (row.values.size() == results.size()) table.rows.push_back(std::move(row));
  }
  return table;
}

std::string seeds_table_text(const std::vector<Result>& results, const TextOptions& options) {
  std::vector<SummaryTable> tables = summary_tables(results, options.all_figures);
  if (!options.all_figures) tables = with_folded_clients(tables);
  tables.push_back(expectation_table(results));
  for (SummaryTable& table : tables) {
    table.columns = {say("summary.seeds.min"), say("summary.seeds.median"), say("summary.seeds.max")};
    for (MetricRow& row : table.rows) summarize_seeds(row, results);
  }
  return tables_text(std::move(tables), options);
}

// Each expectation that fails for some seed, as it does for the first such seed, and for how many more.
std::string failures_text(const std::vector<Result>& results, const TextOptions& options) {
  std::map<std::pair<int, std::string>, std::size_t> failing;  // in how many runs
  for (const Result& result : results)
    for (const ExpectationResult& check : result.expectations) failing[{check.line, check.text}] += check.holds ? 0 : 1;
  std::string text;
  for (const Result& run : results) {
    if (run.holds()) continue;
    Result result = run;
    std::erase_if(result.expectations, [&failing](ExpectationResult& check) {
      const std::size_t runs = check.holds ? 0 : std::exchange(failing[{check.line, check.text}], 0);
      if (runs > 1) check.place = say("summary.seeds.also-failed", {{"place", check.place}, {"count", runs - 1}});
      return runs == 0;
    });
    if (result.expectations.empty()) continue;
    const Message seed{text.empty() ? "summary.seeds.first-failure" : "summary.seed",
                       {{"seed", std::to_string(result.seed)}}};
    text += "  " + seed.text() + "\n" + run_expectations_text(std::move(result), options);
  }
  return text;
}

}  // namespace

std::string seeds_text(const std::vector<Result>& results, const TextOptions& options, bool with_warnings) {
  const Style style{options.coloured};
  std::size_t failed = 0;
  for (const Result& result : results) failed += result.holds() ? 0 : 1;
  const Result& first = results.front();
  std::string text;
  for (const std::string& line :
       wrap(printable(first.scenario + (first.variant.empty() ? "" : " [" + first.variant + "]")), options.columns))
    text += style(Colour::bold, line) + "\n";
  text += seeds_table_text(results, options) + "\n";
  if (with_warnings) text += warnings_text(shown_warnings(results), options);
  const std::string seeds = std::to_string(results.front().seed) + ".." + std::to_string(results.back().seed);
  // One run stands for all in what `--focus` has left out.
  const Result* example = &results.front();
  for (const Result& result : results)
    if (result.coverage && !example->has_unjudged() && (result.has_unjudged() || example->coverage->pauses.empty()))
      example = &result;
  if (example->coverage)
    text += "  " + say("summary.seed", {{"seed", std::to_string(example->seed)}}) + "\n" +
            coverage_text({*example}, options);
  if (failed == 0 && example->has_unjudged())
    return text + "  " + style(Colour::yellow, say("summary.seeds.not-judged", {{"seeds", seeds}})) + "\n";
  if (failed == 0) {
    const bool any = !results.front().expectations.empty();
    return text + "  " +
           style(any ? Colour::green : Colour::plain,
                 say(any ? "summary.seeds.passed" : "summary.seeds.no-checks", {{"seeds", seeds}})) +
           "\n";
  }
  std::string list;
  std::size_t listed = 0;
  for (const Result& result : results)
    if (!result.holds() && width(list) < 48) list += (listed++ == 0 ? "" : ", ") + std::to_string(result.seed);
  Message which{"summary.seeds.failed", {{"seeds", seeds}, {"count", failed}, {"list", list}}};
  if (listed < failed) which.set({"more", failed - listed});
  for (const std::string& row : wrap(which.text(), options.columns - 2)) text += "  " + style(Colour::red, row) + "\n";
  return text + failures_text(results, options);
}

}  // namespace kafkasim::sim
