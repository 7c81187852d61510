// Why messages of a queue beside the cluster are gone, come twice or in another order, and why calls fail.
#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "sim/text/number_text.hpp"
#include "sim/why/cause.hpp"
#include "sim/why/examined.hpp"
#include "sim/workload/queue_room.hpp"

namespace kafkasim::sim {
namespace {

// The first turn of that kind in one of these queues.
const QueueTurn* find_turn(const QueueRoom& room, const std::vector<std::size_t>& queues, QueueTurn::Kind kind) {
  const auto found = std::find_if(room.turns.begin(), room.turns.end(), [&](const QueueTurn& turn) {
    return turn.kind == kind && std::find(queues.begin(), queues.end(), turn.server) != queues.end();
  });
  return found == room.turns.end() ? nullptr : &*found;
}

Cause about_queue(std::string_view id, const QueueSpec& queue, Instant at) {
  return {id, {{"queue", queue.name}}, at, at};
}

// The machine of one of its queues was away.
Cause of_machine(const Examined& run, const QueueSender& sender) {
  for (const std::size_t one : sender.queues) {
    const HostIndex host = run.view().queues().servers[one].host;
    const Reason away = run.causes().silence(host, sender.host, sender.failed_at);
    if (!away) continue;
    Cause cause = about_queue("queue-away", run.scenario().queues[one], sender.failed_at);
    cause.words["was"] = away.text;
    return cause;
  }
  return {};
}

Cause of_sender(const Examined& run, const QueueSender& sender, Harm harm) {
  const std::vector<QueueSpec>& queues = run.scenario().queues;
  if (harm == Harm::lost) {
    const QueueTurn* const lost = find_turn(run.view().queues(), sender.queues, QueueTurn::Kind::lost);
    if (lost == nullptr) return {};
    const QueueSpec& queue = queues[lost->server];
    return about_queue(queue.kind == QueueKind::redis ? "queue-saved-later" : "queue-not-flushed", queue, lost->at);
  }
  if (harm == Harm::failed && sender.throttled > 0 && 2 * sender.throttled >= sender.failed)
    for (const std::size_t one : sender.queues)
      if (queues[one].sqs.fifo) return about_queue("queue-throttled", queues[one], sender.failed_at);
  const auto service = std::find_if(sender.queues.begin(), sender.queues.end(),
                                    [&](std::size_t one) { return queues[one].kind == QueueKind::service; });
  if (harm == Harm::failed && service == sender.queues.end()) return of_machine(run, sender);
  if (harm != Harm::failed) return {};
  const QueueSpec& called = queues[*service];
  const std::vector<QueueGroupSpec>& all = run.scenario().receivers;
  const bool heard =
      std::any_of(all.begin(), all.end(), [&](const QueueGroupSpec& one) { return one.queue == called.name; });
  return about_queue(heard ? "call-failed" : "nobody-to-call", called, sender.failed_at);
}

Cause of_receivers(const Examined& run, const QueueGroup& group, Harm harm) {
  const QueueSpec& queue = run.scenario().queues[group.server];
  const QueueTurn* const left = find_turn(run.view().queues(), {group.server}, QueueTurn::Kind::left);
  const QueueTurn* const late = find_turn(run.view().queues(), {group.server}, QueueTurn::Kind::late);
  // What comes again comes behind later ones, too; more than that are overtaken all the time.
  if (harm == Harm::reordered && group.overtaken > group.redelivered)
    return about_queue("taken-by-whoever-is-free", queue, kNever);
  if ((harm == Harm::duplicated || harm == Harm::reordered) && late != nullptr) {
    Cause cause = about_queue("hidden-for-too-short", queue, late->at);
    cause.words["hidden"] = short_duration(queue.sqs.visibility_timeout);
    return cause;
  }
  if ((harm == Harm::duplicated || harm == Harm::reordered) && left != nullptr)
    return about_queue("unconfirmed-in-hand", queue, left->at);
  if (harm == Harm::lag && left != nullptr && queue.kind == QueueKind::redis)
    return about_queue("pending-until-claimed", queue, left->at);
  return harm == Harm::reordered ? about_queue("taken-by-whoever-is-free", queue, kNever) : Cause{};
}

}  // namespace

Cause cause_of_messages(const Examined& run, const Complaint& complaint) {
  const QueueRoom& room = run.view().queues();
  for (const QueueSender& sender : room.senders)
    if (belongs(run.view().host(sender.host).name, complaint.of)) return of_sender(run, sender, complaint.harm);
  for (std::size_t i = 0; i < room.groups.size(); ++i)
    if (run.scenario().receivers[i].name == complaint.of) return of_receivers(run, room.groups[i], complaint.harm);
  return {};
}

}  // namespace kafkasim::sim
