#include "sim/present/advice/review_cells.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "sim/advice/review/design/record_harms.hpp"
#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kShortestShownWait = 1s;

std::vector<FigureValue> figures_of_row(const ReviewRow& row) {
  std::vector<FigureValue> figures;
  for (const ReviewedRun& run : row.runs) figures.append_range(run.outcome.figures);
  return figures;
}

std::vector<ReviewedHarm> harms_of_row(const ReviewRow& row) {
  std::vector<ReviewedHarm> harms;
  for (const ReviewedRun& run : row.runs) harms.append_range(run.harms);
  return harms;
}

// " (billing)", if there is another client that also writes, or that also reads.
std::string client_suffix(const std::vector<FigureValue>& figures, const FigureValue& value) {
  const auto writes = [](const FigureValue& figure) { return row_of(Figure::lost).has_role(figure.role); };
  const bool has_other = std::ranges::any_of(figures, [&](const FigureValue& other) {
    return !other.client.empty() && other.client != value.client && writes(other) == writes(value);
  });
  return has_other && !value.client.empty() ? " (" + value.client + ")" : "";
}

// Times above a minute are in seconds too, so that a column is easy to compare.
std::string wait_text(const FigureValue& value) {
  const Duration time{value.amount};
  if (value.amount == kNotRecovered || time < 1min) return reviewed_amount_text(value);
  const std::int64_t seconds = (time + 500ms) / 1s;
  if (value.is_estimate) return kEstimateMark + grouped(seconds) + " s";
  return seconds == kRecoveryGoal / 1s && time > kRecoveryGoal
             ? fmt::format("{}.{} s", seconds, (time - kRecoveryGoal + 100ms - 1ns) / 100ms)
             : grouped(seconds) + " s";
}

std::vector<const ReviewGoal*> failed_goals(const DesignReview& review, const ReviewRow& row) {
  std::set<std::size_t> failed;
  for (const ReviewedRun& run : row.runs)
    for (const FailedCondition& failure : run.outcome.failures) failed.insert(failure.goal);
  std::vector<const ReviewGoal*> goals;
  goals.reserve(failed.size());
  for (const std::size_t goal : failed) goals.push_back(&review.design.goals[goal]);
  return goals;
}

// The longest step, which the goals judge. It is shown for a rolling restart, and if it is much shorter than the whole
// recovery or on the other side of the default goal.
const FigureValue* judged_step(const ReviewFault& fault, const std::vector<FigureValue>& figures) {
  const FigureValue *whole = highest_value(figures, Figure::recovery),
                    *step = highest_value(figures, Figure::step_recovery);
  if (whole == nullptr || step == nullptr || step->amount >= whole->amount) return nullptr;
  const bool exceeds_by_steps = Duration{step->amount} <= kRecoveryGoal && Duration{whole->amount} > kRecoveryGoal;
  return fault.has_steps() || exceeds_by_steps || step->amount < whole->amount / 4 * 3 ? step : nullptr;
}

DesignCell recovery_cell(const ReviewFault& fault, const std::vector<FigureValue>& figures,
                         const ReviewGoal* failed_goal) {
  const FigureValue* recovery = highest_value(figures, Figure::recovery);
  if (recovery == nullptr || (Duration{recovery->amount} < kShortestShownWait && failed_goal == nullptr))
    return {DesignCell::Kind::plain, "no delay"};
  if (const FigureValue* step = judged_step(fault, figures); step != nullptr && failed_goal == nullptr)
    return {DesignCell::Kind::recovered, wait_text(*step) + " per step" + client_suffix(figures, *step), "",
            Duration{step->amount}};
  DesignCell cell{failed_goal != nullptr ? DesignCell::Kind::late : DesignCell::Kind::recovered,
                  wait_text(*recovery) + client_suffix(figures, *recovery)};
  if (recovery->amount == kNotRecovered) return cell;
  cell.recovery = Duration{recovery->amount};
  if (failed_goal != nullptr)
    cell.text += failed_goal->kind == ReviewGoal::Kind::recovery
                     ? " (goal: " + std::to_string(kRecoveryGoal / 1s) + " s)"
                     : " (too late)";
  return cell;
}

