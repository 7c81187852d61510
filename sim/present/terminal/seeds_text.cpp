// The output of --seeds: the expectations of each variant, and then one table for all of them.
#include <map>
#include <utility>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/coverage_text.hpp"
#include "sim/present/terminal/style.hpp"
#include "sim/present/terminal/table_cells.hpp"
#include "sim/present/terminal/table_layout.hpp"
#include "sim/present/terminal/warnings_text.hpp"
#include "sim/record/result/coverage.hpp"

namespace kafkasim::sim {
namespace {

// Shows how near the expectations come to their limits.
std::string expectation_table_text(const std::vector<Result>& results, const TextOptions& options) {
  const VariantColumns columns{results, results.size()};
  PrintedTable table{say("summary.expectations"), columns.headings()};
  for (const ExpectationResult& line : results.front().expectations) {
    std::vector<TableCell> cells;
    bool is_zero = true;
    for (const Result& result : results)
      for (const ExpectationResult& check : result.expectations)
        if (check.line == line.line && check.text == line.text && check.measured.is_number() && !check.miss) {
          cells.push_back(shown_cell({"", to_text(check.measured), check.measured, check.dimension}));
          is_zero = is_zero && check.measured.number == 0;
          break;
        }
    if (is_zero || cells.size() < results.size()) continue;
    const ReducedCells reduced = columns.reduce(RowKind::shown, cells);
    table.lines.push_back(
        {TableSection::scenario, RowKind::shown, printable_line(line.text), columns.texts(reduced), reduced.notes});
  }
  return table.lines.empty() ? "" : layout_text(table, options);
}

// Each expectation that fails for some seed, as it does for the first such seed, and for how many more.
std::string failures_text(const std::vector<Result>& results, const TextOptions& options) {
  std::map<std::string, std::size_t> failing;  // in how many runs, by place and text
  for (const Result& result : results)
    for (const ExpectationResult& check : result.expectations) failing[check.place + check.text] += check.holds ? 0 : 1;
  std::string text;
  for (const Result& run : results) {
    if (run.holds()) continue;
    Result result = run;
    std::erase_if(result.expectations, [&failing](ExpectationResult& check) {
      const std::size_t runs = check.holds ? 0 : std::exchange(failing[check.place + check.text], 0);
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
  text += expectation_table_text(results, options);
  if (with_warnings) text += warnings_text(shown_warnings(results), options);
  const std::string seeds = fmt::format("{}..{}", results.front().seed, results.back().seed);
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

std::string seeds_ending(std::span<const Result> runs, std::size_t seeds, const TextOptions& options) {
  std::size_t failed = 0, warnings = 0;
  bool has_unjudged = false;
  for (const Result& result : runs) {
    failed += result.holds() ? 0 : 1;
    has_unjudged = has_unjudged || result.has_unjudged();
  }
  for (std::size_t first = 0; first < runs.size(); first += seeds)
    warnings += shown_warnings(runs.subspan(first, seeds)).size();
  std::string verdict = failed > 0     ? say("summary.seeds.failed-runs", {{"count", failed}, {"runs", runs.size()}})
                        : has_unjudged ? say("summary.seeds.no-verdict")
                                       : "";
  if (warnings > 0) verdict += (verdict.empty() ? "" : ", ") + say("warning.count", {{"count", warnings}});
  return measurements_text(runs, seeds, options) +
         (verdict.empty() ? "" : attention_text(verdict, failed > 0 ? Colour::red : Colour::yellow, options));
}

}  // namespace kafkasim::sim
