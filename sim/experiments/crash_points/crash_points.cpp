#include "sim/experiments/crash_points/crash_points.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "core/coordinator/pending_write.hpp"
#include "core/group/coordinator.hpp"
#include "sim/record/trace/trace_log.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/observer.hpp"
#include "sim/run/world/producer_driver.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kAfterwards{1};  // from an event to the crash that follows it

/// Observes the events during the round, and tracks which of them belong to it and which phase it is in.
class RoundObserver : public EventObserver {
 public:
  RoundObserver(const View& view, const WorkRound& round)
      : round_{round}, pipeline_{view.consumer_driver(round.member)->member.pipeline} {
    const ConsumerDriver& driver = *view.consumer_driver(round.member);
    if (const ProducerDriver* sender = view.producer_driver(round.sender))
      id_ = view.transactional_id(view.scenario().producers[sender->spec].transactional_id);
    name_ = view.scenario().consumers[driver.group].name;
    group_ = view.group(name_);
    commits_ = driver.member.commit != CommitMode::none && !driver.member.share &&
               (driver.member.commit != CommitMode::automatic || driver.member.config.enable_auto_commit);
  }

  bool watches(std::size_t kind) const override {
    return kind == kNoteKind<BatchSent> || kind == kNoteKind<LogAppended> || kind == kNoteKind<BatchAcked> ||
           kind == kNoteKind<TransactionStateChanged>;
  }

  // An event belongs to the round if the round's first event caused it, directly or indirectly. The events of a
  // transactional application belong to it too, because a timer can end the transaction.
  void executing(const World& world, std::uint64_t number, const Event& event) override {
    const bool of_application = pipeline_.transactional() && event.kind == event_kind::application &&
                                number <= round_.over &&
                                (event.target == round_.member || event.target == round_.sender);
    const bool follows = number == round_.begins || of_application ||
                         (event.cause >= round_.begins && caused_[event.cause - round_.begins]);
    caused_.resize(number - round_.begins, false);
    caused_.push_back(follows);
    const Host* host = follows ? View{world}.find(actor_text(world, event)) : nullptr;
    where_ = host == nullptr ? std::nullopt : std::optional{host->index == round_.sender ? round_.member : host->index};
  }

  void noted(const World& world, HostIndex host_index, const Note& note) override {
    if (const auto* sent = get_if<BatchSent>(&note)) {
      if (host_index == round_.sender && sent->attempt == 0) sent_ += outputs_in(View{world}, sent->payload);
    } else if (const auto* appended = get_if<LogAppended>(&note)) {
      if (outputs_in(View{world}, appended->payload) > 0) outputs_.insert(appended->partition);
    } else if (const auto* acked = get_if<BatchAcked>(&note)) {
      if (host_index == round_.sender) acked_ += outputs_in(View{world}, acked->payload);
    } else if (const auto* changed = get_if<TransactionStateChanged>(&note)) {
      if (changed->transactional_id != id_ || !id_.known()) return;
      decided_ = decided_ || changed->state == TransactionState::prepare_commit;
      complete_ = complete_ || (decided_ && changed->state == TransactionState::complete_commit);
    }
  }

  /// The host of the last event, if that event belongs to the round.
  std::optional<HostIndex> where() const { return where_; }
  const std::set<TopicPartition>& outputs() const { return outputs_; }
  bool transactional() const { return pipeline_.transactional(); }
  GroupId group() const { return group_; }
  TransactionalId transactional_id() const { return id_; }

  /// The phase after the last event. The caller must call this function after every event.
  WorkPhase phase(const View& view) {
    const ConsumerDriver& member = *view.consumer_driver(round_.member);
    const bool is_in_call = member.step == ConsumerDriver::Step::committing && !member.planned_commit;
    const bool was_planned = std::exchange(is_planned_, member.planned_commit.has_value());
    offsets_sent_ = offsets_sent_ || (is_in_call && !member.work.in_heartbeat) || (was_planned && !is_planned_);
    if (!pipeline_.on()) {
      sent_ = acked_ = processed_records(view);
      offsets_sent_ = offsets_sent_ || committed(view);
    }
    const bool all_sent = sent_ >= round_.records();
    if (pipeline_.transactional()) {
      if (complete_) return WorkPhase::complete;
      if (decided_) return WorkPhase::decided;
      if (sent_ == 0) return WorkPhase::in_hand;
      return all_sent ? WorkPhase::all_in_transaction : WorkPhase::part_in_transaction;
    }
    if (offsets_sent_)
      return all_sent ? WorkPhase::both_sent : sent_ == 0 ? WorkPhase::only_offsets : WorkPhase::offsets_and_part;
    return all_sent ? WorkPhase::all_sent : sent_ == 0 ? WorkPhase::in_hand : WorkPhase::part_sent;
  }

