#include "sim/record/result/warnings/entry_report.hpp"

#include <algorithm>
#include <optional>
#include <span>

#include "sim/run/host/settings.hpp"
#include "sim/run/timeline/entry_effects.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/control_verbs.hpp"
#include "sim/scenario/model/machine_verbs.hpp"
#include "sim/scenario/model/network_verbs.hpp"
#include "sim/scenario/model/outside_verbs.hpp"
#include "sim/scenario/model/process_verbs.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"

namespace kafkasim::sim {
namespace {

Duration zookeeper_timeout_of(const ClusterSpec& cluster, const Host& broker) {
  const auto own = cluster.broker_configs.find(broker.node.value());
  BrokerConfig config = own == cluster.broker_configs.end() ? cluster.config : own->second;
  for (const auto& [name, text] : broker.differing) apply_setting(config, name, text);
  return config.zookeeper_session_timeout;
}

MessageArgument hosts_argument(const View& view, std::span<const HostIndex> hosts) {
  std::vector<std::string> names;
  for (const HostIndex host : hosts) names.push_back(view.host(host).name);
  return {"hosts", names};
}

class EntryJudge {
 public:
  EntryJudge(const View& view, std::size_t index)
      : view_{view},
        entries_{view.scenario().timeline},
        states_{view.timeline().entries},
        index_{index},
        entry_{entries_[index]},
        state_{states_[index]},
        traffic_end_{std::min(view.timeline().traffic_end, view.now())} {}

  EntryReport report() const {
    if (state_.runs == 0) return {EntryOutcome::never_ran, why_not_due()};
    if (state_.applied_at == kNever && verbs::waits_for_condition(entry_))
      return {state_.status == EntryStatus::failed ? EntryOutcome::no_effect : EntryOutcome::shortened,
              {"story.never-met", {{"condition", entry_.get<verbs::Wait>().condition.text}}}};
    const bool is_expected = !entry_.gets.empty() && entry_.gets != "ok";  // the file asks for an error, and checks it
    if (changed_nothing(view_, index_) && !is_expected) {
      const Message reason = miss_reason(view_, index_);
      return {state_.miss.obstacle == EntryObstacle::no_target ? EntryOutcome::no_target : EntryOutcome::no_effect,
              reason ? reason : Message{"warning.no-message"}, target_advice()};
    }
    if (const Message reason = empty_fault()) return {EntryOutcome::no_effect, reason};
    if (const Message error = call_error(); error && !is_expected && is_refused())
      return {EntryOutcome::no_effect, error, gets_advice()};
    if (const EntryReport report = shortening(); report.reason) return report;
    if (!state_.kept_down.empty()) return {EntryOutcome::applied, kept_down_reason(view_, index_)};
    if (is_expected) return {};
    if (const Message error = call_error()) return {EntryOutcome::applied, error, gets_advice()};
    const Message reason = partial_miss();
    return {EntryOutcome::applied, reason, reason ? target_advice() : Message{}};
  }

 private:
  Message why_not_due() const {
    const When& when = entry_.when;
    if (when.kind == When::Kind::condition) {
      Message reason{"story.never-met", {{"condition", when.condition}}};
      return when.lasting > Duration{} ? reason.set({"span", when.lasting}) : reason;
    }
    if (when.kind == When::Kind::previous && index_ > 0)
      return {states_[index_ - 1].runs > 0 ? "story.never-finished" : "warning.follows",
              {{"entry", entry_label(entries_[index_ - 1])}}};
    for (std::size_t i = 0; when.kind == When::Kind::after && i < entries_.size(); ++i)
      if (entries_[i].id == when.id && states_[i].applied_at == kNever)
        return {"warning.follows", {{"entry", entry_label(entries_[i])}}};
    return {"warning.not-due", {{"end", traffic_end_}}};
  }

  // The reason if the entry's own values make it change nothing.
  Message empty_fault() const {
    const auto* slow = entry_.get_if<verbs::SlowDisk>();
    if (slow != nullptr && slow->factor.numerator == slow->factor.denominator && slow->fsync == Duration{})
      return {"warning.normal-speed"};
    if ((slow != nullptr || entry_.is<verbs::Freeze>()) && state_.runs == 1 && state_.until == state_.applied_at)
      return {"warning.no-time"};
    return {};
  }

