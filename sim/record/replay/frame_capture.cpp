#include "sim/record/replay/frame_capture.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "core/group/coordinator.hpp"
#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/record/control/control_plane.hpp"
#include "sim/record/recorder/flow/real_groups.hpp"
#include "sim/record/replay/group_owners.hpp"
#include "sim/record/replay/heartbeat_tracker.hpp"
#include "sim/record/replay/traffic_tracker.hpp"
#include "sim/run/check/outside.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/history/controller_history.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/progress/group_view.hpp"
#include "sim/run/progress/omitted_load.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/mirror_state.hpp"
#include "sim/run/world/producer_driver.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr Duration kRecentTraffic = 1500ms;  // longer than the maximum retry backoff of the clients
constexpr Duration kLinkStall = 300ms, kShortestIdle = 500ms;
// A link with this many deliveries is idle after so many of its usual gaps.
constexpr std::int64_t kSteadyDeliveries = 8, kGapsUntilIdle = 3;

// The offset up to which two logs have the same records, by their leader epochs.
std::int64_t common_end(const core::Log& log, const core::Log& other) {
  const std::int64_t first = std::max(log.log_start(), other.log_start()).value();
  std::int64_t end = std::min(log.log_end(), other.log_end()).value();
  const auto compare_at = [&](Offset offset) {
    if (offset.value() < first || offset.value() >= end) return;
    const auto own = log.epochs().epoch_at(offset), others = other.epochs().epoch_at(offset);
    if (own && others && *own != *others) end = offset.value();
  };
  for (const auto& entry : log.epochs().entries()) compare_at(entry.start);
  for (const auto& entry : other.epochs().entries()) compare_at(entry.start);
  return std::max(end, log.log_start().value());
}

std::string_view transaction_label(const core::Producer& producer) {
  // In the order of TransactionManager::State.
  static constexpr std::string_view kLabels[] = {"diagram.transaction.none",       "diagram.transaction.initializing",
                                                 "diagram.transaction.none",       "diagram.transaction.open",
                                                 "diagram.transaction.committing", "diagram.transaction.aborting",
                                                 "diagram.transaction.must-abort", "diagram.transaction.fatal"};
  return producer.transactions().enabled() ? kLabels[static_cast<std::size_t>(producer.transactions().state())] : "";
}

bool has_run(const Host& host) { return host.up() || host.generation > 0; }

class FrameCapture {
 public:
  FrameCapture(const View& view, const TrafficTracker& traffic, const HeartbeatTracker& heartbeats)
      : view_{view}, traffic_{traffic}, heartbeats_{heartbeats}, now_{view.now()} {}

  Frame take() {
    frame_.at = now_;
    frame_.machines.reserve(view_.hosts().size());
    const Host* controller = ControlPlane{view_}.active();
    for (const Host& host : view_.hosts()) {
      frame_.machines.push_back({kind_of(host), host.index, host.name, host.rack});
      if (is_server_role(host.role)) add_server(host, controller);
      if (const ProducerHistory* history = view_.history().producer(host.index)) add_producer(host, *history);
      if (!is_server_role(host.role) && !has_run(host)) frame_.machines[host.index].state = "not started";
      if (view_.mirror() != nullptr && view_.mirror()->moved_hosts.contains(host.index))
        frame_.machines[host.index].state = "failed over";
    }
    for (const TopicId topic : view_.topics_of_interest())
      for (const TopicPartition tp : view_.partitions(topic)) add_partition(tp);
    for (std::size_t group = 0; group < view_.scenario().consumers.size(); ++group) add_group(group);
    if (view_.outside() != nullptr)
      for (const auto& [id, outline] : view_.outside()->outlines) add_real_group(id, outline);
    return std::move(frame_);
  }

 private:
  using Kind = LinkFrame::Kind;
  using State = LinkFrame::State;

