#include "sim/present/advice/review_text.hpp"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/present/advice/alert_cells.hpp"
#include "sim/present/advice/review_cells.hpp"
#include "sim/present/advice/text_grid.hpp"
#include "sim/present/terminal/style.hpp"
#include "sim/present/terminal/warnings_text.hpp"
#include "sim/scenario/change/shell_text.hpp"

namespace kafkasim::sim {
namespace {

Colour cell_colour(const DesignCell& cell) {
  constexpr Colour kCellColours[] = {Colour::red,   Colour::red,    Colour::yellow,
                                     Colour::plain, Colour::yellow, Colour::dim};
  return kCellColours[static_cast<std::size_t>(cell.kind)];
}

std::string one_design_text(const Review& review, const Style& style) {
  const DesignReview& reviewed = review.designs.front();
  std::vector<GridRow> rows{{{}, {}, {"Harm to records"}, {"Write"}, {"Partition"}, {"Lag,"}, {"Recovery"}},
                            {{}, {}, {}, {"outage"}, {"pause"}, {"peak"}}};
  for (const TableFault& line : table_faults(review)) {
    const ReviewRow& row = reviewed.rows[line.indices.front()];
    const RowVerdict verdict = row.verdict();
    GridRow& cells = rows.emplace_back();
    cells = {verdict == RowVerdict::passed ? GridCell{"    "} : verdict_mark(verdict), {line.fault->label}};
    const DesignCell summary = design_cell(reviewed, line.indices.front());
    if (summary.kind == DesignCell::Kind::not_tested)
      cells.push_back({summary.text, Colour::yellow});
    else
      cells.push_back({harm_cell(row), summary.kind <= DesignCell::Kind::wrong ? Colour::red : Colour::plain});
    if (row.worst_run() != nullptr)
      for (const Figure figure : kReviewColumns) cells.push_back({figure_cell(*line.fault, row, figure)});
  }
  std::vector<GridRow> goals;
  const std::vector<GoalSummary> summaries = goal_summaries(reviewed);
  for (std::size_t i = 0; i < summaries.size(); ++i)
    if (summaries[i].verdict != RowVerdict::not_applicable ||
        reviewed.design.goals[i].kind != ReviewGoal::Kind::own_expectations)
      goals.push_back({verdict_mark(summaries[i].verdict), {summaries[i].label}, {summaries[i].where}});
  constexpr const char* kLegend =
      "      A time in parentheses is not judged. A record that is processed again fails no default goal.";
  const std::vector<ReviewedRun>& without_fault = reviewed.rows.front().runs;
  const bool has_usual_harm =
      std::ranges::any_of(without_fault, [](const ReviewedRun& run) { return !run.harms.empty(); });
  std::string legend = kLegend;
  if (has_usual_harm) legend += "\n      A fault's row has only the harm that the fault adds.";
  if (const std::string estimates = estimate_legend(review); !estimates.empty()) legend += "\n      " + estimates;
  return grid_text(std::move(rows), 3, style) + style(Colour::dim, legend) + "\n\n" +
         grid_text(std::move(goals), SIZE_MAX, style);
}

// The designs from `first` to before `end`.
std::string designs_grid(const Review& review, std::size_t first, std::size_t end, const Style& style) {
  std::vector<GridRow> rows(1, GridRow(1));
  for (std::size_t design = first; design < end; ++design) {
    rows.front().push_back({design_name(review, review.designs[design]), Colour::bold});
    const std::vector<DesignCell> verdicts = column_verdicts(review.designs[design]);
    rows.resize(std::max(rows.size(), verdicts.size() + 1));
    for (std::size_t i = 0; i < verdicts.size(); ++i) {
      rows[i + 1].resize(design - first + 1);
      rows[i + 1].push_back({verdicts[i].text, cell_colour(verdicts[i])});
    }
  }
  rows.emplace_back();
  for (const TableFault& line : table_faults(review)) {
    GridRow cells{{line.fault->label}}, notes(1);
    for (std::size_t design = first; design < end; ++design) {
      const DesignCell cell = design_cell(review, line, design);
      cells.push_back({cell.text, cell_colour(cell)});
      notes.push_back({cell.note, Colour::dim});
    }
    rows.push_back(std::move(cells));
    if (std::ranges::any_of(notes, [](const GridCell& note) { return !note.text.empty(); }))
      rows.push_back(std::move(notes));
  }
  return grid_text(std::move(rows), SIZE_MAX, style);
}

// The designs that do not fit beside the others continue in a further table.
std::string designs_text(const Review& review, const TextOptions& options) {
  const auto fits = [&](std::size_t first, std::size_t end) {
    const std::string grid = designs_grid(review, first, end, Style{false});
    for (std::size_t start = 0, stop = 0; start < grid.size(); start = stop + 1)
      if (stop = grid.find('\n', start);
          width(std::string_view{grid}.substr(start, stop - start)) > options.columns + 10)
        return false;
    return true;
  };
  std::string text = "A cell has the harm to records, or else the time until the clients have recovered.\n";
  if (const std::string estimates = estimate_legend(review); !estimates.empty()) text += estimates + "\n";
  for (std::size_t first = 0, end = 1; first < review.designs.size(); first = end++) {
    while (end < review.designs.size() && fits(first, end + 1)) ++end;
    text += "\n" + designs_grid(review, first, end, Style{options.coloured});
  }
  return text;
}

// The alerts have a table of their own, because their names are long.
std::string alerts_text(const Review& review, const Style& style) {
  std::string text;
  for (const DesignReview& reviewed : review.designs) {
    if (!reviewed.design.has_alerts()) continue;
    const std::string name = design_name(review, reviewed);
    std::vector<GridRow> rows;
    for (std::size_t i = 0; i < reviewed.rows.size(); ++i) {
      if (reviewed.rows[i].worst_run() == nullptr) continue;
      const AlertCell cell = alert_cell(reviewed, i);
      const Colour colour = cell.is_missing ? Colour::yellow : Colour::plain;
      rows.push_back({{}, {reviewed.design.faults[i].label}, {cell.name, colour}, {cell.delay}});
    }
    text += "\nFirst alert" + (name.empty() ? "" : " (" + printable_line(name) + ")") + "\n" +
            grid_text(std::move(rows), SIZE_MAX, style);
  }
  return text;
}

// The table does not show the value of a scenario's own condition.
std::vector<std::string> condition_notes(const Review& review) {
  std::vector<std::string> notes;
  for (const DesignReview& reviewed : review.designs)
    for (std::size_t goal = 0; goal < reviewed.design.goals.size(); ++goal) {
      const GoalRow row = reviewed.goal_row(goal);
      const auto cell = std::ranges::find_if(row.cells, [](const auto& c) { return c.failed_seeds > 0; });
      const bool is_default = reviewed.design.goals[goal].kind < ReviewGoal::Kind::conditions;
      if (cell == row.cells.end() ||
          (is_default && !(cell == row.cells.begin() && reviewed.design.goals[goal].is_about_recovery())))
        continue;
      const std::string design = design_name(review, reviewed);
      notes.push_back(fmt::format("{} ({}fault {}, seed {}): {}", row.label, design.empty() ? "" : design + ", ",
                                  reviewed.design.faults[static_cast<std::size_t>(cell - row.cells.begin())].name,
                                  cell->seed, cell->measured));
    }
  return notes;
}

// Each warning about a goal stands once, with the first row that has it.
std::vector<ShownWarning> goal_warnings(const Review& review) {
  std::vector<ShownWarning> warnings;
  std::set<std::string> known;
  for (const DesignReview& reviewed : review.designs)
    for (const auto& [id, run] : reviewed.runs)
      for (const auto& [index, warning] : run.goal_warnings) {
        const ReviewGoal& goal = reviewed.design.goals[index];
        const Place& place = goal.items.front().condition.item.place;
        if (known.insert(goal.name + " " + std::string{warning.problem.id()}).second)
          warnings.push_back({{review.source.file, place.line, place.column},
                              "in the row '" + reviewed.design.faults[id.fault].label + "': " + warning.text()});
      }
  return warnings;
}

// An effect stands beside its change, unless a change takes half of the line.
std::string fix_text(const FixReport& fix, std::size_t columns) {
  std::size_t widest = 0;
  for (const FixReport::ChangeLine& change : fix.changes) widest = std::max(widest, width(printable_line(change.set)));
  const bool is_beside = widest < columns / 2;
  const std::string indent(is_beside ? widest + 4 : 4, ' ');
  std::string text = "\n";
  for (const std::string& line : wrap(fix.heading, columns)) text += line + "\n";
  for (const FixReport::ChangeLine& change : fix.changes) {
    const std::string set = "  " + printable_line(change.set);
    const std::string start = is_beside ? pad_right(set, indent.size()) : set + "\n" + indent;
    text += hanging_text(start, indent.size(), change.effect, columns);
  }
  for (const auto& [heading, lines] : fix.sections()) text += notes_text(heading, lines, columns);
  return text;
}

}  // namespace

std::string review_heading(const Review& review, const TextOptions& options) {
  const Style style{options.coloured};
  return style(Colour::bold, printable_line(review_title(review))) + "  " +
         style(Colour::dim, "(" + printable_line(review_method(review)) + ")") + "\n\n";
}

std::string review_limits_text(const Review& review, const TextOptions& options) {
  std::string text = notes_text("Not tested", omission_notes(review, RowVerdict::not_tested), options.columns);
  text += notes_text("Does not apply", omission_notes(review, RowVerdict::not_applicable), options.columns);
  text += notes_text("Assumed in single rows", assumption_notes(review), options.columns);
  text += notes_text("Assumed in all rows but the scenario's own run", traffic_notes(review), options.columns);
  return text;
}

std::string review_text(const Review& review, const TextOptions& options) {
  const Style style{options.coloured};
  std::string text = review_heading(review, options);
  text += review.designs.size() == 1 ? one_design_text(review, style) : designs_text(review, options);
  text += alerts_text(review, style);
  text += notes_text("Failed conditions", condition_notes(review), options.columns);
  text += notes_text("Harm without a fault", acceptance_notes(review), options.columns);
  text += review_limits_text(review, options);
  return text;
}

std::string review_ending(const std::optional<FixReport>& fix, const TextOptions& options) {
  const std::string text = fix ? fix_text(*fix, options.columns) : "";
  return options.next.empty() ? text : text + "\n" + commands_text({"summary.next"}, options.next, options);
}

// Of several designs, the one that is nearest to its goals is the one to repair.
std::string worst_run_options(const Review& review) {
  const DesignReview* chosen = nullptr;
  std::ptrdiff_t fewest = 0;
  for (const DesignReview& reviewed : review.designs) {
    const auto failed =
        std::ranges::count_if(reviewed.rows, [](const ReviewRow& row) { return row.verdict() == RowVerdict::failed; });
    if (failed > 0 && (chosen == nullptr || failed < fewest)) std::tie(chosen, fewest) = std::pair{&reviewed, failed};
  }
  if (chosen == nullptr) return "";
  const ReviewedRun* worst = nullptr;
  std::string fault;
  for (std::size_t i = 0; i < chosen->rows.size(); ++i) {
    // A failure without a fault is the first to repair.
    if (chosen->rows[i].verdict() != RowVerdict::failed || fault == kNoFault) continue;
    const ReviewedRun* run = chosen->rows[i].worst_run();
    if (worst == nullptr || is_worse_run(*run, *worst))
      std::tie(worst, fault) = std::pair{run, chosen->design.faults[i].name};
  }
  const bool needs_variant = review.designs.size() > 1 || !chosen->design.scenario->variant.empty();
  return fmt::format("{} --fault {} --seed {}",
                     variant_options({needs_variant ? chosen->design.scenario->variant : ""}), shell_word(fault),
                     worst->outcome.seed);
}

std::string review_warning_lines(const Review& review) {
  std::vector<ShownWarning> warnings = goal_warnings(review);
  for (const DesignReview& reviewed : review.designs)
    for (std::size_t i = 0; i < reviewed.rows.size(); ++i) {
      const ReviewFault& fault = reviewed.design.faults[i];
      const ReviewedRun* run =
          reviewed.rows[i].verdict() >= RowVerdict::passed ? reviewed.rows[i].worst_run() : nullptr;
      if (run == nullptr || fault.kind < ReviewFault::Kind::own) continue;
      for (const RunWarning& warning : run->outcome.warnings) {
        const Place& place = warning.place.line > 0 ? warning.place : fault.place;
        const std::string text = "in the row '" + fault.label + "': " + warning.text();
        if (std::ranges::none_of(warnings, [&](const auto& known) { return known.text == text; }))
          warnings.push_back({{review.source.file, place.line, place.column}, text});
      }
    }
  return warning_lines(warnings);
}

}  // namespace kafkasim::sim
