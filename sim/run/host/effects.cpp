// What a process wants done, done in its order. The only way from the system into the world.
#include <algorithm>

#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/run/history/share_history.hpp"
#include "sim/run/host/access_control.hpp"
#include "sim/run/host/codec_costs.hpp"
#include "sim/run/host/life_cycle.hpp"
#include "sim/run/host/member_work.hpp"
#include "sim/run/host/outside_clients.hpp"
#include "sim/run/host/quotas.hpp"
#include "sim/run/host/records_at_risk.hpp"
#include "sim/run/host/runtime.hpp"
#include "sim/run/host/storage.hpp"
#include "sim/run/host/transport.hpp"
#include "sim/run/host/unsent_replication.hpp"
#include "sim/run/host/zookeeper_server.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/world/mirror_state.hpp"
#include "sim/run/world/observer.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

template <class What, class... Notes>
constexpr bool kIsOneOf = (std::is_same_v<What, Notes> || ...);

// The notes that a broker writes about the log or the role of one replica.
template <class What>
concept AboutReplica = kIsOneOf<What, BecameLeader, BecameFollower, LogAppended, BatchKnown, LogTruncated,
                                SegmentsDeleted, LogCompacted, HighWatermarkMoved>;

// Whether an idle cluster makes this note, too: a consumer repeats its commit, or a client closes an idle connection.
template <class What>
bool is_routine(const World& world, const What& what) {
  if constexpr (std::is_same_v<What, LogAppended> || std::is_same_v<What, HighWatermarkMoved>)
    return what.partition.topic == world.plan->names->offsets_topic;
  else if constexpr (std::is_same_v<What, ConnectionLost>)
    return what.in_flight == 0 && !what.timed_out && !what.refused;
  else
    return std::is_same_v<What, OffsetsCommitted>;
}

struct Performer {
  World& world;
  Host& host;
  Instant durable = kEarliest;  // what is told after a flush that was waited for is told when it is done

  void operator()(OpenChannel& open) {
    INVARIANT(!host.channels.contains(open.channel), "a channel is opened once");
    const Host* peer = nullptr;
    for (const Host& candidate : world.hosts)
      if (candidate.node == open.peer) peer = &candidate;
    INVARIANT(peer != nullptr, "a process connects to a node that exists");
    host.channels[open.channel] =
        world.network.connect(host.index, host.generation, open.channel, peer->index, world.scheduler, world.rng);
    Connection& opened = world.network.connection(host.channels[open.channel]);
    opened.transport = transport_of(world, host, opened);
  }

  void operator()(CloseChannel& close) {
    if (const auto found = host.channels.find(close.channel); found != host.channels.end())
      close_client_end(world, found->second, Envelope::Kind::fin);
  }

  void operator()(SendRequest& send) {
    const auto found = host.channels.find(send.channel);
    INVARIANT(found != host.channels.end(), "a request is written to an open channel");
    if (host.role == Role::producer) world.hooks().request_written(world, host, send.request);
    if (world.plan->compresses && host.role == Role::producer) [[unlikely]]
      durable = std::max(durable, compressed_at(world, host, send.request));
    const ConnectionId connection = found->second;
    Instant from = std::max(world.now(), durable);
    if (world.network.connection(connection).transport == Transport::tls && host.role != Role::broker) [[unlikely]]
      from = std::max(from, encrypt_request(world, host, send.bytes));
    world.network.transmit(connection, send.correlation, send.bytes, std::move(send.request), from, world.scheduler,
                           world.rng);
    wrote_request(world, connection, send.correlation, send.bytes, send.send_buffer);
  }