  // An error of a call that talks to a broker, such as a send or a commit, is a result of the run. That of an
  // administrative request or of a local call means that the scenario's own step has failed.
  Message call_error() const {
    const bool is_own_step =
        state_.got == "IllegalStateException" || entry_.verb().admin_request || state_.status == EntryStatus::failed ||
        entry_
            .is<verbs::Seek, verbs::Pause, verbs::Resume, verbs::Subscribe, verbs::Acknowledge, verbs::RemoveMembers>();
    if (!is_own_step || state_.got.empty() || state_.got == "ok" || state_.miss.obstacle == EntryObstacle::down)
      return {};
    return {"warning.result", {{"result", state_.got}}};
  }

  Message gets_advice() const {
    if (state_.status == EntryStatus::failed || state_.got.contains(' ')) return {};  // no error code
    return {"warning.advice.gets", {{"result", state_.got}}};
  }

  // Whether the entry's error shows that nothing has changed. One part of a request can succeed while another fails,
  // and a request can take effect after its timeout.
  bool is_refused() const {
    if (state_.runs > 1) return false;
    if (state_.status == EntryStatus::failed || entry_.is<verbs::RemoveMembers>() ||
        state_.got == name(ErrorCode::ELECTION_NOT_NEEDED))
      return true;
    if (!entry_.verb().admin_request || entry_.is<verbs::Fence, verbs::RemoveBroker>() ||
        state_.got == name(ErrorCode::REQUEST_TIMED_OUT) ||
        (entry_.is<verbs::Reassign>() && entry_.get<verbs::Reassign>().throttle))
      return false;
    const auto* request = entry_.get_if<verbs::PartitionRequest>();
    return request == nullptr || (request->partitions.size() == 1 && request->partitions.front().partition >= 0);
  }

  EntryReport shortening() const {
    const auto shortened = [this](Message reason) {
      return EntryReport{EntryOutcome::shortened, reason.set({"end", traffic_end_}), {"warning.advice.longer"}};
    };
    if (entry_.when.kind == When::Kind::every) {
      if (entry_.when.until == Duration{} && state_.runs > 1) return {};  // it repeats as long as the traffic lasts
      if (entry_.when.until > Duration{} && state_.again != kNever)
        return shortened({"warning.repeats", {{"count", state_.runs}}});
    }
    if (verbs::is_rolling_restart(entry_) && state_.restarted < state_.hosts.size())
      return shortened(
          {"warning.not-restarted", {hosts_argument(view_, std::span{state_.hosts}.subspan(state_.restarted))}});
    if (is_unfinished()) return shortened({"warning.unfinished"});
    for (const auto& [host, at] : state_.interruptions)
      if (entry_.lasts || (entry_.is<verbs::Rate>() && view_.host(host).up()))
        return {
            EntryOutcome::shortened,
            {"warning.interrupted", {{"host", view_.host(host).name}, {"at", at}, {"span", at - state_.applied_at}}},
            entry_.is<verbs::Rate>() ? Message{"warning.advice.rate-of-process"} : Message{}};
    if (state_.until != kNever && !is_used_up()) {
      if (state_.outlasts_traffic && state_.until > traffic_end_ &&
          (view_.scenario().duration || state_.ended < state_.until))
        return state_.runs > 1 ? shortened({"warning.unfinished"})
                               : cut_short(state_.applied_at, state_.until, traffic_end_);
      if (state_.runs == 1 && state_.ended < state_.until)
        return {EntryOutcome::shortened,
                {"warning.ended-early",
                 {{"span", state_.ended - state_.applied_at}, {"planned", state_.until - state_.applied_at}}}};
    }
    if (!view_.scenario().duration || entry_.lasts) return {};
    if (!entry_.verb().harmless && !entry_.verb().no_aftermath && state_.applied_at == traffic_end_)
      return shortened({"warning.at-the-end"});
    if (const Duration timeout = session_timeout();
        is_repaired(view_, index_) && traffic_end_ < state_.applied_at + timeout)
      return shortened({"warning.repaired", {{"span", traffic_end_ - state_.applied_at}, {"timeout", timeout}}});
    return {};
  }

  // A send has done its part when its producers have taken the records, also if no acknowledgement follows.
  bool is_unfinished() const {
    if (entry_.is<verbs::Restart>()) return state_.outlasts_traffic;
    if (!entry_.is<verbs::Send, verbs::Resend>()) return state_.status == EntryStatus::started || state_.unanswered > 0;
    for (const HostIndex host : state_.hosts)
      if (const ProducerDriver* producer = view_.producer_driver(host); producer != nullptr && state_.unanswered > 0)
        for (const ManualRecord& record : producer->manual)
          if (const auto waiting = producer->answers_wanted.find(record.index);
              waiting != producer->answers_wanted.end() && waiting->second == index_)
            return true;
    return false;
  }