  MachineFrame::Kind kind_of(const Host& host) const {
    using enum MachineFrame::Kind;
    if (is_server_role(host.role)) return host.role == Role::broker ? broker : controller;
    if (view_.history().producer(host.index) != nullptr) return producer;
    return host.role == Role::consumer ? consumer : other;
  }

  void add_silence(HostIndex host, Instant session_start) {
    frame_.machines[host].silence = heartbeats_.silence(host, session_start, now_);
    frame_.machines[host].session_timeout = heartbeats_.session_timeout(host);
  }

  void add_server(const Host& host, const Host* controller) {
    MachineFrame& machine = frame_.machines[host.index];
    machine.is_present = host.in_cluster || host.up();
    if (host.broker() != nullptr)
      for (const auto& dir : host.broker()->disk().dirs) machine.has_offline_dir |= dir.offline;
    if (&host == controller) {
      machine.role = "active";
    } else if (controller != nullptr && ControlPlane::claimed_epoch(host)) {
      machine.role = "stale";
    } else if (const core::Controller* voter = host.controller()) {
      const QuorumRole role = voter->status().role;
      machine.role = role == QuorumRole::candidate || role == QuorumRole::prospective ? "candidate" : "standby";
    }
    const auto* registration = host.role == Role::broker ? view_.metadata().broker(host.node) : nullptr;
    if (registration == nullptr) return;
    machine.is_removed = registration->fenced;
    const bool has_session = view_.scenario().cluster.zookeeper > 0 ? ControlPlane{view_}.is_registered(host)
                                                                    : controller != nullptr && !controller->frozen;
    if (registration->fenced || !has_session) return;
    const std::vector<ControllerTerm>& terms = view_.controllers().terms();
    add_silence(host.index, view_.scenario().cluster.zookeeper > 0 || terms.empty() ? kStart : terms.back().begin);
  }

  // `is_due` says that records wait for this link. Returns null if the client knows no broker.
  LinkFrame* add_link(Kind kind, const Host& client, TopicPartition tp, const PartitionTraffic& traffic, bool is_due) {
    const Host* broker = traffic.broker.known() ? view_.broker_host(traffic.broker) : nullptr;
    const PartitionRegistration* registration = view_.metadata().partition(tp);
    if (broker == nullptr || registration == nullptr) return nullptr;
    LinkFrame link{kind, tp, client.index, broker->index};
    link.last_records = traffic.records;
    link.is_steady = traffic.deliveries >= kSteadyDeliveries;
    const Duration window =
        link.is_steady ? std::clamp(kGapsUntilIdle * traffic.usual_gap, kShortestIdle, kRecentTraffic) : kRecentTraffic;
    link.stale = registration->leader != traffic.broker;
    if (client.frozen || broker->frozen || broker->broker() == nullptr || !broker->broker()->accepts_clients() ||
        !view_.topology().reachable(client.index, broker->index) ||
        !view_.topology().reachable(broker->index, client.index)) {
      link.state = State::broken;
    } else if (traffic.rejected > std::max(traffic.records, now_ - kRecentTraffic)) {
      link.state = State::rejected;
      link.error = traffic.error;
    } else if (is_due && traffic.records < now_ - kLinkStall) {
      link.state = State::waits;
    } else if (traffic.records >= now_ - window) {
      link.state = State::flow;
    }
    frame_.links.push_back(link);
    return &frame_.links.back();
  }

  void add_partition(TopicPartition tp) {
    const PartitionRegistration& registration = *view_.metadata().partition(tp);
    PartitionFrame partition{tp};
    if (registration.leader.known()) partition.leader = view_.broker_host(registration.leader)->index;
    partition.under_min_isr = std::ssize(registration.isr) < view_.metadata().effective_min_isr(tp.topic);
    // The diagram shows the controller's choice, as its captions do. View::leader_replica() can be an older leader.
    const core::Partition* leader = registration.leader.known() ? view_.replica(tp, registration.leader) : nullptr;
    if (leader != nullptr && leader->is_leader() && view_.broker(registration.leader)->accepts_clients()) {
      partition.watermark = leader->high_watermark().value();
      partition.unstable = leader->high_watermark() - leader->last_stable_offset();
    }
    frame_.partitions.push_back(partition);
    for (const BrokerId id : registration.replicas) add_replica(tp, registration, id, leader);
  }