  void operator()(SendReply& reply) {
    if (world.security) [[unlikely]]
      report_denied_topics(world, reply.to.connection, &reply.response);
    if (world.quotas && !meter_response(world, host, reply.to, &reply.response)) return;
    const std::int64_t bytes = wire_size(reply.response);
    Instant written{};
    world.splits.replied(reply.to.connection, reply.to.correlation, world.now(), world.history);
    if (!finish(reply.to, written)) return;
    Instant ready = std::max(written, durable);
    const Connection& on = world.network.connection(reply.to.connection);
    if (world.outside && world.hosts[on.client].role == Role::outside) [[unlikely]]
      world.outside->on_reply(world, host, on.channel, reply.to.correlation, reply.response);
    std::int64_t record_bytes = 0;
    if (const auto* const fetched = get_if<FetchResponse>(&reply.response)) {
      count_traffic(reply.to, bytes);
      record_bytes = read_records(on, *fetched, true, ready);
    }
    if (const auto* const fetched = get_if<ShareFetchResponse>(&reply.response)) {
      count_traffic(reply.to, bytes);
      record_bytes = read_records(on, *fetched, host.page_cache.is_off(), ready);
    }
    if (on.transport != Transport::zero_copy) [[unlikely]] {
      const Instant end = ready + write_response(host, on, bytes, record_bytes);
      hold_until(reply.to, end);
      ready = departure_of(world, bytes, ready, end);
    }
    // A crash does not stop a response that waits only for its network thread, so a power loss must not either.
    const Duration in_thread = ready > written || durable > world.now() ? Duration{} : written - world.now();
    if (ready > written) {
      written = ready;
      hold_until(reply.to, ready);
    }
    if (written < world.timeline.imminent_crash) [[unlikely]]
      written = delay_replication(world, reply.to.connection, reply.response, written);
    report_response(reply.to, &reply.response, written);
    Envelope& sent = world.network.transmit(reply.to.connection, reply.to.correlation, bytes, std::move(reply.response),
                                            written, world.scheduler, world.rng);
    if (sent.leaves != kNever) sent.leaves = sent.leaves - in_thread;
    try_read(world, reply.to.connection);
  }

  void operator()(NoReply& none) {
    if (world.security && report_denied_topics(world, none.to.connection, nullptr)) [[unlikely]]
      return close_server_end(world, none.to.connection, Envelope::Kind::fin);  // R2.38
    if (world.quotas) meter_response(world, host, none.to, nullptr);
    Instant written{};
    if (!finish(none.to, written)) return;
    report_response(none.to, nullptr, written);
    try_read(world, none.to.connection);
  }

  void operator()(DropConnection& drop) { close_server_end(world, drop.of.connection, Envelope::Kind::fin); }

  void operator()(SetTimer& set) {
    std::uint16_t index = 0;
    TimerSlot& slot = host.timer(set.key, index);
    slot.deadline = set.at == kNever ? kNever : std::max(set.at, world.now());
    if (slot.deadline == kNever || slot.event_at <= slot.deadline) return;
    slot.event_at = slot.deadline;
    world.scheduler.schedule(slot.deadline, host.index, event_kind::timer,
                             std::uint32_t{host.generation} << 16 | index);
  }

  void operator()(FlushLog& flush) {
    const Instant done = synced(world, host, flush.partition, flush.end, flush.waits);
    if (flush.waits) durable = std::max(durable, done);
  }
  void operator()(ResizeThreads& threads) {
    host.io_threads.free_at.resize(static_cast<std::size_t>(threads.io), world.now());
    host.network_threads.resize(static_cast<std::size_t>(threads.network), world.now());
    const auto accepted = host.accepted;
    for (const ConnectionId id : accepted)
      if (world.network.connection(id).network_thread >= threads.network)
        close_server_end(world, id, Envelope::Kind::fin);
  }

  void operator()(Halt&) { crash(world, host); }
  void operator()(Terminate&) { begin_exit(world, host); }
  void operator()(ClientClosed&) { process_gone(world, host); }
  void operator()(SendUnblocked&) { world.hooks().send_unblocked(world, host); }
  void operator()(PollReturned& polled) { world.hooks().poll_returned(world, host, std::move(polled)); }
  void operator()(ListenerCalled& called) { world.hooks().listener_called(world, host, called); }
  void operator()(CallReturned& returned) {
    if (world.observer != nullptr) world.observer->call_returned(world, host.index, returned);
    world.hooks().call_returned(world, host, returned);
  }

