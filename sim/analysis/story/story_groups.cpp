// Lines about consumer groups: rebalances, members, committed offsets, positions and catching up.
#include <algorithm>
#include <map>
#include <utility>

#include "core/group/coordinator.hpp"
#include "sim/analysis/story/narration.hpp"
#include "sim/record/result/result.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/history/pauses/pause_parts.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/scenario/model/control_verbs.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kLongPause = 5s;

bool evicts_member(Decision decision) {
  return decision == Decision::member_session_expired || decision == Decision::member_rejoin_timed_out ||
         decision == Decision::member_join_timed_out || decision == Decision::member_sync_timed_out ||
         decision == Decision::member_revocation_timed_out || decision == Decision::poll_interval_exceeded;
}

// Describes the parts of a recovery that take at least a twentieth of its time.
Message recovery_parts(const PauseSplit& split) {
  static constexpr const char* kIds[kPauseParts] = {
      "story.recovery.notice",   "story.recovery.commit", "story.recovery.listeners",
      "story.recovery.join",     "story.recovery.sync",   "story.recovery.first-fetch",
      "story.recovery.catch-up", "story.recovery.target", "story.recovery.heartbeat"};
  std::vector<Message> parts;
  for (const PausePart step : kPauseOrder) {
    const auto i = static_cast<std::size_t>(step);
    const char* id = split.consumer_protocol && step == PausePart::notice ? "story.recovery.detection" : kIds[i];
    if (split.parts[i] * 20 >= split.end - split.begin) parts.push_back({id, {{"span", split.parts[i]}}});
  }
  return clauses(parts);
}

class GroupNarrator {
 public:
  GroupNarrator(Narration& story, std::int32_t group)
      : story_{story},
        index_{story.index},
        number_{group},
        facts_{index_.facts.groups[static_cast<std::size_t>(group)]},
        name_{index_.group_spec(group).name},
        history_{index_.view.history().group(name_)} {}

  void narrate() {
    narrate_coordinator_decisions();  // in one event, a removal comes before its rebalance
    const std::size_t first_line = story_.lines.size(), start_up = start_up_rebalances();
    for (std::size_t i = 0; i < facts_.rebalances.size(); ++i) {
      const RebalanceFact& rebalance = facts_.rebalances[i];
      narrate_rebalance_begin(rebalance);
      if (!rebalance.end.known()) continue;
      narrate_rebalance_end(i);
      if (i == 0 || i + 1 != start_up || rebalance.members == 0) continue;
      for (std::size_t line = first_line; line < story_.lines.size(); ++line) story_.lines[line].minor = true;
      add(rebalance.end, StoryKind::group, {},
          {"story.group-forms", {{"members", rebalance.members}, {"rebalances", start_up}}})
          .events.front()
          .type = ClauseType::group_forms;
    }
    if (history_ != nullptr) narrate_outdated_rebalances();
    narrate_positions();
    for (const UnpausedFact& unpaused : facts_.unpaused)
      add(unpaused.stamp, StoryKind::bad, {unpaused.member},
          {"story.unpaused",
           {{"member", index_.name(unpaused.member)}, {"partitions", index_.names(unpaused.partitions)}}},
          {"story.pause-not-kept"});
    if (history_ != nullptr) narrate_catch_up_after_pauses();
    narrate_catch_up_after_backlog();
  }

 private:
  StoryLine& add(Stamp stamp, StoryKind kind, std::vector<HostIndex> hosts, Message event, const Message& reason = {}) {
    event.set({"group", name_});
    return story_.add(stamp, kind, std::move(hosts), std::move(event), reason);
  }

  bool has_formed_before_the_run() const {
    return !facts_.states.empty() && facts_.states.front().at == kStart && index_.view.scenario().starts_warm;
  }

  // The number of rebalances that the measurements count as the group's start-up.
  std::size_t start_up_rebalances() const {
    const StartUpFigures* start_up = find_figures(story_.result.start_ups, name_);
    if (start_up == nullptr || history_ == nullptr || has_formed_before_the_run()) return 0;
    return history_->rebalances.size() - static_cast<std::size_t>(start_up->rebalances);
  }

  Decision decision_of(std::size_t decision) const { return index_.facts.decisions[decision].decided.decision; }

