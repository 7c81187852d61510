#include "sim/record/chronicle.hpp"

#include <algorithm>
#include <utility>

#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/fault/timeline_runner.hpp"
#include "sim/host/settings.hpp"
#include "sim/host/storage.hpp"
#include "sim/kernel/event_kind.hpp"
#include "sim/view.hpp"
#include "sim/world.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kAnswerHolds = 35s;  // a retry is tried at least that often

ProcessTurn::State state_of(const Host& host) {
  if (host.state == ProcessState::down || host.state == ProcessState::starting) return ProcessTurn::State::down;
  if (host.frozen) return ProcessTurn::State::frozen;
  return host.state == ProcessState::stopping || host.stop_begun ? ProcessTurn::State::stopping
                                                                 : ProcessTurn::State::running;
}

bool strikes(const Event& event) { return event.kind == event_kind::entry && event.target == entry_step::strike; }

// The client that an event reaches: what its application does next is seen after it.
std::optional<HostIndex> client_of(const World& world, const Event& event) {
  HostIndex host = event.target;
  if (event.kind == event_kind::packet) {
    const Envelope& envelope = world.network.envelopes().at(event.payload);
    if (envelope.to_server) return std::nullopt;
    host = world.network.connection(envelope.connection).client;
  } else if (event.kind != event_kind::application && event.kind != event_kind::timer) {
    return std::nullopt;
  }
  const Role role = world.hosts[host].role;
  if (role != Role::producer && role != Role::consumer) return std::nullopt;
  return host;
}

}  // namespace

Chronicle::Chronicle(const World& world) : clients_(world.hosts.size()) {
  entries_.assign(world.scenario().timeline.size(), {kNever, kNever});
  for (const Host& host : world.hosts) processes_.push_back({state_of(host), std::nullopt});
  starting_.resize(processes_.size());
  for (std::size_t i = 0; i < world.producers.size(); ++i) {
    clients_[world.producers[i].host].driver = i;
    const ProducerSpec& spec = world.scenario().producers[world.producers[i].spec];
    copies_ = copies_ || !spec.config.enable_idempotence;
    if (!spec.transactional_id.empty()) transactional_.insert(View{world}.transactional_id(spec.transactional_id));
  }
  for (std::size_t i = 0; i < world.scenario().timeline.size(); ++i)
    if (const Verb verb = world.scenario().timeline[i].verb; verb == Verb::pause || verb == Verb::resume)
      pausing_.insert(i);
  pauses_ = !pausing_.empty();
  for (std::size_t i = 0; i < world.consumers.size(); ++i) {
    const ConsumerDriver& driver = world.consumers[i];
    const std::string& group = world.scenario().consumers[driver.group].name;
    clients_[driver.host].driver = i;
    clients_[driver.host].group = group;
    clients_[driver.host].history = world.history.group(group);
    groups_[group];
  }
}

bool Chronicle::watches(std::size_t note_kind) const {
  constexpr std::size_t kKinds[] = {
      kNoteKind<ConnectionLost>,    kNoteKind<BrokerFencing>,    kNoteKind<BrokerRegistered>,
      kNoteKind<BatchFailed>,       kNoteKind<PartitionChanged>, kNoteKind<LogTruncated>,
      kNoteKind<BatchError>,        kNoteKind<LogDirFailed>,     kNoteKind<LeaderLearned>,
      kNoteKind<GroupStateChanged>, kNoteKind<PositionSet>,      kNoteKind<SegmentsDeleted>,
      kNoteKind<RecordsRejected>,   kNoteKind<ClientError>,      kNoteKind<LogCompacted>,
      kNoteKind<BatchKnown>};
  const bool transactions = !transactional_.empty();
  return std::find(std::begin(kKinds), std::end(kKinds), note_kind) != std::end(kKinds) ||
         ((copies_ || transactions) && note_kind == kNoteKind<LogAppended>) ||
         (transactions &&
          (note_kind == kNoteKind<TransactionStateChanged> || note_kind == kNoteKind<ProducerIdentity>)) ||
         (pauses_ && (note_kind == kNoteKind<PartitionsRevoked> || note_kind == kNoteKind<PartitionsAssigned>));
}

