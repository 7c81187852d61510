#include "sim/run/world/invariants.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/world/compacted_logs.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

[[noreturn, gnu::cold]] void breach(const World& world, TopicPartition tp, const std::string& what) {
  fail_invariant(world.plan->names->name(tp), what, __FILE__, __LINE__);
}

// The record of that epoch at that offset, by the epochs' starts; gone with the log start counts as kept.
bool holds_record(const core::Log& log, Offset offset, LeaderEpoch epoch) {
  if (offset < log.log_start()) return true;
  return offset < log.log_end() && log.epochs().epoch_at(offset) == epoch;
}

// Which held batch has the offset; the number of them all if none has.
std::size_t batch_with(const core::HeldBatches& batches, Offset offset) {
  const std::size_t at = batches.first_above(offset);
  return at < batches.size() && batches[at].base_offset <= offset ? at : batches.size();
}

// Whether the batches from the one before `from` on are the same objects in both logs, as after a follower's fetch. It
// reads no batch.
bool ends_with_shared_batches(const core::HeldBatches& ones, const core::HeldBatches& others, Offset from) {
  std::size_t one = ones.first_above(from), other = others.first_above(from);
  if (one == 0 || other == 0 || one == ones.size() || ones.entry(one - 1).next != from ||
      ones.size() - one > others.size() - other)
    return false;
  for (--one, --other; one < ones.size(); ++one, ++other)
    if (&*ones.entry(one).batch != &*others.entry(other).batch) return false;
  return true;
}

// The replica that a note is about. Notes are read after the broker's step. Null: a later write of the same step has
// taken the replica's log directory offline.
const core::Partition* replica_of(const World& world, HostIndex who, TopicPartition tp) {
  const core::Broker* broker = world.hosts[who].broker();
  INVARIANT(broker != nullptr, "only a broker reports on replicas");
  const core::Partition* replica = broker->partition(tp);
  INVARIANT(replica != nullptr || broker->disk().offline(tp), "a broker reports on its own replicas");
  return replica;
}

}  // namespace

void Invariants::data_lost(TopicPartition tp, HostIndex who) {
  excuse(tp, Excuse::data_loss);
  LeaderEpoch led;
  for (auto at = leaders_.lower_bound({tp, LeaderEpoch{}}); at != leaders_.end() && at->first.first == tp; ++at)
    if (at->second.host == who) led = at->first.second;
  if (led.known()) written_twice_.insert({tp, led});
}

// Both logs from the batch at `from` on, as far as both reach: equal in offset and epoch means equal batches, after
// equal ones. A pair before `from` is the end of what was compared when it was written.
Invariants::Match Invariants::match(const core::Log& a, const core::Log& b, TopicPartition tp, Offset from) const {
  if (from < a.first_held() || from < b.first_held()) return Match::in_part;
  const auto differ = [&](LeaderEpoch epoch) {
    return written_twice_.contains({tp, epoch}) ? Match::in_part : Match::none;
  };
  if (a.config().compacts || b.config().compacts) {
    const auto [mine, its] = first_conflict(a, b, from);
    // Where the epochs differ they part, and are cut before they meet.
    return mine == nullptr || mine->leader_epoch != its->leader_epoch ? Match::in_part : differ(mine->leader_epoch);
  }
  const core::HeldBatches& ones = a.batches();
  const core::HeldBatches& others = b.batches();
  if (ends_with_shared_batches(ones, others, from)) return Match::whole;
  std::size_t one = batch_with(ones, from);
  std::size_t other = batch_with(others, from);
  if (one == ones.size() || other == others.size()) return Match::in_part;
  // A leader cannot tell where epochs below its log start offset end, so a follower may keep diverging records there.
  const bool deleted_before = from <= std::max(a.log_start(), b.log_start());
  if (one > 0 && other > 0 && !deleted_before && ones[one].leader_epoch == others[other].leader_epoch)
    if (const Batch& before = ones[one - 1]; !core::same_batch(before, others[other - 1]))
      return differ(before.leader_epoch);
  for (; one < ones.size() && other < others.size(); ++one, ++other) {
    const Batch &mine = ones[one], &its = others[other];
    if (mine.leader_epoch != its.leader_epoch) return Match::in_part;  // they part here, and are cut before they meet
    if (!core::same_batch(mine, its)) return differ(mine.leader_epoch);
  }
  return one == ones.size() ? Match::whole : Match::in_part;
}

