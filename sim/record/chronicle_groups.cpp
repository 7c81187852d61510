// What the chronicle keeps of groups: who began a rebalance, whom it waited for, where members went on to read.
#include <algorithm>
#include <utility>

#include "core/client/consumer.hpp"
#include "core/group/coordinator.hpp"
#include "sim/record/chronicle.hpp"
#include "sim/verdict/positions.hpp"
#include "sim/view.hpp"
#include "sim/workload/consumer_driver.hpp"
#include "sim/world.hpp"

namespace kafkasim::sim {
namespace {

using GroupState = GroupStateChanged::State;
using GroupReason = GroupStateChanged::Reason;

constexpr Duration kTogether = 1s;  // members that take their partitions within this time do it together

using Members = std::map<std::string, std::string>;

Members members_of(const core::ClassicGroup& group) {
  Members names;
  for (const auto& [id, member] : group.members()) names[id] = member.client;
  return names;
}

std::vector<std::string> without(const Members& all, const Members& others) {
  std::set<std::string> rest;
  for (const auto& [id, name] : all)
    if (!others.contains(id)) rest.insert(name);
  return {rest.begin(), rest.end()};
}

// It runs and was not told to go: who leaves then has not polled for max.poll.interval.ms.
bool goes_on_working(const World& world, const std::string& name) {
  const View view{world};
  const Host* host = view.find(name);
  const ConsumerDriver* driver = host == nullptr ? nullptr : view.consumer_driver(host->index);
  return driver != nullptr && host->state == ProcessState::running && !host->stop_begun && !driver->close_after &&
         driver->step != ConsumerDriver::Step::closing && driver->step != ConsumerDriver::Step::ended &&
         std::get<core::Consumer>(host->program).subscribed();
}

// What a position means for the group: one kind of line each.
int kind_of(const PositionTurn& turn) {
  if (turn.why == PositionSet::Why::truncated) return 5;
  if (turn.deleted > 0) return 4;
  if (turn.unread > 0) return 3;
  if (turn.again > 0) return 2;
  if (turn.missed > 0) return 6;
  return turn.ahead > 0 && turn.why == PositionSet::Why::reset_earliest ? 1 : 0;
}

}  // namespace

void Chronicle::on(const World& world, const GroupStateChanged& note) {
  const auto found = groups_.find(world.plan->names->group(note.group));
  if (found == groups_.end()) return;
  const core::GroupCoordinator* coordinator = View{world}.coordinator(note.group);
  const core::ClassicGroup* state = coordinator == nullptr ? nullptr : coordinator->group(note.group);
  const Members members = state == nullptr ? Members{} : members_of(*state);
  Group& group = found->second;
  const bool under_way =
      note.state == GroupState::preparing_rebalance || note.state == GroupState::completing_rebalance;
  if (under_way && !group.rebalance) {
    begin(world, found->first, group, note, members);
    if (state != nullptr && rebalances_.back().who.empty())
      for (const auto& [id, member] : state->members())
        if (member.join.waiting || state->members().size() == 1) rebalances_.back().who.push_back(member.client);
  } else if (!under_way && group.rebalance) {
    end(group, note, members);
  }
  group.members = members;
  group.seen.insert(members.begin(), members.end());
}

void Chronicle::begin(const World& world, const std::string& name, Group& group, const GroupStateChanged& note,
                      const Members& members) {
  RebalanceTurn turn{.group = name, .reason = note.reason, .begin = at_};
  turn.who = without(members, group.members);
  if (const std::vector<std::string> gone = without(group.members, members); !gone.empty()) turn.who = gone;
  turn.rarely_polled = note.reason == GroupReason::leave && !turn.who.empty() && goes_on_working(world, turn.who[0]);
  for (const ConsumerDriver& driver : world.consumers)
    if (driver.step == ConsumerDriver::Step::processing && clients_[driver.host].group == name)
      turn.busy[world.hosts[driver.host].name] = driver.processing_began;
  group.seen = members;
  group.rebalance = rebalances_.size();
  ++under_way_;
  add(0, RebalanceBegan{rebalances_.size()});
  rebalances_.push_back(std::move(turn));
}

void Chronicle::end(Group& group, const GroupStateChanged& note, const Members& members) {
  RebalanceTurn& turn = rebalances_[*group.rebalance];
  turn.end = at_;
  turn.generation = note.generation;
  turn.members = note.members;
  turn.waits = without(group.seen, members);
  turn.predecessor = !turn.waits.empty() && std::any_of(members.begin(), members.end(), [&](const auto& member) {
    return member.second == turn.waits.front();
  });
  add(0, RebalanceEnded{*group.rebalance});
  group.rebalance.reset();
  --under_way_;
}

// The run is over before the rebalance: these have not joined again.
void Chronicle::still_missing(const World& world, const std::string& name, const Group& group) {
  if (!group.rebalance) return;
  const View view{world};
  const GroupId id = view.group(name);
  const core::GroupCoordinator* coordinator = view.coordinator(id);
  const core::ClassicGroup* state = coordinator == nullptr ? nullptr : coordinator->group(id);
  if (state == nullptr || state->state() != GroupState::preparing_rebalance) return;
  std::set<std::string> missing;
  for (const auto& [member_id, member] : state->members())
    if (!member.join.waiting) missing.insert(member.client);
  rebalances_[*group.rebalance].waits = {missing.begin(), missing.end()};
}

void Chronicle::heard_join(const World& world, const Event& event) {
  const auto* request = std::get_if<Request>(&world.network.envelopes().at(event.payload).body);
  const auto* join = request == nullptr ? nullptr : std::get_if<JoinGroupRequest>(request);
  if (join == nullptr) return;
  const auto found = groups_.find(world.plan->names->group(join->group));
  if (found == groups_.end() || !found->second.rebalance) return;
  RebalanceTurn& turn = rebalances_[*found->second.rebalance];
  turn.last = join->client_id;
  turn.last_came = event.at;
}

// The position follows from a seek() that the timeline made: a seek to the beginning or the end is carried out later,
// as a reset. Or an operator has set the group's offsets.
bool Chronicle::sought(const World& world, HostIndex who, const PositionSet& note) {
  if (note.why == PositionSet::Why::seek) return true;
  if (note.why == PositionSet::Why::truncated) return false;
  const bool committed = note.why == PositionSet::Why::committed;
  const std::string partition = world.plan->names->name(note.partition);
  const auto named = [&](const AssignedPartition& one) {
    return one.partition < 0 ? world.plan->names->topic(note.partition.topic) == one.topic
                             : partition == one.topic + "-" + std::to_string(one.partition);
  };
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i) {
    const Entry& entry = world.scenario().timeline[i];
    const EntryState& state = world.timeline.entries[i];
    const bool his = committed ? entry.call.group == clients_[who].group
                               : std::find(state.hosts.begin(), state.hosts.end(), who) != state.hosts.end();
    if (entry.verb != (committed ? Verb::reset_offsets : Verb::seek) || !his || state.struck > at_) continue;
    const bool meant = (entry.call.partitions.empty() && (!committed || entry.call.offsets.empty())) ||
                       std::any_of(entry.call.partitions.begin(), entry.call.partitions.end(), named) ||
                       std::any_of(entry.call.offsets.begin(), entry.call.offsets.end(),
                                   [&](const auto& one) { return committed && named(one.first); });
    if (meant && seeks_.emplace(i, who, note.partition).second) return true;
  }
  return false;
}