void Chronicle::executing(const World& world, std::uint64_t number, const Event& event) {
  look(world);
  at_ = event.at;
  number_ = number;
  if (at_ >= next_standstill_) look_at_standstills(world);
  doer_.reset();
  if (event.kind == event_kind::entry) doer_ = entry_of(world, event);
  // An entry comes before what it does; whether it strikes is seen afterwards.
  if (strikes(event) && entries_[*doer_].first == kNever && world.scenario().timeline[*doer_].verb != Verb::wait) {
    placed_ = all_.size();
    add(0, EntryTurn{*doer_});
    if (world.scenario().timeline[*doer_].verb == Verb::power_loss)
      for (const Host& host : world.hosts)
        if (host.role == Role::broker) held_[host.index] = records_held(world, host);
  }
  client_ = client_of(world, event);
  if (under_way_ > 0 && event.kind == event_kind::served) heard_join(world, event);
}

// What the event before has changed.
void Chronicle::look(const World& world) {
  if (traffic_ && world.phase != Phase::traffic) look_at_the_end(world);
  if (traffic_ && at_ >= next_pace_) look_at_paces(world);
  if ((world.touched & domain::timeline) != 0 || placed_) look_at_entries(world);
  if ((world.touched & domain::hosts) != 0 || doer_) look_at_processes(world);
  if (client_) look_at_client(world, *client_);
  placed_.reset();
}

// What is put right now was down or stood still as far as the chronicle knows.
void Chronicle::look_at_the_end(const World& world) {
  traffic_ = false;
  if (world.phase != Phase::settling) return;
  TrafficEnded turn;
  for (const Host& host : world.hosts) {
    const bool server = host.role == Role::broker || host.role == Role::controller;
    const ProcessTurn::State before = processes_[host.index].state;
    if (starting_[host.index]) continue;
    if (before == ProcessTurn::State::frozen || (server && before != ProcessTurn::State::running))
      turn.started.push_back(host.index);
  }
  if (!turn.started.empty()) add(0, std::move(turn));
}

// A long run has them further apart.
void Chronicle::look_at_paces(const World& world) {
  constexpr std::size_t kMost = 240;
  Pace pace{.at = at_};
  const auto hosts = static_cast<HostIndex>(clients_.size());
  for (HostIndex host = 0; host < hosts; ++host) {
    const Client& client = clients_[host];
    const bool reads = client.history != nullptr && client.history->owned.contains(host);
    if (reads && world.hosts[host].up() && !world.hosts[host].frozen)
      pace.members.push_back(pace_of(world, client, host));
  }
  for (const auto& [host, producer] : world.splits.producers()) {
    Pace::Producer one{.who = host, .records = producer.parts.front().count()};
    for (std::size_t i = 0; i < kLatencyParts; ++i)
      one.waited[i] = producer.parts[i].mean() / 1us * producer.parts[i].count();
    pace.producers.push_back(one);
  }
  paces_.push_back(std::move(pace));
  if (paces_.size() == kMost) {
    for (std::size_t i = 0; i < kMost / 2; ++i) paces_[i] = std::move(paces_[2 * i + 1]);
    paces_.resize(kMost / 2);
    between_paces_ *= 2;
  }
  next_pace_ = at_ + between_paces_;
}

Pace::Member Chronicle::pace_of(const World& world, const Client& client, HostIndex host) const {
  const View view{world};
  Pace::Member member{.who = host, .owned = client.history->owned.at(host)};
  std::sort(member.owned.begin(), member.owned.end());
  member.commits = world.consumers[*client.driver].step == ConsumerDriver::Step::committing;
  std::int64_t hidden = 0, most = 0;  // above the high watermark
  TopicPartition of_most;
  for (const TopicPartition tp : member.owned) {
    const auto standing = client.history->standing.find(tp);
    if (standing == client.history->standing.end() || !standing->second.known) continue;
    const std::int64_t end = world.history.partition(tp).log_end;
    member.there += end;
    member.read += standing->second.next;
    const core::Partition* leader = view.leader_replica(tp);
    const std::int64_t above = leader == nullptr ? 0 : end - leader->high_watermark().value();
    hidden += above;
    if (above > most) of_most = tp;
    most = std::max(most, above);
  }
  if (most > 0 && hidden * 2 > member.backlog()) member.awaited = awaited_for(view, of_most);
  return member;
}

