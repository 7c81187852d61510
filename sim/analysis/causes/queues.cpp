// Finds messages of queues and services that were lost, failed, redelivered or processed out of order.
#include <algorithm>

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/analysis/causes/slow_records.hpp"
#include "sim/run/world/queue_state.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

class QueueAnalysis {
 public:
  explicit QueueAnalysis(Analyzer& analyzer)
      : analyzer_{analyzer}, scenario_{analyzer.index.view.scenario()}, queues_{analyzer.index.view.queues()} {}

  void find() {
    for (const QueueSender& sender : queues_.senders) {
      if (sender.lost > 0) find_lost(sender);
      if (sender.failed > 0) find_failed(sender);
    }
    for (std::size_t i = 0; i < queues_.groups.size(); ++i)
      find_consumer_problems(scenario_.receivers[i].name, queues_.groups[i]);
  }

 private:
  const QueueEvent* first_event(QueueEvent::Kind kind, const std::vector<std::size_t>& servers) const {
    for (const QueueEvent& event : queues_.events)
      if (event.kind == kind && std::ranges::contains(servers, event.server)) return &event;
    return nullptr;
  }

  Finding sender_finding(const QueueSender& sender, SymptomKind kind, FindingType type, std::int64_t messages,
                         Stamp stamp) const {
    return {.kind = kind,
            .client = analyzer_.index.host_fact(sender.host).name,
            .symptom = {type, {{"client", analyzer_.index.name(sender.host)}}},
            .amount = messages,
            .stamp = stamp,
            .weight = kind == SymptomKind::lost ? 98 : 92};
  }

  void find_lost(const QueueSender& sender) {
    const QueueEvent* event = first_event(QueueEvent::Kind::lost, sender.queues);
    if (event == nullptr) return;
    const QueueSpec& queue = scenario_.queues[event->server];
    const bool redis = queue.kind == QueueKind::redis;
    Finding finding =
        sender_finding(sender, SymptomKind::lost, FindingType::messages_lost, sender.lost, {event->at, event->event});
    finding.explanation = {.cause = redis ? Cause::queue_saved_later : Cause::queue_not_flushed,
                           .host = queues_.servers[event->server].host};
    const bool snapshots = redis && queue.persistence == queue::RedisPersistence::snapshots;
    Analyzer::cite(finding.explanation,
                   {StepKind::queue_loss,
                    {snapshots ? "queue.after-snapshot" : "queue.not-flushed",
                     {{"queue", queue.name}, {"at", event->snapshot_at > kStart ? event->snapshot_at : kNever}}},
                    {},
                    {queues_.servers[event->server].host}});
    analyzer_.cite(finding.explanation,
                   analyzer_.index.outage_of(*finding.explanation.host, event->at - 1ns, event->at));
    analyzer_.add(std::move(finding));
  }

  void find_failed(const QueueSender& sender) {
    Finding finding = sender_finding(sender, SymptomKind::failed, FindingType::messages_failed, sender.failed,
                                     {sender.failed_at, sender.failed_event});
    for (const std::size_t server : sender.queues)
      if (finding.explanation.cause == Cause::unknown) explain_failure(finding.explanation, sender, server);
    analyzer_.add(std::move(finding));
  }

  void explain_failure(Explanation& explanation, const QueueSender& sender, std::size_t server) const {
    const QueueSpec& queue = scenario_.queues[server];
    explanation.host = queues_.servers[server].host;
    if (queue.kind == QueueKind::sqs && queue.sqs.fifo && 2 * sender.throttled >= sender.failed) {
      explanation.cause = Cause::queue_throttled;
      return Analyzer::cite(explanation, {"queue.throttled", {{"queue", queue.name}}});
    }
    if (queue.kind != QueueKind::service) {
      analyzer_.cite(explanation,
                     analyzer_.index.outage_of(*explanation.host, sender.failed_at - 1ns, sender.failed_at));
      if (!explanation.impairments.empty()) explanation.cause = Cause::queue_away;
      return;
    }
    bool served = false;
    for (const QueueWorker& worker : queues_.workers) {
      if (queues_.groups[worker.group].server != server) continue;
      served = true;
      analyzer_.cite(explanation, analyzer_.index.outage_of(worker.host, sender.failed_at - 1ns, sender.failed_at));
    }
    explanation.cause = served ? Cause::call_failed : Cause::nobody_to_call;
    Analyzer::cite(explanation, {served ? "queue.attempts-failed" : "queue.no-consumer", {{"queue", queue.name}}});
  }

