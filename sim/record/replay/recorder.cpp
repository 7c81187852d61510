#include "sim/record/replay/recorder.hpp"

#include <algorithm>

#include "sim/record/recorder/series.hpp"
#include "sim/record/replay/beside.hpp"
#include "sim/record/replay/closeups.hpp"
#include "sim/record/replay/groups.hpp"
#include "sim/record/replay/held.hpp"
#include "sim/record/replay/logs.hpp"
#include "sim/record/replay/machines.hpp"
#include "sim/record/replay/promises.hpp"
#include "sim/record/replay/run.hpp"
#include "sim/record/replay/settings.hpp"
#include "sim/record/replay/write.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMostBytes = 400'000;  // of a run: six of them make a page that still travels

// A broker that is silent for some seconds makes logs rest, also in a run of an hour.
Duration rest_of(const World& world) { return std::min<Duration>(world.scenario().duration.value_or(40s) / 400, 2s); }
Duration step_of(const World& world) { return sampling_interval(world.scenario().duration.value_or(40s)) / 10; }

}  // namespace

struct PageRecorder::Parts {
  explicit Parts(const World& world)
      : machines{world},
        logs{world, rest_of(world)},
        promises{world, rest_of(world), step_of(world)},
        groups{world, rest_of(world)},
        beside{world, rest_of(world)},
        closeups{world} {}

  // What the event before has changed.
  void look(const World& world) {
    if ((world.touched & (domain::hosts | domain::timeline)) != 0 || struck) {
      machines.look(world, at);
      logs.look(world, at);
    }
    if ((world.touched & domain::consumers) != 0) groups.look(world, reached, at);
    if ((world.touched & (domain::producers | domain::consumers)) != 0) beside.look(world, at);
    held.look(world, at);
    struck = false;
  }

  page::Machines machines;
  page::Logs logs;
  page::Promises promises;
  page::Groups groups;
  page::Held held;
  page::Beside beside;
  page::Closeups closeups;

  // Of the event that is being executed.
  Instant at{};
  HostIndex reached = 0;
  bool struck = false;  // a process has changed without a word to the world
};

PageRecorder::PageRecorder(const World& world) : parts_{std::make_unique<Parts>(world)} {}
PageRecorder::~PageRecorder() = default;

bool PageRecorder::watches(std::size_t kind) const {
  constexpr std::size_t kKinds[] = {
      kNoteKind<BatchClosed>,      kNoteKind<BatchSent>,          kNoteKind<BatchAcked>,
      kNoteKind<RecordsRejected>,  kNoteKind<ConnectionLost>,     kNoteKind<LeaderLearned>,
      kNoteKind<PositionSet>,      kNoteKind<PartitionsAssigned>, kNoteKind<PartitionsRevoked>,
      kNoteKind<OffsetsCommitted>, kNoteKind<BecameLeader>,       kNoteKind<BecameFollower>,
      kNoteKind<LogAppended>,      kNoteKind<LogTruncated>,       kNoteKind<HighWatermarkMoved>,
      kNoteKind<SegmentsDeleted>,  kNoteKind<BrokerStateChanged>, kNoteKind<GroupStateChanged>,
      kNoteKind<BrokerFencing>,    kNoteKind<PartitionChanged>,   kNoteKind<LogDirFailed>,
      kNoteKind<LogCompacted>};
  return std::find(std::begin(kKinds), std::end(kKinds), kind) != std::end(kKinds);
}

void PageRecorder::executing(const World& world, std::uint64_t number, const Event& event) {
  Parts& parts = *parts_;
  parts.look(world);
  parts.promises.sample(world, event.at);
  parts.closeups.executing(world, number, event, parts.machines.calm());
  parts.at = event.at;
  parts.reached = event.target;
  if (event.kind == event_kind::packet) {
    const Envelope& envelope = world.network.envelopes().at(event.payload);
    parts.reached = world.network.connection(envelope.connection).client;
  }
  if (event.kind != event_kind::served) return;
  const Envelope& envelope = world.network.envelopes().at(event.payload);
  const auto* request = std::get_if<Request>(&envelope.body);
  if (request == nullptr) return;
  const HostIndex sender = world.network.connection(envelope.connection).client;
  const bool joins = std::holds_alternative<JoinGroupRequest>(*request);
  if (joins) parts.groups.joined(sender, event.at);
  if (joins || std::holds_alternative<BrokerHeartbeatRequest>(*request) ||
      std::holds_alternative<HeartbeatRequest>(*request) || std::holds_alternative<SyncGroupRequest>(*request) ||
      std::holds_alternative<OffsetCommitRequest>(*request))
    parts.machines.heard(sender, event.at);
}