void Chronicle::look_at_entries(const World& world) {
  for (std::size_t i = 0; i < entries_.size(); ++i) {
    const EntryState& state = world.timeline.entries[i];
    const Verb verb = world.scenario().timeline[i].verb;
    auto& [struck, ended] = entries_[i];
    if (state.struck != struck) {
      struck = state.struck;
      // What only looks is no event: it stands where it was due.
      if (!placed_ || doer_ != i)
        all_.push_back({only_looks(verb) ? struck : at_, number_, 0, EntryTurn{.entry = i, .reacts = true}});
      std::get<EntryTurn>(all_[placed_ && doer_ == i ? *placed_ : all_.size() - 1].what).cuts = state.cuts;
    } else if (placed_ && doer_ == i) {
      std::get<EntryTurn>(all_[*placed_].what).entry = EntryTurn::kNothing;
    }
    if (state.ended != ended) {
      ended = state.ended;
      add(0, EntryTurn{i, true});
    }
    if (state.status != EntryStatus::done) continue;
    if (verb == Verb::poll && !polled_.contains(i)) polled_[i] = answer_to_poll(world, i);
    if (pausing_.erase(i) > 0) pauses(world, i);
  }
}

void Chronicle::look_at_processes(const World& world) {
  for (const Host& host : world.hosts) {
    starting_[host.index] = host.state == ProcessState::starting;
    ProcessTurn& known = processes_[host.index];
    const ProcessTurn::State now = state_of(host);
    if (now == known.state) continue;
    if (host.role == Role::producer && world.producers[*clients_[host.index].driver].member)
      continue;  // its consumer's
    // Who was told to stop ends by the same hand.
    if (doer_ || known.state != ProcessTurn::State::stopping) known.entry = doer_;
    const bool begins = known.state == ProcessTurn::State::down && now == ProcessTurn::State::running;
    known.scan = begins && host.role == Role::broker ? scan_of(world, host) : Duration{};
    known.state = now;
    const bool dark = known.entry && world.scenario().timeline[*known.entry].verb == Verb::power_loss;
    known.lost = dark && now == ProcessTurn::State::down && host.role == Role::broker
                     ? std::max<std::int64_t>(0, held_[host.index] - records_held(world, host))
                     : 0;
    add(host.index, known);
  }
}

// Its logs lie there as it found them: they are opened after the scan.
Duration Chronicle::scan_of(const World& world, const Host& broker) {
  const core::LogDir& disk = broker.broker()->disk();
  if (!disk.unclean) return {};
  return time_of(disk.bytes_to_recover(broker_settings(world, broker).num_recovery_threads_per_data_dir),
                 world.scenario().cluster.host.recovery_bytes);
}

// In its logs of the scenario's topics.
std::int64_t Chronicle::records_held(const World& world, const Host& broker) const {
  const View view{world};
  std::int64_t records = 0;
  for (const TopicId topic : view.topics_of_interest())
    for (const TopicPartition tp : view.partitions(topic))
      if (const core::Log* log = view.log(tp, broker.node)) records += log->log_end().value();
  return records;
}

