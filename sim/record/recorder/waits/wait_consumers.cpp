// The waits of records that a group has not received yet, while their partition has an owner.
#include <algorithm>

#include "core/client/consumer/librdkafka/librdkafka.hpp"
#include "sim/record/recorder/activity.hpp"
#include "sim/record/recorder/waits/wait_reader.hpp"
#include "sim/run/history/group_terms.hpp"
#include "sim/run/progress/lag_sum.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

Instant send_time(const History& history, const Batch& batch, Offset offset) {
  const auto delta = static_cast<std::int32_t>(offset - batch.base_offset);
  const Payload* payload = history.payload(batch.payload);
  if (payload != nullptr && delta < payload->records) return History::record(*payload, delta).second;
  return batch.payload.client < 0 && batch.contents == nullptr ? kStart : batch.max_timestamp;
}

bool is_revoking(const ConsumerDriver& driver, const core::consumer::PartitionState& state) {
  return state.pending_revocation || driver.step == ConsumerDriver::Step::closing ||
         (driver.step == ConsumerDriver::Step::listening && driver.listener.event != ListenerCalled::Event::assigned);
}

// librdkafka pauses a partition after a failed fetch, and when its queue is full.
std::optional<Wait> fetch_backoff(const core::Consumer& consumer, HostIndex member, TopicPartition tp, Instant now) {
  if (consumer.librdkafka() == nullptr) return std::nullopt;
  const core::consumer::Prefetcher::Backoff backoff = consumer.librdkafka()->prefetcher().backoff(tp);
  if (backoff.until <= now || backoff.until == kNever) return std::nullopt;
  const LibrdkafkaConsumerConfig& config = consumer.config().librdkafka;
  if (backoff.after_denial > Duration{})
    return Wait{.kind = WaitKind::error_backoff,
                .host = member,
                .partition = tp,
                .error = ErrorCode::TOPIC_AUTHORIZATION_FAILED,
                .limit = backoff.after_denial.count()};
  return Wait{.kind = backoff.queue_full ? WaitKind::queue_backoff : WaitKind::error_backoff,
              .host = member,
              .partition = tp,
              .limit = (backoff.queue_full ? config.fetch_queue_backoff : config.fetch_error_backoff).count()};
}

// The size of a fetch limits a consumer only while its fetches complete.
bool is_stalled(const GroupHistory& group, TopicPartition tp, Instant now) {
  const auto gap = group.gap_by_partition.find(tp);
  const auto waiting = gap == group.gap_by_partition.end() ? std::nullopt : gap->second.open(now);
  return waiting && now - waiting->begin > 2s;
}

}  // namespace

void WaitReader::read_group(std::int32_t number) {
  Group& group = groups_[static_cast<std::size_t>(number)];
  const GroupHistory& history = world_->history.group(GroupId{number});
  if (const GroupId id = View{*world_}.current_id(GroupId{number}); std::exchange(group.id, id) != id)
    if (!is_rebalancing(history.state)) group.rebalancing_since = kNever;
  const core::GroupCoordinator* coordinator = running_coordinator(group);
  const auto summary = coordinator == nullptr ? std::nullopt : coordinator->summary(group.id);
  group.consumer_protocol = summary && summary->type == GroupType::consumer;
  group.consumer_group.reset();
  // A coordinator that has loaded the group knows nothing of the rebalance that its predecessor began.
  if (summary &&
      (summary->state == GroupStateChanged::State::stable || summary->state == GroupStateChanged::State::empty))
    group.rebalancing_since = kNever;
  if (group.rebalancing_since != kNever)
    roots_.push_back({{.kind = WaitKind::rebalance, .group = number}, group.rebalancing_since});
  read_owners(group);
  for (auto& [tp, consumption] : group.partitions) {
    ++work_;
    if (metadata_->partition(tp) == nullptr) {  // a deleted partition has no records to wait for
      consumption = {.progress = consumption.progress};
      continue;
    }
    read_position(group, history, tp, consumption);
    Instant since = read_backlog(group, tp, consumption);
    if (consumption.working) {
      consumption.unowned_since = kNever;
    } else if (consumption.unowned_since == kNever) {
      const auto revoked = history.ownerless_since.find(tp);
      consumption.unowned_since =
          revoked == history.ownerless_since.end() ? previous_ : std::max(previous_, revoked->second);
    }
    const bool has_record = consumption.working || consumption.first.known();
    if (!has_record) since = consumption.unowned_since;
    if (since == kNever) continue;
    const std::int64_t records = consumption.first.known() ? backlog_of(group, tp) : 0;
    roots_.push_back({{.kind = WaitKind::consume, .group = number, .partition = tp}, since, records, has_record});
  }
}

