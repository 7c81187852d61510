// Follows batches from send to acknowledgement.
#include <algorithm>
#include <bit>

#include "core/base/id_map.hpp"
#include "sim/record/recorder/fact_state.hpp"
#include "sim/run/check/failover.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/run/world/security.hpp"

namespace kafkasim::sim {
namespace {

// A batch with acks=0 that the producer has written to a connection, and that the broker has not appended.
struct UnreadBatch {
  HostIndex producer = 0, broker = 0;
  Instant sent{};
};

// The first fault that kept the batch from the broker's process for the whole time from its send to `until`.
ImpairmentId first_obstacle(const Facts& facts, const UnreadBatch& batch, Instant until) {
  for (std::size_t id = 0; id < facts.impairments.size() && facts.impairments[id].begin.at <= batch.sent; ++id) {
    const Impairment& fault = facts.impairments[id];
    if (fault.end.at < until) continue;
    // A broker still reads requests during a controlled shutdown.
    if (fault.host == batch.broker && is_process_outage(fault.kind) && fault.kind != ImpairmentKind::shut_down)
      return id;
    if (fault.kind == ImpairmentKind::partitioned &&
        std::ranges::binary_search(fault.links, std::pair{batch.producer, batch.broker}))
      return id;
  }
  return std::nullopt;
}

// Whether a failed authentication can have ended the batch's connection before `until`. The producer then reports no
// ConnectionLost.
bool authentication_failed(const SecurityState* security, const UnreadBatch& batch, Instant until) {
  const auto ended_connection = [&](const AccessFailure& failure) {
    return !failure.denial && failure.client == batch.producer && failure.server == batch.broker &&
           failure.last >= batch.sent && failure.first < until;
  };
  return security != nullptr && std::ranges::any_of(security->failures, ended_connection);
}

// The fault that lost the batch. A fault is no cause if something else had stopped the batch before it.
ImpairmentId fault_behind(const UnreadBatch& batch, const Facts& facts, const ImpairmentTracker& impairments,
                          const SecurityState* security) {
  ImpairmentId id = impairments.between(batch.producer, batch.broker, batch.sent);
  if (!id) return id;
  // A degraded link has only delayed a batch that an outage of the broker discards.
  if (const Impairment& link = impairments.at(*id); !link.links.empty() && !blocks_messages(link.kind))
    if (const ImpairmentId outage = impairments.process_outage(batch.broker, batch.sent);
        outage && ends_process(impairments.at(*outage).kind))
      id = outage;
  const Impairment& candidate = impairments.at(*id);
  // The end of the broker's process also discards the batches that another fault has only held up.
  const bool discards = candidate.host == batch.broker && ends_process(candidate.kind);
  if (candidate.begin.at > batch.sent && !discards)
    if (const ImpairmentId obstacle = first_obstacle(facts, batch, candidate.begin.at)) id = obstacle;
  // A degraded link delays a batch, but never stops it.
  const Impairment& fault = impairments.at(*id);
  const Instant stopped = blocks_messages(fault.kind) ? fault.begin.at : kNever;
  return authentication_failed(security, batch, stopped) ? std::nullopt : id;
}

}  // namespace

void FactState::on(HostIndex /*origin*/, const BatchSent& note) {
  constexpr std::size_t kMaxAttempts = 5;
  const HostIndex broker = host_of(note.broker);
  if (note.attempt == 0) {
    open_batches_.emplace(
        note.payload,
        NormalBatch{.payload = note.payload, .partition = note.partition, .sent = now_, .append = {.broker = broker}});
    return;
  }
  std::vector<BatchTrail::Attempt>& attempts = trail(note.payload).attempts;
  if (attempts.size() == kMaxAttempts) attempts.pop_back();
  attempts.push_back({now_, broker});
}

FactState::LeaderView FactState::view_of(HostIndex broker, TopicPartition tp, const PartitionState& state) const {
  const Host& machine = host(broker);
  const bool stale = state.leader != machine.node;
  const core::Partition* replica = machine.broker() == nullptr ? nullptr : machine.broker()->partition(tp);
  if (replica == nullptr || !replica->is_leader()) return {.stale = stale};
  return {replica->leader_epoch(), static_cast<std::int32_t>(replica->isr().size()), replica->effective_min_isr(),
          stale};
}

void FactState::extend_spans(PartitionState& state, const SegmentSpan& batch) {
  std::vector<SegmentSpan>& spans = state.spans;
  while (!spans.empty() && spans.back().end > batch.first) spans.pop_back();  // the new leader never had them
  if (spans.empty() || spans.back().segment != batch.segment || spans.back().broker != batch.broker)
    return spans.push_back(batch);
  spans.back().end = batch.end;
  spans.back().last_at = batch.last_at;
  spans.back().last_producer = batch.last_producer;
}

void FactState::on(HostIndex origin, const LogAppended& note) {
  if (note.payload.client < 0) {
    if (admin_request_ && requester() == admin_) record_admin_marker(origin, note);
    if (world().scenario().rules.has_unsafe_replication()) check_fetched_records(origin, note);
    return;
  }
  PartitionState& state = *partition(note.partition);
  const core::Partition* replica = host(origin).broker()->partition(note.partition);
  const HostIndex producer = *world().history.producer_of(note.payload);
  const LeaderView leader_view = view_of(origin, note.partition, state);
  if (replica != nullptr && !leader_view.stale)
    extend_spans(state,
                 {origin, producer, replica->log().segments().back().base, note.from, note.to, now_.at, now_.at});
  const BatchTrail::Append append{now_, origin, note.from, leader_view.epoch};
  if (const auto batch = open_batches_.find(note.payload); batch != open_batches_.end()) {
    hosts_[producer].transaction_records += note.to - note.from;
    batch->second.append = append;
    batch->second.view = leader_view;
    if (batch->second.done.known()) complete_batch(batch, state);
    return;
  }
  BatchTrail& batch = trail(note.payload);
  if (batch.appends.empty()) hosts_[producer].transaction_records += note.to - note.from;
  batch.appends.push_back(append);
  // With acks=0, the broker can read a request after its connection has ended.
  if (batch.attempts.size() == 1 && batch.attempts.front().error == ErrorCode::NONE)
    batch.attempts.front().impairment.reset();
}

// With acks=all, the leader acknowledges at this point. It can have another view when the producer reads the response.
void FactState::on(HostIndex origin, const HighWatermarkMoved& note) {
  PartitionState* state = partition(note.partition);
  if (state == nullptr) return;
  const LeaderView leader_view = view_of(origin, note.partition, *state);
  const auto last = std::find_if(state->commits.rbegin(), state->commits.rend(),
                                 [origin](const Commit& commit) { return commit.broker == origin; });
  if (last != state->commits.rend() && last->view == leader_view)
    last->end = note.to;
  else
    state->commits.push_back({origin, note.to, leader_view});
}

void FactState::on(HostIndex origin, const BatchAcked& note) {
  if (moved_client(view(), host(origin).name) != nullptr) return;  // the second cluster has no brokers
  hosts_[origin].process.send_errors.erase(note.partition);
  if (host(origin).role == Role::outside) record_real_latency(origin, note);
  if (const auto batch = open_batches_.find(note.payload); batch != open_batches_.end()) {
    NormalBatch& normal = batch->second;
    normal.done = now_;
    const bool appended = normal.append.stamp.known();
    add_ack(origin, note, normal.append, appended ? std::optional{normal.view} : std::nullopt);
    if (appended) complete_batch(batch, *partition(note.partition));
    return;
  }
  BatchTrail& batch = trail(note.payload);
  batch.done = now_;
  const HostIndex broker = batch.attempts.back().broker;
  const bool appended = !batch.appends.empty() && batch.appends.back().broker == broker;
  add_ack(origin, note, appended ? batch.appends.back() : BatchTrail::Append{.broker = broker}, std::nullopt);
}

// `leader_view` is the broker's view at the append, if that is known.
void FactState::add_ack(HostIndex origin, const BatchAcked& note, const BatchTrail::Append& append,
                        std::optional<LeaderView> leader_view) {
  const TopicPartition tp = note.partition;
  const PartitionState& state = *partition(tp);
  const core::Producer* producer = host(origin).producer();
  const Acks acks = producer != nullptr ? producer->config().acks : view().outside()->batch(note.payload).acks;
  if (acks == Acks::all && append.stamp.known())
    for (auto commit = state.commits.rbegin(); commit != state.commits.rend(); ++commit) {
      if (commit->broker != append.broker) continue;
      if (commit->end <= append.offset || commit->view.epoch < append.epoch) break;
      leader_view = commit->view;
    }
  if (!leader_view) leader_view = view_of(append.broker, tp, state);
  const LeaderEpoch epoch = acks == Acks::none     ? LeaderEpoch{}
                            : append.stamp.known() ? append.epoch
                                                   : leader_view->epoch;
  const AckSpan ack{now_,  now_.at,          append.broker,        static_cast<std::int32_t>(acks),
                    epoch, leader_view->isr, leader_view->min_isr, leader_view->stale};
  const auto key = [](const AckSpan& span) {
    return std::tie(span.broker, span.acks, span.epoch, span.isr, span.min_isr, span.stale);
  };
  std::vector<AckSpan>& spans = hosts_[origin].producer->acks[tp];
  if (!spans.empty() && key(spans.back()) == key(ack))
    spans.back().last = now_.at;
  else
    spans.push_back(ack);
}

// Moves a batch that is both appended and acknowledged to the partition's stored batches.
void FactState::complete_batch(IdMap<PayloadId, NormalBatch>::iterator batch, PartitionState& state) {
  constexpr std::uint32_t kPruneEvery = 64;
  const NormalBatch& settled = state.stored.emplace_back(batch->second);
  open_batches_.erase(batch);
  if (state.stored.size() % kPruneEvery != 0) return;
  const core::Log* log = view().log(settled.partition, state.leader);
  // Compaction removes batches anywhere in a log. A pass at each doubling of the size costs little for each batch.
  if ((world().plan->compacts(settled.partition.topic) || world().outside) && std::has_single_bit(state.stored.size()))
    std::erase_if(state.stored,
                  [this](const NormalBatch& stored) { return world().history.payload(stored.payload) == nullptr; });
  while (log != nullptr && !state.stored.empty() && state.stored.front().append.offset < log->first_held())
    state.stored.pop_front();
}

BatchTrail& FactState::keep_trail(const NormalBatch& batch) {
  BatchTrail& kept = hosts_[*world().history.producer_of(batch.payload)].producer->trails[batch.payload];
  kept.attempts.push_back({batch.sent, batch.append.broker});
  if (batch.append.stamp.known()) kept.appends.push_back(batch.append);
  kept.done = batch.done;
  return kept;
}

BatchTrail& FactState::trail(PayloadId payload) {
  if (const auto batch = open_batches_.take(payload)) return keep_trail(*batch);
  return hosts_[*world().history.producer_of(payload)].producer->trails[payload];
}

// The connection to `broker` has ended, or all of the producer's connections have.
void FactState::keep_open_batches(HostIndex producer, std::optional<HostIndex> broker) {
  erase_if(open_batches_, [&](const auto& entry) {
    const NormalBatch& batch = entry.second;
    if (world().history.producer_of(batch.payload) != producer || (broker && broker != batch.append.broker))
      return false;
    BatchTrail& kept = keep_trail(batch);
    if (!batch.done.known()) return true;  // only a batch with acks=0 is done before its append
    kept.attempts.back().impairment =
        fault_behind({producer, batch.append.broker, batch.sent.at}, facts_, impairments_, view().security());
    return true;
  });
}

void FactState::keep_lost_batches(TopicPartition tp, const LogLoss& loss) {
  const auto keep_if_lost = [&](const NormalBatch& batch) {
    const BatchTrail::Append& append = batch.append;
    if (batch.partition != tp || append.broker != loss.broker || append.offset >= loss.to) return false;
    if (append.offset < loss.from) {  // after DeleteRecords, a log can start inside a batch
      const Payload* payload = world().history.payload(batch.payload);
      if (!append.offset.known() || payload == nullptr || append.offset + payload->records <= loss.from) return false;
    }
    keep_trail(batch);
    return true;
  };
  std::erase_if(partition(tp)->stored, keep_if_lost);
  erase_if(open_batches_, [&](const auto& entry) { return keep_if_lost(entry.second); });
}

void FactState::on(HostIndex origin, const BatchKnown& note) {
  const Payload* payload = world().history.payload(note.payload);
  if (payload == nullptr) return;
  // A real client can give new records the sequence numbers of older ones. Such a batch has never been appended.
  if (const OutsideHistory* outside = view().outside(); outside != nullptr && outside->batches.contains(note.payload)) {
    const bool is_open = payload->state == Payload::State::pending || open_batches_.contains(note.payload);
    if (is_open && trail(note.payload).appends.empty()) {
      trail(note.payload).mistaken = {now_, origin, note.from};
      return;
    }
  }
  std::optional<DeduplicationFact>& fact = hosts_[*world().history.producer_of(note.payload)].producer->deduplicated;
  if (!fact) fact = DeduplicationFact{.stamp = now_};
  fact->last = now_.at;
  fact->records += payload->records;
}

void FactState::on(HostIndex origin, const LeaderLearned& note) {
  const core::Producer* producer = host(origin).producer();
  if (note.leader.known()) {
    const BrokerId former = std::exchange(hosts_[origin].process.leaders[note.partition], note.leader);
    // A consumer does not report the first leaders that it learns.
    const core::Consumer* consumer = host(origin).consumer();
    const bool uses_it = consumer != nullptr ? consumer->subscriptions().find(note.partition) != nullptr
                                             : producer != nullptr && former.known();
    if (uses_it && former != note.leader && moved_client(view(), host(origin).name) == nullptr)
      facts_.leader_switches.push_back({now_, origin, host_of(note.leader), note.partition});
  }
  if (!note.leader.known() && host(origin).role == Role::consumer && host(origin).consumer() != nullptr)
    record_rebootstrap(origin);
  if (producer == nullptr) return;
  const TopicId topic = note.partition.topic;
  const std::int32_t partitions = producer->partitions_for(topic);
  std::int32_t& known = hosts_[origin].process.partition_counts[topic];
  if (known > 0 && partitions > known) hosts_[origin].producer->growths.push_back({now_, topic, partitions});
  known = std::max(known, partitions);
}

}  // namespace kafkasim::sim