  // Whether the member was removed after a new process of its host had joined as another member. A static member
  // replaces its predecessor instead, or is rejected.
  bool was_restarted(const DecisionFact& removal) const {
    if (!removal.impairment || !evicts_member(removal.decided.decision)) return false;
    const Impairment& outage = index_.facts.impairments[*removal.impairment];
    const auto joins_anew = [&](const DecisionFact& fact) {
      return fact.decided.decision == Decision::member_joined && fact.subject == removal.subject &&
             outage.end < fact.stamp && fact.stamp < removal.stamp;
    };
    return outage.host == removal.subject &&
           (outage.kind == ImpairmentKind::crashed || outage.kind == ImpairmentKind::power_lost) &&
           std::ranges::any_of(index_.facts.decisions, joins_anew);
  }

  std::vector<StoryClause> reasons_of(std::size_t decision) const {
    const DecisionFact& fact = index_.facts.decisions[decision];
    std::vector<StoryClause> reasons = story_.decision_clauses(decision);
    if (was_restarted(fact)) {
      reasons.push_back({Message{"story.new-member-id"}, ClauseType::detail});
    } else if (fact.after_rebootstrap) {
      reasons.push_back({Message{"story.rebootstrap"}});
    } else if (fact.decided.decision == Decision::rejoin_for_metadata && index_.view.metadata().incarnations.empty()) {
      // After a deletion, the errors of its fetches make a consumer refresh its metadata at once.
      const Duration age = index_.view.consumer_driver(fact.host)->member.config.client.metadata_max_age;
      const char* id =
          index_.uses_librdkafka(fact.host) ? "story.metadata-max-age.librdkafka" : "story.metadata-max-age";
      reasons.push_back({Message{id, {{"age", age}}}});
    }
    return reasons;
  }

  // Gives the line its type, and the decisions as its reasons.
  void explain(StoryLine& line, ClauseType type, const std::vector<std::size_t>& decisions) {
    std::vector<StoryClause> reasons;
    std::optional<HostIndex> late_poller;
    for (const std::size_t decision : decisions) {
      const DecisionFact& fact = index_.facts.decisions[decision];
      const Decision kind = fact.decided.decision;
      if (!late_poller || fact.subject != late_poller) {
        append_clauses(reasons, reasons_of(decision));
      } else if (kind == Decision::member_joined || kind == Decision::member_rejoined) {
        reasons = story_clauses({"story.late-poller-rejoins", {{"member", index_.name(*late_poller)}}});
        reasons.front().hosts = {*late_poller};
      } else {
        reasons.push_back(reasons_of(decision).front());  // an earlier clause has the member's activity
      }
      if (kind == Decision::poll_interval_exceeded) late_poller = fact.host;
    }
    line.events.front().type = type;
    line.reasons = merged_clauses(reasons);
    if (!decisions.empty()) line.cause = index_.causing_event(decisions.front());
  }

  std::vector<std::size_t> triggers_of(const RebalanceFact& rebalance) const {
    std::vector<std::size_t> decisions;
    if (rebalance.member_reason) decisions.push_back(*rebalance.member_reason);
    // A decision to rejoin already says that the member rejoined.
    const bool rejoins =
        rebalance.member_reason && decision_of(*rebalance.member_reason) != Decision::poll_interval_exceeded;
    if (rebalance.trigger && !(rejoins && decision_of(*rebalance.trigger) == Decision::member_rejoined))
      decisions.push_back(*rebalance.trigger);
    return decisions;
  }

  static bool is_long(const RebalanceFact& rebalance) {
    // A normal rebalance of the consumer protocol takes up to three heartbeat intervals of 5 s.
    const Duration limit = rebalance.consumer_protocol ? 15s : kLongPause;
    return rebalance.end.known() && !rebalance.was_empty && rebalance.end.at - rebalance.begin.at >= limit;
  }

  bool is_awaited(const RebalanceFact& rebalance) const {
    return std::ranges::any_of(index_.facts.actions, [&](const ActionFact& action) {
      const Entry& entry = index_.view.scenario().timeline[action.entry];
      return action.stamp == rebalance.begin && entry.is<verbs::Wait>() && !entry.id.empty();
    });
  }

  void narrate_rebalance_begin(const RebalanceFact& rebalance) {
    if (!rebalance.end.known())
      explain(add(rebalance.begin, StoryKind::bad, {}, {"story.rebalance-unfinished"}), ClauseType::rebalance_begin,
              triggers_of(rebalance));
    else if (is_long(rebalance) || is_awaited(rebalance))
      explain(add(rebalance.begin, StoryKind::group, {}, {"story.rebalance-begins"}), ClauseType::rebalance_begin,
              triggers_of(rebalance));
  }