// A member that was removed from the group may still believe that it owns a partition. The later generation counts.
void WaitReader::read_owners(Group& group) {
  for (auto& [tp, consumption] : group.partitions) {
    consumption.owner = nullptr;
    consumption.working = false;
  }
  for (const std::size_t index : group.members) {
    const ConsumerDriver& driver = world_->consumers[index];
    const Host& host = host_at(driver.host);
    const core::Consumer* consumer = host.consumer();
    if (consumer == nullptr) continue;
    if (consumer->call().kind == core::consumer::ApplicationCall::Kind::commit_sync)
      roots_.push_back(
          {{.kind = WaitKind::call, .host = driver.host, .limit = static_cast<std::int64_t>(BlockingCall::commit_sync)},
           consumer->call().deadline - consumer->config().default_api_timeout});
    if (host.frozen) continue;
    for (const TopicPartition tp : consumer->subscriptions().order()) {
      if (!group.partitions.contains(tp) && metadata_->partition(tp) == nullptr) continue;
      Consumption& consumption = group.partitions[tp];
      if (consumption.owner != nullptr && host_at(consumption.owner->host).consumer()->group_metadata().generation >=
                                              consumer->group_metadata().generation)
        continue;
      const core::consumer::PartitionState& state = *consumer->subscriptions().find(tp);
      consumption.owner = &driver;
      consumption.last_owner = driver.host;
      consumption.working = state.position.offset.known() && !is_revoking(driver, state);
    }
  }
}

// The position stays unknown if the group will skip the records that the log holds now.
void WaitReader::read_position(const Group& group, const GroupHistory& history, TopicPartition tp,
                               Consumption& consumption) const {
  consumption.position = Offset{};
  if (consumption.owner != nullptr) {
    const auto& state = *host_at(consumption.owner->host).consumer()->subscriptions().find(tp);
    consumption.position = state.position.offset;
    // The owner's position may be that of a deleted topic with the same name.
    if (metadata_->incarnations.of(tp.topic) > 0 && state.position.offset.known() && history.standing.contains(tp))
      consumption.position = std::min(consumption.position, Offset{history.standing.at(tp).next});
    if (state.state == core::consumer::FetchState::await_reset)
      consumption.position = state.reset_to == OffsetSpec::earliest ? Offset{0} : Offset{};
    if (state.state != core::consumer::FetchState::initializing) return;
  }
  const auto standing = history.standing.find(tp);
  if (standing != history.standing.end()) consumption.position = Offset{standing->second.next};
  if (standing != history.standing.end() && standing->second.known) return;
  const Host* coordinator = leader_of(group.offsets_partition);
  if (coordinator == nullptr || coordinator->broker() == nullptr || !group.id.known()) return;
  const core::CommittedOffsets& committed = coordinator->broker()->coordinator().committed(group.id);
  if (const auto found = committed.find(tp); found != committed.end()) consumption.position = found->second.offset;
}

// Finds the oldest record that waits for the group. Returns when it was passed to send(), or kNever without one.
Instant WaitReader::read_backlog(const Group& group, TopicPartition tp, Consumption& consumption) {
  consumption.first = Offset{};
  consumption.pending = nullptr;
  consumption.on_former_leader = false;
  const core::Log* log = authoritative_log(View{*world_}, tp);
  consumption.log_end = log == nullptr ? Offset{0} : log->log_end();
  if (!consumption.position.known() || group.members.empty()) return kNever;
  if (log != nullptr && consumption.position < log->log_end()) {
    const ConsumerDriver& member =
        consumption.owner != nullptr ? *consumption.owner : world_->consumers[group.members.front()];
    const core::Consumer* consumer = host_at(member.host).consumer();
    const bool committed_only =
        consumer != nullptr ? consumer->config().read_committed : member.member.reads_committed();
    const Offset from = std::max({consumption.position, log->log_start(), log->first_held()});
    for (std::size_t i = log->batches().first_above(from); i < log->batches().size(); ++i) {
      const Batch& batch = log->batches()[i];
      work_ += 1 + (committed_only ? std::ssize(log->aborted_index()) / 64 : 0);
      if (batch.kind == Batch::Kind::control || batch.record_count == 0 || (committed_only && log->was_aborted(batch)))
        continue;
      consumption.first = std::max(from, batch.base_offset);
      return send_time(world_->history, batch, consumption.first);
    }
  }
  Instant since = kNever;
  auto pending = std::ranges::partition_point(pending_, [tp](const Pending& a) { return a.partition < tp; });
  for (; pending != pending_.end() && pending->partition == tp; ++pending) {
    if (pending->unwritten < since) consumption.pending = &*pending;
    since = std::min(since, pending->unwritten);
  }
  if (since != kNever) return since;
  since = backlog_on_former_leader(tp, consumption);
  consumption.on_former_leader = since != kNever;
  return since;
}