bool Chronicle::was_forgotten(const World& world, HostIndex who, TopicPartition tp) const {
  const GroupId group = View{world}.group(clients_[who].group);
  const core::GroupCoordinator* coordinator = View{world}.coordinator(group);
  return clients_[who].history->committed.contains(tp) && coordinator != nullptr &&
         !coordinator->committed(group).contains(tp);
}

void Chronicle::on(const World& world, HostIndex who, const PositionSet& note) {
  const Client& client = clients_[who];
  if (client.history == nullptr) return;
  PositionTurn turn{.why = note.why, .partitions = {note.partition}, .to = note.position};
  turn.sought = sought(world, who, note);
  turn.forgotten = !turn.sought && note.why != PositionSet::Why::committed && was_forgotten(world, who, note.partition);
  const auto delivered = client.history->partitions.find(note.partition);
  const std::int64_t reached = delivered == client.history->partitions.end() ? 0 : delivered->second.end();
  const std::int64_t to = note.position.value();
  const core::Partition* leader = View{world}.leader_replica(note.partition);
  const std::int64_t log_start = leader == nullptr ? 0 : leader->log().log_start().value();
  const bool to_the_end = note.why == PositionSet::Why::reset_latest;
  turn.again = to_the_end || note.why == PositionSet::Why::truncated
                   ? 0
                   : std::max<std::int64_t>(0, reached - std::max(to, log_start));
  if (turn.again > 0) {
    turn.worked = delivered->second.worked.count(to, reached);
    // What members are in the middle of is counted when they poll again.
    for (const ConsumerDriver& driver : world.consumers)
      if (clients_[driver.host].group == client.group)
        turn.worked += done_before(world.hosts[driver.host], driver, at_, note.partition);
    turn.worked = std::min(turn.worked, turn.again);
  }
  if (reached > 0)
    turn.deleted = std::clamp<std::int64_t>(log_start - reached, 0, std::max<std::int64_t>(0, to - reached));
  if (note.why == PositionSet::Why::reset_latest || turn.sought)
    turn.unread = std::max<std::int64_t>(0, to - std::max(reached, log_start));
  if (reached == 0 && note.why == PositionSet::Why::reset_earliest) turn.missed = std::min(log_start, to);
  // The log was cut below what it had read, and holds other records there now.
  if (to_the_end && reached > to && leader != nullptr && !leader->log().epochs().empty())
    turn.unread = std::max<std::int64_t>(0, to - leader->log().epochs().entries().back().start.value());
  if (leader != nullptr)
    turn.ahead = records_in(leader->log(), to, std::max(to, leader->high_watermark().value()), false);
  groups_[client.group].announced += turn.again;
  if (const auto trail = client.history->commits.find(note.partition); trail != client.history->commits.end())
    turn.committed = trail->second.back().at;
  if (kind_of(turn) > 0) add_position(who, std::move(turn));
}