  void add_replica(TopicPartition tp, const PartitionRegistration& registration, BrokerId id,
                   const core::Partition* leading) {
    using enum ReplicaFrame::Role;
    const Host& host = *view_.broker_host(id);
    const core::Partition* running = view_.replica(tp, id);
    const core::Log* log = view_.log(tp, id);
    ReplicaFrame replica{tp, host.index};
    if (id != registration.leader)
      replica.role = running != nullptr && running->is_leader() ? stale_leader
                     : std::ranges::count(registration.isr, id) ? in_sync
                                                                : out_of_sync;
    replica.offline =
        running == nullptr && log != nullptr && host.broker() != nullptr && host.broker()->accepts_clients();
    if (log != nullptr) {
      replica.start = log->log_start().value();
      replica.end = log->log_end().value();
      if (id == registration.leader)
        replica.only_here = unreplicated(tp, registration, *log);
      else if (leading != nullptr)
        replica.diverged = replica.end - common_end(*log, leading->log());
    }
    frame_.replicas.push_back(replica);
    frame_.machines[host.index].is_present = true;
    if (running == nullptr || running->is_leader() || !running->leader().known()) return;
    const core::Log* source = view_.log(tp, running->leader());
    LinkFrame* link = add_link(Kind::replicate, host, tp, traffic_.fetched(host.index, tp, running->leader()),
                               source != nullptr && source->log_end().value() > replica.end);
    // An idle follower still gets empty responses.
    if (link != nullptr && link->state == State::idle &&
        traffic_.last_response(host.index, link->broker) < now_ - kRecentTraffic)
      link->state = State::waits;
  }

  std::int64_t unreplicated(TopicPartition tp, const PartitionRegistration& registration, const core::Log& log) const {
    if (registration.replicas.size() == 1) return 0;
    std::int64_t copied = log.log_start().value();
    for (const BrokerId id : registration.replicas)
      if (const core::Log* other = view_.log(tp, id); other != nullptr && id != registration.leader)
        copied = std::max(copied, common_end(log, *other));
    return log.log_end().value() - copied;
  }

  Duration open_outage(const GapMeter& gap) const {
    const std::optional<GapMeter::Window> window = gap.outstanding() > 0 ? gap.open(now_) : std::nullopt;
    return window ? now_ - window->begin : Duration{};
  }