std::size_t failed_faults(const GoalRow& goal) {
  return static_cast<std::size_t>(
      std::ranges::count_if(goal.cells, [](const GoalCell& cell) { return cell.failed_seeds > 0; }));
}

std::string rough_time_text(Duration time) {
  constexpr Duration kLeastInMinutes = 90s;
  return time < kLeastInMinutes ? std::to_string((time + 9s) / 10s * 10) + " seconds"
                                : grouped((time + 30s) / 1min) + " minutes";
}

std::string as_sentence(const std::string& reason) { return reason.empty() ? "" : reason + "."; }

// One note for each fault and text. It names the designs unless all have it. Many rows with the same text share a note.
std::vector<std::string> row_notes(const Review& review, std::string (*text_of)(const ReviewRow&),
                                   std::size_t most_alike = SIZE_MAX) {
  struct RowNote {
    std::string fault, text;
    std::vector<std::string> designs;
  };
  std::vector<RowNote> found;
  for (const DesignReview& reviewed : review.designs)
    for (std::size_t i = 0; i < reviewed.rows.size(); ++i) {
      const std::string text = text_of(reviewed.rows[i]);
      if (text.empty() || reviewed.rows[i].verdict() == RowVerdict::pending) continue;
      const std::string& fault = reviewed.design.faults[i].label;
      auto known =
          std::ranges::find_if(found, [&](const RowNote& other) { return other.fault == fault && other.text == text; });
      if (known == found.end()) known = found.insert(known, {fault, text, {}});
      known->designs.push_back(design_name(review, reviewed));
    }
  std::vector<std::string> notes;
  for (const RowNote& note : found) {
    const auto alike = static_cast<std::size_t>(std::ranges::count_if(
        found, [&](const RowNote& other) { return other.text == note.text && other.designs == note.designs; }));
    const std::string designs = note.designs.size() < review.designs.size() ? " (" + joined(note.designs) + ")" : "";
    const std::string line = (alike > most_alike ? counted_faults(alike) : note.fault) + designs + ": " + note.text;
    if (!std::ranges::contains(notes, line)) notes.push_back(line);
  }
  return notes;
}

}  // namespace

std::string counted_faults(std::size_t count) { return std::to_string(count) + (count == 1 ? " fault" : " faults"); }

std::string harm_cell(const ReviewRow& row, std::optional<HarmKind> of_kind) {
  const std::vector<ReviewedHarm> harms = harms_of_row(row);
  const ReviewedHarm* harm = worst_harm(harms, of_kind);
  if (harm == nullptr) return "none";
  const std::string_view word = harm->is_deduplicated() ? "deduplicated" : row_of(harm->value.figure).word;
  return reviewed_amount_text(harm->value) + " " + std::string{word} + client_suffix(figures_of_row(row), harm->value);
}

std::string figure_cell(const ReviewFault& fault, const ReviewRow& row, Figure figure) {
  const std::vector<FigureValue> figures = figures_of_row(row);
  const FigureValue* value = highest_value(figures, figure);
  const bool is_time = row_of(figure).is_time();
  const bool is_wait = is_time && row_of(figure).section != TableSection::latency;
  if (value == nullptr || (is_wait && Duration{value->amount} < kShortestShownWait)) return "-";
  std::string text = is_time ? wait_text(*value) : reviewed_amount_text(*value);
  if (const FigureValue* step = judged_step(fault, figures);
      step != nullptr && figure == Figure::recovery && !fault.is_double)
    text = (fault.has_steps() ? "" : text + ", ") + wait_text(*step) + " per step";
  return (fault.is_double && is_time ? "(" + text + ")" : text) + client_suffix(figures, *value);
}