  void operator()(Note& note) {
    if (host.role == Role::restorer) return;  // it is in no group, and StateStores records what it does
    note.visit([&](auto& what) { tell(what, note); });
  }

  void report_response(RequestToken to, const Response* response, Instant sent) {
    if (world.observer != nullptr && world.observer->watches_responses) [[unlikely]]
      world.observer->responded(world, to.connection, response, sent);
  }

  // The note does not say whether the batch is a transaction marker, so the history gets the batch itself.
  void report_append(const LogAppended& appended) {
    const core::Broker* broker = host.broker();
    const core::Partition* replica = broker == nullptr ? nullptr : broker->partition(appended.partition);
    if (replica == nullptr || !replica->is_leader() || appended.from < replica->log().first_held()) return;
    if (const Batch* batch = replica->log().batch_at(appended.from))
      world.history.leader_appended(appended.partition, *batch, world.now());
  }

  void report_commits(const HighWatermarkMoved& moved) {
    const core::Broker* broker = host.broker();
    const core::Partition* replica = broker == nullptr ? nullptr : broker->partition(moved.partition);
    if (replica != nullptr && replica->is_leader())
      world.history.read_commits(moved.partition, replica->log(), moved.to, world.now());
  }

  // The new leader's log can lack batches of the other replicas. After an unclean election, it can also have other
  // epochs than that of its predecessor. Call it before the history gets the note.
  [[gnu::cold]] void report_election(const BecameLeader& elected) {
    const View view{world};
    const TopicPartition tp = elected.partition;
    const core::Log* log = view.log(tp, host.node);
    const LeaderEpoch newest = world.history.partition(tp).newest_leader.first;
    if (log == nullptr || elected.epoch < newest) return;
    const PartitionRegistration* registration = view.metadata().partition(tp);
    if (elected.epoch > newest && elected.epoch > LeaderEpoch{0} && registration != nullptr) {
      IdMap<HostIndex, const core::Log*> logs;
      logs[host.index] = log;
      for (const BrokerId replica : registration->replicas)
        if (const core::Log* other = view.log(tp, replica)) logs[view.broker_host(replica)->index] = other;
      world.history.compare_logs(tp, host.index, logs);
    }
    for (const core::EpochEntry& entry : log->epochs().entries())
      world.history.leader_has_epoch(tp, entry.epoch, entry.start);
  }

  // Call it while View::log() still shows the logs of the topic.
  void report_deletion(const TopicDeleted& deleted) {
    for (const Host& broker : world.hosts)
      for (TopicPartition tp{deleted.topic, 0}; broker.role == Role::broker && tp.partition < deleted.partitions;
           ++tp.partition)
        if (const core::Log* log = View{world}.log(tp, broker.node))
          for (const Batch& batch : log->batches()) world.history.batch_deleted(tp, batch);
    world.incarnations.count_deletion(deleted.topic);
  }