  // Whether the next coordinator has loaded the members that a rebalance had removed, because its result was never
  // replicated. The group then has members although it has not formed again.
  bool is_undone(std::size_t number) const {
    const RebalanceFact* next = number + 1 < facts_.rebalances.size() ? &facts_.rebalances[number + 1] : nullptr;
    const std::vector<LeaderTerm>& terms = index_.partition_facts(facts_.offsets_partition).terms;
    const auto is_between = [&](const LeaderTerm& term) {
      return term.stamp > facts_.rebalances[number].end && (next == nullptr || term.stamp < next->begin);
    };
    if (facts_.rebalances[number].consumer_protocol || std::ranges::none_of(terms, is_between)) return false;
    if (next != nullptr) return !next->was_empty && !next->consumer_protocol;
    const GroupId id = index_.view.group(name_);
    const core::GroupCoordinator* coordinator = index_.view.coordinator(id);
    const core::ClassicGroup* group = coordinator != nullptr ? coordinator->group(id) : nullptr;
    return group != nullptr && !group->members().empty();
  }

  void narrate_rebalance_end(std::size_t number) {
    const RebalanceFact& rebalance = facts_.rebalances[number];
    if (rebalance.members > 0 && rebalance.was_empty) return narrate_formation(number);
    // The start of a long rebalance has its own line. Later triggers alone would read as the complete reason.
    const bool repeats_trigger = !is_long(rebalance) || !rebalance.later_triggers.empty();
    std::vector<std::size_t> decisions = repeats_trigger ? triggers_of(rebalance) : std::vector<std::size_t>{};
    const auto later = std::ssize(decisions);
    decisions.append_range(rebalance.removed);
    decisions.append_range(rebalance.later_triggers);
    std::sort(decisions.begin() + later, decisions.end());
    if (rebalance.members == 0)
      return explain(add(rebalance.end, StoryKind::group, {},
                         {is_undone(number) ? "story.group-empty-undone" : "story.group-empty"}),
                     ClauseType::group_empty, decisions);
    const Duration span = rebalance.end.at - rebalance.begin.at;
    Message message{rebalance.consumer_protocol ? "story.reconciled" : "story.rebalanced",
                    {{"cooperative", rebalance.cooperative},
                     {"epoch", rebalance.generation.value()},
                     {"members", rebalance.members},
                     present_if(span >= 1s, {"span", span})}};
    for (std::size_t i = 0; history_ != nullptr && i < history_->rebalances.size(); ++i)
      if (history_->rebalances[i].begin == rebalance.begin.at) message.set({"moved", history_->rebalances[i].moved});
    StoryLine& line = add(rebalance.end, StoryKind::group, {}, std::move(message));
    explain(line, ClauseType::rebalance_end, decisions);
    if (is_long(rebalance)) line.cause = rebalance.begin.event;
  }

  // The facts have only the states of the current coordinator. The metrics also count a rebalance that a former
  // coordinator begins or completes.
  void narrate_outdated_rebalances() {
    auto state = facts_.states.begin();
    for (const Rebalance& rebalance : history_->rebalances)
      for (const Instant at : {rebalance.begin, rebalance.end}) {
        while (state != facts_.states.end() && state->at < at) ++state;
        if (at <= kStart || at == kNever || (state != facts_.states.end() && state->at == at)) continue;
        add({at, 0}, StoryKind::group, {},
            {at == rebalance.begin ? "story.outdated-rebalance" : "story.outdated-rebalance-ends"});
        break;
      }
  }

  void narrate_formation(std::size_t number) {
    const RebalanceFact& rebalance = facts_.rebalances[number];
    const Duration delay = index_.view.scenario().cluster.config.group_initial_rebalance_delay;
    const bool delayed = !rebalance.consumer_protocol && rebalance.removed.empty() && delay > Duration{} &&
                         rebalance.end.at - rebalance.begin.at >= delay;
    const bool is_first = number == 0 && !has_formed_before_the_run();
    Message message{is_first ? "story.group-forms" : "story.group-resumes", {{"members", rebalance.members}}};
    if (number > 0 && facts_.rebalances[number - 1].members == 0 && facts_.rebalances[number - 1].end.known()) {
      const Instant since = facts_.rebalances[number - 1].end.at;
      message.set({"since", since});
    }
    if (rebalance.is_of_new_id) message = {"story.group-with-new-id"};
    StoryLine& line = add(rebalance.end, StoryKind::group, {}, std::move(message));
    if (is_first) line.events.front().type = ClauseType::group_forms;
    if (delayed) line.reasons = story_clauses({"story.initial-delay", {{"delay", delay}}}, ClauseType::detail);
  }

