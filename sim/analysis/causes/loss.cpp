// Finds acknowledged records that are in no log. The rule follows the record: which broker acknowledged it, which
// replicas had a copy, and why the next leader had none.
#include <algorithm>
#include <tuple>

#include "core/log/log.hpp"
#include "sim/analysis/causes/analyzer.hpp"
#include "sim/analysis/causes/older_replication.hpp"
#include "sim/analysis/causes/operations/quotas.hpp"
#include "sim/run/check/failover.hpp"
#include "sim/run/check/final_logs.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/progress/log_records.hpp"
#include "sim/scenario/model/machine_verbs.hpp"
#include "sim/scenario/model/network_verbs.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// The history of one lost batch.
struct LostBatch {
  const AckSpan* ack = nullptr;
  const BatchTrail::Attempt* undelivered = nullptr;  // no broker appended it: acks=0, or L-20
  const BatchTrail::Append* mistaken = nullptr;      // the leader took it for a retry of another batch
  const LeaderTerm* successor = nullptr;             // the first leader without it
  std::vector<const LogLoss*> copies{};              // how each copy ended
  Offset last{};                                     // its last offset
  LeaderEpoch epoch{};                               // of its append
  Stamp appended{};                                  // unknown if the batch has no trail
  bool diverged = false;                             // a follower had another record at that offset
  std::vector<std::size_t> damages{};                // the impairments that have made its copies unreadable

  // With acks=0, a request can wait in the socket of a broker until that broker is no longer the leader.
  bool is_appended_late() const {
    return successor != nullptr && successor->broker != ack->broker && appended.known() && successor->stamp < appended;
  }

  auto key() const {
    const bool arrived = undelivered == nullptr;
    const ImpairmentId fault = arrived ? ImpairmentId{} : undelivered->impairment;
    const bool is_mistaken = mistaken != nullptr;
    return std::tuple{ack, arrived, fault, successor, copies, diverged, damages, is_mistaken, is_appended_late()};
  }
};

// Whether the log of this leader has not reached the offset at any time before its election.
bool never_had(const PartitionFacts& partition, const LeaderTerm& term, Offset offset) {
  for (const LogLoss& loss : partition.losses)
    if (loss.broker == term.broker && loss.stamp < term.stamp && offset < loss.to) return false;
  return term.log_end <= offset;
}

// A restarted broker acts as the leader of its old epoch until the next election. Returns the term of that election if
// it decided the loss of the offset, and otherwise `restarted`.
const LeaderTerm* elected_term(const PartitionFacts& partition, const LeaderTerm* restarted, Offset offset) {
  if (restarted == &partition.terms.back()) return restarted;
  const LeaderTerm* next = std::next(restarted);
  const bool decides =
      next->broker == restarted->broker ? next->log_end == restarted->log_end : never_had(partition, *next, offset);
  return decides ? next : restarted;
}

// Empty unless the final log has the batch, and no replica can read it.
std::vector<std::size_t> damages_of(const Analyzer& analyzer, TopicPartition tp, PayloadId id, Offset last) {
  const View& view = analyzer.index.view;
  const core::Log* log = last.known() ? authoritative_log(view, tp) : nullptr;
  if (log == nullptr || !has_no_readable_copy(view, tp, *log, last) || log->batch_at(last)->payload != id) return {};
  std::vector<std::size_t> damages;
  for (std::size_t i = 0; i < analyzer.facts.impairments.size(); ++i) {
    const Impairment& fault = analyzer.facts.impairments[i];
    if (fault.kind != ImpairmentKind::log_damaged || fault.partition != tp) continue;
    const core::Log* replica = view.log(tp, analyzer.index.host_fact(fault.host).broker);
    const std::optional<std::int64_t>& flip = view.scenario().timeline[*fault.entry].get<verbs::Damage>().flip;
    const bool hits_batch = !flip || (log->batch_at(last)->base_offset <= Offset{*flip} && Offset{*flip} <= last);
    if (hits_batch && replica != nullptr && replica->is_unreadable(last)) damages.push_back(i);
  }
  return damages;
}

