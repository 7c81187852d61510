// The waits of clients at a group or transaction coordinator, and the waits of open transactions.
#include <algorithm>

#include "sim/record/recorder/waits/wait_reader.hpp"

namespace kafkasim::sim {
namespace {

bool is_ending(const core::TransactionMetadata& transaction) {
  const TransactionState state = transaction.pending().value_or(transaction.current().state);
  return transaction.current().state == TransactionState::prepare_commit ||
         transaction.current().state == TransactionState::prepare_abort || state == TransactionState::prepare_commit ||
         state == TransactionState::prepare_abort || state == TransactionState::prepare_epoch_fence;
}

TransactionalId transactional_id_of(const World& world, const ProducerDriver& driver) {
  const std::vector<std::string>& ids = world.plan->names->transactional_ids;
  const auto found = std::ranges::find(ids, world.scenario().producers[driver.spec].transactional_id);
  return found == ids.end() ? TransactionalId{} : TransactionalId{static_cast<std::int32_t>(found - ids.begin())};
}

}  // namespace

// The partition's number is -1 if the topic does not exist.
TopicPartition WaitReader::offsets_partition(GroupId group) const {
  const Catalogue& names = *world_->plan->names;
  const bool exists = offsets_partitions_ > 0 && group.known();
  return {names.offsets_topic, exists ? core::coordinator_partition(names.group(group), offsets_partitions_) : -1};
}

TopicPartition WaitReader::state_partition(HostIndex producer) const {
  const ProducerSpec& spec = world_->scenario().producers[world_->producers[clients_[producer].driver].spec];
  return {world_->plan->names->transactions_topic,
          state_partitions_ > 0 ? core::coordinator_partition(spec.transactional_id, state_partitions_) : -1};
}

Wait WaitReader::coordinator_of(HostIndex client) const {
  Wait wait{.kind = WaitKind::coordinator, .host = client};
  if (const core::Producer* producer = host_at(client).producer()) {
    const GroupId group = producer->transactions().awaited_group();
    wait.partition = group.known() ? offsets_partition(group) : state_partition(client);
    return wait;
  }
  wait.partition = groups_[member_at(client).group].offsets_partition;
  // A client that keeps getting an error gets it at least once in offsets.commit.timeout.ms and a backoff.
  if (now_ - clients_[client].error_at < 7s) wait.error = clients_[client].error;
  return wait;
}

std::optional<Wait> WaitReader::deleted_partition_of(const Wait& wait) const {
  if (metadata_->incarnations.empty() || host_at(wait.host).producer() == nullptr) return std::nullopt;
  std::vector<TopicPartition> needed;
  if (wait.partition == state_partition(wait.host)) {
    for (const Pending& records : pending_)
      if (records.host == wait.host && records.partition.partition >= 0) needed.push_back(records.partition);
  } else if (const auto member = world_->producers[clients_[wait.host].driver].member) {
    if (const core::Consumer* consumer = host_at(*member).consumer()) needed = consumer->assignment();
  }
  for (const TopicPartition tp : needed)
    if (metadata_->partition(tp) == nullptr) return Wait{.kind = WaitKind::topic_missing, .partition = tp};
  return std::nullopt;
}

void WaitReader::expand_coordinator(const Wait& wait) {
  if (add(outage(wait.host, wait.partition, true)) || add(deleted_partition_of(wait))) return;
  const Host& client = host_at(wait.host);
  const Host& leader = *leader_of(wait.partition);
  const core::Consumer* consumer = client.consumer();
  const core::Producer* producer = client.producer();
  // A producer can also wait for its coordinator through a partition's leader, or after its own request has ended.
  const bool asks = consumer != nullptr || (producer != nullptr && !client.frozen && producer->transactions().busy() &&
                                            coordinator_of(wait.host).partition == wait.partition);
  if (!asks) return expand_coordinator_log(wait, leader);
  using core::consumer::Link;
  const core::NetworkClient& network = consumer != nullptr ? consumer->network(Link::coordinator) : producer->network();
  const BrokerId believed =
      consumer != nullptr ? consumer->coordinator() : producer->transactions().awaited_coordinator();
  if (believed.known() && add(stale_leader(wait.host, wait.partition, believed, network.channel(believed)))) return;
  // The coordinator cannot store the group, however often the member asks to join.
  if (consumer != nullptr && consumer->subscribed() && !consumer->membership_settled() &&
      !network_partition_between(wait.host, leader.index) && leading(leader, wait.partition)->under_min_isr())
    return static_cast<void>(add(replication(leader, wait.partition)));
  const bool outstanding = believed.known() && (!network.connected(believed) || network.in_flight(believed) > 0);
  if (outstanding || network_partition_between(wait.host, leader.index))
    return add(request(wait.host, leader.node, network.channel(leader.node)));
  const std::size_t before = targets_->size();
  expand_coordinator_log(wait, leader);
  if (targets_->size() == before && !believed.known())
    add_lookup(wait.host, consumer != nullptr ? consumer->network(Link::data) : network, kApi<FindCoordinatorRequest>);
}

// The client has no request at the coordinator. Adds the state that would keep the coordinator from accepting the next
// one.
void WaitReader::expand_coordinator_log(const Wait& wait, const Host& leader) {
  if (const core::Consumer* consumer = host_at(wait.host).consumer()) {
    const bool writes = consumer->call().kind == core::consumer::ApplicationCall::Kind::commit_sync ||
                        (consumer->subscribed() && !consumer->membership_settled());
    if (writes && (wait.error != ErrorCode::NONE || leading(leader, wait.partition)->under_min_isr()))
      add(replication(leader, wait.partition));
    return;
  }
  if (add(replication(leader, wait.partition))) return;
  // The group coordinator verifies the transaction before it accepts a transactional commit.
  if (const TopicPartition state = state_partition(wait.host); wait.partition != state) {
    if (state.partition >= 0 && !add(outage(leader.index, state, true))) add(replication(*leader_of(state), state));
    return;
  }
  const core::TransactionMetadata* transaction = transaction_of(wait.host);
  if (transaction == nullptr || !is_ending(*transaction)) return;
  for (const TopicPartition tp : transaction->current().partitions) {  // partitions that still lack their marker
    if (add(outage(leader.index, tp, true))) continue;
    const Host& target = *leader_of(tp);
    if (!blame(network_partition_between(leader.index, target.index))) add(replication(target, tp));
  }
}

// Null if no running coordinator has the producer's transactional id.
const core::TransactionMetadata* WaitReader::transaction_of(HostIndex producer) const {
  const Host* leader = leader_of(state_partition(producer));
  const TransactionalId id = transactional_id_of(*world_, world_->producers[clients_[producer].driver]);
  return leader == nullptr || !runs(*leader) || !id.known() ? nullptr
                                                            : leader->broker()->transactions().transaction(id);
}

// The open transaction that holds the replica's last stable offset.
std::optional<Wait> WaitReader::blocking_transaction(TopicPartition tp, const core::Partition& replica) const {
  const core::Log& log = replica.log();
  if (log.producers().open().empty()) return std::nullopt;
  const auto [first, id] = *log.producers().open().begin();
  if (first != log.producers().first_unstable()) return std::nullopt;
  // Producers that share a transactional id also share the producer id, so only the batch identifies the producer.
  const Batch* batch = first >= log.first_held() ? log.batch_at(first) : nullptr;
  std::optional<HostIndex> producer = batch == nullptr ? std::nullopt : world_->history.producer_of(batch->payload);
  if (const auto known = producer_ids_.find(id); !producer && known != producer_ids_.end()) producer = known->second;
  if (!producer) return std::nullopt;

  Wait wait{.kind = WaitKind::transaction, .host = *producer, .partition = tp};
  const ProducerSpec& spec = world_->scenario().producers[world_->producers[clients_[*producer].driver].spec];
  const core::TransactionMetadata* transaction = transaction_of(*producer);
  wait.limit = (transaction != nullptr ? transaction->current().timeout : spec.config.transaction_timeout).count();
  if (transaction == nullptr || transaction->pending() || is_ending(*transaction) || !replica.is_leader()) return wait;
  const std::vector<TopicPartition>& partitions = transaction->current().partitions;
  if (std::ranges::binary_search(partitions, tp)) return wait;
  return Wait{.kind = WaitKind::hanging_transaction, .host = *producer, .partition = tp};
}

void WaitReader::expand_pending_offsets(const Wait& wait) {
  const TopicPartition tp = groups_[static_cast<std::size_t>(wait.group)].offsets_partition;
  const Host& leader = *leader_of(tp);
  if (!add(blocking_transaction(tp, *leading(leader, tp)))) add(replication(leader, tp));
}

void WaitReader::expand_transaction(const Wait& wait) {
  const Host& host = host_at(wait.host);
  const core::TransactionMetadata* transaction = transaction_of(wait.host);
  const Wait coordinator{.kind = WaitKind::coordinator, .host = wait.host, .partition = state_partition(wait.host)};
  if (transaction != nullptr && is_ending(*transaction)) return add(coordinator);
  if (transaction == nullptr && !runs(host)) add(coordinator);  // nothing could abort the transaction
  if (runs(host))
    add(call_of(world_->producers[clients_[wait.host].driver]));
  else
    blame_process(host);
}

// A held request is the cause if the leader appended its batch at once when the hold ended.
void WaitReader::expand_hanging_transaction(const Wait& wait) {
  const Host& leader = *leader_of(wait.partition);
  const core::Log& log = leader.broker()->partition(wait.partition)->log();
  const Offset first = log.producers().first_unstable();
  const Batch* batch = first >= log.first_held() ? log.batch_at(first) : nullptr;
  const Instant appended = batch == nullptr ? kNever : world_->history.partition(wait.partition).appended.of(*batch);
  if (appended == kNever) return;
  const ImpairmentId hold =
      impairments_->on_link(wait.host, leader.index, ImpairmentKind::messages_held, appended - 100ms);
  if (hold && impairments_->at(*hold).end.at <= appended) blame(hold);
}

}  // namespace kafkasim::sim