  // Workers that commit their own records lower the offset all the time. That matters only where a member resumes,
  // and where the offset stays.
  bool is_routine_commit(std::size_t decision) const {
    const Decided& decided = index_.facts.decisions[decision].decided;
    if (const auto last = history_->committed.find(decided.partition);
        last != history_->committed.end() && last->second.value() == decided.observed)
      return false;
    const std::optional<HostIndex> member = index_.facts.decisions[decision].subject;
    const ConsumerDriver* driver = member ? index_.view.consumer_driver(*member) : nullptr;
    return driver != nullptr && driver->member.commits_own_records() &&
           std::ranges::none_of(facts_.positions,
                                [&](const PositionFact& position) { return position.decision == decision; });
  }

  void narrate_coordinator_decisions() {
    const GroupId group = index_.view.group(name_);
    std::vector<DecisionFact> offset_changes;
    for (std::size_t i = 0; i < index_.facts.decisions.size() && group.known(); ++i) {
      const DecisionFact& fact = index_.facts.decisions[i];
      const Decision decision = fact.decided.decision;
      if (fact.decided.group != group) continue;
      if (decision == Decision::committed_offset_lowered && is_routine_commit(i)) continue;
      if (decision == Decision::offsets_expired || decision == Decision::committed_offset_lowered)
        offset_changes.push_back(fact);
      else if (decision == Decision::offsets_deleted)
        add(fact.stamp, StoryKind::group, {fact.host}, {"story.offsets-deleted"});
      else if (decision == Decision::group_upgraded && fact.subject && fact.decided.observed > 0)
        add(fact.stamp, StoryKind::group, {*fact.subject},
            {"story.group-upgraded", {{"classic", fact.decided.observed}}},
            {"story.first-consumer-protocol-member", {{"member", index_.name(*fact.subject)}}});
      else if (decision == Decision::group_downgraded)
        add(fact.stamp, StoryKind::group, {fact.host}, {"story.group-downgraded"}, {"story.only-classic-members"});
      else if (decision == Decision::static_member_left && fact.subject)
        add(fact.stamp, StoryKind::group, {*fact.subject},
            {"story.static-member-leaves", {{"member", index_.name(*fact.subject)}}}, {"story.static-partitions-kept"});
      else if (decision == Decision::member_replaced && fact.subject && fact.other)
        narrate_replacement(fact);
      else if (evicts_member(decision) && decision != Decision::poll_interval_exceeded && fact.subject)
        narrate_removal(i);
    }
    const auto similar = [](const DecisionFact& a, const DecisionFact& b) {
      return a.decided.decision == b.decided.decision && a.subject == b.subject && a.stamp == b.stamp;
    };
    for (Bursts bursts{offset_changes, 1ms, similar}; bursts.next();) narrate_offset_change(bursts.current());
  }

  // Members that are removed together for the same reason share a line.
  void narrate_removal(std::size_t decision) {
    const DecisionFact& fact = index_.facts.decisions[decision];
    const PartitionRegistration* offsets = index_.registration(facts_.offsets_partition, fact.stamp.at);
    const bool former = offsets != nullptr && offsets->leader != index_.host_fact(fact.host).broker;
    const Message message{
        "story.member-removed",
        {present_if(former, {"former", "former"}), {"member", index_.name(*fact.subject)}, {"group", name_}}};
    const std::vector<StoryClause> reasons = reasons_of(decision);
    StoryLine* last = story_.lines.empty() ? nullptr : &story_.lines.back();
    if (last == nullptr || last->type() != ClauseType::member_removed || last->at > fact.stamp.at ||
        fact.stamp.at - last->at >= 50ms || !last->reasons.front().message.has_template_of(reasons.front().message) ||
        !last->events.front().absorb({.message = message, .hosts = {*fact.subject}}))
      return explain(add(fact.stamp, StoryKind::group, {*fact.subject}, message), ClauseType::member_removed,
                     {decision});
    append_clauses(last->reasons, reasons);
    last->reasons = merged_clauses(last->reasons);
    last->last_event = fact.stamp.event;
  }

