#include "sim/present/advice/review_json.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/common/text/csv.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/present/advice/alert_cells.hpp"
#include "sim/present/advice/review_cells.hpp"

namespace kafkasim::sim {
namespace {

constexpr int kReviewFormat = 1;
constexpr std::string_view kReviewCsvColumns = "design,fault,label,verdict,seed,kind,name,client,unit,value\n";

bool is_not_recovered(const FigureValue& value) {
  return row_of(value.figure).is_time() && value.amount == kNotRecovered;
}

std::string_view unit_of_figure(Figure figure) {
  return row_of(figure).is_time() ? "s" : row_of(figure).kind == RowKind::share ? "%" : "";
}

std::string number_of_figure(const FigureValue& value) {
  return row_of(value.figure).is_time() ? seconds_text(Duration{value.amount}) : std::to_string(value.amount);
}

void write_reviewed_run(JsonWriter& json, const Design& design, const ReviewedRun& run) {
  json.begin_object();
  json.fields({{"seed", JsonText{std::to_string(run.outcome.seed)}},
               {"scale", run.scale.highest_factor()},
               {"timeline", JsonScalar::or_null(run.plan.timeline)},
               {"not_tested", JsonScalar::or_null(run.plan.untested)}});
  json.key("failures").list(run.outcome.failures, [&](const FailedCondition& failure) {
    json.record({{"goal", design.goals[failure.goal].name}, {"measured", failure.measured}});
  });
  if (const RaisedAlert* alert = run.first_alert())
    json.key("alert").record(
        {{"name", alert->name}, {"delay", JsonText{seconds_text(alert->delay.value_or(Duration{}))}}});
  json.key("figures").list(run.outcome.figures, [&](const FigureValue& value) {
    const JsonText amount{is_not_recovered(value) ? json_string(kNotRecoveredText) : number_of_figure(value)};
    json.record({{"name", row_of(value.figure).name},
                 {"role", JsonScalar::or_null(name(value.role))},
                 {"client", JsonScalar::or_null(value.client)},
                 {"unit", JsonScalar::or_null(unit_of_figure(value.figure))},
                 {"value", amount},
                 {"estimate", value.is_estimate}});
  });
  json.end_object();
}

void write_review_row(JsonWriter& json, const DesignReview& review, std::size_t index) {
  const ReviewFault& fault = review.design.faults[index];
  const ReviewRow& row = review.rows[index];
  const std::string reason = row.not_applicable + row.untested(), assumption = row.assumption();
  json.begin_object();
  json.fields({{"fault", fault.name},
               {"label", fault.label},
               {"section", fault.section},
               {"verdict", name(row.verdict())},
               {"reason", JsonScalar::or_null(reason)},
               {"assumption", JsonScalar::or_null(assumption)}});
  const DesignCell cell = design_cell(review, index);
  json.key("cell").record({{"kind", name(cell.kind)}, {"text", cell.text}, {"note", JsonScalar::or_null(cell.note)}});
  const bool is_finished = row.verdict() >= RowVerdict::passed;
  if (const ReviewedRun* worst = is_finished ? row.worst_run() : nullptr) {
    json.field("worst_seed", JsonText{std::to_string(worst->outcome.seed)});
    json.key("columns").begin_object(true);
    json.field("harm", harm_cell(row));
    for (const Figure figure : kReviewColumns) json.field(row_of(figure).name, figure_cell(fault, row, figure));
    if (review.design.has_alerts()) json.field("alert", alert_cell(review, index).text());
    json.end_object();
  }
  json.key("runs").begin_array();
  if (is_finished)
    for (const ReviewedRun& run : row.runs) write_reviewed_run(json, review.design, run);
  json.end_array();
  json.end_object();
}

void write_review_goals(JsonWriter& json, const DesignReview& review) {
  const std::vector<GoalSummary> summaries = goal_summaries(review);
  json.begin_array();
  for (std::size_t goal = 0; goal < summaries.size(); ++goal) {
    const GoalRow row = review.goal_row(goal);
    std::vector<std::string> checked, failed;
    for (std::size_t fault = 0; fault < row.cells.size(); ++fault) {
      if (row.cells[fault].is_checked) checked.push_back(review.design.faults[fault].name);
      if (row.cells[fault].failed_seeds > 0) failed.push_back(review.design.faults[fault].name);
    }
    json.record({{"name", review.design.goals[goal].name},
                 {"label", row.label},
                 {"verdict", name(summaries[goal].verdict)},
                 {"checked", checked},
                 {"failed", failed}},
                false);
  }
  json.end_array();
}

std::string csv_design(const DesignReview& reviewed) {
  return csv_field(reviewed.heading.empty() ? reviewed.design.scenario->variant : reviewed.heading);
}

std::string csv_lines_of_run(const std::string& start, const Design& design, const ReviewFault& fault,
                             const ReviewedRun& run, const std::string& untested) {
  const std::string prefix = start + std::to_string(run.outcome.seed);
  std::string text = untested.empty() ? "" : prefix + ",reason,,,," + csv_field(untested) + "\n";
  if (!run.scale.is_full_size()) text += fmt::format("{},scale,,,,{}\n", prefix, run.scale.highest_factor());
  if (const RaisedAlert* alert = run.first_alert())
    text += fmt::format("{},alert,{},,s,{}\n", prefix, csv_field(alert->name),
                        seconds_text(alert->delay.value_or(Duration{})));
  for (std::size_t goal = 0; goal < design.goals.size(); ++goal) {
    const bool fails = run.fails(goal);
    const RowVerdict verdict = fails              ? RowVerdict::failed
                               : untested.empty() ? RowVerdict::passed
                                                  : RowVerdict::not_tested;
    if (fails || design.goals[goal].applies_to(fault))
      text += fmt::format("{},goal,{},,,{}\n", prefix, csv_field(design.goals[goal].name), name(verdict));
  }
  for (const FigureValue& value : run.outcome.figures)
    text += fmt::format("{},figure,{},{},{},{}\n", prefix, row_of(value.figure).name, csv_field(value.client),
                        unit_of_figure(value.figure), is_not_recovered(value) ? kCsvInfinity : number_of_figure(value));
  return text;
}

}  // namespace

void write_review(JsonWriter& json, const Review& review, const JsonMembers& more) {
  json.begin_object();
  json.fields({{"format", kReviewFormat},
               {"scenario", review.designs.front().design.scenario->name},
               {"verdict", name(review.verdict())}});
  json.key("designs").list(review.designs, [&](const DesignReview& reviewed) {
    json.begin_object();
    if (!reviewed.heading.empty()) json.field("name", reviewed.heading);
    json.fields({{"variant", JsonScalar::or_null(reviewed.design.scenario->variant)},
                 {"kafka", reviewed.design.scenario->kafka},
                 {"verdict", name(reviewed.verdict())},
                 {"scale", reviewed.scale.usual.highest_factor()},
                 {"assumptions", reviewed.design.traffic.assumptions}});
    write_review_goals(json.key("goals"), reviewed);
    json.key("rows").begin_array();
    for (std::size_t i = 0; i < reviewed.rows.size(); ++i) write_review_row(json, reviewed, i);
    json.end_array();
    json.end_object();
  });
  if (more) more(json);
  json.end_object();
}

void write_review_fix(JsonWriter& json, const FixReport& fix) {
  json.begin_object();
  json.fields({{"verdict", name(fix.verdict)},
               {"first_seed", JsonText{std::to_string(fix.seeds.first)}},
               {"last_seed", JsonText{std::to_string(fix.seeds.second)}},
               {"command", JsonScalar::or_null(fix.command)}});
  json.key("changes").list(fix.changes, [&](const FixReport::ChangeLine& change) {
    json.record({{"set", change.set}, {"effect", change.effect}});
  });
  for (const auto& [key, notes] : {std::pair{"costs", &fix.costs}, std::pair{"unmet", &fix.unmet}})
    json.key(key).list(*notes, [&](const FixReport::Note& note) {
      json.record({{"fault", note.fault}, {"goal", JsonScalar::or_null(note.goal)}, {"text", note.text}});
    });
  json.fields({{"not_tested", fix.not_tested}, {"remarks", fix.remarks}});
  json.end_object();
}

bool is_review_csv(std::string_view text) {
  if (!text.starts_with(kReviewCsvColumns)) return false;
  const Csv csv = parse_csv(text);
  const std::size_t kind = csv.column("kind");
  return std::ranges::all_of(csv.rows, [&](const std::vector<std::string>& row) {
    return row.size() == csv.names.size() && has_word("alert figure goal reason scale", row[kind]);
  });
}

std::string review_csv(const Review& review) {
  std::string text{kReviewCsvColumns};
  for (const DesignReview& reviewed : review.designs)
    for (std::size_t i = 0; i < reviewed.rows.size(); ++i) {
      const ReviewRow& row = reviewed.rows[i];
      const ReviewFault& fault = reviewed.design.faults[i];
      const std::string start = fmt::format("{},{},{},{},", csv_design(reviewed), csv_field(fault.name),
                                            csv_field(fault.label), name(row.verdict()));
      if (row.verdict() < RowVerdict::passed)
        text += start + ",reason,,,," + csv_field(row.not_applicable) + "\n";
      else
        for (const ReviewedRun& run : row.runs)
          text += csv_lines_of_run(start, reviewed.design, fault, run, row.untested());
    }
  for (const DesignReview& reviewed : review.designs)
    for (std::size_t goal = 0; goal < reviewed.design.goals.size(); ++goal)
      if (reviewed.is_unchecked(goal))
        text += csv_design(reviewed) + ",,,not_tested,,goal," + csv_field(reviewed.design.goals[goal].name) +
                ",,,not_tested\n";
  return text;
}

}  // namespace kafkasim::sim
