#include "sim/present/terminal/expectation_rows.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <string>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/median.hpp"
#include "sim/present/terminal/table_cells.hpp"
#include "sim/record/result/coverage.hpp"

namespace kafkasim::sim {
namespace {

// By CheckVerdict. Scripts read these words in the CSV.
constexpr std::string_view kVerdictWords[] = {"FAIL", "not judged", "ok", ""};

std::string verdict_word(CheckVerdict verdict, VerdictCells cells) {
  if (verdict == CheckVerdict::absent && cells == VerdictCells::text) return text_of_cell({});
  return std::string{kVerdictWords[static_cast<std::size_t>(verdict)]};
}

std::string verdict_with_value(const RunCheck& check) {
  std::string word = verdict_word(check.verdict, VerdictCells::text);
  if (check.verdict == CheckVerdict::absent || check.verdict == CheckVerdict::not_judged) return word;
  const ExpectationResult& result = *check.result;
  const Value& measured = result.measured;
  const std::string value =
      measured.kind == Value::Kind::duration
          ? text_of_cell({measured})
          : text_of_cell(shown_cell({"", measured.is_number() ? to_text(measured) : result.value, measured,
                                     result.dimension}));
  return result.value.empty() ? word : word + " (" + value + ")";
}

// The minimum, the median and the maximum are the worst, the middle and the best verdict. One column has the worst.
void add_seed_cells(TableLine& line, std::span<const RunCheck> checks, const std::string& variant, bool is_one_column,
                    VerdictCells cells) {
  std::vector<CheckVerdict> verdicts;
  for (const RunCheck& check : checks) verdicts.push_back(check.verdict);
  const auto failures = static_cast<std::size_t>(std::ranges::count(verdicts, CheckVerdict::failed));
  // A run lists a wait or a call only if it fails.
  if (failures > 0) std::ranges::replace(verdicts, CheckVerdict::absent, CheckVerdict::passed);
  std::ranges::sort(verdicts);
  for (const CheckVerdict verdict : {verdicts.front(), median_of_sorted(verdicts), verdicts.back()}) {
    line.cells.push_back(verdict_word(verdict, cells));
    line.failed.push_back(verdict == CheckVerdict::failed);
    if (is_one_column) break;
  }
  if (failures > 0 && failures < checks.size())
    line.notes.push_back(
        say("summary.seeds.fails", {{"column", variant}, {"count", failures}, {"seeds", checks.size()}}));
}

TableLine verdict_line(const ExpectationRow& row, const VariantColumns& columns, std::size_t seeds,
                       VerdictCells cells) {
  TableLine line{TableSection::expectations, RowKind::shown, printable_line(row.first->text), {}};
  const bool has_variants = columns.variants() > 1;
  for (std::size_t variant = 0; variant < columns.variants(); ++variant) {
    if (seeds > 1) {
      add_seed_cells(line, std::span{row.by_run}.subspan(variant * seeds, seeds),
                     has_variants ? columns.variant_name(variant) : "", has_variants && cells == VerdictCells::text,
                     cells);
      continue;
    }
    const RunCheck& check = row.by_run[variant];
    line.cells.push_back(cells == VerdictCells::text ? verdict_with_value(check) : verdict_word(check.verdict, cells));
    line.failed.push_back(check.verdict == CheckVerdict::failed);
  }
  return line;
}

void add_left_out_line(PrintedTable& table, std::span<const Result> runs, const VariantColumns& columns,
                       VerdictCells cells) {
  std::vector<TableCell> times;
  bool is_focused = false;
  for (const Result& run : runs) {
    times.push_back({Value::duration(run.coverage ? run.coverage->paused() : Duration{})});
    is_focused = is_focused || times.back().value.number > 0;
  }
  if (!is_focused) return;
  const ReducedCells reduced = columns.reduce(RowKind::shown, times);
  TableLine line{TableSection::scenario, RowKind::time, say("summary.row.left-out"), {}};
  line.unit = plain_unit(Dimension::duration);
  if (cells == VerdictCells::text) line.cells = columns.texts(reduced);
  for (const TableCell& cell : reduced.cells)
    if (cells == VerdictCells::plain) line.cells.push_back(plain_text_of_cell(cell));
  table.lines.insert(table.lines.begin(), std::move(line));
}

}  // namespace

bool ExpectationRow::has(CheckVerdict verdict) const {
  return std::ranges::any_of(by_run, [&](const RunCheck& check) { return check.verdict == verdict; });
}

std::vector<ExpectationRow> expectation_rows(std::span<const Result> runs) {
  std::vector<ExpectationRow> rows;
  std::map<std::string, std::vector<std::size_t>> rows_by_text;  // a text can stand in several lines of a variant
  for (std::size_t run = 0; run < runs.size(); ++run) {
    const auto add = [&](const ExpectationResult& result, CheckVerdict verdict) {
      std::vector<std::size_t>& known = rows_by_text[result.text];
      auto place = std::ranges::find_if(known, [&](std::size_t row) {
        const ExpectationResult* own = rows[row].by_run[run].result;
        return (own != nullptr ? own : rows[row].first)->line == result.line;
      });
      const auto is_free = [&](std::size_t row) { return rows[row].by_run[run].result == nullptr; };
      if (place == known.end()) place = std::ranges::find_if(known, is_free);
      if (place == known.end()) {
        place = known.insert(place, rows.size());
        rows.push_back({&result, std::vector<RunCheck>(runs.size())});
      }
      RunCheck& check = rows[*place].by_run[run];
      if (check.verdict != CheckVerdict::failed && verdict <= check.verdict) check = {verdict, &result};
    };
    for (const ExpectationResult& result : runs[run].expectations)
      add(result, result.holds ? CheckVerdict::passed : CheckVerdict::failed);
    if (runs[run].coverage)
      for (const ExpectationResult& result : runs[run].coverage->unjudged) add(result, CheckVerdict::not_judged);
  }
  stable_order(rows, [](const ExpectationRow& a, const ExpectationRow& b) { return a.first->line < b.first->line; });
  return rows;
}

void add_verdict_lines(PrintedTable& table, std::span<const Result> runs, std::size_t seeds, VerdictCells cells) {
  const VariantColumns columns{runs, seeds};
  add_left_out_line(table, runs, columns, cells);
  for (const ExpectationRow& row : expectation_rows(runs))
    table.lines.push_back(verdict_line(row, columns, seeds, cells));
}

bool is_verdict_cell(std::string_view text) { return std::ranges::count(kVerdictWords, text) > 0; }

}  // namespace kafkasim::sim
