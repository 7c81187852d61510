// Records the fencing of producers and the aborts of their transactions, with the client or timeout that caused each.
#include <algorithm>

#include "sim/record/recorder/fact_state.hpp"

namespace kafkasim::sim {

void FactState::on(HostIndex origin, const ProducerIdentity& /*note*/) {
  const TransactionalId id = host(origin).producer()->config().transactional_id;
  if (!id.known()) return;
  id_owners_[id] = {origin, host(origin).generation};
  hosts_[origin].process.coordinator_decision.reset();
  hosts_[origin].transaction_records = 0;
}

void FactState::follow_transaction_decision(std::size_t id) {
  const DecisionFact& fact = facts_.decisions[id];
  if (!fact.subject) return;
  if (fact.decided.decision == Decision::transaction_timeout_too_large)
    hosts_[*fact.subject].process.coordinator_decision = id;
  else
    id_owners_.at(fact.decided.transactional_id).pending = id;
}

// A decision takes effect when the coordinator has logged the next state.
void FactState::on(HostIndex /*origin*/, const TransactionStateChanged& note) {
  const auto found = id_owners_.find(note.transactional_id);
  if (found == id_owners_.end()) return;
  IdOwner& owner = found->second;
  const DecisionId decision = std::exchange(owner.pending, std::nullopt);
  const bool aborts = note.state == TransactionState::prepare_abort;
  const bool alive = host(owner.host).up() && host(owner.host).generation == owner.generation;
  AbortFact abort{.stamp = now_, .last = now_.at, .transactions = 1};
  if (decision && note.state == TransactionState::dead) {
    if (alive) hosts_[owner.host].process.coordinator_decision = decision;
  } else if (decision && (aborts || note.state == TransactionState::empty)) {
    const DecisionFact& fact = facts_.decisions[*decision];
    if (note.timed_out) {
      abort.by = AbortFact::By::timeout;
      abort.timeout = Duration{fact.decided.limit};
    } else if (fact.other) {
      abort.by = fact.other == admin_ ? AbortFact::By::admin_fence : AbortFact::By::successor;
      abort.successor = *fact.other;
    }
    if (alive && abort.by != AbortFact::By::producer) add_fencing(owner.host, abort, *decision);
  }
  if (!aborts && note.state != TransactionState::prepare_commit) return;
  abort.records = std::exchange(hosts_[owner.host].transaction_records, 0);
  if (aborts && (abort.records > 0 || abort.by != AbortFact::By::producer)) add_abort(owner.host, abort);
}

void FactState::add_fencing(HostIndex producer, const AbortFact& cause, std::size_t decision) {
  // InitProducerId aborts an open transaction first. Its retry then raises the epoch again.
  DecisionId& known = hosts_[producer].process.coordinator_decision;
  if (decision_of(known) == decision_of(decision) && facts_.decisions[*known].other == facts_.decisions[decision].other)
    return;
  known = decision;
  const ProducerFencing::By by = cause.by == AbortFact::By::timeout       ? ProducerFencing::By::timeout
                                 : cause.by == AbortFact::By::admin_fence ? ProducerFencing::By::admin
                                                                          : ProducerFencing::By::successor;
  hosts_[producer].producer->fencings.push_back({by, now_, cause.successor});
}

void FactState::add_abort(HostIndex producer, const AbortFact& abort) {
  std::vector<AbortFact>& aborts = hosts_[producer].producer->aborts;
  const auto known = std::ranges::find_if(aborts, [&abort](const AbortFact& fact) {
    return fact.by == abort.by && fact.successor == abort.successor && fact.partition == abort.partition;
  });
  if (known == aborts.end()) return aborts.push_back(abort);
  known->last = abort.last;
  known->transactions += abort.transactions;
  known->records += abort.records;
}

// A broker appended a batch while it served the admin client.
void FactState::record_admin_marker(HostIndex broker, const LogAppended& note) {
  const core::Log* log = view().log(note.partition, host(broker).node);
  if (!holds_alternative<WriteTxnMarkersRequest>(*admin_request_) || log == nullptr || log->aborted_index().empty() ||
      log->aborted_index().back().marker != note.from)
    return;
  const core::CompletedTransaction& transaction = log->aborted_index().back();
  AbortFact abort{.by = AbortFact::By::admin_marker,
                  .stamp = now_,
                  .last = now_.at,
                  .transactions = 1,
                  .partition = note.partition};
  std::optional<HostIndex> producer;
  const core::HeldBatches& batches = log->batches();
  for (std::size_t i = batches.size(); i-- > 0 && batches[i].base_offset >= transaction.first_offset;) {
    if (batches[i].producer_id != transaction.producer_id || batches[i].kind != Batch::Kind::data) continue;
    abort.records += batches[i].record_count;
    producer = world().history.producer_of(batches[i].payload);
  }
  if (producer) add_abort(*producer, abort);
}

// The transaction of a pipeline's instance committed the offsets of the records that it has processed.
void FactState::record_transaction_commit(HostIndex member) {
  const ConsumerDriver& driver = consumer_driver(member);
  for (const auto& [tp, records] : driver.work.open)
    if (records.done() > records.committed) groups_[driver.group].partitions[tp].other_commit = now_.at;
}

}  // namespace kafkasim::sim