// A former leader appends records with acks=1, but its high watermark does not advance.
Instant WaitReader::backlog_on_former_leader(TopicPartition tp, const Consumption& consumption) const {
  const Host* leader = leader_of(tp);
  if (!consumption.working || leader == nullptr) return kNever;
  const BrokerId source = host_at(consumption.owner->host).consumer()->subscriptions().find(tp)->reads_from();
  const core::Partition* replica = source.known() && source != leader->node ? leading(broker_of(source), tp) : nullptr;
  if (replica == nullptr || replica->high_watermark() > consumption.position) return kNever;
  const auto& batches = replica->log().batches();
  const std::size_t index = batches.first_above(consumption.position);
  if (index == batches.size() || batches[index].kind == Batch::Kind::control) return kNever;
  return send_time(world_->history, batches[index], std::max(consumption.position, batches[index].base_offset));
}

std::int64_t WaitReader::backlog_of(const Group& group, TopicPartition tp) const {
  return lag_part(View{*world_, now_}, group.id, LagKind::unprocessed, tp).value_or(0);
}

void WaitReader::add_progress(std::vector<ReadProgress>& progress) {
  for (std::size_t group = 0; group < groups_.size(); ++group)
    for (auto& [tp, consumption] : groups_[group].partitions) {
      if (!consumption.progress) {
        consumption.progress = progress.size();
        progress.push_back({static_cast<std::int32_t>(group), tp, {}});
      }
      ProgressPoint point{
          .at = now_, .log_end = consumption.log_end.value(), .backlog = backlog_of(groups_[group], tp)};
      // A share group has made progress only when a record is acknowledged.
      const GroupProgress model{View{*world_, now_}, groups_[group].id};
      const std::int64_t open = model.kind() == GroupProgress::Kind::share ? model.incomplete(tp) : point.backlog;
      if (consumption.position.known()) point.position = std::max<std::int64_t>(0, point.log_end - open);
      if (consumption.owner != nullptr) point.owner = consumption.owner->host;
      progress[*consumption.progress].points.push_back(point);
    }
}