  void narrate_replacement(const DecisionFact& fact) {
    const bool restarted = fact.subject == fact.other;
    add(fact.stamp, StoryKind::group, {*fact.other},
        {restarted ? "story.static-member-returns" : "story.static-member-replaced",
         {{"member", index_.name(*fact.other)}, {"replaced", index_.name(*fact.subject)}}},
        restarted ? Message{} : Message{"story.same-instance-id"});
  }

  void narrate_offset_change(const std::vector<DecisionFact>& burst) {
    const DecisionFact& first = burst.front();
    std::vector<TopicPartition> affected;
    for (const DecisionFact& fact : burst) affected.push_back(fact.decided.partition);
    const MessageArgument partitions{"partitions", index_.names(affected)};
    if (first.decided.decision == Decision::offsets_expired)
      add(first.stamp, StoryKind::bad, {first.host}, {"story.offsets-expire", {partitions}},
          {"story.offsets-retention", {{"retention", Duration{first.decided.limit}}}});
    else if (first.subject)  // the timeline's line shows a reset by an admin client
      add(first.stamp, StoryKind::bad, {*first.subject},
          {"story.offset-lowered",
           {{"member", index_.name(*first.subject)},
            partitions,
            present_if(burst.size() == 1, {"from", first.decided.limit}),
            {"to", first.decided.observed}}});
  }

  // The records that a position skips or repeats are findings, so these lines do not count them.
  void narrate_positions() {
    std::vector<PositionFact> resets;
    for (const PositionFact& position : facts_.positions) {
      const bool has_finding = position.redelivered + position.deleted + position.skipped > 0;
      if (!has_finding && position.topic_deletion && position.source == PositionFact::Source::committed &&
          position.to > Offset{0})
        add(position.stamp, StoryKind::bad, {position.member},
            {"story.position-of-deleted-topic",
             {{"member", index_.name(position.member)},
              {"partition", index_.name(position.partition)},
              {"offset", position.to.value()}}},
            clauses({index_.describe_decision(position.topic_deletion), {"story.commit-to-new-topic"}}));
      else if (position.source == PositionFact::Source::truncation)
        add(position.stamp, StoryKind::bad, {position.member},
            {"story.position-truncated",
             {{"member", index_.name(position.member)},
              {"partition", index_.name(position.partition)},
              {"offset", position.to.value()}}},
            position.topic_deletion
                ? clauses({index_.describe_decision(position.topic_deletion), {"position.new-topic"}})
                : Message{"story.log-truncated-below"});
      else if (position.reset != PositionFact::Reset::none &&
               (position.backlog > 0 || has_finding || position.source == PositionFact::Source::out_of_range))
        resets.push_back(position);
    }
    const auto similar = [](const PositionFact& a, const PositionFact& b) {
      return a.source == b.source && a.reset == b.reset && a.first == b.first;
    };
    for (Bursts bursts{resets, 1s, similar}; bursts.next();) narrate_reset(bursts.current());
  }

  void narrate_reset(const std::vector<PositionFact>& burst) {
    std::vector<TopicPartition> partitions;
    std::int64_t backlog = 0;
    for (const PositionFact& position : burst) {
      partitions.push_back(position.partition);
      backlog += position.backlog;
    }
    const PositionFact& first = burst.front();
    const bool earliest = first.reset == PositionFact::Reset::earliest;
    const MessageArgument policy{"policy", earliest                                     ? "earliest"
                                           : first.reset == PositionFact::Reset::latest ? "latest"
                                                                                        : "by_duration"};
    const bool out_of_range = first.source == PositionFact::Source::out_of_range;
    const StartUpFigures* start_up = find_figures(story_.result.start_ups, name_);
    const bool of_start_up = first.source == PositionFact::Source::never_committed && start_up != nullptr &&
                             first.stamp.at <= later(start_up->end, 1s);
    add(first.stamp, StoryKind::group, {first.member},
        {earliest ? "story.starts-at-earliest" : "story.offset-reset",
         {{"partitions", index_.names(partitions)}, {"backlog", backlog}}},
        {out_of_range                                         ? "story.reset-out-of-range"
         : first.source == PositionFact::Source::new_group_id ? "story.reset-new-id"
                                                              : "story.reset-no-offset",
         {policy}})
        .minor = of_start_up;
  }

