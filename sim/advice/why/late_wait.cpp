#include "sim/advice/why/late_wait.hpp"

#include <string>

#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// The recovery of `client`, or the longest recovery if `client` is empty. Null if there is none.
const ClientRecovery* recovery_of(const Result& result, const std::string& client) {
  const ClientRecovery* longest = nullptr;
  for (const ClientRecovery& figures : result.recovery) {
    if (!client.empty() && figures.client != without_instance(client)) continue;
    if (longest == nullptr || figures.recovery > longest->recovery) longest = &figures;
  }
  return longest;
}

// LongWait::caught_up is the end of the previous wait, or kNever if there is no previous wait.
bool follows_earlier_wait(const LongWait& wait) { return wait.caught_up != kNever; }

bool is_late_wait(const LongWait& wait, Duration recovery_time) {
  const bool covers_half_of_recovery = 2 * (wait.to - wait.from) >= recovery_time;
  return follows_earlier_wait(wait) || !covers_half_of_recovery;
}

// The client's name with its role, such as "producer checkout".
Message client_message(const ClientRecovery& figures) {
  const MessageArgument name{"name", figures.client};
  if (figures.role == ClientRole::share_group) return {"name.group", {{"kind", "share"}, name}};
  if (figures.role == ClientRole::group) return {"name.group", {name}};
  return {figures.role == ClientRole::pipeline ? "name.pipeline" : "name.producer", {name}};
}

// The latest fault or leader election between the client's previous wait and the time at which `wait` exceeded the
// age limit. Null if there is none.
const StoryLine* preceding_event(const Result& result, const LongWait& wait, Duration limit) {
  // The wait begins when its first record is due, and that record exceeds the age limit `limit` later.
  const Instant limit_exceeded_at = wait.from + limit;
  const StoryLine* latest = nullptr;
  for (const StoryLine& line : result.story) {
    const bool is_fault_or_election = line.is_entry || line.kind == StoryKind::election;
    const bool is_after_previous_wait = !follows_earlier_wait(wait) || line.at >= wait.caught_up;
    if (is_fault_or_election && is_after_previous_wait && line.at <= limit_exceeded_at) latest = &line;
  }
  return latest;
}

}  // namespace

std::vector<Message> late_wait(const Result& result, const Symptom& symptom) {
  if (symptom.figure != Figure::recovery) return {};
  const ClientRecovery* figures = recovery_of(result, symptom.client);
  if (figures == nullptr || !figures->recovery || !figures->last_wait) return {};
  const LongWait& wait = *figures->last_wait;
  if (!is_late_wait(wait, *figures->recovery)) return {};
  std::vector<Message> lines{{"why.late-wait",
                              {{"client", client_message(*figures)},
                               {"age", wait.peak_age},
                               {"from", wait.from},
                               {"to", wait.to},
                               {"limit", figures->limit}}}};
  if (const StoryLine* event = preceding_event(result, wait, figures->limit))
    lines.push_back({"why.late-wait.event", {{"at", event->at}, {"event", event->message()}}});
  if (follows_earlier_wait(wait)) lines.push_back({"why.late-wait.caught-up", {{"at", wait.caught_up}}});
  return lines;
}

}  // namespace kafkasim::sim