  template <class What>
  void invalidate_lag(const What& what) {
    LagCache& cache = world.lag_cache;
    if constexpr (std::is_same_v<What, LogAppended>)  // only a leader's note names the batch
      cache.invalidate(what.partition, LagCache::kLogEnd, what.payload.client >= 0 ? what.to - what.from : 0);
    else if constexpr (std::is_same_v<What, HighWatermarkMoved>)
      cache.invalidate(what.partition, LagCache::kReadable);
    else if constexpr (AboutReplica<What> || kIsOneOf<What, ReplicaDeleted, DamageFound>)
      cache.invalidate(what.partition, LagCache::kAll);
    else if constexpr (kIsOneOf<What, TopicDeleted, LogDirFailed>)
      cache.invalidate_all();
    else if constexpr (kIsOneOf<What, PositionSet, PartitionsAssigned, PartitionsRevoked>)
      cache.has_run(host.index, true);
    else if constexpr (std::is_same_v<What, OffsetsCommitted>)
      cache.has_committed(host.index);
    else if constexpr (std::is_same_v<What, ShareRecordsChanged>)
      cache.add(static_cast<std::size_t>(what.key.group.value()), what.key.partition);
    else if constexpr (std::is_same_v<What, ShareStateLoaded>)
      cache.add(static_cast<std::size_t>(what.state.key.group.value()), what.state.key.partition, true);
    else if constexpr (std::is_same_v<What, ShareStateStored>)
      cache.add(static_cast<std::size_t>(what.change.key.group.value()), what.change.key.partition);
    if constexpr (std::is_same_v<What, PositionSet>) cache.invalidate(what.partition, LagCache::kMembers);
    if constexpr (kIsOneOf<What, SegmentsDeleted, LogCompacted, LogTruncated, TopicDeleted>)
      cache.records_removed = true;
    if constexpr (std::is_same_v<What, BrokerStateChanged>) cache.invalidate_all();  // see History::lower_positions()
  }

  // A leader that has not heard of the deletion of its topic still accepts records.
  void report_obsolete_append(const LogAppended& appended) {
    const core::Partition* replica = host.broker()->partition(appended.partition);
    if (replica == nullptr || !replica->is_leader()) return;
    if (const Batch* batch = replica->log().batch_at(appended.from))
      world.history.batch_deleted(appended.partition, *batch);
  }

  // A former coordinator that no member uses changes only its own copy of the group.
  [[gnu::cold]] bool is_unseen_by_members(GroupId group) const {
    if (group.value() >= std::ssize(world.scenario().consumers)) return false;
    const View view{world};
    const PartitionRegistration* offsets = view.served_partition(view.offsets_partition(group));
    if (offsets == nullptr || offsets->leader == host.node) return false;
    for (const ConsumerDriver& member : view.members(group))
      if (const core::Consumer* consumer = view.host(member.host).consumer())
        if (consumer->coordinator() == host.node) return false;
    const std::vector<Rebalance>& rebalances = world.history.group(group).rebalances;
    return rebalances.empty() || rebalances.back().end != kNever;  // it can still end a rebalance that it has begun
  }

  // See wait_for_role_change(). The followers of time 0 have never led.
  void lock_replica() {
    if (world.now() == kStart || world.now() <= host.demoting_until || world.scenario().rules.simplified.fixed_times)
      return;
    host.demoting_until =
        world.now() + draw_skewed(world.rng.choices(host.rng_stream), Choice::metadata_delay, 5ms, 150ms);
  }