  bool is_used_up() const {
    if (const auto* reject = entry_.get_if<verbs::Reject>()) return state_.caught >= reject->count;
    const auto* drop = entry_.get_if<verbs::Drop>();
    return drop != nullptr && drop->count && state_.caught >= *drop->count;
  }

  // The shortest session timeout of the targets, if the cluster notices the fault only by that timeout. Otherwise 0.
  Duration session_timeout() const {
    if (!entry_.is<verbs::Crash, verbs::PowerLoss, verbs::Freeze>() && !entry_.verb().blocks_links) return {};
    const ClusterSpec& cluster = view_.scenario().cluster;
    Duration shortest = Duration::max();
    for (const HostIndex index : state_.hosts) {
      const Host& host = view_.host(index);
      if (host.role == Role::broker)
        shortest = std::min(shortest, cluster.zookeeper > 0 ? zookeeper_timeout_of(cluster, host)
                                                            : cluster.config.broker_session_timeout);
      const ConsumerDriver* member = view_.consumer_driver(index);
      if (member == nullptr || member->member.share) continue;
      const GroupSpec& group = view_.scenario().consumers[member->group];
      if (group.assign.empty())
        shortest = std::min(shortest, view_.history().group(group.name)->consumer_protocol
                                          ? cluster.config.group_consumer_session_timeout
                                          : consumer_settings(host, member->member).session_timeout);
    }
    return shortest == Duration::max() ? Duration{} : shortest;
  }

  // A target such as `all brokers` may include machines that need no change. One that names a single machine may not.
  Message partial_miss() const {
    const EntryMiss& miss = state_.miss;
    if (const Message reason = miss_reason(view_, index_)) {
      if (state_.runs > 1 && state_.idle_runs > 0 && !state_.prolongs)
        return {"warning.idle-runs",
                {{"count", state_.idle_runs}, {"runs", state_.runs}, {"at", miss.at}, {"reason", reason}}};
      if (miss.hosts.empty() || miss.hosts.size() == state_.hosts.size() ||
          (state_.hosts.size() <= entry_.targets.size() && miss.obstacle != EntryObstacle::no_partition))
        return {"warning.at", {{"at", miss.at}, {"reason", reason}}};
    }
    if (const std::optional<std::size_t> fault = fault_with_same_target())
      return {"warning.other-machine",
              {{"target", entry_.targets.front().text},
               hosts_argument(view_, state_.hosts),
               {"entry", entry_label(entries_[*fault])}}};
    return {};
  }

  // A fault that this entry was probably meant to end. Their common target, such as a leader, has changed in between.
  std::optional<std::size_t> fault_with_same_target() const {
    if (!entry_.is<verbs::Start, verbs::Thaw, verbs::Restart>() || entry_.targets.empty()) return std::nullopt;
    for (std::size_t i = 0; i < entries_.size(); ++i) {
      const Entry& fault = entries_[i];
      if ((entry_.is<verbs::Thaw>() ? fault.is<verbs::Freeze>() : fault.verb().stops_process) && !fault.lasts &&
          states_[i].applied_at < state_.applied_at && states_[i].outlasts_traffic && fault.targets.size() == 1 &&
          entry_.targets.size() == 1 && fault.targets.front().text == entry_.targets.front().text &&
          states_[i].hosts != state_.hosts)
        return i;
    }
    return std::nullopt;
  }

  Message target_advice() const {
    if (const std::optional<std::size_t> fault = fault_with_same_target())
      return {entries_[*fault].id.empty() ? "warning.advice.new-id" : "warning.advice.id",
              {{"entry", entry_label(entries_[*fault])}, {"verb", entry_.verb().name}, {"id", entries_[*fault].id}}};
    if (state_.miss.obstacle == EntryObstacle::starting)
      return is_server_role(view_.host(state_.miss.hosts.front()).role) ? Message{} : Message{"warning.advice.manual"};
    if (entry_.is<verbs::Rate>() && state_.miss.obstacle == EntryObstacle::down)
      return {"warning.advice.rate-of-process"};
    if (entry_.is<verbs::Heal, verbs::Start, verbs::Thaw, verbs::Resume>()) return {"warning.advice.pairs"};
    if (state_.miss.obstacle == EntryObstacle::down && !entry_.targets.empty() &&
        entry_.targets.front().kind == TargetKind::leader_of)
      return {"warning.advice.leader"};
    return {};
  }