// The members of a group take their partitions one after the other; what means the same to several is told once.
void Chronicle::add_position(HostIndex who, PositionTurn turn) {
  for (auto at = all_.rbegin(); at != all_.rend() && at_ - at->at < kTogether; ++at) {
    auto* known = std::get_if<PositionTurn>(&at->what);
    if (known == nullptr || known->why != turn.why || known->sought != turn.sought ||
        kind_of(*known) != kind_of(turn) || clients_[at->who].group != clients_[who].group)
      continue;
    known->partitions.push_back(turn.partitions.front());
    known->again += turn.again;
    known->worked += turn.worked;
    known->unread += turn.unread;
    known->deleted += turn.deleted;
    known->ahead += turn.ahead;
    known->missed += turn.missed;
    known->forgotten = known->forgotten || turn.forgotten;
    return;
  }
  add(who, std::move(turn));
}

// Records came a second time: to a member that has not heard yet that others own its partitions?
void Chronicle::read_again(HostIndex host) {
  const GroupHistory& history = *clients_[host].history;
  if (history.redelivered == std::exchange(clients_[host].redelivered, history.redelivered)) return;
  std::int64_t& known = groups_[clients_[host].group].redelivered;
  std::int64_t records = history.redelivered - known;
  if (records == 0) return;
  known = history.redelivered;
  const auto owned = history.owned.find(host);
  const bool stale =
      owned != history.owned.end() && std::any_of(owned->second.begin(), owned->second.end(), [&](TopicPartition tp) {
        const auto last = history.last_owner.find(tp);
        return last != history.last_owner.end() && last->second != host;
      });
  std::int64_t& announced = groups_[clients_[host].group].announced;
  if (!stale) {  // what the stale one has read before comes again, too
    const std::int64_t expected = std::min(records, announced);
    announced -= expected;
    records -= expected;
  }
  for (auto at = all_.rbegin(); records > 0 && at != all_.rend() && at_ - at->at < 1min; ++at)
    if (auto* turn = std::get_if<StaleTurn>(&at->what);
        turn != nullptr && (stale ? at->who == host : clients_[at->who].group == clients_[host].group)) {
      turn->records += records;
      turn->last = at_;
      return;
    }
  if (stale) add(host, StaleTurn{records, at_});
}

