#include "sim/record/replay/page_recorder.hpp"

#include <algorithm>

#include "sim/record/control/control_plane.hpp"
#include "sim/record/recorder/initial_notes.hpp"
#include "sim/record/recorder/series/series_table.hpp"
#include "sim/record/replay/ack_tracker.hpp"
#include "sim/record/replay/control_tracker.hpp"
#include "sim/record/replay/frame_recorder.hpp"
#include "sim/record/replay/group_tracker.hpp"
#include "sim/record/replay/heartbeat_tracker.hpp"
#include "sim/record/replay/json_helpers.hpp"
#include "sim/record/replay/log_tracker.hpp"
#include "sim/record/replay/machine_states.hpp"
#include "sim/record/replay/open_transaction_tracker.hpp"
#include "sim/record/replay/queue_tracker.hpp"
#include "sim/record/replay/sequence_diagrams.hpp"
#include "sim/record/replay/settings.hpp"
#include "sim/record/replay/traffic_tracker.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

// The limit of 2 s makes a broker outage of a few seconds a plateau of the curves, even in a run of an hour.
Duration min_plateau_of(const World& world) {
  return std::min<Duration>(world.scenario().duration.value_or(40s) / 400, 2s);
}
// A standby controller keeps no sessions. The pings of a starting broker do not renew the session of its registration.
bool renews_broker_session(const World& world, const Connection& connection, const Request& request) {
  if (holds_alternative<BrokerHeartbeatRequest>(request))
    return has_single_controller(world.scenario().cluster) ||
           world.hosts[connection.server].node == View{world}.active_controller();
  if (!holds_alternative<ZooKeeperPingRequest>(request)) return false;
  const core::Broker* broker = world.hosts[connection.client].broker();
  return broker != nullptr && broker->accepts_clients();
}

bool has_injected_fault(const World& world) {
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i)
    if (world.timeline.entries[i].applied_at != kNever && world.scenario().timeline[i].verb().fault) return true;
  return false;
}

bool may_begin_step(const Note& note) {
  return holds_alternative<PartitionChanged>(note) || holds_alternative<GroupStateChanged>(note) ||
         holds_alternative<PartitionsAssigned>(note) || holds_alternative<LogTruncated>(note) ||
         holds_alternative<LogCompacted>(note);
}

Duration step_of(const World& world) { return sampling_interval(world.scenario().duration.value_or(40s)) / 10; }

}  // namespace

struct PageRecorder::Trackers {
  explicit Trackers(const World& world)
      : heartbeats{world},
        control{world, step_of(world)},
        logs{world, min_plateau_of(world)},
        acks{world, min_plateau_of(world), step_of(world)},
        groups{world, min_plateau_of(world)},
        queues{world, min_plateau_of(world)},
        diagrams{world},
        traffic{world},
        frames{world, traffic, heartbeats} {}

  // Samples the state that the previous event changed.
  void update(const World& world) {
    if ((world.touched & (domain::hosts | domain::timeline)) != 0 || host_changed) {
      heartbeats.update(world);
      fault_free = fault_free && !has_injected_fault(world);
      logs.update(world, at);
      frames.on_change(at);
    }
    if ((world.touched & domain::consumers) != 0) groups.update(world, target, at);
    if ((world.touched & (domain::producers | domain::consumers)) != 0) queues.update(world, at);
    transactions.update(world, at);
    control.update(world, at, host_changed || (world.touched & domain::hosts) != 0);
    host_changed = false;
  }

  page::HeartbeatTracker heartbeats;
  page::ControlTracker control;
  page::LogTracker logs;
  page::AckTracker acks;
  page::GroupTracker groups;
  page::OpenTransactionTracker transactions;
  page::QueueTracker queues;
  page::SequenceDiagrams diagrams;
  page::TrafficTracker traffic;
  page::FrameRecorder frames;

  bool fault_free = true;

  // The event that is being executed.
  Instant at{};
  HostIndex target = 0;
  bool host_changed = false;  // a note reported a change of a host that World::touched does not show
};