  const View& view_;
  const std::vector<Entry>& entries_;
  const std::vector<EntryState>& states_;
  std::size_t index_;
  const Entry& entry_;
  const EntryState& state_;
  Instant traffic_end_;
};

std::string_view obstacle_id(EntryObstacle obstacle, const Entry& entry) {
  switch (obstacle) {
    case EntryObstacle::none:
    case EntryObstacle::no_target:
      return "warning.empty-target";
    case EntryObstacle::down:
      return entry.verb().stops_process ? "story.already-down" : "warning.not-running";
    case EntryObstacle::starting:
      return "warning.starting";
    case EntryObstacle::no_data:
      return "warning.no-data";
    case EntryObstacle::finished:
      return "warning.finished";
    case EntryObstacle::running:
      return "story.already-running";
    case EntryObstacle::frozen:
      return "warning.frozen";
    case EntryObstacle::not_frozen:
      return "warning.not-frozen";
    case EntryObstacle::no_partition:
      return entry.is<verbs::Pause>() ? "story.nothing-assigned" : "warning.no-partition";
    case EntryObstacle::no_record:
      return "warning.no-record";
    case EntryObstacle::not_paused:
      return "warning.not-paused";
    case EntryObstacle::no_replica:
      return "warning.no-replica";
    case EntryObstacle::no_link:
      return "warning.no-link";
    case EntryObstacle::no_fault:
      return "warning.no-fault";
    case EntryObstacle::same_value:
      break;
  }
  return "warning.same-value";
}

}  // namespace

std::string_view name(EntryOutcome outcome) {
  static constexpr std::string_view kNames[] = {"applied", "no_target", "no_effect", "shortened", "never_ran"};
  return kNames[static_cast<std::size_t>(outcome)];
}

EntryReport entry_report(const View& view, std::size_t index) {
  EntryReport report = EntryJudge{view, index}.report();
  INVARIANT(report.outcome == EntryOutcome::applied || report.reason, "each other outcome has a reason");
  return report;
}

Message kept_down_reason(const View& view, std::size_t index) {
  const auto& kept_down = view.timeline().entries[index].kept_down;
  if (kept_down.empty()) return {};
  const auto [host, other] = kept_down.front();
  return {"warning.kept-down",
          {{"host", view.host(host).name}, {"entry", entry_label(view.scenario().timeline[other])}}};
}

Message entry_label(const Entry& entry) {
  Message label{entry.id.empty() ? "story.entry.unnamed" : "story.entry.named",
                {{"id", entry.id}, {"verb", entry.verb().name}}};
  return entry.place.line > 0 ? label.set({"line", entry.place.line}) : label;
}

Message outcome_message(const Entry& entry, EntryOutcome outcome, const Message& reason) {
  static constexpr std::string_view kIds[] = {"warning.entry.applied", "warning.entry.no-target",
                                              "warning.entry.no-effect", "warning.entry.shortened",
                                              "warning.entry.never-ran"};
  return {kIds[static_cast<std::size_t>(outcome)], {{"entry", entry_label(entry)}, {"reason", reason}}};
}

Message miss_reason(const View& view, std::size_t index) {
  if (!has_miss(view, index)) return {};
  const EntryMiss& miss = view.timeline().entries[index].miss;
  return {obstacle_id(miss.obstacle, view.scenario().timeline[index]),
          {hosts_argument(view, miss.hosts), {"target", miss.target}}};
}

bool is_repaired(const View& view, std::size_t index) {
  const EntryState& state = view.timeline().entries[index];
  const Verb& verb = view.scenario().timeline[index].verb();
  return state.outlasts_traffic && state.ended < state.until && state.until > view.timeline().traffic_end &&
         verb.fault && !verb.is<verbs::Hold, verbs::Drop>() && !changed_nothing(view, index);
}

EntryReport cut_short(Instant begin, Instant end, Instant traffic_end) {
  return {EntryOutcome::shortened,
          {"warning.cut-short", {{"end", traffic_end}, {"span", traffic_end - begin}, {"planned", end - begin}}},
          {"warning.advice.longer", {{"end", end}}}};
}

}  // namespace kafkasim::sim