  void add_producer(const Host& host, const ProducerHistory& history) {
    MachineFrame& machine = frame_.machines[host.index];
    const std::int64_t omitted = omitted_records(view_, host.index);
    machine.sent = history.counts.sent + omitted;
    machine.acked = history.counts.acked + omitted;
    machine.failed = history.counts.failed;
    // Records that ended with their process are neither failed nor waiting.
    machine.waiting = history.outside ? 0 : history.gap.outstanding();
    machine.outage = open_outage(history.gap);
    machine.is_present = !history.outside || machine.sent > 0;
    const ProducerDriver* driver = view_.producer_driver(host.index);
    if (driver != nullptr) {
      const ProducerSpec& spec = view_.scenario().producers[driver->spec];
      const std::int64_t due = sends_due(host, spec, *driver, now_ + 1ns);
      machine.sent += due;
      machine.waiting += due;
      const Acks acks = host.producer() != nullptr ? host.producer()->config().acks : spec.config.acks;
      machine.acks = acks == Acks::all ? "all" : acks == Acks::leader ? "1" : "0";
      machine.is_present = !driver->member || has_run(host);
    }
    if (host.producer() != nullptr) machine.transaction = transaction_label(*host.producer());
    // The client can keep retrying a call after the application has stopped waiting for it.
    const bool is_initializing = machine.transaction == "diagram.transaction.initializing";
    if (driver != nullptr && !machine.transaction.empty() &&
        (driver->gave_up || (is_initializing && driver->stopped && !driver->calling)))
      machine.transaction = "diagram.transaction.stopped";
    if (!host.up()) return;
    for (const auto& [tp, traffic] : traffic_.produced(host.index)) {
      const auto gap = history.gap_by_partition.find(tp);
      const Duration outage = gap == history.gap_by_partition.end() ? Duration{} : open_outage(gap->second);
      const bool is_due = std::max(outage, open_outage(history.gap)) >= kLinkStall;
      machine.outage = std::max(machine.outage, outage);
      LinkFrame* link = add_link(Kind::produce, host, tp, traffic, is_due);
      if (link != nullptr && link->state == State::idle && outage > Duration{}) link->state = State::waits;
      // A producer without records has no request that could fail.
      if (link != nullptr && (link->state == State::broken || link->stale) && machine.waiting == 0 && !host.frozen &&
          std::max(traffic.records, traffic.rejected) < now_ - kRecentTraffic)
        frame_.links.pop_back();
    }
  }

  GroupFrame group_state(const GroupSpec& spec, const GroupOwners& owners) const {
    using enum GroupStateChanged::State;
    const GroupId id = view_.group(spec.name);
    const GroupHistory& history = view_.history().group(id);
    GroupFrame group{.name = spec.name,
                     .kind = spec.share()                ? "share"
                             : history.consumer_protocol ? "consumer"
                                                         : "classic",
                     .redelivered = history.redelivered,
                     .late = history.out_of_key_order.total()};
    if (!spec.share())
      for (const Unworked& range : view_.history().unworked(history)) group.never_processed += range.records;
    if (!spec.assign.empty()) group.kind = "manual";
    if (!spec.assign.empty() || owners.progress().kind() == GroupProgress::Kind::failed_over) return group;
    const PartitionRegistration* shard = view_.served_partition(view_.offsets_partition(id));
    if (shard == nullptr || !shard->leader.known() || view_.coordinator(id) == nullptr) {
      group.state = "no coordinator";
      return group;
    }
    group.coordinator = view_.broker_host(shard->leader)->index;
    if (spec.share()) return group;
    const std::optional<core::GroupSummary> summary = group_summary(view_, spec.name);
    if (!owners.is_loaded())
      group.state = "loading";
    else
      group.state = !summary || summary->members == 0 ? "empty" : summary->state == stable ? "stable" : "rebalancing";
    return group;
  }

  void add_group(std::size_t group) {
    const GroupSpec& spec = view_.scenario().consumers[group];
    const GroupOwners owners{view_, spec.name};
    const GroupProgress& progress = owners.progress();
    frame_.groups.push_back(group_state(spec, owners));
    std::set<TopicPartition> of_ended_members;
    if (const std::optional<core::GroupDescription> description = group_description(view_, spec.name))
      for (const core::MemberDescription& member : description->member_descriptions) {
        const Host* host = view_.find(member.client);
        if (host == nullptr) continue;
        add_silence(host->index, heartbeats_.last_election(view_.offsets_partition(view_.group(spec.name))));
        if (host->up()) continue;
        for (const TopicPartition tp : member.assigned) of_ended_members.insert(tp);
      }
    IdMap<TopicPartition, std::int64_t> backlogs;
    for (const TopicPartition tp : progress.partitions()) {
      if (view_.metadata().partition(tp) == nullptr) continue;
      backlogs[tp] = progress.lag(LagKind::unprocessed, tp).value_or(0);
      frame_.readings.push_back({tp, group, std::nullopt, backlogs[tp]});
      if (progress.kind() != GroupProgress::Kind::ordinary) continue;
      ReadingFrame& reading = frame_.readings.back();
      reading.committed = owners.committed(tp);
      if (const Host* owner = owners.owner(tp))
        reading.position = owner->consumer()->position(tp);
      else
        reading.owner = of_ended_members.contains(tp) ? ReadingFrame::Owner::down : ReadingFrame::Owner::none;
    }
    for (const ConsumerDriver& driver : view_.members(view_.group(spec.name))) add_member(driver, owners, backlogs);
  }

