#include "sim/present/page_data/trail_json.hpp"

#include <algorithm>
#include <iterator>

#include "sim/record/replay/json_helpers.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim::page {
namespace {

// In the order of TrailStep::Kind. The stages end before the second cluster, which the diagram does not show.
constexpr const char* kStageKinds[] = {"send",
                                       "resend",
                                       "",
                                       "partition",
                                       "request",
                                       "retry",
                                       "error",
                                       "acknowledged",
                                       "failed",
                                       "failed",
                                       "producer ended",
                                       "appended",
                                       "duplicated",
                                       "deduplicated",
                                       "replicated",
                                       "high watermark",
                                       "leader with record",
                                       "leader without record",
                                       "transaction committed",
                                       "transaction aborted",
                                       "transaction timed out",
                                       "truncated",
                                       "disk loss",
                                       "deleted",
                                       "compacted",
                                       "replica deleted",
                                       "topic deleted",
                                       "delivered",
                                       "redelivered",
                                       "duplicate delivered",
                                       "passed",
                                       "processed",
                                       "dismissed",
                                       "member ended",
                                       "committed",
                                       "unsent",
                                       "unanswered",
                                       "lost",
                                       "undelivered",
                                       "skipped",
                                       "unprocessed",
                                       "uncommitted"};
static_assert(std::size(kStageKinds) == static_cast<std::size_t>(TrailStep::Kind::uncommitted) + 1);

void write_stage(JsonWriter& json, const View& view, const TrailStep& step) {
  json.begin_object();
  const char* kind = kStageKinds[static_cast<std::size_t>(step.kind)];
  json.fields({{"t", time_json(step.at)}, {"kind", kind}, {"who", step.who}});
  if (step.partition.topic.known()) json.field("partition", view.names().name(step.partition));
  if (step.offset.known()) json.field("offset", step.offset.value());
  if (!step.detail.empty()) json.field("detail", step.detail);
  if (step.number > 0) json.field("number", step.number);
  if (step.until != kNever) json.field("until", time_json(step.until));
  json.end_object();
}

}  // namespace

void write_trails(JsonWriter& json, const View& view, const std::vector<Trail>& trails) {
  json.list(trails, [&](const Trail& trail) {
    const auto end = std::ranges::find_if(
        trail.steps, [](const TrailStep& step) { return step.kind == TrailStep::Kind::second_cluster; });
    json.begin_object();
    json.fields({{"id", trail.entry},
                 {"producer", trail.record.producer},
                 {"index", trail.record.index},
                 {"complete", !trail.is_cut && end == trail.steps.end()}});
    if (trail.key) json.field("key", *trail.key);
    json.key("stages").begin_array();
    for (auto step = trail.steps.begin(); step != end; ++step) write_stage(json, view, *step);
    json.end_array();
    json.end_object();
  });
}

}  // namespace kafkasim::sim::page