  void narrate_catch_up_after_pauses() {
    std::map<Generation, PauseSplit> longest;
    for (const PauseSplit& split : pause_splits(*history_, index_.view.now())) {
      const auto skips = [&](const PositionFact& position) {
        return position.partition == split.partition && position.skipped + position.deleted > 0 &&
               split.begin <= position.stamp.at && position.stamp.at <= split.end;
      };
      if (!split.caught_up || split.assigned - split.begin < kLongPause || !has_processed(split.partition, split.end) ||
          std::ranges::any_of(facts_.positions, skips))
        continue;
      PauseSplit& known = longest.try_emplace(split.generation, split).first->second;
      if (split.end - split.begin > known.end - known.begin) known = split;
    }
    for (const auto& [generation, split] : longest)
      add({split.end, 0}, StoryKind::good, {*split.member},
          {"story.caught-up-after-pause",
           {{"member", index_.name(*split.member)},
            {"partition", index_.name(split.partition)},
            {"span", split.end - split.begin}}},
          recovery_parts(split))
          .minor = true;
  }

  // Whether the records that a partition had at a time were processed within about a second.
  bool has_processed(TopicPartition tp, Instant at) const {
    for (const ReadProgress& progress : index_.facts.waits.progress) {
      if (progress.group != number_ || progress.partition != tp) continue;
      const auto next =
          std::ranges::partition_point(progress.points, [&](const ProgressPoint& point) { return point.at <= at; });
      if (next == progress.points.begin() || next == progress.points.end()) break;
      return next->position >= std::prev(next)->log_end;
    }
    return true;
  }

  struct Totals {
    std::int64_t log_end = 0, backlog = 0;
    bool unowned = false;  // a partition has no owner
  };

  std::map<Instant, Totals> totals_over_time() const {
    std::map<Instant, Totals> totals;
    const bool has_owners = !index_.group_spec(number_).share();
    for (const ReadProgress& progress : index_.facts.waits.progress)
      for (std::size_t i = 0; progress.group == number_ && i < progress.points.size(); ++i) {
        const ProgressPoint& point = progress.points[i];
        totals[point.at].log_end += point.log_end;
        if (has_owners && !point.owner) totals[point.at].unowned = true;
        totals[point.at].backlog += point.backlog;
      }
    return totals;
  }

  // Adds a line if the backlog reached five seconds of traffic, and the group then consumed it down to one second, or
  // to 0 after the traffic.
  void narrate_catch_up_after_backlog() {
    const std::map<Instant, Totals> totals = totals_over_time();
    const LagFigures& lag = *find_figures(story_.result.lag, name_);
    const auto peak = totals.lower_bound(lag.peak_lag_at);
    if (peak == totals.end() || history_->failed_over) return;
    const auto rate_until = [&](const auto& point) {
      return (point.second.log_end - totals.begin()->second.log_end) /
             std::max<std::int64_t>(1, (point.first - totals.begin()->first) / 1s);
    };
    const std::int64_t rate = std::max(rate_until(*totals.rbegin()), rate_until(*peak));
    if (rate == 0 || lag.peak_lag < 5 * rate) return;
    const Instant traffic_end = index_.facts.traffic_end.at;
    const auto done = std::find_if(peak, totals.end(), [&](const auto& point) {
      return !point.second.unowned && point.second.backlog <= (point.first <= traffic_end ? rate : 0);
    });
    if (done == totals.end() || done->first - lag.peak_lag_at < kLongPause) return;
    for (const PositionFact& position : facts_.positions)
      if (position.skipped + position.deleted > 0 && lag.peak_lag_at <= position.stamp.at &&
          position.stamp.at <= done->first)
        return;
    add({done->first, 0}, StoryKind::good, {}, {"story.caught-up"},
        {"story.backlog-peak", {{"records", lag.peak_lag}, {"at", lag.peak_lag_at}}})
        .minor = true;
  }

  Narration& story_;
  const FactIndex& index_;
  std::int32_t number_;
  const GroupFacts& facts_;
  const std::string& name_;
  const GroupHistory* history_;
};

}  // namespace

void narrate_groups(Narration& story) {
  for (std::size_t group = 0; group < story.index.facts.groups.size(); ++group)
    GroupNarrator{story, static_cast<std::int32_t>(group)}.narrate();
}

}  // namespace kafkasim::sim