  // `what` is what `note` holds.
  template <class What>
  void tell(What& what, const Note& note) {
    if (!is_routine(world, what)) world.active_at = world.now();
    if constexpr (kIsOneOf<What, GroupStateChanged, Decided>) {  // the history follows only the current id of a group
      if (what.group != View{world}.current_id(first_id(what.group))) return;
      what.group = first_id(what.group);
    }
    // The history takes the records of a batch over, whoever else hears of them does so before.
    constexpr bool closed = std::is_same_v<What, BatchClosed>;
    if constexpr (closed)
      if (what.uncompressed_bytes != 0) charge_compression(world, host, what);
    if constexpr (std::is_same_v<What, BecameFollower>) lock_replica();
    if constexpr (std::is_same_v<What, ReplicaDeleted>)
      if (!what.topic_deleted && !world.scenario().rules.simplified.equal_replica_times) lock_replica();
    if constexpr (std::is_same_v<What, LogTruncated>)
      host.disk.truncated(what.partition, point_at(host, what.partition, what.to));
    if constexpr (std::is_same_v<What, LogAppended>)
      if (host.page_cache.is_off()) [[unlikely]]
        host.disk.flushed(what.partition, point_at(host, what.partition, what.to));
    if constexpr (std::is_same_v<What, DamageFound>) {
      host.disk.truncated(what.partition, point_at(host, what.partition, what.to));
      if (what.to < what.from) world.invariants.data_lost(what.partition, host.index);
    }
    if constexpr (std::is_same_v<What, ReplicaDeleted>) {
      host.disk.deleted(what.partition);
      host.page_cache.deleted(what.partition);
    }
    if constexpr (std::is_same_v<What, BrokerFencing>)  // in ZooKeeper mode, the controller is a broker
      if (const std::int64_t end = View{world}.metadata().end;
          what.fenced && !world.zookeeper && end > world.applied_metadata.end)
        world.applied_metadata.missed_fencings.emplace_back(what.broker, end);
    invalidate_lag(what);
    if constexpr (std::is_same_v<What, TopicDeleted>) report_deletion(what);
    if constexpr (std::is_same_v<What, ControllerChanged>)
      world.controllers.activated({what.controller, host.index, what.epoch, world.now()});
    if constexpr (std::is_same_v<What, QuorumRoleChanged>)
      if (what.role != QuorumRole::leader) world.controllers.deactivated(host.index, world.now());
    if constexpr (std::is_same_v<What, OffsetsCommitted>)
      if (world.mirror)
        for (const auto& [tp, offset] : what.offsets)
          world.mirror->commits[{View{world}.consumer_driver(host.index)->group, tp}] = offset.value();
    if constexpr (AboutReplica<What>)
      if (!world.incarnations.empty() && View{world}.is_obsolete(what.partition, host)) {
        if constexpr (std::is_same_v<What, LogAppended>) report_obsolete_append(what);
        return;
      }
    if constexpr (std::is_same_v<What, SegmentsDeleted>)  // no event shows what retention has taken
      world.scheduler.fingerprint().absorb(host.index,
                                           static_cast<std::uint64_t>(what.partition.topic.value()) << 32 |
                                               static_cast<std::uint32_t>(what.partition.partition),
                                           static_cast<std::uint64_t>(what.log_start.value()),
                                           std::uint64_t{what.leader});
    if constexpr (std::is_same_v<What, BecameLeader>) report_election(what);
    if constexpr (std::is_same_v<What, PartitionsAssigned> || std::is_same_v<What, PartitionsRevoked>)
      report_last_work(world, host.index, what.partitions);
    if constexpr (std::is_same_v<What, PartitionsRevoked>)
      if (!what.lost) report_unreachable(world, host.index);
    if constexpr (std::is_same_v<What, GroupStateChanged>) {
      if (!is_unseen_by_members(what.group)) world.history.note(host.index, what, world.now());
    } else if constexpr (!closed) {
      world.history.note(host.index, what, world.now());
    }
    if constexpr (std::is_same_v<What, BecameLeader>)
      if (const core::Log* log = View{world}.log(what.partition, host.node); log && log->log_start() > Offset{0})
        world.history.leader_starts_at(what.partition, log->log_start());
    if constexpr (std::is_same_v<What, LogAppended>)
      if (world.history.has_transactions()) report_append(what);
    if constexpr (std::is_same_v<What, HighWatermarkMoved>)
      if (what.partition.topic == world.plan->names->offsets_topic) report_commits(what);
    if constexpr (requires(ShareHistory shares) { shares.on(NoteSource{}, what, world.history); }) {
      world.shares->on({host.index, world.now(), world.scheduler.executing()}, what, world.history);
      world.touched |= domain::groups;
    }
    if constexpr (std::is_same_v<What, GroupStateChanged> || std::is_same_v<What, TransactionStateChanged>)
      if (world.outside_history) world.outside_history->on(what, world.now(), world.scheduler.executing());
    if constexpr (std::is_same_v<What, ZooKeeperEvent>) follow_zookeeper_event(world, host, what);
    if constexpr (requires { follow_records_at_risk(world, host, what); }) follow_records_at_risk(world, host, what);
    world.invariants.note(world, host.index, what);
    if (host.role != Role::outside) world.splits.note(host.index, what, world.now(), world.history);
    if (world.observer != nullptr) world.observer->noted(world, host.index, note);
    // What became of records: the application above hears of it.
    constexpr bool settles = closed || std::is_same_v<What, BatchAcked> || std::is_same_v<What, BatchFailed> ||
                             std::is_same_v<What, RecordsRejected>;
    if constexpr (settles)
      if (host.role == Role::producer) world.hooks().producer_note(world, host, note);
    if constexpr (std::is_same_v<What, LogCompacted>)  // nor what compaction has
      world.scheduler.fingerprint().absorb(host.index,
                                           static_cast<std::uint64_t>(what.partition.topic.value()) << 32 |
                                               static_cast<std::uint32_t>(what.partition.partition),
                                           static_cast<std::uint64_t>(what.upto.value()),
                                           static_cast<std::uint64_t>(what.records.size()));
    if constexpr (closed) world.history.note(host.index, what, world.now());
  }