LostBatch follow_batch(const Analyzer& analyzer, HostIndex producer, PayloadId id, const Payload& payload) {
  const ProducerFacts& facts = analyzer.index.producer_facts(producer);
  const PartitionFacts& partition = analyzer.index.partition_facts(payload.partition);
  const auto trail = facts.trails.find(id);
  const bool has_trail = trail != facts.trails.end() && !trail->second.attempts.empty();
  LostBatch batch;
  if (const auto spans = facts.acks.find(payload.partition); spans != facts.acks.end())
    for (auto span = std::ranges::partition_point(spans->second,
                                                  [&](const AckSpan& earlier) { return earlier.last < payload.done; });
         span != spans->second.end() && span->first.at <= payload.done; ++span)
      if (!has_trail || batch.ack == nullptr || span->broker == trail->second.attempts.back().broker)
        batch.ack = &*span;
  if (batch.ack == nullptr) return batch;

  Offset offset = payload.base_offset;
  LeaderEpoch epoch = batch.ack->epoch;
  if (trail != facts.trails.end() && !trail->second.appends.empty()) {
    offset = trail->second.appends.back().offset;
    epoch = trail->second.appends.back().epoch;
    batch.appended = trail->second.appends.back().stamp;
  } else if (has_trail && trail->second.mistaken.stamp.known()) {
    batch.mistaken = &trail->second.mistaken;
    return batch;
  } else if (has_trail && (batch.ack->acks == 0 || trail->second.attempts.back().error != ErrorCode::NONE)) {
    batch.undelivered = &trail->second.attempts.back();
    return batch;
  }
  const Offset last = offset.known() ? offset + (payload.records - 1) : offset;
  batch.last = last;
  batch.damages = damages_of(analyzer, payload.partition, id, last);
  batch.epoch = epoch;
  batch.diverged = std::ranges::any_of(
      partition.divergences, [&](const DivergenceFact& fact) { return fact.first <= last && last < fact.end; });
  // A topic that is created again has other logs.
  Instant deleted = kNever;
  for (const auto& fact : partition.deletions)
    if (fact.stamp.at >= payload.done && fact.decision &&
        analyzer.facts.decisions[*fact.decision].decided.decision == Decision::topic_deleted)
      deleted = std::min(deleted, fact.stamp.at);
  for (const LeaderTerm& term : partition.terms) {
    if (term.stamp.at > deleted) break;
    const bool later_term = term.stamp.at >= payload.done || (epoch.known() && term.epoch > epoch);
    // A log can reach that offset with the records of an older epoch.
    const bool has_older_records = term.last_epoch.known() && term.last_epoch < epoch;
    const bool lacks = last.known() ? term.log_end <= last || has_older_records : term.broker != batch.ack->broker;
    if (batch.successor == nullptr && later_term && lacks && (!epoch.known() || term.epoch >= epoch))
      batch.successor = &term;
  }
  if (batch.successor != nullptr && batch.successor->epoch == epoch)
    batch.successor = elected_term(partition, batch.successor, last);
  for (const LogLoss& loss : partition.losses) {
    const bool in_time =
        batch.successor == nullptr || loss.stamp <= batch.successor->stamp || loss.last_epoch < batch.successor->epoch;
    // With acks=0 the offset is unknown if the batch stayed in its log until the whole replica was deleted.
    const bool covers = last.known() ? loss.from <= last && last < loss.to
                                     : loss.kind == LogLoss::Kind::replica_deleted && loss.broker == batch.ack->broker;
    if (!in_time || loss.stamp.at < payload.closed || !covers || loss.last_epoch < epoch) continue;
    // A replica that truncated to its high watermark has fetched the batch again, if it loses it a second time.
    std::erase_if(batch.copies,
                  [&](const LogLoss* copy) { return copy->broker == loss.broker && copy->to_high_watermark; });
    const auto same_broker = [&](const LogLoss* copy) { return copy->broker == loss.broker; };
    if (std::ranges::none_of(batch.copies, same_broker)) batch.copies.push_back(&loss);
  }
  return batch;
}