DesignCell design_cell(const DesignReview& review, std::size_t fault) {
  const ReviewRow& row = review.rows[fault];
  if (row.verdict() == RowVerdict::not_applicable) return {DesignCell::Kind::plain, "does not apply"};
  if (row.verdict() == RowVerdict::pending) return {DesignCell::Kind::plain, "not finished"};
  const std::vector<FigureValue> figures = figures_of_row(row);
  const std::vector<ReviewedHarm> harms = harms_of_row(row);
  const ReviewedHarm* harm = worst_harm(harms);
  if (harm != nullptr && harm->fails_goal())
    return {harm->kind == HarmKind::missing ? DesignCell::Kind::missing : DesignCell::Kind::wrong, harm_cell(row)};
  if (row.verdict() == RowVerdict::not_tested) return {DesignCell::Kind::not_tested, "not tested"};
  const std::vector<const ReviewGoal*> failed = failed_goals(review, row);
  const auto late = std::ranges::find_if(failed, [](const auto* goal) { return goal->is_about_recovery(); });
  const bool is_double = review.design.faults[fault].is_double;
  if (late == failed.end() && !failed.empty()) return {DesignCell::Kind::late, kFailsAGoal, failed.front()->label};
  if (is_double && failed.empty())
    return {DesignCell::Kind::plain, harm == nullptr ? "no harm to records" : harm_cell(row), "time not judged"};
  DesignCell cell = recovery_cell(review.design.faults[fault], figures, late == failed.end() ? nullptr : *late);
  if (harm != nullptr) cell.note = harm_cell(row);
  return cell;
}

std::vector<TableFault> table_faults(const Review& review) {
  std::vector<TableFault> rows;
  for (std::size_t design = 0; design < review.designs.size(); ++design) {
    const std::vector<ReviewFault>& faults = review.designs[design].design.faults;
    for (std::size_t i = 0; i < faults.size(); ++i) {
      auto row = std::ranges::find_if(rows, [&](const auto& line) { return line.fault->name == faults[i].name; });
      if (row == rows.end())
        row = rows.insert(row, {&faults[i], std::vector(review.designs.size(), TableFault::kAbsent)});
      row->indices[design] = i;
    }
  }
  std::erase_if(rows, [&](const TableFault& row) {
    for (std::size_t design = 0; design < row.indices.size(); ++design)
      if (row.indices[design] != TableFault::kAbsent &&
          review.designs[design].rows[row.indices[design]].verdict() >= RowVerdict::passed)
        return false;
    return true;
  });
  return rows;
}

DesignCell design_cell(const Review& review, const TableFault& row, std::size_t design) {
  if (row.indices[design] == TableFault::kAbsent) return {DesignCell::Kind::plain, "does not apply"};
  return design_cell(review.designs[design], row.indices[design]);
}

std::vector<DesignCell> column_verdicts(const DesignReview& review) {
  std::size_t losses = 0, tested = 0, untested = 0;
  for (std::size_t i = 0; i < review.rows.size(); ++i) {
    const RowVerdict verdict = review.rows[i].verdict();
    const std::vector<ReviewedHarm> harms = harms_of_row(review.rows[i]);
    losses += verdict >= RowVerdict::passed && worst_harm(harms, HarmKind::missing) != nullptr ? 1 : 0;
    tested += i != kRowWithoutFault && (verdict == RowVerdict::passed || verdict == RowVerdict::failed) ? 1 : 0;
    untested += verdict == RowVerdict::not_tested ? 1 : 0;
  }
  std::vector<DesignCell> lines{
      losses > 0 ? DesignCell{DesignCell::Kind::missing, "loses records in " + std::to_string(losses)}
                 : DesignCell{DesignCell::Kind::recovered, tested > 1    ? "no loss in these " + counted_faults(tested)
                                                           : tested == 1 ? "no loss in this fault"
                                                                         : "no fault was tested"}};
  for (std::size_t i = 0; i < review.design.goals.size(); ++i) {
    const ReviewGoal& goal = review.design.goals[i];
    const std::size_t failed = failed_faults(review.goal_row(i));
    if (review.is_unchecked(i)) lines.push_back({DesignCell::Kind::not_tested, "no row checks \"" + goal.label + "\""});
    if (failed == 0 || goal.kind == ReviewGoal::Kind::missing) continue;
    const std::string text = goal.kind == ReviewGoal::Kind::duplicates ? "duplicates records"
                             : goal.kind == ReviewGoal::Kind::order    ? "reorders records"
                             : goal.is_about_recovery()                ? "recovers too late"
                                                                       : "fails \"" + goal.label + "\"";
    const bool is_harm = goal.is_default_about_records();
    lines.push_back(
        {is_harm ? DesignCell::Kind::wrong : DesignCell::Kind::late, text + " in " + std::to_string(failed)});
  }
  if (untested > 0) lines.push_back({DesignCell::Kind::not_tested, "not tested in " + std::to_string(untested)});
  return lines;
}

