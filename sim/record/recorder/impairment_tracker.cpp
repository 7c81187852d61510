// Decides when the tracker inspects the world, and keeps the index that answers its queries.
#include "sim/record/recorder/impairment_tracker.hpp"

#include <algorithm>

#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/timeline/timeline_runner.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

// A repeating entry that is due when the traffic ends takes effect in the event that ends it.
std::optional<std::size_t> entry_due_at(const World& world, Instant at) {
  for (std::size_t entry = 0; entry < world.timeline.entries.size(); ++entry)
    if (world.timeline.entries[entry].again == at) return entry;
  return std::nullopt;
}

std::pair<HostIndex, HostIndex> link_of_packet(const World& world, std::uint32_t handle) {
  const Envelope& envelope = world.network.envelopes().at(handle);
  const Connection& connection = world.network.connection(envelope.connection);
  const Lane& lane = envelope.to_server ? connection.to_server : connection.to_client;
  return {lane.from, lane.to};
}

}  // namespace

ImpairmentTracker::ImpairmentTracker(const World& world, std::vector<Impairment>& impairments)
    : impairments_{&impairments}, by_entry_(world.timeline.entries.size()), caught_(world.timeline.entries.size()) {
  for (const Host& host : world.hosts) {
    hosts_.push_back({.process = host.index, .generation = host.generation, .up = host.up(), .powered = host.powered});
    hosts_.back().log_dirs.resize(host.disks.size());
  }
  for (std::size_t i = 0; i < world.consumers.size(); ++i) hosts_[world.consumers[i].host].driver = i;
  for (const ProducerDriver& driver : world.producers)
    hosts_[driver.host].process = driver.member.value_or(driver.host);
}

void ImpairmentTracker::before(const World& world, Stamp stamp, const Event& event) {
  update(world);
  stamp_ = stamp;
  kind_ = event.kind;
  target_ = event.target;
  entry_.reset();
  link_.reset();
  if (kind_ == event_kind::entry) entry_ = entry_of(world, event);
  if (kind_ == event_kind::end && traffic_) entry_ = entry_due_at(world, stamp.at);
  if (kind_ == event_kind::packet && world.timeline.catching > 0) link_ = link_of_packet(world, event.payload);
}

void ImpairmentTracker::finish(const World& world) { update(world); }

// Records the changes of the latest event. Most events pass only the first few comparisons.
void ImpairmentTracker::update(const World& world) {
  const bool timeline = entry_ || (traffic_ && world.phase != Phase::traffic);
  if (timeline || (link_ && (world.touched & domain::timeline) != 0)) {
    traffic_ = world.phase == Phase::traffic;
    for (std::size_t entry = 0; entry < by_entry_.size(); ++entry) update_message_faults(world, entry);
  }
  if (timeline) {
    for (std::size_t entry = 0; entry < by_entry_.size(); ++entry) {
      update_links(world, entry);
      update_host_faults(world, entry);
    }
    update_processing(world);
    if (entry_ && target_ == entry_step::apply) update_one_time_faults(world, *entry_);
  }
  if (timeline || (world.touched & domain::hosts) != 0) {
    for (const Host& host : world.hosts) {
      update_log_dirs(world, host);
      update_process(world, host);
    }
  } else if (kind_ == event_kind::application && hosts_[target_].driver) {
    if (world.consumers[*hosts_[target_].driver].step == ConsumerDriver::Step::closing)
      update_process(world, world.hosts[target_]);
  }
  for (auto sleeper = sleepers_.begin(); sleeper != sleepers_.end();)
    sleeper = still_sleeps(world, *sleeper) ? sleeper + 1 : sleepers_.erase(sleeper);
}

std::size_t ImpairmentTracker::open(Impairment impairment) {
  const std::size_t id = impairments_->size();
  impairment.begin = stamp_;
  index_[{impairment.kind, impairment.host, impairment.host}].push_back(id);
  for (const auto& [from, to] : impairment.links) index_[{impairment.kind, from, to}].push_back(id);
  impairments_->push_back(std::move(impairment));
  return id;
}