class LossAnalysis {
 public:
  LossAnalysis(const Analyzer& analyzer, TopicPartition tp, const LostBatch& batch, Instant acked)
      : analyzer_{analyzer}, tp_{tp}, batch_{batch}, ack_{*batch.ack}, acked_{acked} {
    explanation_.partition = tp;
    explanation_.host = ack_.broker;
  }

  Explanation explain() {
    if (batch_.mistaken != nullptr) return explain_reused_sequence();
    if (batch_.undelivered != nullptr && ack_.acks != 0) return explain_implicit_acknowledgement();
    cite_acknowledgement();
    const HostIndex next = batch_.successor != nullptr ? batch_.successor->broker : ack_.broker;
    const auto leader_loss = std::ranges::find_if(
        batch_.copies, [&](const LogLoss* copy) { return copy->broker == next && copy->impairment; });
    const auto destroyed = std::find_if(batch_.copies.rbegin(), batch_.copies.rend(),
                                        [](const LogLoss* copy) { return copy->impairment.has_value(); });
    if (batch_.undelivered != nullptr)
      explain_never_appended();
    else if (!batch_.damages.empty())
      return explain_unreadable_copies();
    else if (explain_by_older_rule())
      return explanation_;
    else if (leader_loss != batch_.copies.end())
      explain_loss_by_next_leader(**leader_loss);
    else if (batch_.successor != nullptr)
      explain_never_replicated();
    else if (destroyed != batch_.copies.rend())  // the partition never had a leader again
      explain_loss_by_next_leader(**destroyed);
    else if (ack_.acks != -1 && !batch_.copies.empty())
      explain_removed_copies();
    cite_copies();
    return explanation_;
  }

 private:
  std::string broker() const { return analyzer_.index.name(ack_.broker); }

  // Cites a step of the acknowledging broker.
  void cite_broker(StepKind kind, std::string_view id, Stamp stamp = {}) {
    Analyzer::cite(explanation_, {kind, {id, {{"broker", broker()}}}, stamp, {ack_.broker}});
  }

  void cite_only_replica() {
    Analyzer::cite(explanation_,
                   {StepKind::without_copy, {"reason.one-replica", {{"partition", analyzer_.index.name(tp_)}}}});
  }

  // Replicas with the same fate share a step.
  void cite_replica(const FindingStep& step) {
    explanation_.evidence.insert(step.stamp.event);
    if (!explanation_.steps.back().absorb(step)) explanation_.add(step);
  }

  void cite_acknowledgement() {
    const bool alone = ack_.acks == -1 && ack_.isr == 1;
    const std::string_view id = ack_.acks == 0   ? "loss.acks-0"
                                : ack_.acks == 1 ? "loss.acks-1"
                                : alone          ? "loss.only-in-sync"
                                                 : "loss.acks-all";
    Analyzer::cite(
        explanation_,
        {StepKind::acknowledged,
         {id,
          {{"broker", broker()}, {"isr", ack_.isr}, {"minimum", analyzer_.index.describe_min_isr(tp_, ack_.min_isr)}}},
         {acked_, 0},
         {ack_.broker}},
        ack_.first);
  }

  // Cites the append that acks=0 does not imply, and the truncations after the election.
  void cite_copies() {
    if (batch_.successor == nullptr) return;
    if (ack_.acks == 0)
      cite_broker(StepKind::appended, "loss.appended", {batch_.appended.known() ? batch_.appended.at : acked_, 0});
    for (const LogLoss* copy : batch_.copies) {
      if (copy->kind != LogLoss::Kind::truncated || copy->stamp < batch_.successor->stamp) continue;
      const Message clause{"loss.truncated-as-follower",
                           {{"broker", analyzer_.index.name(copy->broker)}, {"at", copy->stamp.at}}};
      cite_replica({StepKind::event, clause, copy->stamp, {copy->broker}});
    }
  }

  // Whether the acknowledging broker began to act as the leader between two times.
  bool began_term(Instant from, Instant to) const {
    for (const LeaderTerm& term : analyzer_.index.partition_facts(tp_).terms)
      if (term.broker == ack_.broker && from < term.stamp.at && term.stamp.at < to) return true;
    return false;
  }