  bool over(const Simulation& simulation) const {
    return simulation.events() >= round_.over && acked_ >= round_.records() &&
           (!commits_ || committed(simulation.view())) && (complete_ || !pipeline_.transactional());
  }

 private:
  // The number of the round's output records in a batch.
  std::int64_t outputs_in(const View& view, PayloadId id) const {
    const std::optional<HostIndex> producer = view.history().producer_of(id);
    const Payload* payload = producer == round_.sender ? view.history().payload(id) : nullptr;
    if (payload == nullptr) return 0;
    const auto& origins = view.producer_driver(round_.sender)->sent_on;
    std::int64_t records = 0;
    for (const RecordRun& run : payload->runs)
      for (std::int64_t number = run.first; number < run.first + run.count; ++number) {
        if (!origins.contains(number)) continue;  // a changelog record
        const RecordOrigin& input = origins.at(number);
        const auto range = round_.inputs.find(input.partition);
        const std::int64_t offset = input.offset.value();
        if (range != round_.inputs.end() && offset >= range->second.first && offset < range->second.second) ++records;
      }
    return records;
  }

  // The number of the round's records that any member has processed.
  std::int64_t processed_records(const View& view) const {
    const auto& partitions = view.history().group(name_)->partitions;
    std::int64_t records = 0;
    for (const auto& [tp, range] : round_.inputs)
      if (const auto known = partitions.find(tp); known != partitions.end())
        records += known->second.worked.count(range.first, range.second);
    return records;
  }

  bool committed(const View& view) const {
    const core::GroupCoordinator* coordinator = view.coordinator(group_);
    if (coordinator == nullptr) return false;
    const auto& offsets = coordinator->committed(view.current_id(group_));
    return std::ranges::all_of(round_.inputs, [&](const auto& input) {
      const auto known = offsets.find(input.first);
      return known != offsets.end() && known->second.offset.known() &&
             known->second.offset.value() >= input.second.second;
    });
  }

  const WorkRound& round_;
  PipelineSpec pipeline_;
  std::string name_;  // of the group
  GroupId group_;
  bool commits_ = true;
  TransactionalId id_;
  std::vector<bool> caused_;  // whether the round caused an event, indexed from the round's first event
  std::optional<HostIndex> where_;
  std::set<TopicPartition> outputs_;
  std::int64_t sent_ = 0, acked_ = 0;
  bool is_planned_ = false;  // the member is about to commit
  bool offsets_sent_ = false, decided_ = false, complete_ = false;
};

// Collects the machines that take part in the round, with their roles.
class ParticipantCollector {
 public:
  ParticipantCollector(const View& view, const WorkRound& round, const RoundObserver& observer) : view_{view} {
    // A pipeline has the name of its producer. A member that writes dead letters keeps its own.
    const bool pipeline = view.consumer_driver(round.member)->member.pipeline.on();
    participants_.push_back({round.member, view.host(pipeline ? round.sender : round.member).name, {}});
    for (const auto& [tp, range] : round.inputs)
      add(tp, {"explore.role.leader", {{"partition", view.names().name(tp)}}});
    for (const TopicPartition tp : observer.outputs())
      add(tp, {"explore.role.leader", {{"partition", view.names().name(tp)}}});
    const GroupId group = observer.group();
    if (const TopicId topic = view.names().offsets_topic; exists(topic))
      add(coordinator_partition(topic, view.names().group(group)),
          {"explore.role.group-coordinator", {{"group", view.names().group(group)}}});
    const TransactionalId id = observer.transactional_id();
    if (const TopicId topic = view.names().transactions_topic; exists(topic) && id.known())
      add(coordinator_partition(topic, view.names().transactional_id(id)), {"explore.role.transaction-coordinator"});
  }
  std::vector<RoundParticipant> take() { return std::move(participants_); }

