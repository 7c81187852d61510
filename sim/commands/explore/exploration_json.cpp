#include <array>

#include "sim/commands/explore/exploration.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/present/files/message_json.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::array kDeliveryModes{"at_least_once", "at_most_once", "transactional"};
constexpr std::array kCommits{"auto", "sync", "async", "sync.record", "before", "none"};

void write_participants(JsonWriter& json, const std::vector<RoundParticipant>& participants) {
  json.key("parties").begin_array();
  for (const RoundParticipant& participant : participants) {
    json.begin_object(true);
    json.key("name").string(participant.target);
    json.key("parts").begin_array(true);
    for (const Message& part : participant.roles) json.string(part.text());
    json.end_array();
    json.end_object();
  }
  json.end_array();
}

void write_phase(JsonWriter& json, const Message& phase) {
  json.key("phase").string(phase.text());
  json.key("phase_id").string(phase.id());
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
      json.key("crashes").string(found.path.participants[participant].target);
      json.key("tried").integer(tried);
      json.key("harmful").integer(harmful);
      json.end_object();
    }
  json.end_array();
}

void write_examples(JsonWriter& json, const Exploration& found) {
  json.key("examples").begin_array();
  for (const ExampleCrash& example : found.examples) {
    const CrashPoint& point = found.crashes[example.crash].point;
    json.begin_object();
    json.key("outcome").string(example.kind == SymptomKind::duplicated ? "twice" : "missing");
    json.key("at_s").raw(seconds_text(point.at - kStart));
    json.key("crashes").string(found.path.participants[point.participant].target);
    json.key("finding");
    if (example.finding)
      write_finding(json, *example.finding);
    else
      json.null();
    json.end_object();
  }
  json.end_array();
}

void write_exploration(JsonWriter& json, const Exploration& found, const std::vector<std::string>& scenarios) {
  json.begin_object();
  json.key("scenario").string(found.scenario);
  json.key("variant").string(found.variant);
  json.key("seed").raw(std::to_string(found.seed));
  json.key(found.commits ? "group" : "pipeline").string(found.worker);
  if (found.commits)
    json.key("commit").string(kCommits.at(static_cast<std::size_t>(*found.commits)));
  else
    json.key("delivery").string(kDeliveryModes.at(static_cast<std::size_t>(found.pipeline.mode)));
  json.key("records").integer(found.records);
  json.key("begins_s").raw(seconds_text(found.path.begins - kStart));
  json.key("ends_s").raw(seconds_text(found.path.ends - kStart));
  write_participants(json, found.path.participants);
  json.key("without_a_crash").begin_object(true);
  json.key("twice").integer(found.baseline.twice);
  json.key("missing").integer(found.baseline.missing);
  json.end_object();
  json.key("tried").integer(static_cast<std::int64_t>(found.crashes.size()));
  json.key("harmful").integer(static_cast<std::int64_t>(found.harmful_count()));
  write_phases(json, found);
  write_examples(json, found);
  json.key("points").begin_array();
  std::size_t next = 0;
  for (const CrashResult& crash : found.crashes) {
    if (!crash.harmful) continue;
    json.begin_object();
    json.key("at_s").raw(seconds_text(crash.point.at - kStart));
    json.key("event").integer(static_cast<std::int64_t>(crash.point.event));
    json.key("crashes").string(found.path.participants[crash.point.participant].target);
    write_phase(json, found.phase(crash.point.phase));
    json.key("twice").integer(crash.outcome.twice);
    json.key("missing").integer(crash.outcome.missing);
    json.key("file").string(scenarios.at(next++));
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
  json.key("schema_version").integer(1);
  json.key("explorations").begin_array();
  for (std::size_t i = 0; i < found.size(); ++i) write_exploration(json, found[i], scenarios[i]);
  json.end_array();
  json.end_object();
  return json.take();
}

}  // namespace kafkasim::sim