void WaitReader::expand_consume(const Wait& wait) {
  const Group& group = groups_[static_cast<std::size_t>(wait.group)];
  const Consumption& consumption = group.partitions.at(wait.partition);
  if (consumption.owner == nullptr) return expand_unowned(wait);
  const ConsumerDriver& owner = *consumption.owner;
  const auto& state = *host_at(owner.host).consumer()->subscriptions().find(wait.partition);
  if (is_revoking(owner, state)) {
    if (group.consumer_protocol) {  // the coordinator may have removed the member meanwhile
      const MemberId* holder = running_coordinator(group)->owner(group.id, wait.partition);
      const core::Consumer& consumer = *host_at(owner.host).consumer();
      // A static member that has left is still the holder, but has no epoch.
      const bool left = consumer.protocol() == GroupProtocol::consumer && !consumer.generation().known();
      if (holder == nullptr || *holder != consumer.member_id() || left) return expand_unowned(wait);
      const core::Consumer::Librdkafka* librdkafka = host_at(owner.host).consumer()->librdkafka();
      if (librdkafka != nullptr && librdkafka->stopped_heartbeats()) return expand_unowned(wait);
    }
    if (group.rebalancing_since != kNever && !group.consumer_protocol)
      return add(Wait{.kind = WaitKind::rebalance, .group = wait.group});
    if (owner.step == ConsumerDriver::Step::closing) return static_cast<void>(blame_process(host_at(owner.host)));
    const bool revokes =
        group.consumer_protocol || host_at(owner.host).consumer()->protocol() == GroupProtocol::consumer;
    return add(
        Wait{.kind = revokes ? WaitKind::revocation : WaitKind::rejoin, .host = owner.host, .group = wait.group});
  }
  if (is_being_replaced(group, owner, state.reads_from()))
    return add(Wait{.kind = WaitKind::rebalance, .group = wait.group});
  if (add(unreadable_record_of(*world_, owner.host))) return;
  if (const auto lookup = schema_lookup_of(*world_, owner.host)) return add(lookup->first);
  if (add(restore_of(owner.host, wait.partition))) return;
  const BrokerId source = state.reads_from();
  // No fetch could return records that are stuck in their producer.
  const bool is_unsent = consumption.pending != nullptr && now_ - consumption.pending->unwritten > 1s;
  // The state of the new leader does not matter while the consumer fetches from a broker that believes that it leads.
  const Host* leader = leader_of(wait.partition);
  if (consumption.on_former_leader ||
      (consumption.working && !is_unsent && source.known() && leader != nullptr && leader->node != source &&
       leading(broker_of(source), wait.partition) != nullptr &&
       !network_partition_between(owner.host, leader->index))) {
    const core::NetworkClient& network = host_at(owner.host).consumer()->network(core::consumer::Link::data);
    return static_cast<void>(add(stale_leader(owner.host, wait.partition, source, network.channel(source))));
  }
  if (consumption.working && consumption.pending != nullptr)
    return add(Wait{.kind = WaitKind::produce, .host = consumption.pending->host, .partition = wait.partition});
  if (!consumption.working || !add(unreadable(wait, consumption))) expand_owner(wait, consumption);
}

// The reason why the cluster could not return the first waiting record to its owner; empty if it could, or has done so.
std::optional<Wait> WaitReader::unreadable(const Wait& wait, const Consumption& consumption) const {
  const HostIndex member = consumption.owner->host;
  const core::Consumer& consumer = *host_at(member).consumer();
  if (consumer.has_fetched(wait.partition, consumption.first)) return std::nullopt;
  const BrokerId follower = consumer.subscriptions().find(wait.partition)->preferred_replica;
  const core::Partition* replica = follower.known() ? View{*world_}.replica(wait.partition, follower) : nullptr;
  if (replica == nullptr || replica->high_watermark() <= consumption.first) {
    if (auto reason = outage(member, wait.partition, false)) return reason;
    const Host& leader = *leader_of(wait.partition);
    replica = leading(leader, wait.partition);
    if (replica->high_watermark() <= consumption.first) {
      const std::optional<Wait> reason = outage(member, wait.partition, true);
      return reason ? reason : replication(leader, wait.partition);
    }
  }
  if (replica->log().is_unreadable(consumption.first))
    return Wait{.kind = WaitKind::damaged_log, .host = broker_of(replica->self()).index, .partition = wait.partition};
  if (!consumer.config().read_committed || consumption.first < replica->last_stable_offset()) return std::nullopt;
  const std::optional<Wait> holder = blocking_transaction(wait.partition, *replica);
  return holder ? holder : replication(broker_of(replica->self()), wait.partition);  // its marker is not replicated yet
}

