#include <array>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/experiments/explore/exploration.hpp"
#include "sim/present/files/problem_json.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::array kDeliveryModes{"at_least_once", "at_most_once", "transactional"};
constexpr std::array kCommits{"auto", "sync", "async", "sync.record", "before", "none"};

void write_participants(JsonWriter& json, const std::vector<RoundParticipant>& participants) {
  json.key("parties").begin_array();
  for (const RoundParticipant& participant : participants) {
    json.begin_object(true);
    json.field("name", participant.target);
    json.key("parts").list(participant.roles, [&](const Message& part) { json.string(part.text()); }, true);
    json.end_object();
  }
  json.end_array();
}

void write_phase(JsonWriter& json, const Message& phase) {
  json.fields({{"phase", phase.text()}, {"phase_id", phase.id()}});
}

// Writes the number of tried and harmful crashes for each phase and machine.
void write_phases(JsonWriter& json, const Exploration& found) {
  json.key("phases").begin_array();
  for (int phase = 0; phase <= static_cast<int>(WorkPhase::complete); ++phase)
    for (std::size_t participant = 0; participant < found.path.participants.size(); ++participant) {
      std::int64_t tried = 0, harmful = 0;
      for (const CrashResult& crash : found.crashes) {
        if (static_cast<int>(crash.point.phase) != phase || crash.point.participant != participant) continue;
        ++tried;
        harmful += crash.harmful ? 1 : 0;
      }
      if (tried == 0) continue;
      json.begin_object(true);
      write_phase(json, found.phase(static_cast<WorkPhase>(phase)));
      json.fields({{"crashes", found.path.participants[participant].target}, {"tried", tried}, {"harmful", harmful}});
      json.end_object();
    }
  json.end_array();
}

void write_harms(JsonWriter& json, const std::vector<RecordHarm>& harms) {
  json.begin_array();
  for (const RecordHarm& harm : harms)
    json.record({{"metric", id_of(harm.figure)}, {"client", harm.client}, {"count", harm.count}});
  json.end_array();
}

void write_examples(JsonWriter& json, const Exploration& found) {
  json.key("examples").begin_array();
  for (const ExampleCrash& example : found.examples) {
    const CrashPoint& point = found.crashes[example.crash].point;
    json.begin_object();
    json.fields({{"outcome", example.kind == SymptomKind::duplicated ? "twice"
                             : example.kind == SymptomKind::skipped  ? "missing"
                                                                     : name(example.kind)},
                 {"at_s", JsonText{seconds_text(point.at - kStart)}},
                 {"crashes", found.path.participants[point.participant].target}});
    json.key("problem");
    if (example.problem)
      write_problem(json, *example.problem);
    else
      json.null();
    json.end_object();
  }
  json.end_array();
}

void write_exploration(JsonWriter& json, const Exploration& found, const std::vector<std::string>& scenarios) {
  json.begin_object();
  json.fields({{"scenario", found.scenario}, {"variant", found.variant}});
  json.key("seed").raw(std::to_string(found.seed));
  json.field(found.commits ? "group" : "pipeline", found.worker);
  if (found.commits)
    json.field("commit", kCommits.at(static_cast<std::size_t>(*found.commits)));
  else
    json.field("delivery", kDeliveryModes.at(static_cast<std::size_t>(found.pipeline.mode)));
  json.fields({{"records", found.records},
               {"begins_s", JsonText{seconds_text(found.path.begins - kStart)}},
               {"ends_s", JsonText{seconds_text(found.path.ends - kStart)}}});
  write_participants(json, found.path.participants);
  json.key("without_a_crash").record({{"twice", found.baseline.twice}, {"missing", found.baseline.missing}});
  write_harms(json.key("harms_without_a_crash"), found.baseline.harms);
  json.fields({{"tried", static_cast<std::int64_t>(found.crashes.size())},
               {"harmful", static_cast<std::int64_t>(found.harmful_count())}});
  write_phases(json, found);
  write_examples(json, found);
  json.key("points").begin_array();
  std::size_t next = 0;
  for (const CrashResult& crash : found.crashes) {
    if (!crash.harmful) continue;
    json.begin_object();
    json.fields({{"at_s", JsonText{seconds_text(crash.point.at - kStart)}},
                 {"event", static_cast<std::int64_t>(crash.point.event)},
                 {"crashes", found.path.participants[crash.point.participant].target}});
    write_phase(json, found.phase(crash.point.phase));
    json.fields({{"twice", crash.outcome.twice}, {"missing", crash.outcome.missing}, {"file", scenarios.at(next++)}});
    write_harms(json.key("harms"), crash.outcome.worse_than(found.baseline));
    json.end_object();
  }
  json.end_array();
  json.end_object();
}

}  // namespace

std::string exploration_json(const std::vector<Exploration>& found,
                             const std::vector<std::vector<std::string>>& scenarios) {
  JsonWriter json;
  json.begin_object();
  json.field("schema_version", 1);
  json.key("explorations").begin_array();
  for (std::size_t i = 0; i < found.size(); ++i) write_exploration(json, found[i], scenarios[i]);
  json.end_array();
  json.end_object();
  return json.take();
}

}  // namespace kafkasim::sim