  // The last time, up to the election of the successor, at which the controller took the leadership from the broker.
  Instant leadership_end(Instant elected) const {
    const BrokerId id = analyzer_.index.host_fact(ack_.broker).broker;
    Instant end = elected;
    for (const PartitionFact& fact : analyzer_.index.partition_facts(tp_).changes)
      if (fact.stamp.at <= elected && fact.change.before.leader == id && fact.change.after.leader != id)
        end = fact.stamp.at;
    return end;
  }

  // Whether an earlier outage stops the replication and ends the leadership at `end`, even without a fault that begins
  // at `begin`. A controlled shutdown does not count, because the later fault can prevent the leader change.
  bool ends_leadership_alone(const Impairment& earlier, Instant begin, Instant end) const {
    if (earlier.kind == ImpairmentKind::shut_down) return false;
    if (ends_process(earlier.kind)) return !began_term(earlier.begin.at, begin);
    const auto is_cut_off = [&](HostIndex host) {
      return earlier.kind == ImpairmentKind::frozen || host == ack_.broker ||
             std::ranges::binary_search(earlier.links, std::pair{ack_.broker, host});
    };
    const std::vector<HostIndex>& servers = analyzer_.index.control().servers;
    return earlier.end.at >= end && is_cut_off(batch_.successor->broker) && servers != std::vector{ack_.broker} &&
           std::ranges::all_of(servers, is_cut_off);
  }

  // The outage that ended the broker's leadership, or else the last one before the election of the successor.
  ImpairmentId leader_outage(Instant elected) const {
    const Instant end = leadership_end(elected), from = std::min(acked_, end);
    ImpairmentId outage = analyzer_.index.outage_of(ack_.broker, from, end);
    if (!outage) return analyzer_.index.outage_of(ack_.broker, from, elected);
    for (;;) {
      const Instant begin = analyzer_.facts.impairments[*outage].begin.at;
      const ImpairmentId earlier = analyzer_.index.outage_of(ack_.broker, from, begin - 1ns);
      if (!earlier || !ends_leadership_alone(analyzer_.facts.impairments[*earlier], begin, end)) return outage;
      outage = earlier;
    }
  }

  // The outage during which the broker missed the election. A controlled shutdown waits for the controller, so it is no
  // cause if an earlier outage was still in force.
  ImpairmentId former_leader_outage(Instant elected, Instant accepted) const {
    const ImpairmentId outage = analyzer_.index.outage_of(ack_.broker, elected - 1ns, accepted);
    if (!outage || analyzer_.facts.impairments[*outage].kind != ImpairmentKind::shut_down) return outage;
    const Instant begin = analyzer_.facts.impairments[*outage].begin.at;
    const ImpairmentId earlier = analyzer_.index.outage_of(ack_.broker, elected - 1ns, begin - 1ns);
    return earlier ? earlier : outage;
  }

  Explanation explain_reused_sequence() {
    explanation_.cause = Cause::sequence_reused;
    Analyzer::cite(explanation_, {"loss.reused-sequence"}, batch_.mistaken->stamp);
    cite_broker(StepKind::event, "loss.taken-for-retry", batch_.mistaken->stamp);
    return explanation_;
  }

  Explanation explain_implicit_acknowledgement() {
    const BatchTrail::Attempt& attempt = *batch_.undelivered;
    explanation_.cause = Cause::acked_implicitly;
    Analyzer::cite(explanation_, {"loss.attempt-failed", {{"error", name(attempt.error)}}}, attempt.sent);
    analyzer_.cite_decision(explanation_, attempt.rejection);
    analyzer_.cite(explanation_, attempt.impairment);
    cite_broker(StepKind::outcome, "loss.implicit-acknowledgement", ack_.first);
    return explanation_;
  }

  Explanation explain_unreadable_copies() {
    explanation_.cause = Cause::log_damaged;
    cite_faults();
    for (const std::size_t damage : batch_.damages) analyzer_.cite(explanation_, damage);
    if (analyzer_.index.view.metadata().partition(tp_)->replicas.size() == 1) cite_only_replica();
    return explanation_;
  }