// The record is readable, or the owner has no position yet.
void WaitReader::expand_owner(const Wait& wait, const Consumption& consumption) {
  const ConsumerDriver& owner = *consumption.owner;
  const core::Consumer& consumer = *host_at(owner.host).consumer();
  const auto& state = *consumer.subscriptions().find(wait.partition);
  if (state.paused) {
    if (owner.work.paused_until.contains(wait.partition))
      return add(Wait{.kind = WaitKind::retrying_record, .host = owner.host});
    return add(owner.work.backpressure
                   ? processing(owner)
                   : Wait{.kind = WaitKind::paused, .host = owner.host, .partition = wait.partition});
  }
  const bool fetched = consumption.first.known() && consumer.has_fetched(wait.partition, consumption.first);
  const BrokerId source = state.reads_from();
  // A member that polls often would not get the record from a wrong or unreachable broker by polling more often.
  bool misdirected = false;
  if (!fetched && consumption.working && source.known()) {
    const Host& broker = broker_of(source);
    misdirected = !runs(broker) || network_partition_between(owner.host, broker.index) ||
                  (!state.preferred_replica.known() && &broker != leader_of(wait.partition));
  }
  if (const auto busy = activity(owner); busy && (!misdirected || now_ - busy->second > 1s)) return add(busy->first);
  if (!state.has_valid_position())
    return add(Wait{.kind = WaitKind::positioning, .host = owner.host, .partition = wait.partition});
  using Stage = core::consumer::ApplicationCall::Stage;
  const bool looks_up = consumer.call().stage == Stage::coordinator || consumer.call().stage == Stage::committed;
  if (looks_up && !misdirected) return add(coordinator_of(owner.host));
  if (!source.known()) return add(Wait{.kind = WaitKind::metadata, .host = owner.host, .partition = wait.partition});
  if (!fetched && consumption.first.known()) expand_fetch(wait, consumption);
  // consume(n) holds back fetched records until it has n of them. `observed` tells this wait from that of a broker.
  const std::int32_t wanted = consumer.config().max_poll_records;
  if (fetched && consumer.librdkafka() != nullptr && wanted > 1 &&
      consumer.call().kind == core::consumer::ApplicationCall::Kind::poll)
    add(Wait{.kind = WaitKind::fetch_wait, .host = owner.host, .peer = owner.host, .observed = wanted});
}

void WaitReader::expand_fetch(const Wait& wait, const Consumption& consumption) {
  const TopicPartition tp = wait.partition;
  const HostIndex member = consumption.owner->host;
  const core::Consumer& consumer = *host_at(member).consumer();
  const ConsumerConfig& config = consumer.config();
  const auto& state = *consumer.subscriptions().find(tp);
  const BrokerId source = state.reads_from();
  Wait next = request(member, source, consumer.network(core::consumer::Link::data).channel(source));
  if (!state.preferred_replica.known() && add(stale_leader(member, tp, source, next.channel))) return;
  const Host& broker = broker_of(source);
  const core::Partition* replica =
      runs(broker) && !network_partition_between(member, broker.index) ? broker.broker()->partition(tp) : nullptr;
  if (replica == nullptr || throttle(next)) return add(next);
  if (add(fetch_backoff(consumer, member, tp, now_))) return;
  const auto limited = [&](WaitKind kind, std::int64_t limit) {
    next.kind = kind;
    next.limit = limit;
  };
  const core::Log& log = replica->log();
  const std::int64_t size = std::min(config.max_partition_fetch_bytes, config.fetch_max_bytes);
  if (replica->high_watermark() <= consumption.first) {
    limited(WaitKind::follower_high_watermark, broker.broker()->replicas().config().replica_fetch_wait_max.count());
    next.partition = tp;
  } else if (const core::ParkedFetch* parked = parked_fetch(next)) {
    const FetchRequest::Partition* asked = parked->partitions.find(tp);
    if (asked == nullptr || asked->fetch_offset > consumption.first)
      limited(WaitKind::fetch_wait, config.fetch_max_wait.count());
    else if (parked->min_bytes > 1)
      limited(WaitKind::fetch_min_bytes, parked->min_bytes);
  } else if (consumption.first >= log.first_held() &&
             !is_stalled(world_->history.group(GroupId{wait.group}), tp, now_)) {
    // A fetch returns its first batch however large it is.
    const Batch* batch = log.batch_at(consumption.first);
    if (batch != nullptr && log.readable_bytes(consumption.first, replica->high_watermark()) >
                                std::max<std::int64_t>(size, batch->size_bytes))
      limited(WaitKind::fetch_size, size);
  }
  add(next);
}