  void add_member(const ConsumerDriver& driver, const GroupOwners& owners,
                  IdMap<TopicPartition, std::int64_t>& backlogs) {
    const GroupProgress& progress = owners.progress();
    const Host& host = view_.host(driver.host);
    MachineFrame& machine = frame_.machines[host.index];
    machine.is_present = has_run(host) || !driver.joins_later;
    if (!host.up()) return;
    if (const core::ShareConsumer* member = host.share_consumer())
      for (const TopicPartition tp : member->assignment()) {
        frame_.readings.push_back({tp, driver.group, host.index, 0});  // the members share the backlog
        add_fetch(driver, tp, member->metadata().leader(tp).id,
                  driver.step == ConsumerDriver::Step::polling && progress.unread(tp) > 0);
      }
    const core::Consumer* consumer = host.consumer();
    if (consumer == nullptr) return;
    machine.is_removed = owners.is_removed(host);
    for (const TopicPartition tp : consumer->assignment()) {
      if (view_.metadata().partition(tp) == nullptr) continue;  // its topic was deleted
      // Without a position or a committed offset, the start of this member is not known yet.
      const bool owns = !machine.is_removed && progress.owner(tp) == consumer &&
                        (consumer->position(tp).known() || progress.committed(tp).known());
      frame_.readings.push_back({tp, driver.group, host.index, owns ? backlogs[tp] : 0});
      const BrokerId source = consumer->reads_from(tp);
      LinkFrame* link = add_fetch(driver, tp, source, backlogs[tp] > 0);
      if (link != nullptr && source != consumer->believed_leader(tp)) link->stale = false;  // it reads from a follower
    }
  }

  // Whether the application finishes records at short intervals.
  bool makes_progress(const ConsumerDriver& driver, const GroupHistory& history, TopicPartition tp) const {
    if (driver.step != ConsumerDriver::Step::processing) return false;
    const Instant soon = now_ + kRecentTraffic;
    if (!driver.to_process.empty())
      return driver.per_record <= kRecentTraffic && driver.each_done(now_, [](std::int64_t, Instant) {}) <= soon;
    const auto failure = history.work.find({WorkAct::failed, tp});
    return !driver.work.open.empty() && driver.work.wake_at <= soon &&
           (failure == history.work.end() || failure->second.last < now_ - kRecentTraffic);
  }

  LinkFrame* add_fetch(const ConsumerDriver& driver, TopicPartition tp, BrokerId broker, bool has_backlog) {
    const GroupHistory& history = *view_.history().group(view_.scenario().consumers[driver.group].name);
    const auto gap = history.gap_by_partition.find(tp);
    const bool is_due = has_backlog && gap != history.gap_by_partition.end() && open_outage(gap->second) >= kLinkStall;
    const PartitionTraffic traffic = traffic_.fetched(driver.host, tp, broker);
    LinkFrame* link = add_link(Kind::consume, view_.host(driver.host), tp, traffic,
                               is_due || (has_backlog && traffic.deliveries == 0));
    if (link == nullptr) return nullptr;
    link->group = driver.group;
    // The application still works on the records that this link has brought.
    for (const PolledRecords& range : driver.to_process)
      if (link->state == State::idle && range.partition == tp) link->state = State::waits;
    // The link of a busy member must not depend on the time since its last poll(), or equal members would differ.
    if ((link->state == State::waits || link->state == State::flow) && traffic.deliveries > 0 &&
        makes_progress(driver, history, tp)) {
      link->state = State::flow;
      link->last_records = now_;
    }
    return link;
  }