  bool explain_by_older_rule() {
    LostOffset lost{batch_.last, batch_.epoch, acked_, ack_.acks == -1, batch_.successor};
    for (const LogLoss* copy : batch_.copies)
      if (batch_.successor != nullptr && copy->broker == batch_.successor->broker) lost.successor_copy = copy;
    if (!explain_loss_by_older_rule(analyzer_, lost, explanation_)) return false;
    if (!batch_.diverged) cite_successor(StepKind::without_copy, "loss.led-without");
    return true;
  }

  void explain_never_appended() {
    explanation_.cause = Cause::acked_by_the_socket;
    if (ack_.stale)
      cite_broker(StepKind::fact, "loss.sent-to-former-leader");
    else
      cite_broker(StepKind::never_appended, "loss.never-appended");
    if (!ack_.stale && ack_.isr == 0 && !batch_.undelivered->impairment && began_term(acked_, acked_ + 1s))
      cite_broker(StepKind::premise, "loss.not-leader-yet");
    analyzer_.cite_decision(explanation_, analyzer_.index.topic_deletion(tp_, acked_));
    analyzer_.cite(explanation_, batch_.undelivered->impairment);
    analyzer_.cite_decision(explanation_, batch_.undelivered->rejection);
  }

  bool was_fenced(HostIndex broker, Stamp before) const {
    bool fenced = false;
    for (const FencingFact& fact : analyzer_.facts.fencings)
      if (fact.broker == broker && fact.stamp < before) fenced = fact.fenced;
    return fenced;
  }

  // Whether this replica was fenced while the partition had no leader and allowed an unclean election. If an unfenced
  // replica does not win that election, it is in a controlled shutdown, with or without the fault.
  bool missed_unclean_election(const LogLoss& copy) const {
    for (const PartitionFact& fact : analyzer_.index.partition_facts(tp_).changes)
      if (copy.stamp < fact.stamp && fact.change.after.leader_epoch <= batch_.successor->epoch &&
          fact.allows_unclean_election && !fact.change.before.leader.known() && was_fenced(copy.broker, fact.stamp))
        return true;
    return false;
  }

  // Whether a fault destroyed a copy that could no longer save the records: the next leader had lost its own copy and
  // was in the ISR, while this replica was not eligible to lead.
  bool was_ineligible(const LogLoss& copy) const {
    if (batch_.successor == nullptr || !copy.impairment) return false;
    const HostIndex next = batch_.successor->broker;
    const auto lost_earlier = [&](const LogLoss* other) { return other->broker == next && other->stamp < copy.stamp; };
    const PartitionRegistration* partition = analyzer_.index.registration(tp_, copy.stamp.at - 1ns);
    if (partition == nullptr || std::ranges::none_of(batch_.copies, lost_earlier)) return false;
    const auto has = [&](const auto& brokers, HostIndex host) {
      return std::ranges::contains(brokers, analyzer_.index.host_fact(host).broker);
    };
    return has(partition->isr, next) && !has(partition->isr, copy.broker) && !has(partition->elr, copy.broker) &&
           !missed_unclean_election(copy);
  }

  // The replica that led next had a copy and lost it with its memory or its disk.
  void explain_loss_by_next_leader(const LogLoss& leader_loss) {
    const PartitionRegistration* partition = analyzer_.index.registration(tp_, leader_loss.stamp.at - 1ns);
    std::vector<HostIndex> unflushed;
    for (const LogLoss* copy : batch_.copies)
      if (copy->kind == LogLoss::Kind::power_lost && !was_ineligible(*copy)) unflushed.push_back(copy->broker);
    std::ranges::sort(unflushed);
    if (!unflushed.empty())
      Analyzer::cite(explanation_, {StepKind::not_flushed,
                                    {"loss.not-flushed", {{"brokers", analyzer_.index.names(unflushed)}}},
                                    {},
                                    unflushed});
    cite_faults();
    if (leader_loss.kind == LogLoss::Kind::damaged) {
      explanation_.cause = Cause::log_damaged;
      if (partition == nullptr || partition->replicas.size() > 1)
        return cite_successor(StepKind::without_copy, "loss.led-without");
      return cite_only_replica();
    }
    if (partition != nullptr && partition->replicas.size() == 1) {
      explanation_.cause = Cause::only_one_copy;
      cite_only_replica();
      return;
    }
    const bool last_in_sync =
        ack_.isr == 1 || (partition != nullptr && partition->isr.size() == 1 && unflushed.size() == 1);
    if (leader_loss.kind == LogLoss::Kind::data_lost)
      explanation_.cause = Cause::data_deleted;
    else if (last_in_sync && ack_.acks == -1)
      explanation_.cause = ack_.isr == 1 ? Cause::isr_shrunk_to_one : Cause::last_replica_standing;
    else if (batch_.copies.size() == 1 && ack_.acks != -1)
      explanation_.cause = ack_.acks == 0 ? Cause::acked_by_the_socket : Cause::acked_by_leader_alone;
    else
      explanation_.cause = Cause::never_flushed_anywhere;
    if (explanation_.cause == Cause::last_replica_standing)
      Analyzer::cite(
          explanation_,
          {StepKind::premise, {"loss.last-in-sync", {{"broker", analyzer_.index.names(unflushed)}}}, {}, unflushed});
    cite_successor(StepKind::without_copy, "loss.led-without");
  }