void Invariants::committed_on(const World& world, TopicPartition tp, const PartitionRegistration* truly,
                              const std::vector<BrokerId>& isr, Committed last, const char* rule) {
  if (!last.offset.known() || is_excused(tp)) return;
  const View view{world};
  const bool knows = truly == nullptr || &isr == &truly->isr;  // the controller's own members are replicas: LeaderInIsr
  for (const BrokerId member : isr) {
    // It left with a reassignment, of which this leader has not heard.
    if (!knows && !std::ranges::contains(truly->replicas, member)) continue;
    const core::Log* log = view.log(tp, member);
    if (log == nullptr || !holds_record(*log, last.offset, last.epoch))
      unsafe(world, tp,
             std::string{rule} + ": broker " + std::to_string(member.value()) + " is in sync and lacks offset " +
                 std::to_string(last.offset.value()) + " of epoch " + std::to_string(last.epoch.value()) +
                 ", which is below a high watermark");
  }
}

void Invariants::on(const World& world, HostIndex who, const BecameLeader& note) {
  const TopicPartition tp = note.partition;
  // A broker can apply outdated metadata after a later leader epoch has begun. It need not have what the later leader
  // has committed since, even if those records are from an earlier epoch.
  Committed inherited;
  if (const auto later = leaders_.upper_bound({tp, note.epoch}); later != leaders_.end() && later->first.first == tp)
    inherited = later->second.inherited;
  else if (const auto committed = committed_.find(tp); committed != committed_.end())
    inherited = committed->second;
  const Leader& leader = leaders_.try_emplace({tp, note.epoch}, Leader{who, inherited}).first->second;
  if (leader.host != who)
    breach(world, tp, "OneLeader: " + world.hosts[who].name + " leads an epoch that was another's");
  committed_on(world, tp, View{world}.metadata().partition(tp), {BrokerId{world.hosts[who].node}}, inherited,
               "CommittedStays");
}

void Invariants::on(const World& world, HostIndex who, const HighWatermarkMoved& note) {
  const TopicPartition tp = note.partition;
  const core::Partition* replica = replica_of(world, who, tp);
  if (replica == nullptr || !replica->is_leader()) return;
  const core::Log& log = replica->log();
  if (note.to > log.log_end()) breach(world, tp, "HighWatermark: it is above the log end");
  if (note.to < log.log_start()) breach(world, tp, "HighWatermark: it is below the log start");
  Mark& mark = marks_[who][tp];
  // A broker that comes back within its session leads on in the same epoch, with what its machine kept.
  if (mark.epoch == replica->leader_epoch() && note.to < mark.high_watermark && !is_excused(tp))
    breach(world, tp, "HighWatermark: a leader's went back within its epoch");
  mark = {replica->leader_epoch(), note.to};
  if (note.to <= log.log_start() || is_excused(tp)) return;

  const Committed last{note.to - 1, log.epochs().epoch_at(note.to - 1).value_or(LeaderEpoch{})};
  const PartitionRegistration* truly = View{world}.metadata().partition(tp);
  if (truly != nullptr) committed_on(world, tp, truly, truly->isr, last, "StrongIsr");
  if (truly == nullptr || truly->isr != replica->isr()) committed_on(world, tp, truly, replica->isr(), last, "WeakIsr");
  Committed& furthest = committed_[tp];
  if (furthest.offset.known() && furthest.offset >= last.offset) return;
  if (furthest.offset.known() && !holds_record(log, furthest.offset, furthest.epoch))
    unsafe(world, tp, "CommittedStays: " + world.hosts[who].name + " commits a log without what was committed before");
  furthest = last;
}