void PageRecorder::noted(const World& world, HostIndex who, const Note& note) {
  Parts& parts = *parts_;
  if (const auto* appended = std::get_if<LogAppended>(&note)) {
    parts.logs.on(world, who, *appended);
    parts.promises.on(world, who, *appended, parts.logs);
  } else if (const auto* moved = std::get_if<HighWatermarkMoved>(&note)) {
    if (parts.logs.on(world, who, *moved)) parts.held.on(*moved);
  } else if (const auto* closed = std::get_if<BatchClosed>(&note)) {
    return parts.promises.on(world, who, *closed);
  } else if (const auto* acked = std::get_if<BatchAcked>(&note)) {
    parts.promises.on(world, who, *acked, parts.logs);
  } else if (const auto* rejected = std::get_if<RecordsRejected>(&note)) {
    return parts.promises.on(world, who, *rejected);
  } else if (const auto* cut = std::get_if<LogTruncated>(&note)) {
    parts.logs.on(world, who, *cut);
    parts.promises.on(who, *cut);
  } else if (const auto* deleted = std::get_if<SegmentsDeleted>(&note)) {
    return parts.logs.on(world, who, *deleted);
  } else if (const auto* compacted = std::get_if<LogCompacted>(&note)) {
    return parts.logs.on(world, who, *compacted);
  } else if (const auto* change = std::get_if<PartitionChanged>(&note)) {
    parts.logs.on(world, who, *change);
  } else if (const auto* leads = std::get_if<BecameLeader>(&note)) {
    parts.logs.on(world, who, *leads);
  } else if (const auto* follows = std::get_if<BecameFollower>(&note)) {
    parts.logs.on(world, who, *follows);
  } else if (const auto* learned = std::get_if<LeaderLearned>(&note)) {
    parts.logs.on(world, who, *learned);
  } else if (const auto* fencing = std::get_if<BrokerFencing>(&note)) {
    parts.machines.fenced(fencing->broker, fencing->fenced, world.now());
    parts.struck = true;
  } else if (const auto* state = std::get_if<GroupStateChanged>(&note)) {
    parts.groups.on(world, *state);
  } else if (const auto* assigned = std::get_if<PartitionsAssigned>(&note)) {
    parts.groups.on(world, who, *assigned);
  } else if (const auto* revoked = std::get_if<PartitionsRevoked>(&note)) {
    parts.groups.on(world, who, *revoked);
  } else if (const auto* position = std::get_if<PositionSet>(&note)) {
    return parts.groups.on(world, who, *position);
  } else if (const auto* committed = std::get_if<OffsetsCommitted>(&note)) {
    return parts.groups.on(world, who, *committed);
  } else if (std::holds_alternative<BrokerStateChanged>(note) || std::holds_alternative<LogDirFailed>(note)) {
    parts.struck = true;
  }
  parts.closeups.noted(world, who, note);
}

std::string PageRecorder::finish(const World& world, const Verdict& verdict, const Result& result,
                                 const std::vector<std::pair<std::string, std::string>>& series,
                                 const std::pair<std::string, std::string>& explanations,
                                 const std::vector<Finding>& findings) {
  Parts& parts = *parts_;
  parts.look(world);
  parts.promises.sample(world, world.now() + step_of(world));
  parts.promises.finish(View{world}, verdict, parts.logs, findings);
  std::string text;
  // What is too much to carry is told less closely.
  for (page::Detail detail{.end = world.now()}; detail.parts >= 50; detail.parts /= 2) {
    JsonWriter json{JsonWriter::Style::one_line};
    json.begin_object();
    page::write_run(json, result, world.scenario());
    page::write_story(json, result, parts.closeups, world);
    json.key("causes").raw(explanations.first);
    json.key("findings").raw(explanations.second);
    page::write_faults(json, View{world}, parts.machines);
    page::write_settings(json, world);
    parts.machines.write(json, world, world.now());
    parts.logs.write(json, world, detail);
    json.key("producers").begin_object();
    for (const Host& host : world.hosts) {
      if (host.role != Role::producer) continue;
      json.key(host.name).begin_object();
      page::write_figures(json, result, host.name);
      parts.promises.write(json, host.index, detail);
      json.end_object();
    }
    json.end_object();
    parts.promises.write_fates(json, world);
    parts.groups.write(json, world, parts.logs, detail);
    parts.held.write(json, world, parts.logs, detail.end);
    parts.beside.write(json, detail);
    page::write_series(json, world.scenario(), series);
    parts.closeups.write(json, world);
    json.end_object();
    text = json.take();
    if (text.size() <= kMostBytes) break;
  }
  return text + "\n";
}

}  // namespace kafkasim::sim