void WaitReader::expand_positioning(const Wait& wait) {
  const core::Consumer& consumer = *host_at(wait.host).consumer();
  // poll() updates positions only while the member knows its coordinator and is not joining.
  const auto group = static_cast<std::int32_t>(member_at(wait.host).group);
  const bool joins =
      consumer.protocol() == GroupProtocol::classic && consumer.join_step() != core::consumer::JoinStep::none;
  if (const Group& state = groups_[member_at(wait.host).group];
      joins && state.rebalancing_since != kNever && !state.consumer_protocol)
    return add(Wait{.kind = WaitKind::rebalance, .group = group});
  if (joins || (consumer.subscribed() && !consumer.coordinator().known())) return add(coordinator_of(wait.host));
  if (consumer.subscriptions().find(wait.partition)->state == core::consumer::FetchState::initializing) {
    if (!consumer.group().known()) return;
    const Wait coordinator = coordinator_of(wait.host);
    if (coordinator.error != ErrorCode::UNSTABLE_OFFSET_COMMIT || outage(wait.host, coordinator.partition, false))
      return add(coordinator);
    return add(Wait{.kind = WaitKind::pending_offsets, .group = group});
  }
  const BrokerId leader = consumer.believed_leader(wait.partition);
  if (!leader.known()) return add(Wait{.kind = WaitKind::metadata, .host = wait.host, .partition = wait.partition});
  const core::NetworkClient& network = consumer.network(core::consumer::Link::data);
  if (add(outage(wait.host, wait.partition, false))) return;
  if (add(stale_leader(wait.host, wait.partition, leader, network.channel(leader)))) return;
  const auto asks = [](const core::InFlight& sent) {
    return sent.is<ListOffsetsRequest>() || sent.is<OffsetForLeaderEpochRequest>();
  };
  const auto* in_flight = network.connected(leader) ? &network.connections().at(leader).in_flight : nullptr;
  if (in_flight == nullptr || std::ranges::any_of(*in_flight, asks))
    return add(request(wait.host, leader, network.channel(leader)));
  // A new leader does not report its end offset before the high watermark has reached the start of its epoch.
  const core::Partition& replica = *leading(broker_of(leader), wait.partition);
  if (replica.high_watermark() < replica.epoch_start_offset()) add(replication(broker_of(leader), wait.partition));
}

std::optional<std::pair<Wait, Instant>> WaitReader::activity(const ConsumerDriver& driver) {
  auto found = activity_of(*world_, driver);
  if (found && found->first.kind == WaitKind::processing) found->first = processing(driver);
  return found;
}

// The `slow` that applies to the record that the member is processing.
ImpairmentId WaitReader::slowdown(const ConsumerDriver& driver) const {
  const bool is_per_poll =
      driver.next_process || (world_->scenario().rules.simplified.plans_whole_polls && !driver.finish.empty());
  const Instant sampled_at = is_per_poll                ? driver.processing_began
                             : now_ < driver.kept_until ? driver.record_began
                                                        : now_;
  const ImpairmentId id = impairments_->find(driver.host, ImpairmentKind::slow_processing, sampled_at);
  return id && impairments_->at(*id).begin.at <= sampled_at ? id : std::nullopt;
}

Wait WaitReader::processing(const ConsumerDriver& driver) {
  Client& client = clients_[driver.host];
  if (!(client.process == driver.member.process) || !(client.process_poll == driver.member.process_poll)) {
    client.process = driver.member.process;
    client.process_poll = driver.member.process_poll;
    client.mean_process = mean_time(client.process);
    client.mean_process_poll = mean_time(client.process_poll);
  }
  const ImpairmentId slow = slowdown(driver);
  Duration mean = slow ? impairments_->at(*slow).value : client.mean_process;
  if (const Duration planned = planned_record_time(driver, now_); planned > Duration{}) mean = planned;
  return {.kind = WaitKind::processing,
          .host = driver.host,
          .limit = mean.count(),
          .observed = client.mean_process_poll.count()};
}

// Expands processing, listener, between_polls and committing.
void WaitReader::expand_application(const Wait& wait) {
  const ConsumerDriver& driver = member_at(wait.host);
  if (wait.kind == WaitKind::between_polls)
    return static_cast<void>(
        blame(impairments_->find(wait.host, ImpairmentKind::sleeping, ImpairmentTracker::kInForce)));
  if (wait.kind != WaitKind::processing &&
      host_at(wait.host).consumer()->call().kind == core::consumer::ApplicationCall::Kind::commit_sync)
    return add(coordinator_of(wait.host));
  if (driver.sender) {
    if (add(call_of(world_->producers[clients_[*driver.sender].driver]))) return;
    const auto sends = [](const WorkerThread& thread) { return thread.state == WorkerThread::State::sending; };
    if (std::ranges::any_of(driver.work.threads, sends)) return add_pending(*driver.sender);
  }
  // A `slow` that adds less than a quarter is not the reason for the wait.
  const ImpairmentId slow = wait.kind == WaitKind::processing ? slowdown(driver) : std::nullopt;
  const Duration usual = clients_[wait.host].mean_process;
  if (slow && impairments_->at(*slow).value - usual >= usual / 4) blame(slow);
}

}  // namespace kafkasim::sim
