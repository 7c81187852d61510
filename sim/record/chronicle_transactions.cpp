// What the chronicle keeps of transactions: who has a transactional id, how long one was open, who aborted it.
#include <algorithm>
#include <utility>

#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/record/chronicle.hpp"
#include "sim/view.hpp"
#include "sim/world.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kOpenForLong = 1s;

// The timeline's entry that is under way and does this to that host, or in that partition.
bool operator_does(const World& world, Verb verb, HostIndex who) {
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i) {
    const EntryState& state = world.timeline.entries[i];
    if (world.scenario().timeline[i].verb == verb && state.status == EntryStatus::started &&
        (verb == Verb::abort_transaction ||
         std::find(state.hosts.begin(), state.hosts.end(), who) != state.hosts.end()))
      return true;
  }
  return false;
}

// Who is inside initTransactions() with that id: it ends what its predecessor has left open.
std::optional<HostIndex> successor(const World& world, TransactionalId id) {
  for (const ProducerDriver& driver : world.producers)
    if (driver.calling && driver.calling->call == Verb::start &&
        View{world}.transactional_id(world.scenario().producers[driver.spec].transactional_id) == id)
      return driver.host;
  return std::nullopt;
}

}  // namespace

void Chronicle::on(const World& world, HostIndex who, const ProducerIdentity& note) {
  producer_ids_[note.producer_id] = who;
  const ProducerSpec& spec = world.scenario().producers[world.producers[*clients_[who].driver].spec];
  if (spec.transactional_id.empty()) return;
  std::vector<IdTaken>& taken = ids_taken_[View{world}.transactional_id(spec.transactional_id)];
  if (taken.empty() || taken.back().who != who) taken.push_back({at_, number_, who});
}

// From its first partition to its last marker.
void Chronicle::follow(const TransactionStateChanged& note, HostIndex who) {
  using enum TransactionState;
  if (note.state == ongoing) open_transactions_.try_emplace(note.transactional_id, WholeTransaction{who, at_});
  const auto open = open_transactions_.find(note.transactional_id);
  if (open == open_transactions_.end()) return;
  WholeTransaction& one = open->second;
  one.timed_out = one.timed_out || note.timed_out;
  if (note.state != complete_commit && note.state != complete_abort) return;
  one.end = at_;
  if (one.end - one.begin >= kOpenForLong) transactions_.push_back(one);
  open_transactions_.erase(open);
}

// What was stored in a transaction stays in the log, whatever becomes of it.
void Chronicle::on(const World& world, const TransactionStateChanged& note) {
  const bool aborts = note.state == TransactionState::prepare_abort;
  const auto taken = ids_taken_.find(note.transactional_id);
  if (taken == ids_taken_.end()) return;
  const HostIndex whose = taken->second.back().who;
  follow(note, whose);
  if (!aborts && note.state != TransactionState::prepare_commit) return;
  const std::int64_t records = std::exchange(in_transaction_[whose], 0);
  if (!aborts || records == 0) return;
  AbortTurn turn{.transactions = 1, .records = records};
  if (note.timed_out) {
    turn.by = AbortTurn::By::time_out;
  } else if (operator_does(world, Verb::fence, whose)) {
    turn.by = AbortTurn::By::fence;
  } else if (const auto next = successor(world, note.transactional_id)) {
    turn.by = AbortTurn::By::successor;
    turn.successor = *next;
  }
  aborted(whose, turn);
}

void Chronicle::aborted(HostIndex whose, AbortTurn turn) {
  turn.last = at_;
  const auto [known, fresh] = aborts_.try_emplace({whose, turn.by}, all_.size());
  if (fresh) return add(whose, turn);
  auto& first = std::get<AbortTurn>(all_[known->second].what);
  first.transactions += turn.transactions;
  first.records += turn.records;
  first.last = at_;
}

// By the log of the partition's leader, which alone says up to where committed records may be read.
void Chronicle::follow_transactions(const World& world, HostIndex who, TopicPartition tp) {
  const core::Partition* leader = View{world}.leader_replica(tp);
  if (leader == nullptr || View{world}.broker_host(leader->self())->index != who) return;
  const std::map<Offset, ProducerId>& now = leader->log().producers().open();
  auto& known = open_[tp];
  for (auto at = known.begin(); at != known.end();) {
    if (now.contains(at->first)) {
      ++at;
      continue;
    }
    const auto [transaction, producer] = at->second;
    at = known.erase(at);
    closed(world, transaction, producer);
  }
  for (const auto& [first, producer] : now) {
    const auto whose = producer_ids_.find(producer);
    if (whose == producer_ids_.end() || known.contains(first)) continue;
    LongTransaction fresh{.partition = tp, .first = first, .whose = whose->second, .since = at_, .event = number_};
    known.emplace(first, std::pair{fresh, producer});
  }
}

void Chronicle::closed(const World& world, LongTransaction transaction, ProducerId producer) {
  transaction.until = at_;
  if (at_ - transaction.since >= kOpenForLong) long_open_.push_back(transaction);
  if (!operator_does(world, Verb::abort_transaction, transaction.whose)) return;
  AbortTurn turn{.by = AbortTurn::By::marker, .transactions = 1, .partition = transaction.partition};
  const core::HeldBatches& batches = View{world}.leader_replica(transaction.partition)->log().batches();
  for (std::size_t i = batches.size(); i-- > 0 && batches[i].base_offset >= transaction.first;)
    if (batches[i].producer_id == producer && batches[i].kind == Batch::Kind::data)
      turn.records += batches[i].record_count;
  aborted(transaction.whose, turn);
}

}  // namespace kafkasim::sim
