// What becomes of the messages of queues when their consumers, their machine or their patience ends.
#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "sim/fault/timeline.hpp"
#include "sim/host/host.hpp"
#include "sim/report/story.hpp"
#include "sim/report/story_causes.hpp"
#include "sim/report/story_parts.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/text/number_text.hpp"
#include "sim/view.hpp"
#include "sim/workload/queue_room.hpp"

namespace kafkasim::sim {
namespace {

std::string messages_text(std::int64_t count) { return grouped(count) + (count == 1 ? " message" : " messages"); }

// Of a consumer that is gone: "10 messages that work/1 had in hand return to orders".
std::pair<std::string, std::string> left_behind(const QueueSpec& queue, const std::string& who, std::int64_t count) {
  const std::string had = messages_text(count) + " that " + who + " had in hand ";
  const bool one = count == 1;
  switch (queue.kind) {
    case QueueKind::classic:
    case QueueKind::quorum:
      return {had + (one ? "returns to " : "return to ") + queue.name,
              "its connection is closed, and they come next, marked as redelivered"};
    case QueueKind::sqs:
      return {had + (one ? "stays" : "stay") + " hidden in " + queue.name,
              "only the visibility time-out ends that: " + short_duration(queue.sqs.visibility_timeout) +
                  " after they were received"};
    case QueueKind::redis:
      return {had + (one ? "stays" : "stay") + " pending in " + queue.name,
              "Redis does nothing about them by itself: somebody has to claim them"};
    case QueueKind::service:
      break;
  }
  return {grouped(count) + (one ? " call that " : " calls that ") + who + " had in hand " + (one ? "ends" : "end") +
              " unknown",
          "the callers cannot know whether it was done"};
}

// A server takes a snapshot 1 min after the last one when 10,000 changes have come, 5 min when 100, 1 h when one.
std::string between_snapshots(const QueueSpec& queue, const QueueTurn& lost) {
  const Duration next = lost.count >= 10'000 ? 1min : lost.count >= 100 ? 5min : 1h;
  const bool first = lost.saved > kStart && lost.saved - kStart < 1min && queue.last_save >= 1min;
  return (lost.saved <= kStart ? "from before the run" : "at " + instant_text(lost.saved)) +
         (first ? ", when the one before was " + short_duration(queue.last_save) + " old" : "") +
         "; the next would have come at " + instant_text(lost.saved + next);
}

std::string why_lost(const QueueSpec& queue, const QueueTurn& lost) {
  if (queue.kind != QueueKind::redis) return "a classic queue confirms what it has written, flushed or not";
  if (queue.saving != queue::RedisSaving::snapshots) return "its append-only file is flushed once a second";
  return "they came after the last snapshot, " + between_snapshots(queue, lost);
}

class QueueTale {
 public:
  QueueTale(const Tale& tale, std::vector<StoryLine>& lines)
      : tale_{tale}, scenario_{tale.view.scenario()}, room_{tale.view.queues()}, lines_{lines} {}

  void turns() {
    for (const QueueTurn& turn : room_.turns) {
      const QueueSpec& queue = scenario_.queues[turn.server];
      if (turn.kind == QueueTurn::Kind::left) {
        auto [text, why] = left_behind(queue, tale_.view.host(turn.who).name, turn.count);
        add(turn.at, turn.event, std::move(text), std::move(why), 92);
      } else if (turn.kind == QueueTurn::Kind::lost) {
        add(turn.at, turn.event,
            messages_text(turn.count) + " of " + queue.name + (turn.count == 1 ? " is" : " are") + " lost",
            why_lost(queue, turn), 98);
      }
    }
  }

  // Whoever is done too late has done it for nobody: the message is there again, or with somebody else.
  void late_work() {
    for (std::size_t server = 0; server < room_.servers.size(); ++server) {
      const QueueTurn* first = nullptr;
      std::int64_t count = 0;
      Instant last{};
      bool several = false;
      for (const QueueTurn& turn : room_.turns) {
        if (turn.kind != QueueTurn::Kind::late || turn.server != server) continue;
        if (first == nullptr) first = &turn;
        several = several || turn.who != first->who;
        count += turn.count;
        last = turn.at;
      }
      if (first == nullptr) continue;
      const std::string until = last - first->at < 1s ? "" : ", until " + instant_text(last);
      add(first->at, first->event,
          (several ? "consumers are" : tale_.view.host(first->who).name + " is") + " done with " +
              messages_text(count) + " of " + scenario_.queues[server].name + " too late" + until,
          "visibility.timeout is " + short_duration(scenario_.queues[server].sqs.visibility_timeout) +
              ": after that a message is handed out again, whoever works on it",
          93);
    }
  }

