#include "sim/course/challenge/challenge_json.hpp"

#include <algorithm>
#include <memory>
#include <vector>

#include "core/base/invariant.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/record/result/table/measurements.hpp"
#include "sim/run/figures/figure_comparison.hpp"
#include "sim/scenario/model/challenge.hpp"

namespace kafkasim::sim {
namespace {

struct ChallengeMeasure {
  std::string_view name;
  Figure harm, cost;  // if `cost` does not get worse and another figure does, that one is the cost
};

constexpr ChallengeMeasure kChallengeMeasures[] = {
    {"durability", Figure::lost, Figure::outage},
    {"order", Figure::out_of_key_order, Figure::max_time_to_processed},
    {"rebalances", Figure::pause_sum, Figure::rebalances_after_start_up},
    {"lag", Figure::peak_lag, Figure::max_time_to_processed},
};

const ChallengeMeasure& measure_of(const ChallengeSpec& challenge) {
  const auto* found = std::ranges::find_if(
      kChallengeMeasures, [&](const ChallengeMeasure& measure) { return measure.name == challenge.measure; });
  INVARIANT(found != std::end(kChallengeMeasures), "the reader accepts only these measures");
  return *found;
}

std::int64_t amount_among(const std::vector<FigureValue>& values, Figure figure) {
  for (const FigureValue& value : values)
    if (value.figure == figure) return value.amount;
  return 0;
}

// A challenge has few records, so each missing one counts.
Figure more_missing(const std::vector<FigureValue>& before, const std::vector<FigureValue>& after, Figure harm) {
  for (const FigureValue& value : after)
    if (const FigureRow& row = row_of(value.figure); row.harm == Harm::records_missing && row.is_problem() &&
                                                     value.figure != harm &&
                                                     value.amount > amount_among(before, value.figure))
      return value.figure;
  return Figure::none;
}

void write_challenge_verdict(JsonWriter& json, const ChallengeMeasure& measure, const Result& harm,
                             const Result& result) {
  const std::vector<FigureValue> before = figure_values(harm), after = figure_values(result);
  std::string_view verdict = "same";
  Figure cost = Figure::none;
  for (const FigureChange& change : compare_figures(before, after).changes) {
    if (change.after.figure == measure.harm)
      verdict = change.is_worse() ? "worse" : "better";
    else if (change.is_worse() &&
             (change.after.figure == measure.cost ||
              (cost == Figure::none && change.after.in_summary && change.after.figure != Figure::recovery)))
      cost = change.after.figure;
  }
  if (result.holds()) verdict = "fixed";
  if (const Figure missing = more_missing(before, after, measure.harm); missing != Figure::none) {
    verdict = "missing";
    cost = missing;
  }
  json.field("verdict", verdict);
  json.key("figures").begin_array();
  for (const Figure figure : {measure.harm, cost == Figure::none ? measure.cost : cost})
    json.record({{"label", row_of(figure).label},
                 {"before", amount_text(figure, amount_among(before, figure))},
                 {"after", amount_text(figure, amount_among(after, figure))}});
  json.end_array();
}

}  // namespace

ScenarioPtr with_challenge_goal(const Scenario& variant) {
  if (!variant.challenge) throw OutputError{"this scenario has no key 'challenge'"};
  const auto scenario = std::make_shared<Scenario>(variant);
  scenario->expect = variant.challenge->goal;
  scenario->show = variant.challenge->causes;
  return scenario;
}

FigureValue challenge_figure(const ChallengeSpec& challenge, const Result& result) {
  const Figure figure = measure_of(challenge).harm;
  return {.figure = figure, .amount = amount_among(figure_values(result), figure)};
}

std::string challenge_json(const Scenario& variant, const Result& harm, const Result& result) {
  const ChallengeSpec& challenge = *variant.challenge;
  JsonWriter json{JsonWriter::Style::one_line};
  json.begin_object();
  json.key("challenge").begin_object();
  json.fields({{"question", variant.name},
               {"measure", challenge.measure},
               {"setup", challenge.setup},
               {"button", challenge.button},
               {"rule", challenge.rule},
               {"explanation", challenge.explanation},
               {"cost", challenge.cost}});
  json.key("repairs").begin_array();
  for (const SettingText& repair : challenge.repairs) json.record({{"variant", repair.name}, {"button", repair.text}});
  json.end_array();
  json.key("causes").begin_array();
  for (const ShowLine& cause : challenge.entry_causes)
    for (const EntryResult& entry : result.timeline)
      if (entry.id == cause.text && entry.at)
        json.record({{"text", cause.label}, {"t", JsonText{seconds_text(*entry.at - kStart)}}});
  for (const ShownValue& cause : result.shown)
    if (cause.measured.kind == Value::Kind::duration)
      json.record({{"text", cause.label}, {"t", JsonText{seconds_text(Duration{cause.measured.number})}}});
  json.end_array();
  write_challenge_verdict(json, measure_of(challenge), harm, result);
  json.end_object();
  json.end_object();
  return json.take();
}

}  // namespace kafkasim::sim