PageRecorder::PageRecorder(const World& world) : world_{world}, trackers_{std::make_unique<Trackers>(world)} {
  note_initial_state(world, *this);
  for (const ConsumerDriver& driver : world.consumers)
    if (world.hosts[driver.host].up()) trackers_->groups.update(world, driver.host, kStart);
}
PageRecorder::~PageRecorder() = default;

bool PageRecorder::watches(std::size_t kind) const {
  constexpr std::size_t kKinds[] = {
      kNoteKind<BatchClosed>,      kNoteKind<BatchSent>,          kNoteKind<BatchAcked>,
      kNoteKind<RecordsRejected>,  kNoteKind<ConnectionLost>,     kNoteKind<LeaderLearned>,
      kNoteKind<PositionSet>,      kNoteKind<PartitionsAssigned>, kNoteKind<PartitionsRevoked>,
      kNoteKind<OffsetsCommitted>, kNoteKind<BecameLeader>,       kNoteKind<BecameFollower>,
      kNoteKind<LogAppended>,      kNoteKind<LogTruncated>,       kNoteKind<HighWatermarkMoved>,
      kNoteKind<TopicDeleted>,     kNoteKind<BrokerStateChanged>, kNoteKind<GroupStateChanged>,
      kNoteKind<BrokerFencing>,    kNoteKind<PartitionChanged>,   kNoteKind<LogDirFailed>,
      kNoteKind<LogCompacted>,     kNoteKind<ControllerChanged>,  kNoteKind<QuorumRoleChanged>};
  return std::ranges::contains(kKinds, kind);
}

void PageRecorder::executing(const World& world, std::uint64_t number, const Event& event) {
  Trackers& trackers = *trackers_;
  trackers.update(world);
  trackers.frames.advance(world, number, event.at);
  trackers.acks.sample(world, event.at);
  trackers.diagrams.executing(world, number, event, trackers.fault_free && world.incarnations.empty());
  trackers.at = event.at;
  trackers.target = event.target;
  if (event.kind == event_kind::packet) {
    const Envelope& envelope = world.network.envelopes().at(event.payload);
    trackers.target = world.network.connection(envelope.connection).client;
    trackers.traffic.on_packet(world, envelope, event.at);
  }
  if (event.kind != event_kind::served) return;
  const Envelope& envelope = world.network.envelopes().at(event.payload);
  const auto* request = get_if<Request>(&envelope.body);
  if (request == nullptr) return;
  const HostIndex sender = world.network.connection(envelope.connection).client;
  const bool joins = holds_alternative<JoinGroupRequest>(*request);
  if (joins) trackers.groups.joined(sender, event.at);
  if (joins || renews_broker_session(world, world.network.connection(envelope.connection), *request) ||
      holds_alternative<HeartbeatRequest>(*request) || holds_alternative<SyncGroupRequest>(*request) ||
      holds_alternative<ShareGroupHeartbeatRequest>(*request) ||
      holds_alternative<ConsumerGroupHeartbeatRequest>(*request) ||
      (holds_alternative<OffsetCommitRequest>(*request) && !trackers.heartbeats.uses_consumer_protocol(sender)))
    trackers.heartbeats.on_heartbeat(sender, event.at);
}

void PageRecorder::skipped(const World& world, Instant from) {
  trackers_->heartbeats.on_skip(from, world.now());
  trackers_->traffic.on_skip(world.now());
  trackers_->frames.on_skip(world.now());
}

void PageRecorder::poll_returned(const World& world, HostIndex host, const PollReturned& returned) {
  for (const PolledRecords& range : returned.records) trackers_->traffic.on_poll(host, range.partition, world.now());
}