  // One line for each queue: a limit is met again and again.
  void dead_letters() {
    for (std::size_t server = 0; server < room_.servers.size(); ++server) {
      const QueueTurn* first = nullptr;
      Instant last{};
      for (const QueueTurn& turn : room_.turns) {
        if (turn.kind != QueueTurn::Kind::buried || turn.server != server) continue;
        if (first == nullptr) first = &turn;
        last = turn.at;
      }
      if (first == nullptr) continue;
      const auto count = static_cast<std::int64_t>(room_.servers[server].buried);
      const std::string until = last - first->at < 1s ? "" : ", until " + instant_text(last);
      add(first->at, first->event, scenario_.queues[server].name + " gives up " + messages_text(count) + until,
          why_given_up(server), 90);
    }
  }

  void failures() {
    for (std::size_t i = 0; i < room_.senders.size(); ++i) {
      const QueueSender& sender = room_.senders[i];
      if (sender.failed == 0) continue;
      const Reason reason = why_refused(sender);
      StoryLine& line = add(sender.failed_at, sender.failed_in,
                            messages_text(sender.failed) + " of " + tale_.view.host(sender.host).name +
                                (sender.failed == 1 ? " fails" : " fail"),
                            reason.text, 92);
      line.cause = reason.event;
    }
  }

  // What a reader would expect to be lost.
  void spared() {
    for (std::size_t i = 0; i < scenario_.timeline.size(); ++i) {
      const EntryState& entry = tale_.view.timeline().entries[i];
      const Verb verb = scenario_.timeline[i].verb;
      if (entry.struck == kNever || (verb != Verb::crash && verb != Verb::power_loss)) continue;
      for (std::size_t server = 0; server < room_.servers.size(); ++server) {
        const HostIndex host = room_.servers[server].host;
        if (scenario_.queues[server].kind != QueueKind::quorum ||
            std::find(entry.hosts.begin(), entry.hosts.end(), host) == entry.hosts.end())
          continue;
        StoryLine& line = lines_.emplace_back(StoryLine{entry.struck, StoryKind::good,
                                                        scenario_.queues[server].name + " goes on and has lost nothing",
                                                        "a quorum queue has its messages on other machines, too", 60});
        line.event = line.last_event = tale_.causes.silence(host, host, entry.struck).event;
      }
    }
  }

 private:
  StoryLine& add(Instant at, std::uint64_t event, std::string text, std::string why, int weight) {
    StoryLine& line = lines_.emplace_back(StoryLine{at, StoryKind::bad, std::move(text), std::move(why), weight});
    line.event = line.last_event = event;
    return line;
  }

  std::string why_given_up(std::size_t server) const {
    const QueueSpec& queue = scenario_.queues[server];
    for (const QueueGroupSpec& group : scenario_.receivers)
      if (group.queue == queue.name && group.on_failure == OnMessageFailure::discard)
        return group.name + " refused to have it again";
    if (queue.kind == QueueKind::sqs && queue.sqs.max_receive_count)
      return "max.receive.count is " + std::to_string(*queue.sqs.max_receive_count);
    return "delivery.limit is " + std::to_string(queue.rabbit.delivery_limit);
  }

  // "jobs crashed at 20 s": of the queues and services that a sender needs the first one that was not there.
  Reason why_refused(const QueueSender& sender) const {
    const auto silence = [&](HostIndex who) {
      Reason reason = tale_.causes.silence(who, sender.host, sender.failed_at);
      if (reason) reason.text = tale_.view.host(who).name + " " + reason.text;
      return reason;
    };
    if (sender.throttled >= sender.failed) return Reason{"throttled: an SQS FIFO queue accepts 300 sends a second"};
    Reason refused{"each attempt was refused"};
    for (const std::size_t server : sender.queues) {
      if (scenario_.queues[server].kind != QueueKind::service) {
        if (Reason reason = silence(room_.servers[server].host)) return reason;
        continue;
      }
      bool served = false;
      for (const QueueWorker& worker : room_.workers) {
        if (room_.groups[worker.group].server != server) continue;
        served = true;
        if (Reason reason = silence(worker.host)) return reason;
      }
      if (!served) refused.text = "nobody works for " + scenario_.queues[server].name;
    }
    return refused;
  }

  const Tale& tale_;
  const Scenario& scenario_;
  const QueueRoom& room_;
  std::vector<StoryLine>& lines_;
};

}  // namespace

void tell_queues(const Tale& tale, std::vector<StoryLine>& lines) {
  QueueTale queues{tale, lines};
  queues.turns();
  queues.dead_letters();
  queues.late_work();
  queues.failures();
  queues.spared();
}

}  // namespace kafkasim::sim
