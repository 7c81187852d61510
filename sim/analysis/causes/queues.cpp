// Messages of queues and services that were lost, failed, redelivered or processed out of order.
#include <algorithm>

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/run/world/queue_state.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

class QueueAnalysis {
 public:
  explicit QueueAnalysis(Analyzer& run)
      : run_{run}, scenario_{run.index.view.scenario()}, room_{run.index.view.queues()} {}

  void find() {
    for (const QueueSender& sender : room_.senders) {
      if (sender.lost > 0) lost(sender);
      if (sender.failed > 0) failed(sender);
    }
    for (std::size_t i = 0; i < room_.groups.size(); ++i) received(scenario_.receivers[i].name, room_.groups[i]);
  }

 private:
  const QueueTurn* first(QueueTurn::Kind kind, const std::vector<std::size_t>& servers) const {
    for (const QueueTurn& turn : room_.turns)
      if (turn.kind == kind && std::find(servers.begin(), servers.end(), turn.server) != servers.end()) return &turn;
    return nullptr;
  }

  Finding of_sender(const QueueSender& sender, Harm harm, std::string_view id, std::int64_t messages,
                    Stamp stamp) const {
    return {.harm = harm,
            .of = run_.index.node(sender.host).name,
            .symptom = {id, {{"client", run_.index.name(sender.host)}}},
            .amount = messages,
            .stamp = stamp,
            .weight = harm == Harm::lost ? 98 : 92};
  }

  void lost(const QueueSender& sender) {
    const QueueTurn* turn = first(QueueTurn::Kind::lost, sender.queues);
    if (turn == nullptr) return;
    const QueueSpec& queue = scenario_.queues[turn->server];
    const bool redis = queue.kind == QueueKind::redis;
    Finding finding = of_sender(sender, Harm::lost, "finding.messages-lost", sender.lost, {turn->at, turn->event});
    finding.why = {.cause = redis ? Cause::queue_saved_later : Cause::queue_not_flushed,
                   .host = room_.servers[turn->server].host};
    const bool snapshots = redis && queue.saving == queue::RedisSaving::snapshots;
    Analyzer::cite(finding.why, {snapshots ? "queue.after-snapshot" : "queue.not-flushed",
                                 {{"queue", queue.name}, {"at", turn->saved > kStart ? turn->saved : kNever}}});
    run_.cite(finding.why, run_.index.outage_of(*finding.why.host, turn->at - 1ns, turn->at));
    run_.add(std::move(finding));
  }

  void failed(const QueueSender& sender) {
    Finding finding =
        of_sender(sender, Harm::failed, "finding.messages-failed", sender.failed, {sender.failed_at, sender.failed_in});
    for (const std::size_t server : sender.queues)
      if (finding.why.cause == Cause::unknown) explain_failure(finding.why, sender, server);
    run_.add(std::move(finding));
  }

  void explain_failure(Explanation& why, const QueueSender& sender, std::size_t server) const {
    const QueueSpec& queue = scenario_.queues[server];
    why.host = room_.servers[server].host;
    if (queue.kind == QueueKind::sqs && queue.sqs.fifo && 2 * sender.throttled >= sender.failed) {
      why.cause = Cause::queue_throttled;
      return Analyzer::cite(why, {"queue.throttled", {{"queue", queue.name}}});
    }
    if (queue.kind != QueueKind::service) {
      run_.cite(why, run_.index.outage_of(*why.host, sender.failed_at - 1ns, sender.failed_at));
      if (!why.impairments.empty()) why.cause = Cause::queue_away;
      return;
    }
    bool served = false;
    for (const QueueWorker& worker : room_.workers) {
      if (room_.groups[worker.group].server != server) continue;
      served = true;
      run_.cite(why, run_.index.outage_of(worker.host, sender.failed_at - 1ns, sender.failed_at));
    }
    why.cause = served ? Cause::call_failed : Cause::nobody_to_call;
    Analyzer::cite(why, {served ? "queue.attempts-failed" : "queue.no-consumer", {{"queue", queue.name}}});
  }

  // The story shows these through the messages that return or stay hidden, so they have no weight.
  void received(const std::string& name, const QueueGroup& group) {
    const QueueSpec& queue = scenario_.queues[group.server];
    const HostIndex host = room_.servers[group.server].host;
    const QueueTurn* late = first(QueueTurn::Kind::late, {group.server});
    const QueueTurn* left = first(QueueTurn::Kind::left, {group.server});
    const QueueTurn* turn = late != nullptr ? late : left;
    const Stamp stamp = turn != nullptr ? Stamp{turn->at, turn->event} : Stamp{kStart, 0};
    Explanation again{.host = host};
    if (late != nullptr) {
      again.cause = Cause::hidden_for_too_short;
      Analyzer::cite(again,
                     {"queue.visibility-timeout", {{"queue", queue.name}, {"time", queue.sqs.visibility_timeout}}});
    } else if (left != nullptr) {
      again.cause = Cause::unconfirmed_in_hand;
      Analyzer::cite(again,
                     {"queue.unacknowledged", {{"consumer", run_.index.name(left->who)}, {"messages", left->count}}});
      run_.cite(again, run_.index.outage_of(left->who, left->at - 1ns, left->at));
    }
    const auto add = [&](Harm harm, std::string_view id, Explanation why) {
      run_.add({.harm = harm,
                .of = name,
                .symptom = {id, {{"group", name}}},
                .amount = amount(run_.result, harm, name),
                .stamp = stamp,
                .why = std::move(why)});
    };
    add(Harm::duplicated, "finding.messages-again", again);
    const Explanation parallel{.cause = Cause::taken_by_whoever_is_free,
                               .reasons = {{"queue.parallel", {{"queue", queue.name}}}},
                               .host = host};
    add(Harm::reordered, "finding.messages-out-of-order",
        group.overtaken > group.redelivered || turn == nullptr ? parallel : again);
    const bool pending = left != nullptr && queue.kind == QueueKind::redis;
    if (pending) again.cause = Cause::pending_until_claimed;
    add(Harm::lag, "finding.messages-unread", pending ? again : Explanation{});
  }

  Analyzer& run_;
  const Scenario& scenario_;
  const QueueRoom& room_;
};

}  // namespace

void find_queue_problems(Analyzer& run) { QueueAnalysis{run}.find(); }

}  // namespace kafkasim::sim