void ImpairmentTracker::close(std::size_t id) {
  Impairment& impairment = impairments_->at(id);
  const auto move_behind_ended = [&](HostIndex from, HostIndex to) {
    Ids& ids = index_[{impairment.kind, from, to}];
    const auto first = ids.end() - std::ssize(in_force(from, to, impairment.kind));
    const auto position = std::find(first, ids.end(), id);
    if (position != ids.end()) std::rotate(first, position, position + 1);
  };
  move_behind_ended(impairment.host, impairment.host);
  for (const auto& [from, to] : impairment.links) move_behind_ended(from, to);
  impairment.end = stamp_;
}

void ImpairmentTracker::close(ImpairmentId& id) {
  if (id) close(*id);
  id.reset();
}

ImpairmentId ImpairmentTracker::latest(ImpairmentId first, ImpairmentId second) const {
  if (!first || !second) return first ? first : second;
  return std::pair{at(*first).end, *first} < std::pair{at(*second).end, *second} ? second : first;
}

std::span<const std::size_t> ImpairmentTracker::in_force(HostIndex from, HostIndex to, ImpairmentKind kind) const {
  const auto found = index_.find({kind, from, to});
  if (found == index_.end()) return {};
  const Ids& ids = found->second;
  std::size_t first = ids.size();
  while (first > 0 && !at(ids[first - 1]).end.known()) --first;
  return {ids.data() + first, ids.size() - first};
}

ImpairmentId ImpairmentTracker::on_link(HostIndex from, HostIndex to, ImpairmentKind kind, Instant since) const {
  const auto found = index_.find({kind, from, to});
  if (found == index_.end() || found->second.empty() || at(found->second.back()).end.at < since) return std::nullopt;
  return found->second.back();
}

ImpairmentId ImpairmentTracker::find(HostIndex host, ImpairmentKind kind, Instant since) const {
  if (is_process_outage(kind)) host = hosts_[host].process;
  return on_link(host, host, kind, since);
}

ImpairmentId ImpairmentTracker::process_outage(HostIndex host, Instant since) const {
  using enum ImpairmentKind;
  ImpairmentId found;
  for (const ImpairmentKind kind : {crashed, power_lost, shut_down, halted, exited, frozen})
    found = latest(found, find(host, kind, since));
  // A frozen process acts on the request to shut down only after it has resumed.
  const ImpairmentId freeze = found && at(*found).kind == shut_down ? find(host, frozen, kInForce) : std::nullopt;
  return freeze ? freeze : found;
}

ImpairmentId ImpairmentTracker::between(HostIndex host, HostIndex peer, Instant since) const {
  using enum ImpairmentKind;
  const auto either = [&](ImpairmentKind kind) {
    return host == peer ? std::nullopt : latest(on_link(host, peer, kind, since), on_link(peer, host, kind, since));
  };
  ImpairmentId slow = either(slow_link);
  if (slow && since < stamp_.at && at(*slow).value < (stamp_.at - since) / 500) slow.reset();
  // A fault that began late in the time does not explain a silence that another fault had caused before.
  const Instant half_way = since >= stamp_.at ? kNever : since + (stamp_.at - since) / 2;
  const auto outage = [&](HostIndex process) {
    const ImpairmentId last = process_outage(process, since);
    if (!last || at(*last).begin.at <= half_way) return last;
    const ImpairmentId freeze = find(process, frozen, since);
    return freeze && at(*freeze).begin.at <= half_way && at(*freeze).end.at >= at(*last).begin.at ? freeze : last;
  };
  const ImpairmentId candidates[] = {
      outage(host),
      latest(either(partitioned), latest(either(messages_held), either(messages_dropped))),
      outage(peer),
      either(lossy_link),
      either(narrow_link),
      slow,
      latest(find(host, disk_failed, since), find(host, disk_full, since)),
      find(host, slow_disk, since)};
  for (const Instant begun_by : {half_way, kNever})
    for (const ImpairmentId id : candidates)
      if (id && at(*id).begin.at <= begun_by) return id;
  return std::nullopt;
}

}  // namespace kafkasim::sim