  // The slow messages of the group's consumer that spent the most time on them, if that is at least half of the period.
  SlowWork slow_messages(const std::string& group, Instant from, Instant to) const {
    SlowWork most;
    for (const HostIndex consumer : slow_consumers(analyzer_.index, group))
      if (const SlowWork work = slow_work(analyzer_.index, {consumer}, from, to); work.excess > most.excess)
        most = work;
    return 2 * most.excess >= to - from ? most : SlowWork{};
  }

  Explanation explain_backlog(const std::string& group) const {
    const SlowWork slow = slow_messages(group, kStart, analyzer_.facts.end.at);
    if (slow.attempts == 0) return {};
    Explanation explanation{.cause = Cause::slow_message, .host = slow.consumer};
    cite_slow_work(analyzer_.index, slow, explanation);
    return explanation;
  }

  // The story already shows the messages that are requeued or stay hidden, so these findings have no weight.
  void find_consumer_problems(const std::string& name, const QueueGroup& group) {
    const QueueSpec& queue = scenario_.queues[group.server];
    const HostIndex host = queues_.servers[group.server].host;
    const QueueEvent* late = first_event(QueueEvent::Kind::late_delete, {group.server});
    const QueueEvent* left = first_event(QueueEvent::Kind::abandoned, {group.server});
    const QueueEvent* event = late != nullptr ? late : left;
    const Stamp stamp = event != nullptr ? Stamp{event->at, event->event} : Stamp{kStart, 0};
    Explanation redelivery{.host = host};
    if (late != nullptr) {
      redelivery.cause = Cause::hidden_for_too_short;
      Analyzer::cite(redelivery,
                     {"queue.visibility-timeout", {{"queue", queue.name}, {"time", queue.sqs.visibility_timeout}}});
      if (const SlowWork slow = slow_messages(name, late->at - queue.sqs.visibility_timeout, late->at);
          slow.attempts > 0)
        cite_slow_work(analyzer_.index, slow, redelivery);
    } else if (left != nullptr) {
      redelivery.cause = Cause::unconfirmed_in_hand;
      Analyzer::cite(redelivery, {StepKind::released,
                                  {"queue.unacknowledged",
                                   {{"consumer", analyzer_.index.name(left->host)}, {"messages", left->count}}},
                                  {left->at, 0},
                                  {left->host}});
      analyzer_.cite(redelivery, analyzer_.index.outage_of(left->host, left->at - 1ns, left->at));
    }
    const auto add = [&](SymptomKind kind, FindingType type, Explanation explanation) {
      analyzer_.add({.kind = kind,
                     .client = name,
                     .symptom = {type, {{"group", name}}},
                     .amount = amount(analyzer_.result, kind, name),
                     .stamp = stamp,
                     .explanation = std::move(explanation)});
    };
    add(SymptomKind::duplicated, FindingType::messages_again, redelivery);
    const Explanation parallel{
        .cause = Cause::taken_by_whoever_is_free, .steps = {{"queue.parallel", {{"queue", queue.name}}}}, .host = host};
    add(SymptomKind::reordered, FindingType::messages_out_of_order,
        group.overtaken > group.redelivered || event == nullptr ? parallel : redelivery);
    const bool pending = left != nullptr && queue.kind == QueueKind::redis;
    if (pending) redelivery.cause = Cause::pending_until_claimed;
    add(SymptomKind::lag, FindingType::messages_unread, pending ? redelivery : explain_backlog(name));
  }

  Analyzer& analyzer_;
  const Scenario& scenario_;
  const QueueSystems& queues_;
};

}  // namespace

void find_queue_problems(Analyzer& analyzer) { QueueAnalysis{analyzer}.find(); }

}  // namespace kafkasim::sim