  // Returns the bytes of the batches in a fetch response, and moves `ready` to the time at which they are in memory.
  template <class Fetched>
  std::int64_t read_records(const Connection& on, const Fetched& response, bool may_be_cold, Instant& ready) {
    std::int64_t bytes = 0;
    for (const auto& part : response.partitions) {
      for (const Batch& batch : part.records) bytes += batch.size_bytes;
      if (may_be_cold && !host.page_cache.holds_all() && !part.records.empty())
        ready = bytes_read(world, host, part.partition, part.records, ready);
    }
    if (bytes == 0) return 0;
    host.load.read_bytes += bytes;
    if (on.transport == Transport::zero_copy) host.load.sendfile_bytes += bytes;
    if (world.hosts[on.client].role != Role::broker) host.load.fetched.add(bytes, world.now());
    return bytes;
  }

  // What leaves a rack for a reader is what clouds charge for. Who has no rack sits beside broker 1.
  void count_traffic(RequestToken token, std::int64_t bytes) {
    const Host& reader = world.hosts[world.network.connection(token.connection).client];
    if (reader.role != Role::consumer) return;
    const std::string& rack = reader.rack.empty() ? world.hosts.front().rack : reader.rack;
    if (rack == host.rack) return;
    world.fetches_cross_racks = true;
    world.history.fetched_between_racks(reader.index, bytes);
  }

  // The answer is not ready yet: its network thread waits for the disk.
  void hold_until(RequestToken token, Instant ready) {
    Connection& on = world.network.connection(token.connection);
    host.network_threads[on.network_thread] = std::max(host.network_threads[on.network_thread], ready);
    on.readable_from = std::max(on.readable_from, ready);
  }

  // The request is answered: the connection's next one may be read once the network thread has written the reply.
  bool finish(RequestToken token, Instant& written) {
    Connection& on = world.network.connection(token.connection);
    if (!on.server_open || on.server_generation != host.generation) return false;
    INVARIANT(on.muted, "a reply ends the request that is being worked on");
    Instant& thread = host.network_threads[on.network_thread];
    const Duration writing = world.plan->costs.network_thread.draw_duration(0);
    thread = std::max(world.now(), thread) + writing;
    host.load.add_network(on.network_thread, writing);
    written = thread;
    on.muted = false;
    on.readable_from = std::max(on.readable_from, thread);  // a quota may mute it for longer
    return true;
  }
};

}  // namespace

void perform(World& world, Host& host, Outbox& outbox) {
  const std::uint16_t generation = host.generation;
  Performer performer{.world = world, .host = host};
  for (Effect& effect : outbox.effects()) {
    effect.visit(performer);
    if (host.generation != generation) break;  // the process ended itself: nothing more is done for it
  }
  outbox.clear();
}

}  // namespace kafkasim::sim