  void add_real_group(GroupId id, const OutsideOutline& outline) {
    static const OutsideGroup kNoRequests;
    const auto known = view_.outside()->groups.find(id);
    const OutsideGroup& history = known == view_.outside()->groups.end() ? kNoRequests : known->second;
    const bool is_manual = history.rebalances.empty() && !history.partitions.empty();
    const std::size_t number = frame_.groups.size();
    GroupFrame group{real_group_name(view_, id), is_manual ? "manual" : "classic"};
    group.application = outline.application;
    group.until = name(outline.seen);
    const PartitionRegistration* shard = view_.served_partition(view_.offsets_partition(id));
    if (shard != nullptr && shard->leader.known()) group.coordinator = view_.broker_host(shard->leader)->index;
    if (!is_manual)
      group.state = view_.coordinator(id) == nullptr                     ? "no coordinator"
                    : history.members == 0 || history.rebalances.empty() ? "empty"
                    : history.rebalances.back().end == kNever            ? "rebalancing"
                                                                         : "stable";
    for (const auto& [read, reading] : history.partitions) group.redelivered += reading.witnessed_again;
    frame_.groups.push_back(std::move(group));
    const GroupProgress progress{view_, id};
    for (const auto& [tp, first] : outline.first_offsets) {
      const PartitionRegistration* registration = view_.metadata().partition(tp);
      if (registration == nullptr) continue;
      ReadingFrame reading{
          .tp = tp, .group = number, .backlog = progress.waiting(tp), .committed = progress.committed(tp)};
      const auto owners = history.owners.find(tp);
      if (!is_manual && (owners == history.owners.end() || owners->second.back().released != kNever))
        reading.owner = ReadingFrame::Owner::none;
      frame_.readings.push_back(reading);
      if (reading.owner != ReadingFrame::Owner::present) continue;
      frame_.readings.push_back({tp, number, outline.application, reading.backlog});
      if (LinkFrame* link = add_link(Kind::consume, view_.host(outline.application), tp,
                                     traffic_.fetched(outline.application, tp, registration->leader), false))
        link->group = number;
    }
  }

  const View& view_;
  const TrafficTracker& traffic_;
  const HeartbeatTracker& heartbeats_;
  Instant now_;
  Frame frame_;
};

}  // namespace

Frame capture_frame(const View& view, const TrafficTracker& traffic, const HeartbeatTracker& heartbeats) {
  return FrameCapture{view, traffic, heartbeats}.take();
}

void add_skipped_records(std::vector<Frame>& frames, const View& view, const Verdict& verdict) {
  for (std::size_t group = 0; group < view.scenario().consumers.size(); ++group) {
    const DatedCount::Dates& dates = verdict.groups.at(view.scenario().consumers[group].name).all.skipped.dates();
    auto date = dates.begin();
    std::int64_t records = 0;
    for (std::size_t i = 1; i < frames.size(); ++i) {  // the first frame precedes all events
      for (; date != dates.end() && date->first <= frames[i].at; ++date) records += date->second;
      frames[i].groups[group].skipped = records;
    }
  }
  if (view.outside() == nullptr) return;
  std::size_t group = view.scenario().consumers.size();
  for (const auto& [id, outline] : view.outside()->outlines) {
    for (const auto& [read, reading] : view.outside()->groups.at(id).partitions)
      for (const OutsideGap& gap : outside_gaps(view, id, read))
        for (Frame& frame : frames)
          if (frame.at >= (gap.resumption != nullptr ? gap.resumption->at : gap.at))
            (gap.was_fetched ? frame.groups[group].never_processed : frame.groups[group].skipped) += gap.records;
    ++group;
  }
}

}  // namespace kafkasim::sim::page
