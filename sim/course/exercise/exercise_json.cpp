#include "sim/course/exercise/exercise_json.hpp"

#include "sim/course/exercise/attempt.hpp"

namespace kafkasim::sim {
namespace {

void write_exercise_setting(JsonWriter& json, const ExerciseSetting& setting, const std::string& value) {
  std::vector<std::string> choices;
  choices.reserve(setting.choices.size());
  for (const ExerciseSetting::Choice& choice : setting.choices) choices.push_back(choice.name);
  json.record({{"name", setting.name},
               {"section", setting.owner.section},
               {"owner", setting.owner.name},
               {"value", value},
               {"start", setting.start},
               {"choices", choices},
               {"low", setting.low},
               {"high", setting.high},
               {"offered", offered_values(setting)},
               {"definition", setting.definition},
               {"step", setting.step},
               {"price", setting.price}});
}

}  // namespace

void write_exercise(JsonWriter& json, const Exercise& exercise, const Attempt& attempt) {
  json.begin_object();
  json.fields({{"title", exercise.title},
               {"ticket", exercise.ticket},
               {"setup", exercise.setup},
               {"hints", exercise.hints},
               {"solution", changes_of(exercise, exercise.solution)},
               {"explanation", exercise.explanation},
               {"interview", exercise.interview},
               {"budget", exercise.budget},
               {"cost", cost_of(exercise, attempt)},
               {"seeds", kExerciseSeeds},
               {"changes", changes_of(exercise, attempt)},
               {"sets", change_texts(scenario_changes(exercise, attempt))},
               {"rejection", scenarios_of(exercise, attempt).rejection}});
  json.key("goals").begin_array();
  for (const Exercise::Goal& goal : exercise.goals) json.record({{"label", goal.label}, {"faults", goal.faults}});
  json.end_array();
  json.key("faults").begin_array();
  for (const Exercise::Fault& fault : exercise.faults)
    json.record({{"name", fault.name}, {"description", fault.description}});
  json.end_array();
  json.key("settings").begin_array();
  for (std::size_t i = 0; i < attempt.size(); ++i) write_exercise_setting(json, exercise.settings[i], attempt[i]);
  json.end_array();
  json.end_object();
}

void write_exercise_verdict(JsonWriter& json, const ExerciseVerdict& verdict) {
  json.begin_object();
  json.fields({{"solved", verdict.is_solved()}, {"needless", verdict.needless}, {"warnings", verdict.warnings}});
  json.key("goals").begin_array();
  for (const GoalRow& goal : verdict.goals) {
    json.begin_object();
    json.field("label", goal.label);
    json.key("cells").begin_array();
    for (const GoalCell& cell : goal.cells)
      json.record({{"checked", cell.is_checked},
                   {"failed", cell.failed_seeds},
                   {"seed", cell.seed},
                   {"measured", cell.measured},
                   {"cause", cell.cause}});
    json.end_array();
    json.end_object();
  }
  json.end_array();
  json.end_object();
}

}  // namespace kafkasim::sim