void Invariants::on(const World& world, HostIndex, const PartitionChanged& note) {
  const PartitionRegistration& before = note.before;
  const PartitionRegistration& after = note.after;
  const TopicPartition tp = note.partition;
  if (after.leader.known() && !std::ranges::contains(after.isr, after.leader))
    breach(world, tp, "LeaderInIsr: the controller's leader is not in sync");
  for (const BrokerId member : after.isr)
    if (!std::ranges::contains(after.replicas, member)) breach(world, tp, "LeaderInIsr: the ISR is a set of replicas");
  // The ELR may name one that is no replica any more: a move that leaves fewer than the minimum puts it there.
  for (const BrokerId member : after.elr)
    if (std::ranges::contains(after.isr, member))
      breach(world, tp, "LeaderInIsr: a replica is both in sync and merely eligible");
  if (before.replicas.empty()) return;  // a new partition
  if (after.leader_epoch < before.leader_epoch) breach(world, tp, "OneLeader: a leader epoch went back");
  const bool made_now = before.replicas.empty();
  if (!made_now && after.leader != before.leader && after.leader_epoch == before.leader_epoch)
    breach(world, tp, "OneLeader: another leader in the same epoch");
  if (note.unclean) excuse(tp, Excuse::unclean_election);
  if (const auto committed = committed_.find(tp); committed != committed_.end())
    committed_on(world, tp, View{world}.metadata().partition(tp), after.isr, committed->second, "StrongIsr");
}

void Invariants::on(const World& world, HostIndex who, const LogAppended& note) {
  const TopicPartition tp = note.partition;
  const core::Partition* replica = replica_of(world, who, tp);
  if (replica == nullptr) return;
  if (replica->high_watermark() > replica->log().log_end()) breach(world, tp, "HighWatermark: it is above the log end");
  const View view{world};
  for (const BrokerId other : replica->replicas()) {
    if (other == replica->self()) continue;
    const core::Log* log = view.log(tp, other);
    if (log == nullptr || log->log_end() <= note.from) continue;
    const Match found = match(replica->log(), *log, tp, note.from);
    // Whatever that one holds was compared with the others when it was appended there.
    if (found == Match::whole) return;
    if (found == Match::none)
      unsafe(world, tp,
             "LogMatching: brokers " + std::to_string(replica->self().value()) + " and " +
                 std::to_string(other.value()) + " hold different batches at one offset of one epoch");
  }
}

// A cut may take from a member what somebody has committed.
void Invariants::on(const World& world, HostIndex who, const LogTruncated& note) {
  const TopicPartition tp = note.partition;
  const BrokerId self{world.hosts[who].node};
  const PartitionRegistration* truly = View{world}.metadata().partition(tp);
  if (truly == nullptr || is_excused(tp)) return;
  if (const auto committed = committed_.find(tp);
      committed != committed_.end() && std::ranges::contains(truly->isr, self))
    committed_on(world, tp, truly, {self}, committed->second, "StrongIsr");
  const View view{world};
  for (const BrokerId other : truly->replicas) {
    const core::Partition* leader = other == self ? nullptr : view.replica(tp, other);
    if (leader == nullptr || !leader->is_leader() || !std::ranges::contains(leader->isr(), self)) continue;
    const Offset hw = leader->high_watermark();
    if (hw <= leader->log().log_start()) continue;
    committed_on(world, tp, truly, {self}, {hw - 1, leader->log().epochs().epoch_at(hw - 1).value_or(LeaderEpoch{})},
                 "WeakIsr");
  }
}

// A new topic with this name begins with epoch 0 and offset 0.
void Invariants::on(const World& /*world*/, HostIndex /*who*/, const TopicDeleted& note) {
  std::erase_if(leaders_, [&note](const auto& term) { return term.first.first.topic == note.topic; });
  std::erase_if(written_twice_, [&note](const auto& epoch) { return epoch.first.topic == note.topic; });
  for (TopicPartition tp{note.topic, 0}; tp.partition < note.partitions; ++tp.partition) {
    for (auto& [broker, marks] : marks_) marks[tp] = {};
    committed_[tp] = {};
  }
}

void Invariants::unsafe(const World& world, TopicPartition tp, const std::string& what) {
  const Rules& rules = world.scenario().rules;
  // Only the key `rules` gives these two combinations.
  const bool unsafe_switches = (rules.elr && !rules.hw_needs_min_isr) ||
                               (!rules.hw_counts_maximal_isr && world.scenario().cluster.zookeeper == 0);
  if (!rules.has_unsafe_replication() && !unsafe_switches) breach(world, tp, what);
  excuse(tp, Excuse::older_release);
}

void Invariants::excuse(TopicPartition tp, Excuse why) { excused_.try_emplace(tp, why); }

}  // namespace kafkasim::sim
