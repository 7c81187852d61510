// Lines about the handling of failing and slow records by applications, and about the messages of queues.
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/analysis/causes/operations/schemas.hpp"
#include "sim/analysis/causes/slow_records.hpp"
#include "sim/analysis/story/narration.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/queue_state.hpp"
#include "sim/run/world/registry_state.hpp"

namespace kafkasim::sim {
namespace {

// The first incident of an action, with the counts and the last time of all partitions.
struct WorkTotal : WorkIncident {
  TopicPartition partition;
};

std::map<WorkAct, WorkTotal> work_totals(const GroupHistory& group) {
  std::map<WorkAct, WorkTotal> totals;
  for (const auto& [key, incident] : group.work) {
    const WorkTotal before = totals[key.first];
    WorkTotal& total = totals[key.first];
    if (before.records == 0 || incident.first < before.first) total = {incident, key.second};
    total.records = before.records + incident.records;
    total.distinct = before.distinct + incident.distinct;
    total.last = std::max(before.last, incident.last);
  }
  return totals;
}

// Every retried record passes through the first retry topic, so that topic has the most.
std::int64_t records_in_retry_topics(const GroupHistory& group) {
  std::int64_t largest = 0;
  for (const auto& [key, records] : group.acted_on)
    if (key.first == WorkAct::sent_on) largest = std::max(largest, records.size());
  return largest;
}

void narrate_work(Narration& story, const GroupHistory& group, WorkAct act, const WorkTotal& total) {
  const FactIndex& index = story.index;
  const MemberSpec& member = index.view.consumer_driver(total.member)->member;
  const FailureSpec& failure = member.failure;
  const Message record{
      "story.record",
      {{"offset", total.offset.value()}, {"partition", index.name(total.partition)}, {"key", total.key.value_or("")}}};
  const Message first_failure{"story.first-failure", {{"single", total.distinct == 1}, {"record", record}}};
  const auto add = [&](std::string_view id, std::int64_t records, const Message& reason) {
    const Message message{id,
                          {{"group", group.name},
                           {"member", index.name(total.member)},
                           {"records", records},
                           {"record", record},
                           {"topic", total.to.known() ? index.view.names().topic(total.to) : ""},
                           present_if(total.records > 1, {"times", total.records}),
                           until_argument(total.first, total.last)}};
    story.add({total.first, total.event}, StoryKind::bad, {total.member}, message, reason).events.front().type =
        act == WorkAct::dead_lettered ? ClauseType::dead_letters : ClauseType::other;
  };
  const Message restart = failure.restart ? Message{"story.restarted-after", {{"delay", *failure.restart}}} : Message{};
  const Message blocks = member.workers.threads == 0 && !member.share ? Message{"story.later-records-wait"} : Message{};
  if (act == WorkAct::failed && failure.then == OnRecordFailure::retry)
    add("story.retries-in-place", total.distinct, clauses({first_failure, blocks}));
  if (act == WorkAct::crashed) add("story.crashes-on-record", total.distinct, restart);
  if (act == WorkAct::closed) add("story.closes-on-record", total.distinct, restart);
  if (act == WorkAct::sent_on) add("story.to-retry-topic", records_in_retry_topics(group), first_failure);
  if (act == WorkAct::dead_lettered) add("story.to-dead-letter-topic", total.distinct, first_failure);
  if (act == WorkAct::dead_lettered_again) add("story.dead-lettered-again", total.distinct, {});
  if (act == WorkAct::known)
    add("story.ignores-duplicates", total.distinct,
        {member.deduplicate == Deduplicate::id ? "story.stores-ids" : "story.stores-offsets"});
}

// One line for each group and exception, at the first time that it ended a member.
void narrate_commit_exits(Narration& story) {
  const FactIndex& index = story.index;
  std::map<std::pair<std::int32_t, std::string_view>, std::vector<const CommitExitFact*>> series;
  for (const CommitExitFact& exit : index.facts.commit_exits)
    series[{index.host_fact(exit.member).spec, exit.exception}].push_back(&exit);
  for (const auto& [key, exits] : series) {
    const CommitExitFact& first = *exits.front();
    const CommitErrorSpec& spec = index.view.consumer_driver(first.member)->member.on_commit_error;
    story.add(first.stamp, StoryKind::bad, {first.member},
              {spec.then == CommitErrorSpec::Then::crash ? "story.crashes-on-commit" : "story.closes-on-commit",
               {{"member", index.name(first.member)},
                {"exception", first.exception},
                present_if(exits.size() > 1, {"times", exits.size()}),
                until_argument(first.stamp.at, exits.back()->stamp.at)}},
              spec.restart ? Message{"story.restarted-after", {{"delay", *spec.restart}}} : Message{});
  }
}

void narrate_slow_records(Narration& story, const std::string& group) {
  const FactIndex& index = story.index;
  const SlowWork work = slow_work(index, slow_consumers(index, group), kStart, index.facts.end.at);
  if (work.attempts == 0) return;
  const bool is_message = !work.first->record.partition.topic.known();
  const std::string_view singular = is_message ? "story.slow-message" : "story.slow-record";
  const std::string_view plural = is_message ? "story.slow-messages" : "story.slow-records";
  story.add({work.first->begin, work.first->event}, StoryKind::bad, {work.consumer},
            {work.records == 1 ? singular : plural,
             {{"group", group},
              {"member", index.name(work.consumer)},
              {"record", describe_record(index, work.first->record)},
              {"records", work.records},
              {"key", work.key},
              {"time", work.longest->time},
              present_if(work.attempts > 1, {"times", work.attempts}),
              until_argument(work.first->begin, work.last)}},
            {});
}

// The first use of version 1 is routine. So is a step that another member of the group has taken before.
void narrate_schemas(Narration& story, const RegistryState& registry) {
  std::set<std::tuple<SchemaEvent::Kind, std::int32_t, TopicId, int, int>> told;
  for (const SchemaEvent& event : registry.events) {
    constexpr std::string_view kIds[] = {"story.schema-registered", "story.schema-writes", "story.schema-reads"};
    if (event.kind > SchemaEvent::Kind::reads) continue;
    const std::int32_t client = story.index.host_fact(event.host).spec;
    const bool first = told.emplace(event.kind, client, event.partition.topic, event.version, event.other).second;
    const bool routine = event.version == 1 && event.other <= 1;
    if (routine && story.index.view.scenario().starts_warm) continue;  // version 1 is in use before time 0
    story
        .add({event.first, event.event}, StoryKind::action, {event.host},
             schema_message(story.index, kIds[static_cast<std::size_t>(event.kind)], event))
        .minor = routine || !first;
  }
}

void narrate_unacknowledged(Narration& story, const QueueSpec& queue, const QueueEvent& event) {
  const auto add = [&](std::string_view id, const Message& reason) {
    story.add({event.at, event.event}, StoryKind::bad, {event.host},
              {id, {{"messages", event.count}, {"consumer", story.index.name(event.host)}, {"queue", queue.name}}},
              reason);
  };
  if (queue.kind == QueueKind::sqs)
    add("story.queue.stay-hidden", {"story.queue.until-visible", {{"timeout", queue.sqs.visibility_timeout}}});
  else if (queue.kind == QueueKind::redis)
    add("story.queue.stay-pending", {"story.queue.needs-claim"});
  else if (queue.kind == QueueKind::service)
    add("story.queue.calls-interrupted", {"story.queue.outcome-unknown"});
  else
    add("story.queue.requeued", {"story.queue.connection-closed"});
}

// Empty if both a limit and a consumer can have caused dead letters.
Message dead_letter_reason(const Scenario& scenario, const QueueSpec& queue) {
  bool discards = false, requeues = false;
  for (const QueueGroupSpec& group : scenario.receivers)
    if (group.queue == queue.name) (group.on_failure == OnMessageFailure::discard ? discards : requeues) = true;
  if (discards == requeues) return {};
  if (discards) return {"story.queue.discarded"};
  if (queue.kind == QueueKind::sqs && queue.sqs.max_receive_count)
    return {"story.queue.max-receive-count", {{"limit", *queue.sqs.max_receive_count}}};
  return {"story.queue.delivery-limit", {{"limit", queue.rabbit.delivery_limit}}};
}

// Adds one line for all of a queue's events of one kind.
void narrate_queue_total(Narration& story, std::size_t server, QueueEvent::Kind kind) {
  const Scenario& scenario = story.index.view.scenario();
  const QueueSpec& queue = scenario.queues[server];
  Stamp first;
  Instant last{};
  std::int64_t messages = 0;
  for (const QueueEvent& event : story.index.view.queues().events) {
    if (event.kind != kind || event.server != server) continue;
    first = std::min(first, Stamp{event.at, event.event});
    last = event.at;
    messages += event.count;
  }
  if (messages == 0) return;
  const bool late = kind == QueueEvent::Kind::late_delete;
  story.add(first, StoryKind::bad, {story.index.view.queues().servers[server].host},
            {late ? "story.queue.finished-late" : "story.queue.dead-letters",
             {{"queue", queue.name}, {"messages", messages}, until_argument(first.at, last)}},
            late ? Message{"story.queue.visible-again", {{"timeout", queue.sqs.visibility_timeout}}}
                 : dead_letter_reason(scenario, queue));
}

void narrate_queue(Narration& story, std::size_t server) {
  const QueueSystems& queues = story.index.view.queues();
  const QueueSpec& queue = story.index.view.scenario().queues[server];
  for (const QueueEvent& event : queues.events)
    if (event.server == server && event.kind == QueueEvent::Kind::abandoned)
      narrate_unacknowledged(story, queue, event);
  narrate_queue_total(story, server, QueueEvent::Kind::dead_lettered);
  narrate_queue_total(story, server, QueueEvent::Kind::late_delete);
  for (const Impairment& impairment : story.index.facts.impairments)
    if (queue.kind == QueueKind::quorum && impairment.host == queues.servers[server].host &&
        (impairment.kind == ImpairmentKind::crashed || impairment.kind == ImpairmentKind::power_lost))
      story.add(impairment.begin, StoryKind::good, {impairment.host}, {"story.queue.survives", {{"queue", queue.name}}},
                {"story.queue.replicated"});
}

}  // namespace

void narrate_applications(Narration& story) {
  const View& view = story.index.view;
  for (const auto& [name, group] : view.history().groups())
    for (const auto& [act, total] : work_totals(group)) narrate_work(story, group, act, total);
  narrate_commit_exits(story);
  for (const auto& [name, group] : view.slow_records().groups) narrate_slow_records(story, name);
  if (view.registry() != nullptr) narrate_schemas(story, *view.registry());
  for (std::size_t server = 0; server < view.queues().servers.size(); ++server) narrate_queue(story, server);
}

}  // namespace kafkasim::sim
