#include "sim/advice/why/late_wait.hpp"

#include <string>

#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// The recovery of the symptom's client, or the longest one if it names none. Null if there is none.
const ClientRecovery* recovery_of(const Result& result, const std::string& client) {
  const ClientRecovery* longest = nullptr;
  for (const ClientRecovery& figures : result.recovery)
    if ((client.empty() || figures.client == without_instance(client)) &&
        (longest == nullptr || figures.recovery > longest->recovery))
      longest = &figures;
  return longest;
}

Message client_message(const ClientRecovery& figures) {
  const MessageArgument name{"name", figures.client};
  if (figures.role == ClientRole::share_group) return {"name.group", {{"kind", "share"}, name}};
  if (figures.role == ClientRole::group) return {"name.group", {name}};
  return {figures.role == ClientRole::pipeline ? "name.pipeline" : "name.producer", {name}};
}

// The latest such line between the client's previous wait and the time at which this one exceeded the limit.
const StoryLine* preceding_event(const Result& result, const LongWait& wait, Duration limit) {
  const StoryLine* latest = nullptr;
  for (const StoryLine& line : result.story)
    if ((line.is_entry || line.kind == StoryKind::election) && line.at <= wait.from + limit &&
        (wait.caught_up == kNever || line.at >= wait.caught_up))
      latest = &line;
  return latest;
}

}  // namespace

std::vector<Message> late_wait(const Result& result, const Symptom& symptom) {
  const ClientRecovery* figures = symptom.figure == Figure::recovery ? recovery_of(result, symptom.client) : nullptr;
  if (figures == nullptr || !figures->recovery || !figures->last_wait) return {};
  const LongWait& wait = *figures->last_wait;
  const bool is_most_of_the_time = 2 * (wait.to - wait.from) >= *figures->recovery;
  if (wait.caught_up == kNever && is_most_of_the_time) return {};
  std::vector<Message> lines{{"why.late-wait",
                              {{"client", client_message(*figures)},
                               {"age", wait.peak_age},
                               {"from", wait.from},
                               {"to", wait.to},
                               {"limit", figures->limit}}}};
  if (const StoryLine* event = preceding_event(result, wait, figures->limit))
    lines.push_back({"why.late-wait.event", {{"at", event->at}, {"event", event->message()}}});
  if (wait.caught_up != kNever) lines.push_back({"why.late-wait.caught-up", {{"at", wait.caught_up}}});
  return lines;
}

}  // namespace kafkasim::sim
