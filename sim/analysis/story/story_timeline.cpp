// Lines of the timeline: entries with their results, entries that never happened, and the end of the traffic.
#include <algorithm>
#include <map>
#include <utility>

#include "sim/analysis/story/narration.hpp"
#include "sim/record/result/warnings/entry_report.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/timeline/entry_effects.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/control_verbs.hpp"
#include "sim/scenario/model/network_verbs.hpp"
#include "sim/scenario/model/process_verbs.hpp"

namespace kafkasim::sim {
namespace {

std::vector<std::string> written_targets(const std::vector<Target>& targets) {
  std::vector<std::string> texts;
  for (const Target& target : targets) texts.push_back(target.text);
  return texts;
}

// The role by which the entry chose its hosts, else the partitions that the affected brokers led.
Message roles_of(const Narration& story, const Entry& entry, const EntryState& state) {
  const bool by_name = std::ranges::all_of(entry.targets, [](const Target& target) {
    return target.kind == TargetKind::broker || target.kind == TargetKind::client ||
           target.kind == TargetKind::clients || target.kind == TargetKind::all_brokers ||
           target.kind == TargetKind::controller || target.kind == TargetKind::all_controllers ||
           target.kind == TargetKind::zookeeper || target.kind == TargetKind::registry;
  });
  if (!by_name) return {"story.role", {{"role", written_targets(entry.targets)}}};
  if (!entry.verb().fault || entry.is<verbs::Restart>()) return {};
  const FactIndex& index = story.index;
  const Instant before = std::max(kStart, state.applied_at - Duration{1});  // a failover can follow at the same time
  std::map<HostIndex, std::vector<TopicPartition>> partitions_by_leader;
  for (const auto& [tp, facts] : index.facts.partitions) {
    const PartitionRegistration* registration = story.is_internal(tp.topic) ? nullptr : index.registration(tp, before);
    if (registration != nullptr && registration->leader.known() &&
        std::ranges::contains(state.hosts, index.host_of(registration->leader)))
      partitions_by_leader[index.host_of(registration->leader)].push_back(tp);
  }
  std::vector<Message> roles;
  for (const auto& [broker, partitions] : partitions_by_leader)
    roles.push_back(
        {state.hosts.size() == 1 && verbs::from_targets(entry).empty() ? "story.role.leader" : "story.role.leads",
         {{"broker", index.name(broker)}, {"partitions", index.names(partitions)}}});
  return clauses(roles);
}

// The meaning of an error code for this request.
Message error_meaning(const Verb& verb, const std::string& result) {
  const auto is = [&](ErrorCode error) { return result == name(error); };
  const bool about_group = verb.is<verbs::ResetOffsets, verbs::DeleteGroup>();
  if (about_group && (is(ErrorCode::UNKNOWN_MEMBER_ID) || is(ErrorCode::NON_EMPTY_GROUP)))
    return {"story.error.group-not-empty"};
  if (is(ErrorCode::INVALID_REPLICATION_FACTOR)) return {"story.error.too-few-brokers"};
  if (is(ErrorCode::INVALID_PARTITIONS) && verb.is<verbs::AddPartitions>()) return {"story.error.only-increase"};
  if (is(ErrorCode::OFFSET_OUT_OF_RANGE) && verb.is<verbs::DeleteRecords>())
    return {"story.error.beyond-high-watermark"};
  if (is(ErrorCode::PREFERRED_LEADER_NOT_AVAILABLE)) return {"story.error.preferred-unavailable"};
  if (is(ErrorCode::TOPIC_DELETION_DISABLED)) return {"story.error.deletion-disabled"};
  return {};
}

// Those of the hosts whose process went down before `at`, and has not begun to start.
std::vector<HostIndex> down_hosts(const FactIndex& index, const std::vector<HostIndex>& hosts, Instant at) {
  std::vector<HostIndex> down;
  for (const HostIndex host : hosts) {
    bool is_down = false;
    for (const ProcessFact& process : index.facts.processes)
      if (process.host == host && process.stamp.at <= at)
        is_down = process.stamp.at < at && process.phase == ProcessFact::Phase::down;
    if (is_down) down.push_back(host);
  }
  return down;
}

// Names the targets of a restart that have no process to stop.
Message stopped_processes(const FactIndex& index, const Entry& entry, const EntryState& state) {
  if (!entry.is<verbs::Restart>() || verbs::is_rolling_restart(entry)) return {};
  const std::vector<HostIndex> hosts = down_hosts(index, state.hosts, state.applied_at);
  if (hosts.empty()) return {};
  return {"story.already-down", {{"hosts", index.names(hosts)}}};
}

std::vector<StoryClause> result_of(const Narration& story, const Entry& entry, const EntryState& state) {
  if (!state.got.empty() && state.got != "ok")
    return story_clauses({"story.result", {{"result", state.got}, {"meaning", error_meaning(entry.verb(), state.got)}}},
                         ClauseType::error);
  if (state.got.empty() && entry.verb().admin_request && state.status == EntryStatus::started)
    return story_clauses({"story.no-response"});
  if (entry.is<verbs::AddPartitions>()) return story_clauses({"story.records-stay"});
  if (entry.is<verbs::Note>()) return story_clauses({"story.is-note"});  // its text need not have happened
  std::vector<StoryClause> remarks = story_clauses(roles_of(story, entry, state), ClauseType::role);
  append_clauses(remarks, story_clauses(stopped_processes(story.index, entry, state)));
  if (entry.is<verbs::Degrade>() && entry.get<verbs::Degrade>().loss.numerator > 0)
    remarks.push_back({Message{"story.retransmission"}});
  return remarks;
}

ClauseType type_of_entry(const Entry& entry) {
  if (entry.is<verbs::Note>()) return ClauseType::note;
  if (entry.is<verbs::Finalize>()) return ClauseType::finalize_request;
  return entry.verb().admin_request ? ClauseType::admin_request : ClauseType::other;
}

// The impairments that began with this application of an entry.
std::vector<std::size_t> injected_faults(const Facts& facts, const ActionFact& action) {
  std::vector<std::size_t> faults;
  for (std::size_t id = 0; id < facts.impairments.size(); ++id)
    if (facts.impairments[id].entry == action.entry && facts.impairments[id].begin.at == action.stamp.at)
      faults.push_back(id);
  return faults;
}

// Whether another entry keeps the same fault on the same hosts when this one ends.
bool is_continued(const View& view, std::size_t number) {
  const std::vector<Entry>& entries = view.scenario().timeline;
  const EntryState& ended = view.timeline().entries[number];
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const EntryState& other = view.timeline().entries[i];
    if (entries[i].verb() != entries[number].verb() || other.applied_at > ended.ended || other.ended <= ended.ended)
      continue;
    if (written_targets(verbs::from_targets(entries[i])) == written_targets(verbs::from_targets(entries[number])) &&
        std::ranges::all_of(ended.hosts, [&](HostIndex host) { return std::ranges::contains(other.hosts, host); }))
      return true;
  }
  return false;
}

bool is_thawed(const FactIndex& index, const ActionFact& end) {
  return index.view.scenario().timeline[end.entry].is<verbs::Freeze>() &&
         std::ranges::any_of(index.facts.actions, [&](const ActionFact& action) {
           return action.stamp.at == end.stamp.at && index.view.scenario().timeline[action.entry].is<verbs::Thaw>();
         });
}

// Whether the process of each target has ended or resumed before the entry's end.
bool has_lost_its_targets(const Verb& verb, const EntryState& state) {
  return verb.is<verbs::Freeze>() && state.interruptions.size() == state.hosts.size() &&
         std::ranges::all_of(state.interruptions,
                             [&](const auto& interruption) { return interruption.second < state.ended; });
}

void narrate_end(Narration& story, const ActionFact& action, std::uint64_t begin_event) {
  const FactIndex& index = story.index;
  const Verb& verb = index.view.scenario().timeline[action.entry].verb();
  const EntryState& state = index.view.timeline().entries[action.entry];
  Message message = end_message(index, action.entry);
  if (!message || changed_nothing(index.view, action.entry) || is_continued(index.view, action.entry) ||
      is_thawed(index, action) || has_lost_its_targets(verb, state) ||
      (verb.is<verbs::Restart>() && !shows_end_of_restart(index, action)))
    return;
  const std::vector<Impairment>& impairments = index.facts.impairments;
  const bool offline = std::ranges::any_of(impairments, [&](const Impairment& disk) {
    return (disk.kind == ImpairmentKind::disk_full || disk.kind == ImpairmentKind::disk_failed) &&
           std::ranges::contains(state.hosts, disk.host) && disk.begin < action.stamp && action.stamp < disk.end;
  });
  StoryLine& line =
      story.add(action.stamp, verb.fault ? StoryKind::fault : StoryKind::action, state.hosts, std::move(message));
  line.reasons = story_clauses({"story.after", {{"span", action.stamp.at - state.applied_at}}}, ClauseType::detail);
  if (offline && verb.affects == Affects::disks) line.reasons.push_back({Message{"story.stays-offline"}});
  if (verb.is<verbs::Slow>()) line.events.front().type = ClauseType::slowdown_end;
  // The line of the fault gives its duration, or the entry that ends it has a line.
  const bool is_implied = verb.is<verbs::Slow>()
                              ? down_hosts(index, state.hosts, action.stamp.at) == state.hosts
                              : verb.fault && line.reasons.size() == 1 &&
                                    !verbs::is_rolling_restart(index.view.scenario().timeline[action.entry]);
  if (is_implied) line.relevance = Relevance::routine;
  line.is_entry = true;
  line.cause = begin_event;
  line.is_reaction = action.is_reaction;
}

void narrate_action(Narration& story, const ActionFact& action) {
  const Entry& entry = story.index.view.scenario().timeline[action.entry];
  const Verb& verb = entry.verb();
  const bool periodic = entry.when.kind == When::Kind::every;
  const View& view = story.index.view;
  const EntryState state = first_state(story.index, action.entry);
  const EntryReport report = entry_report(view, action.entry);
  const bool is_first_run_missed = !periodic || state.miss.at == state.applied_at;
  const bool has_no_effect = report.reason && changed_nothing(view, action.entry);
  StoryLine& line =
      story.add(action.stamp, verb.fault && !has_no_effect ? StoryKind::fault : StoryKind::action, state.hosts,
                has_no_effect ? outcome_message(entry, report.outcome, {}) : action_message(story.index, action.entry));
  if (has_no_effect) {
    line.reasons = story_clauses(clauses({report.reason, report.advice}));
  } else {
    line.events.front().type = type_of_entry(entry);
    line.events.front().faults = injected_faults(story.index.facts, action);
    line.reasons = result_of(story, entry, state);
    if (is_first_run_missed && (report.reason || entry.is<verbs::Start, verbs::Thaw>()))
      append_clauses(line.reasons, story_clauses(miss_reason(view, action.entry)));
    append_clauses(line.reasons, story_clauses(kept_down_reason(view, action.entry)));
    append_clauses(line.reasons, control_remarks(story.index, action.entry));
    append_clauses(line.reasons, story_clauses(reassignment_remark(story.index, action.entry)));
    if (periodic) line.reasons.push_back({Message{"story.every", {{"period", entry.when.period}}}});
  }
  // The first records of a script are its traffic.
  if (const auto* records = entry.get_if<verbs::SendRecords>();
      records != nullptr && !records->commits && line.reasons.empty() && action.stamp.at <= kStart + 1s)
    line.relevance = Relevance::routine;
  line.is_entry = true;
  line.entry = entry.id;
  line.is_reaction = action.is_reaction || entry.is<verbs::Note>();
}

// An entry that fails at once has no effect, and therefore no ActionFact.
void narrate_failed_entries(Narration& story) {
  const FactIndex& index = story.index;
  for (std::size_t i = 0; i < index.view.scenario().timeline.size(); ++i) {
    const Entry& entry = index.view.scenario().timeline[i];
    const EntryState& state = index.view.timeline().entries[i];
    if (state.applied_at == kNever || state.status != EntryStatus::failed || state.got.empty() ||
        std::ranges::any_of(index.facts.actions, [&](const ActionFact& action) { return action.entry == i; }))
      continue;
    const Message message = entry.verb().admin_request ? action_message(index, i)
                                                       : Message{"story.entry-fails", {{"entry", entry_label(entry)}}};
    StoryLine& line = story.add({state.applied_at, 0}, StoryKind::action, state.hosts, message);
    if (entry.verb().admin_request) line.events.front().type = type_of_entry(entry);
    line.reasons = result_of(story, entry, state);
    append_clauses(line.reasons, control_remarks(index, i));
    line.entry = entry.id;
    line.is_entry = true;
  }
}

void narrate_omissions(Narration& story) {
  const View& view = story.index.view;
  std::vector<Message> omitted, reasons;
  for (std::size_t i = 0; i < view.scenario().timeline.size(); ++i) {
    const Entry& entry = view.scenario().timeline[i];
    const EntryState& state = view.timeline().entries[i];
    const bool started = state.status == EntryStatus::started;
    if (verbs::is_rolling_restart(entry) && started && state.restarted < state.hosts.size()) {
      const std::vector<HostIndex> rest{state.hosts.begin() + static_cast<std::ptrdiff_t>(state.restarted),
                                        state.hosts.end()};
      omitted.push_back({"story.entry.restart", {{"hosts", story.index.names(rest)}}});
      if (const WrittenCondition* awaited = entry.action().awaited_condition())
        reasons.push_back({"story.never-met", {{"condition", awaited->text}}});
    }
    const EntryReport report = entry_report(view, i);
    if (state.applied_at != kNever || (started && verbs::waits_for_duration(entry))) continue;
    const bool follows_omission =
        entry.when.kind == When::Kind::previous && i > 0 && view.timeline().entries[i - 1].runs == 0;
    if (!follows_omission && state.status != EntryStatus::failed) reasons.push_back(report.reason);
    // A wait that timed out is reported as a failure, and a wait that never began is not reported.
    if (entry.is<verbs::Wait>() ? started : !entry.is<verbs::Expect>())
      omitted.push_back(entry_label(entry).set({"line", entry.place.line}));
  }
  if (!omitted.empty())
    story.add({view.now(), 0}, StoryKind::bad, {}, {"story.never-happened", {{"entries", omitted}}}).reasons =
        merged_clauses(story_clauses(clauses(reasons)));
}

}  // namespace

void narrate_timeline(Narration& story) {
  const Facts& facts = story.index.facts;
  std::vector<std::uint64_t> begin_events(story.index.view.scenario().timeline.size());
  for (const ActionFact& action : facts.actions) {
    const Verb& verb = story.index.view.scenario().timeline[action.entry].verb();
    if (verb.is<verbs::Expect, verbs::Wait>()) continue;
    if (action.ended) {
      narrate_end(story, action, begin_events[action.entry]);
    } else {
      begin_events[action.entry] = action.stamp.event;
      narrate_action(story, action);
    }
  }
  narrate_failed_entries(story);
  narrate_omissions(story);
  if (!facts.repaired.empty())
    story.add(facts.traffic_end, StoryKind::action, facts.repaired,
              {"story.traffic-ends", {{"hosts", story.index.names(facts.repaired)}}});
}

}  // namespace kafkasim::sim