void PageRecorder::noted(const World& world, HostIndex host, const Note& note) {
  Trackers& trackers = *trackers_;
  trackers.traffic.on_note(world, host, note);
  if (may_begin_step(note)) trackers.frames.on_change(world.now());
  if (const auto* change = get_if<PartitionChanged>(&note);
      change != nullptr && change->after.leader != change->before.leader)
    trackers.heartbeats.on_election(change->partition, world.now());
  if (const auto* appended = get_if<LogAppended>(&note)) {
    trackers.logs.on(world, host, *appended);
    trackers.acks.on(world, host, *appended, trackers.logs);
  } else if (const auto* moved = get_if<HighWatermarkMoved>(&note)) {
    if (trackers.logs.on(world, host, *moved)) trackers.transactions.on(*moved);
  } else if (const auto* closed = get_if<BatchClosed>(&note)) {
    return trackers.acks.on(world, host, *closed);
  } else if (const auto* acked = get_if<BatchAcked>(&note)) {
    trackers.acks.on(world, host, *acked, trackers.logs);
  } else if (holds_alternative<RecordsRejected>(note)) {
    return;
  } else if (const auto* truncated = get_if<LogTruncated>(&note)) {
    trackers.logs.on(world, host, *truncated);
    trackers.acks.on(host, *truncated);
  } else if (const auto* compacted = get_if<LogCompacted>(&note)) {
    return trackers.logs.on(world, host, *compacted);
  } else if (const auto* change = get_if<PartitionChanged>(&note)) {
    trackers.logs.on(world, host, *change);
  } else if (const auto* deletion = get_if<TopicDeleted>(&note)) {
    trackers.logs.on(world, *deletion);
    trackers.acks.on(world, *deletion);
    trackers.groups.on(world, *deletion);
  } else if (const auto* leads = get_if<BecameLeader>(&note)) {
    trackers.logs.on(world, host, *leads);
  } else if (const auto* follows = get_if<BecameFollower>(&note)) {
    trackers.logs.on(world, host, *follows);
  } else if (const auto* learned = get_if<LeaderLearned>(&note)) {
    trackers.logs.on(world, host, *learned);
  } else if (const auto* assigned = get_if<PartitionsAssigned>(&note)) {
    trackers.groups.on(world, host, *assigned);
  } else if (const auto* revoked = get_if<PartitionsRevoked>(&note)) {
    trackers.groups.on(world, host, *revoked);
  } else if (const auto* position = get_if<PositionSet>(&note)) {
    return trackers.groups.on(world, host, *position);
  } else if (const auto* committed = get_if<OffsetsCommitted>(&note)) {
    return trackers.groups.on(world, host, *committed);
  } else if (holds_alternative<BrokerStateChanged>(note) || holds_alternative<LogDirFailed>(note) ||
             holds_alternative<BrokerFencing>(note) || holds_alternative<ControllerChanged>(note) ||
             holds_alternative<QuorumRoleChanged>(note)) {
    trackers.host_changed = true;
  }
  if (world.scheduler.executing() > 0) trackers.diagrams.noted(world, host, note);  // the initial state is no event
}

void PageRecorder::finish(const Facts& facts, const Verdict& verdict, const LossTime& loss_time) {
  trackers_->update(world_);
  trackers_->acks.sample(world_, world_.now());
  trackers_->acks.finish(View{world_}, verdict, loss_time);
  trackers_->frames.finish(world_, facts, verdict, trackers_->acks);
}

const std::vector<page::Frame>& PageRecorder::frames() const { return trackers_->frames.frames(); }

void PageRecorder::write(JsonWriter& json, const Facts& facts, const Verdict& verdict,
                         const page::Resolution& resolution) const {
  const Trackers& trackers = *trackers_;
  page::write_settings(json, world_);
  page::write_machine_states(json, View{world_}, facts);
  trackers.heartbeats.write(json, world_, world_.now());
  trackers.control.write(json, world_, facts);
  trackers.logs.write(json, world_, facts, resolution);
  trackers.acks.write_record_outcomes(json, world_, verdict);
  trackers.groups.write(json, world_, facts, trackers.logs, resolution);
  trackers.transactions.write(json, world_, trackers.logs, resolution.end);
  trackers.queues.write(json, resolution);
  trackers.diagrams.write(json, world_);
}

void PageRecorder::write_producer(JsonWriter& json, HostIndex producer, const page::Resolution& resolution) const {
  trackers_->acks.write(json, producer, resolution);
}

void PageRecorder::write_cause_diagram(JsonWriter& json, const page::KeyEvent& event) const {
  trackers_->diagrams.write_cause_diagram(json, "led", world_, event);
}

}  // namespace kafkasim::sim