void Chronicle::on(const World& world, HostIndex who, const SegmentsDeleted& note) {
  if (!note.leader) return;
  bool asked = false;  // an operator's request is under way
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i)
    asked = asked || (world.scenario().timeline[i].verb == Verb::delete_records &&
                      world.timeline.entries[i].status == EntryStatus::started);
  // Under no group's name: when it began in that partition, whoever reads it.
  if (groups_[""].gone.try_emplace(note.partition, note.log_start).second)
    add(who, DeletedTurn{"", {note.partition}, 0, asked});
  for (auto& [name, group] : groups_) {
    const GroupHistory* history = nullptr;
    for (const Client& client : clients_)
      if (client.group == name) history = client.history;
    if (history == nullptr) continue;
    const auto position = history->standing.find(note.partition);
    if (position == history->standing.end() || !position->second.known) continue;
    const Offset next{position->second.next};
    Offset& gone = group.gone.try_emplace(note.partition, next).first->second;
    gone = std::max(gone, next);
    if (note.log_start <= gone) continue;
    const std::int64_t records = note.log_start - gone;
    gone = note.log_start;
    auto* known = all_.empty() ? nullptr : std::get_if<DeletedTurn>(&all_.back().what);
    if (known != nullptr && known->group == name && all_.back().event == number_) {
      known->partitions.push_back(note.partition);
      known->records += records;
    } else {
      add(who, DeletedTurn{name, {note.partition}, records, asked});
    }
  }
}

void Chronicle::on(HostIndex who, const LogCompacted& note) {
  if (!note.leader) return;
  const auto records_from = [&note](std::int64_t offset) {
    std::int64_t records = 0;
    for (const CompactedRecords& batch : note.records)
      for (const OffsetRun& run : batch.records) {
        const std::int64_t first = batch.base_offset.value() + run.first;
        records += std::clamp<std::int64_t>(first + run.count - offset, 0, run.count);
      }
    return records;
  };
  const TopicPartition tp = note.partition;
  compacted(who, tp.topic, "", records_from(0));
  std::set<std::string> told;
  for (const Client& client : clients_) {
    if (client.history == nullptr || !told.insert(client.group).second) continue;
    const auto position = client.history->standing.find(tp);
    if (position != client.history->standing.end() && position->second.known)
      compacted(who, tp.topic, client.group, records_from(position->second.next));
  }
}

void Chronicle::compacted(HostIndex who, TopicId topic, const std::string& group, std::int64_t records) {
  if (records == 0) return;
  auto known = std::find_if(compacted_.begin(), compacted_.end(),
                            [&](const CompactedTopic& one) { return one.topic == topic && one.group == group; });
  if (known == compacted_.end()) known = compacted_.insert(known, {topic, group, who, number_, at_, at_, 0});
  known->last = at_;
  known->records += records;
}

// The members that the entry named have done as it says.
void Chronicle::pauses(const World& world, std::size_t entry) {
  const Entry& told = world.scenario().timeline[entry];
  const EntryState& state = world.timeline.entries[entry];
  if (state.got != "ok") return;
  for (const HostIndex who : state.hosts) {
    const core::Consumer* consumer = world.hosts[who].consumer();
    if (consumer == nullptr) continue;
    for (const TopicPartition tp : consumer->assignment()) {
      const bool meant = told.call.partitions.empty() ||
                         std::any_of(told.call.partitions.begin(), told.call.partitions.end(), [&](const auto& named) {
                           return (named.partition < 0 || named.partition == tp.partition) &&
                                  View{world}.topic(named.topic) == tp.topic;
                         });
      const auto known = std::find_if(paused_.begin(), paused_.end(), [&](const PausedPartition& one) {
        return one.who == who && one.partition == tp && one.until == kNever;
      });
      if (!meant || (told.verb == Verb::pause) != (known == paused_.end())) continue;
      if (known == paused_.end()) {
        paused_.push_back({.who = who, .partition = tp, .since = at_});
      } else {
        known->end = PausedPartition::End::resumed;
        known->until = at_;
      }
    }
  }
}

void Chronicle::on(HostIndex who, const PartitionsRevoked& note) {
  for (PausedPartition& one : paused_)
    if (one.who == who && one.until == kNever &&
        std::find(note.partitions.begin(), note.partitions.end(), one.partition) != note.partitions.end()) {
      one.end = PausedPartition::End::moved;
      one.until = at_;
    }
}

// Whoever gives all partitions up before it joins gets them back as new ones.
void Chronicle::on(HostIndex who, const PartitionsAssigned& note) {
  constexpr Duration kSameRebalance = 1min;
  for (PausedPartition& one : paused_)
    if (one.who == who && one.end == PausedPartition::End::moved && at_ - one.until < kSameRebalance &&
        std::find(note.partitions.begin(), note.partitions.end(), one.partition) != note.partitions.end()) {
      one.end = PausedPartition::End::forgotten;
      one.until = at_;
      one.event = number_;
    }
}

}  // namespace kafkasim::sim