void Chronicle::noted(const World& world, HostIndex who, const Note& note) {
  if (const auto* appended = std::get_if<LogAppended>(&note)) {
    copied(world, *appended);
    if (!transactional_.empty()) follow_transactions(world, who, appended->partition);
  } else if (const auto* lost = std::get_if<ConnectionLost>(&note)) {
    add(who, BreakTurn{*lost});
  } else if (const auto* fencing = std::get_if<BrokerFencing>(&note)) {
    if (number_ > 0) add(who, *fencing);
  } else if (const auto* registered = std::get_if<BrokerRegistered>(&note)) {
    if (registered->error != ErrorCode::NONE) add(who, *registered);
  } else if (const auto* change = std::get_if<PartitionChanged>(&note)) {
    add(who, *change);
  } else if (const auto* known = std::get_if<BatchKnown>(&note)) {
    recognized(world, who, *known);
  } else if (const auto* cut = std::get_if<LogTruncated>(&note)) {
    if (cut->to < cut->from) add(who, *cut);
  } else if (const auto* learned = std::get_if<LeaderLearned>(&note)) {
    if (world.hosts[who].role == Role::producer) add(who, *learned);
  } else if (const auto* failure = std::get_if<LogDirFailed>(&note)) {
    const auto& entries = world.timeline.entries;
    bool struck = false;
    for (std::size_t i = 0; i < entries.size(); ++i) {
      const Verb verb = world.scenario().timeline[i].verb;
      const auto& hosts = entries[i].hosts;
      struck = struck || ((verb == Verb::fill_disk || verb == Verb::fail_disk) && entries[i].active &&
                          std::find(hosts.begin(), hosts.end(), who) != hosts.end());
    }
    add(who, DirTurn{failure->dir, !struck});
  } else if (const auto* error = std::get_if<BatchError>(&note)) {
    answers_[{who, error->partition}] = {error->error, at_};
    if (error->error == ErrorCode::REQUEST_TIMED_OUT) timed_out(world, who, *error);
    if (error->retried && error->error != ErrorCode::MESSAGE_TOO_LARGE) came_back(who, error->error);
    if (error->retried &&
        (error->error == ErrorCode::NOT_ENOUGH_REPLICAS || error->error == ErrorCode::NOT_ENOUGH_REPLICAS_AFTER_APPEND))
      failed(who, {.what = FailureTurn::What::refusals,
                   .answer = ErrorCode::NOT_ENOUGH_REPLICAS,
                   .partition = error->partition,
                   .count = 1,
                   .last = at_});
  } else if (const auto* refused = std::get_if<ClientError>(&note)) {
    if (refused->api == "OffsetCommit" && clients_[who].history != nullptr)
      failed(who, {.what = FailureTurn::What::commits,
                   .answer = refused->error,
                   .count = 1,
                   .last = at_,
                   .awaited = awaited_for(View{world}, offsets_partition(View{world}, clients_[who].group))});
  } else if (const auto* batch = std::get_if<BatchFailed>(&note)) {
    FailureTurn turn{
        .exception = std::string{exception_name(batch->error)}, .partition = batch->partition, .last = at_};
    const auto answer = answers_.find({who, batch->partition});
    if (answer != answers_.end() && at_ - answer->second.second < kAnswerHolds) turn.answer = answer->second.first;
    const Payload* payload = world.history.payload(batch->payload);
    turn.count = payload == nullptr ? 1 : payload->records;
    turn.bytes = payload == nullptr ? 0 : payload->size_bytes;
    turn.alone = turn.count == 1;
    FailureTurn valid = turn;  // records that fail only because their batch holds an invalid one
    valid.exception = exception_name(ErrorCode::KAFKA_EXCEPTION);
    if (batch->invalid) {
      turn.count = 0;
      for (const OffsetRun& run : *batch->invalid) turn.count += run.count;
    }
    valid.count -= turn.count;
    failed(who, std::move(turn));
    if (valid.count > 0) failed(who, std::move(valid));
  } else if (const auto* rejected = std::get_if<RecordsRejected>(&note)) {
    failed(who, {.what = FailureTurn::What::sends,
                 .exception = std::string{exception_name(rejected->error)},
                 .partition = rejected->partition,
                 .count = rejected->run.count,
                 .last = at_,
                 .bytes = rejected->run.record_bytes});
  } else if (const auto* group = std::get_if<GroupStateChanged>(&note)) {
    on(world, *group);
  } else if (const auto* position = std::get_if<PositionSet>(&note)) {
    on(world, who, *position);
  } else if (const auto* deleted = std::get_if<SegmentsDeleted>(&note)) {
    on(world, who, *deleted);
  } else if (const auto* compacted = std::get_if<LogCompacted>(&note)) {
    on(who, *compacted);
  } else if (const auto* transaction = std::get_if<TransactionStateChanged>(&note)) {
    on(world, *transaction);
  } else if (const auto* identity = std::get_if<ProducerIdentity>(&note)) {
    on(world, who, *identity);
  } else if (const auto* revoked = std::get_if<PartitionsRevoked>(&note)) {
    on(who, *revoked);
  } else if (const auto* assigned = std::get_if<PartitionsAssigned>(&note)) {
    on(who, *assigned);
  }
}

Chronicle::~Chronicle() = default;

}  // namespace kafkasim::sim