std::vector<GoalSummary> goal_summaries(const DesignReview& review) {
  std::vector<GoalSummary> summaries;
  for (std::size_t i = 0; i < review.design.goals.size(); ++i) {
    const GoalRow goal = review.goal_row(i);
    std::vector<std::string> failed;
    std::size_t checked = 0;
    bool is_open = false;
    for (std::size_t fault = 0; fault < goal.cells.size(); ++fault) {
      const ReviewFault& row = review.design.faults[fault];
      if (goal.cells[fault].failed_seeds > 0) failed.push_back(row.label);
      checked += goal.cells[fault].is_checked ? 1 : 0;
      is_open = is_open || (review.design.goals[i].applies_to(row) && !goal.cells[fault].is_checked &&
                            review.rows[fault].verdict() != RowVerdict::not_applicable);
    }
    const bool has_lines =
        review.design.goals[i].kind != ReviewGoal::Kind::own_expectations || !review.design.scenario->expect.empty();
    if (!failed.empty())
      summaries.push_back({RowVerdict::failed, goal.label,
                           failed.size() == 1 ? failed.front() : "in " + counted_faults(failed.size())});
    else if (review.is_unchecked(i))
      summaries.push_back({RowVerdict::not_tested, goal.label, "no row checks it"});
    else if (!has_lines || (checked == 0 && !is_open))
      summaries.push_back({RowVerdict::not_applicable, goal.label, "no row checks it"});
    else if (is_open)
      summaries.push_back({RowVerdict::not_tested, goal.label, "not tested in every row"});
    else
      summaries.push_back({RowVerdict::passed, goal.label, ""});
  }
  return summaries;
}

std::string review_title(const Review& review) {
  const Design& design = review.designs.back().design;
  if (!design.only_fault.empty()) return design.scenario->name + " under the fault " + design.only_fault + " alone";
  const std::vector<TableFault> rows = table_faults(review);
  const auto faults =
      std::ranges::count_if(rows, [](const TableFault& row) { return row.fault->kind != ReviewFault::Kind::none; });
  return design.scenario->name + " under " + counted_faults(static_cast<std::size_t>(faults));
}

std::string review_method(const Review& review) {
  std::set<std::size_t> runs;
  std::set<std::string> releases;
  std::set<std::int64_t> factors;
  const auto has_runs = [](const DesignReview& reviewed) { return !reviewed.rows.front().runs.empty(); };
  for (const DesignReview& reviewed : review.designs) {
    if (!has_runs(reviewed) && std::ranges::any_of(review.designs, has_runs))
      continue;  // the review was stopped before this design
    factors.insert(reviewed.scale.usual.highest_factor());
    runs.insert(reviewed.rows.front().runs.size());
    releases.insert(reviewed.design.scenario->kafka);
  }
  const std::string count =
      std::to_string(*runs.begin()) + (runs.size() > 1 ? " to " + std::to_string(*runs.rbegin()) : "");
  const std::string scale = *factors.rbegin() == 1
                                ? ""
                                : fmt::format(", scale {}1:{}", factors.size() > 1 ? "up to " : "", *factors.rbegin());
  return (count == "1" ? "1 run each" : "worst of " + count + " runs each") + ", Kafka " +
         joined({std::from_range, releases}) + scale;
}

std::string estimate_legend(const Review& review) {
  const bool has_model = std::ranges::any_of(
      review.designs, [](const DesignReview& reviewed) { return !reviewed.scale.usual.is_full_size(); });
  return has_model ? "A value with ~ or <, and the word \"some\", are estimates from a scale model." : "";
}