  // A reassignment kept only replicas that were down, and that were in the ISR without having the records.
  void explain_removed_copies() {
    explanation_.cause = ack_.acks == 0 ? Cause::acked_by_the_socket : Cause::acked_by_leader_alone;
    cite_faults();
  }

  void explain_former_leader(Instant elected, Instant accepted) {
    explanation_.cause = ack_.acks == 0 ? Cause::acked_by_the_socket : Cause::zombie_leader;
    const Message clause{"loss.former-leader",
                         {{"broker", broker()},
                          {"leader", analyzer_.index.name(batch_.successor->broker)},
                          {"at", elected <= accepted ? elected : kNever}}};
    Analyzer::cite(explanation_, {StepKind::former_leader, clause, {accepted, 0}, {ack_.broker}});
    analyzer_.cite(explanation_, former_leader_outage(elected, accepted));
  }

  void explain_never_replicated() {
    const LeaderTerm& successor = *batch_.successor;
    const PartitionFact* election = nullptr;
    for (const PartitionFact& change : analyzer_.index.partition_facts(tp_).changes)
      if (election == nullptr && change.change.after.leader_epoch == successor.epoch) election = &change;
    const Instant elected = election != nullptr ? election->stamp.at : successor.stamp.at;
    if (election != nullptr) explanation_.evidence.insert(election->stamp.event);
    const Instant accepted = batch_.is_appended_late() ? batch_.appended.at : acked_;
    if (ack_.acks == 0 ? elected < accepted && successor.broker != ack_.broker : ack_.stale)
      return explain_former_leader(elected, accepted);
    analyzer_.cite(explanation_, leader_outage(elected));
    if (election != nullptr && election->change.unclean) {
      const bool requested = std::ranges::any_of(election->decisions, [&](std::size_t id) {
        return analyzer_.facts.decisions[id].decided.decision == Decision::requested_election;
      });
      explanation_.cause = requested ? Cause::unclean_election_by_hand : Cause::unclean_election;
      return cite_successor(StepKind::unclean_election,
                            requested ? "loss.requested-unclean-election" : "loss.unclean-election");
    }
    if (ack_.acks != -1)
      explanation_.cause = ack_.acks == 0 ? Cause::acked_by_the_socket : Cause::acked_by_leader_alone;
    if (ack_.acks == -1 && ack_.isr == 1) explanation_.cause = Cause::isr_shrunk_to_one;
    cite_successor(StepKind::not_replicated, "loss.not-replicated");
    // The successor may have been kept from fetching when the records were written, unless the leader had failed.
    const ImpairmentId of_leader = analyzer_.index.outage_of(ack_.broker, acked_, acked_);
    if (of_leader && of_leader == leader_outage(elected)) return;
    const ImpairmentId fault = analyzer_.index.outage_of(successor.broker, acked_, acked_);
    analyzer_.cite(explanation_, fault && !of_leader ? fault : blocked_fetches(successor.broker, elected));
  }