 private:
  bool exists(TopicId topic) const { return topic.known() && view_.metadata().partition_count(topic) > 0; }

  TopicPartition coordinator_partition(TopicId topic, std::string_view key) const {
    return {topic, core::coordinator_partition(key, view_.metadata().partition_count(topic))};
  }

  void add(TopicPartition tp, Message role) {
    const PartitionRegistration* registration = view_.metadata().partition(tp);
    const Host* host = registration == nullptr ? nullptr : view_.broker_host(registration->leader);
    if (host == nullptr) return;
    auto it = std::ranges::find_if(
        participants_, [&](const RoundParticipant& participant) { return participant.host == host->index; });
    if (it == participants_.end()) it = participants_.insert(participants_.end(), {host->index, host->name, {}});
    it->roles.push_back(std::move(role));
  }

  View view_;
  std::vector<RoundParticipant> participants_;
};

}  // namespace

Message phase_message(WorkPhase phase, bool writes) {
  static constexpr std::string_view kOfGroups[] = {"explore.phase.none-processed",
                                                   "explore.phase.some-processed",
                                                   "explore.phase.all-processed",
                                                   "explore.phase.commit-none-processed",
                                                   "explore.phase.commit-some-processed",
                                                   "explore.phase.commit-all-processed",
                                                   "explore.phase.covered"};
  static constexpr std::string_view kOfPipelines[] = {
      "explore.phase.polled",           "explore.phase.some-sent",        "explore.phase.all-sent",
      "explore.phase.commit-none-sent", "explore.phase.commit-some-sent", "explore.phase.commit-all-sent",
      "explore.phase.covered",          "explore.phase.open-some-sent",   "explore.phase.open-all-sent",
      "explore.phase.commit-decided",   "explore.phase.complete"};
  const auto index = static_cast<std::size_t>(phase);
  return {writes ? kOfPipelines[index] : kOfGroups[index]};
}

std::shared_ptr<const Scenario> with_crash_at(const Scenario& scenario, Instant at) {
  auto moved = std::make_shared<Scenario>(scenario);
  moved->timeline.back().when.at = {at - kStart, at - kStart};
  return moved;
}

CrashPoints find_crash_points(const std::shared_ptr<const Scenario>& scenario, const WorkRound& round) {
  Simulation simulation{scenario};
  simulation.leave_out_latency_parts();
  while (simulation.events() + 1 < round.begins && simulation.step()) {
  }
  RoundObserver observer{simulation.view(), round};
  simulation.observe(&observer);
  struct Step {
    CrashPoint point;
    HostIndex host;
  };
  std::vector<Step> steps;
  CrashPoints path;
  std::uint64_t last = simulation.events();
  while (!observer.over(simulation) && simulation.world().phase == Phase::traffic && simulation.step()) {
    if (simulation.events() == last) continue;  // the step only evaluated a timeline entry, and executed no event
    last = simulation.events();
    const Instant at = simulation.now() + kAfterwards;
    const WorkPhase phase = observer.phase(simulation.view());
    // An event at the exact time of a crash would precede the crash here, but follow it in a scenario file. Such a
    // crash point therefore moves behind the event.
    for (auto step = steps.rbegin(); step != steps.rend() && step->point.at >= simulation.now(); ++step)
      step->point = {last, at, 0, phase};
    if (last == round.begins) path.begins = simulation.now();
    const std::optional<HostIndex> host = observer.where();
    const bool next_round = host == round.member && last >= round.over && !observer.transactional();
    if (host && !next_round) steps.push_back({{last, at, 0, phase}, *host});
  }
  path.ends = simulation.now();
  path.participants = ParticipantCollector{simulation.view(), round, observer}.take();
  simulation.observe(nullptr);
  // For each participant, the last event after which it has a crash point.
  std::vector<std::uint64_t> crashed(path.participants.size());
  for (const Step& step : steps)
    for (std::size_t i = 0; i < path.participants.size(); ++i) {
      // Every participant gets a crash point at the first event. Later, only the host of an event gets one.
      const bool changed = path.participants[i].host == step.host || &step == steps.data();
      if (!changed || std::exchange(crashed[i], step.point.event) == step.point.event) continue;
      path.points.push_back(step.point);
      path.points.back().participant = i;
    }
  return path;
}

}  // namespace kafkasim::sim