std::vector<std::string> scale_notes(const Review& review, std::optional<std::int64_t> wanted) {
  std::vector<std::string> notes;
  for (const DesignReview& reviewed : review.designs) {
    const DesignScale& scale = reviewed.scale;
    const std::int64_t factor = scale.usual.highest_factor();
    const std::string name = design_name(review, reviewed);
    const std::string subject = name.empty() ? "The design" : "The design " + name;
    if (scale.limit.empty()) continue;
    if (scale.time_at_full_size)
      notes.push_back(fmt::format("{} runs at full size because of {}. Expect about {} of CPU time.", subject,
                                  scale.limit, rough_time_text(*scale.time_at_full_size)));
    else if (wanted > factor)
      notes.push_back(fmt::format("{} runs at {} because of {}.", subject,
                                  factor == 1 ? "full size" : fmt::format("the scale 1:{}", factor), scale.limit));
  }
  return notes;
}

std::string design_name(const Review& review, const DesignReview& design) {
  if (!design.heading.empty()) return design.heading;
  return review.designs.size() > 1 ? design.design.scenario->variant : "";
}

std::vector<std::string> omission_notes(const Review& review, RowVerdict verdict) {
  if (verdict == RowVerdict::not_applicable)
    return row_notes(review, [](const ReviewRow& row) { return as_sentence(row.not_applicable); });
  constexpr std::size_t kMostAlike = 2;
  std::vector<std::string> notes =
      row_notes(review, [](const ReviewRow& row) { return as_sentence(row.untested()); }, kMostAlike);
  for (const DesignReview& reviewed : review.designs)
    for (std::size_t goal = 0; goal < reviewed.design.goals.size(); ++goal) {
      const std::string name = design_name(review, reviewed);
      if (reviewed.is_unchecked(goal))
        notes.push_back("The goal \"" + reviewed.design.goals[goal].label + "\"" +
                        (name.empty() ? "" : " (" + name + ")") + ": none of its rows applies to this design.");
    }
  return notes;
}

std::vector<std::string> assumption_notes(const Review& review) {
  return row_notes(review, [](const ReviewRow& row) { return row.assumption(); });
}

std::vector<std::string> traffic_notes(const Review& review) {
  std::vector<std::string> notes;
  for (const DesignReview& reviewed : review.designs)
    for (const std::string& assumption : reviewed.design.traffic.assumptions) {
      const bool is_common = std::ranges::all_of(review.designs, [&](const DesignReview& other) {
        const std::vector<std::string>& own = other.design.traffic.assumptions;
        return std::ranges::contains(own, assumption);
      });
      if (!is_common) notes.push_back(design_name(review, reviewed) + ": " + assumption);
      if (is_common && &reviewed == review.designs.data()) notes.push_back(assumption);
    }
  return notes;
}

std::vector<std::string> acceptance_notes(const Review& review) {
  std::set<std::string> groups;
  for (const DesignReview& reviewed : review.designs)
    for (const ReviewedHarm& harm : harms_of_row(reviewed.rows.front()))
      for (const GroupSpec& group : reviewed.design.scenario->consumers)
        if (harm.fails_goal() && harm.value.figure == Figure::out_of_key_order && group.name == harm.value.client &&
            !group.prototype.failure.retry_topics.empty())
          groups.insert(group.name);
  std::vector<std::string> notes;
  notes.reserve(groups.size());
  for (const std::string& group : groups)
    notes.push_back("Group " + group + " processes a record from a retry topic after later records of its key. To " +
                    "accept that, write 'order: null' under review.goals.");
  return notes;
}

std::string_view name(RowVerdict verdict) {
  constexpr std::string_view kVerdictNames[] = {"pending", "not_applicable", "pass", "not_tested", "fail"};
  return kVerdictNames[static_cast<std::size_t>(verdict)];
}

std::string_view name(DesignCell::Kind kind) {
  constexpr std::string_view kCellNames[] = {"missing", "wrong", "late", "recovered", "not_tested", "plain"};
  return kCellNames[static_cast<std::size_t>(kind)];
}

}  // namespace kafkasim::sim