  // A fault that blocked the follower's fetches from before the acknowledgement until the leader failed, or else one
  // that slowed them. Without a fault, a follower has a record within milliseconds.
  ImpairmentId blocked_fetches(HostIndex follower, Instant elected) const {
    const std::vector<Impairment>& faults = analyzer_.facts.impairments;
    const ImpairmentId failure = leader_outage(elected);
    const Instant failed = failure ? faults[*failure].begin.at : elected;
    constexpr Duration kUsualFetch = 20ms;
    const auto has_link = [](const Impairment& fault, HostIndex from, HostIndex to) {
      return std::ranges::contains(fault.links, std::pair{from, to});
    };
    const auto blocks_them = [&](const Impairment& fault) {
      const bool requests = has_link(fault, follower, ack_.broker), responses = has_link(fault, ack_.broker, follower);
      if (fault.kind != ImpairmentKind::messages_held)
        return fault.kind == ImpairmentKind::partitioned && (requests || responses);
      const std::string& type = analyzer_.index.view.scenario().timeline[*fault.entry].get_if<verbs::Hold>()->type;
      return type.starts_with("Fetch") && (type.ends_with("request") ? requests : responses);
    };
    for (std::size_t id = 0; id < faults.size() && faults[id].begin.at <= acked_; ++id)
      if (faults[id].end.at >= failed && blocks_them(faults[id])) return id;
    for (std::size_t id = 0; id < faults.size() && faults[id].begin.at <= acked_ && failed - acked_ > kUsualFetch; ++id)
      if (faults[id].end.at >= failed && slows_messages(faults[id].kind) &&
          (has_link(faults[id], follower, ack_.broker) || has_link(faults[id], ack_.broker, follower)))
        return id;
    return std::nullopt;
  }

  void cite_faults() {
    std::vector<HostIndex> removed;
    for (const LogLoss* copy : batch_.copies) {
      if (copy->kind == LogLoss::Kind::replica_deleted) removed.push_back(copy->broker);
      if (!copy->impairment || was_ineligible(*copy)) continue;
      Explanation fault;
      analyzer_.cite(fault, copy->impairment);
      cite_replica(fault.steps.front());
      explanation_.impairments.insert_range(fault.impairments);
    }
    if (!removed.empty())
      Analyzer::cite(
          explanation_,
          {StepKind::fact, {"loss.replicas-removed", {{"brokers", analyzer_.index.names(removed)}}}, {}, removed});
  }

  // The time of the controller's decision. A restarted broker can act as the leader of its old epoch without one.
  // A new epoch before the broker lost its own copy was not an election of a leader without the records.
  Instant elected_at() const {
    Instant earliest = acked_;
    for (const LogLoss* copy : batch_.copies)
      if (copy->broker == batch_.successor->broker && copy->impairment) earliest = std::max(earliest, copy->stamp.at);
    for (const PartitionFact& fact : analyzer_.index.partition_facts(tp_).changes)
      if (fact.change.after.leader_epoch == batch_.successor->epoch)
        return fact.stamp.at >= earliest ? fact.stamp.at : kNever;
    return kNever;
  }

  void cite_successor(StepKind kind, std::string_view id) {
    if (batch_.successor == nullptr) return;
    Analyzer::cite(explanation_,
                   {kind,
                    {id, {{"leader", analyzer_.index.name(batch_.successor->broker)}, {"at", elected_at()}}},
                    {std::min(elected_at(), batch_.successor->stamp.at), batch_.successor->stamp.event},
                    {batch_.successor->broker}});
    for (const LogLoss* copy : batch_.copies) explanation_.evidence.insert(copy->stamp.event);
  }

  const Analyzer& analyzer_;
  TopicPartition tp_;
  const LostBatch& batch_;
  const AckSpan& ack_;
  Instant acked_;
  Explanation explanation_;
};

// With acks=0, acknowledged records wait in the socket of a muted connection until a fault or the end of the run.
void cite_muted_connection(const FactIndex& index, HostIndex producer, const BatchTrail::Attempt& attempt,
                           Finding& finding) {
  Explanation& explanation = finding.explanation;
  if (explanation.cause != Cause::acked_by_the_socket || attempt.rejection) return;
  const Instant until = attempt.impairment ? index.facts.impairments[*attempt.impairment].begin.at : index.facts.end.at;
  const Wait* throttle =
      throttle_between(index, producer, attempt.broker, std::max(attempt.sent.at, until - 1s), until);
  if (throttle == nullptr) return;
  Analyzer::cite(explanation, index.state_step(*throttle));
  if (attempt.impairment) {  // the records are lost only at that time
    finding.stamp = std::max(finding.stamp, index.facts.impairments[*attempt.impairment].begin);
    return;
  }
  explanation.cause = Cause::quota_exceeded;
  Analyzer::cite(explanation, {"quota.unread-at-the-end"});
}

Finding loss_finding(const Analyzer& analyzer, HostIndex producer, const Payload& payload, const LostBatch& batch) {
  Finding finding{.kind = SymptomKind::lost,
                  .client = analyzer.index.host_fact(producer).name,
                  .symptom = {FindingType::lost, {{"client", analyzer.index.name(producer)}}},
                  .stamp = {payload.done, 0},
                  .from = payload.done,
                  .partitions = {payload.partition},
                  .weight = 97,
                  .example = payload.runs.front().first};
  if (batch.ack == nullptr) return finding;
  finding.explanation = LossAnalysis{analyzer, payload.partition, batch, payload.done}.explain();
  if (batch.undelivered != nullptr && !batch.ack->stale)
    cite_muted_connection(analyzer.index, producer, *batch.undelivered, finding);
  // The records are lost when a fault destroys the last copy, or else when a leader without them takes over.
  const bool destroyed = !batch.copies.empty() && std::ranges::all_of(batch.copies, [&](const LogLoss* copy) {
    return copy->impairment && (batch.successor == nullptr || copy->stamp <= batch.successor->stamp);
  }) && (batch.successor == nullptr || std::ranges::any_of(batch.copies, [&](const LogLoss* copy) {
           return copy->broker == batch.successor->broker;
         }));
  if (destroyed || (batch.successor == nullptr && !batch.copies.empty()))
    finding.stamp = batch.copies.back()->stamp;
  else if (batch.successor != nullptr && batch.successor->stamp.at > payload.done)
    finding.stamp = batch.successor->stamp;
  if (!batch.damages.empty())
    finding.stamp = std::max(finding.stamp, analyzer.facts.impairments[batch.damages.back()].begin);
  return finding;
}

}  // namespace

void find_losses(Analyzer& analyzer) {
  const std::set<PayloadId> unreplicated = unreplicated_batches(analyzer.index.view);  // see failover_causes.cpp
  for (const auto& [producer, verdict] : analyzer.index.verdict.producers) {
    if (verdict.all.lost.total() == 0) continue;
    std::map<decltype(LostBatch{}.key()), std::size_t> known;
    std::vector<Finding> losses;
    // The verdict counts by partition and time of acknowledgement, so each such pair is used once.
    std::set<std::pair<TopicPartition, Instant>> counted;
    analyzer.index.view.history().producer(producer)->payloads.each(
        [&, host = producer, &producer_verdict = verdict](PayloadId id, const Payload& payload) {
          const bool lost = std::ranges::any_of(payload.runs, [&](const RecordRun& records) {
            return producer_verdict.lost_records.count(records.first, records.first + records.count) > 0;
          });
          if (!lost || payload.state != Payload::State::acked || unreplicated.contains(id)) return;
          const auto partition = producer_verdict.by_partition.find(payload.partition);
          if (partition == producer_verdict.by_partition.end()) return;
          const auto date = partition->second.lost.dates().find(payload.done);
          if (date == partition->second.lost.dates().end() || !counted.emplace(payload.partition, payload.done).second)
            return;
          const LostBatch batch = follow_batch(analyzer, host, id, payload);
          const auto [entry, inserted] = known.try_emplace(batch.key(), losses.size());
          if (inserted) losses.push_back(loss_finding(analyzer, host, payload, batch));
          losses[entry->second].amount += date->second;
          losses[entry->second].to = payload.done;
        });
    for (Finding& finding : losses) analyzer.add(std::move(finding));
  }
}

}  // namespace kafkasim::sim
