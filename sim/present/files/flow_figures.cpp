#include "sim/present/files/flow_figures.hpp"

#include <algorithm>

#include "sim/record/recorder/flow/flow.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace {

Instant end_of_start_up(const StartUpFigures* group) {
  return group != nullptr && group->is_separate() ? group->end : kStart;
}

// Whether the latency rises again while the records of its last peak still wait, or rises too often for a line.
bool alternates(const Flow& flow, Duration LatencyRow::* column) {
  constexpr int kStep = 5, kMostRises = 8;
  constexpr Duration kLongestDip = 10s, kSlow = 50ms;  // a slow record may never arrive
  int rises = 0;
  Instant waits_until = kStart;
  for (std::size_t i = 1; i < flow.latency.size(); ++i) {
    const LatencyRow &before = flow.latency[i - 1], &row = flow.latency[i];
    if (before.*column / kStep > row.*column)
      waits_until = std::max(waits_until, before.to + std::min(before.*column, kLongestDip));
    if (row.*column >= kSlow && row.*column / kStep > before.*column &&
        (row.from < waits_until || ++rises > kMostRises))
      return true;
  }
  return false;
}

}  // namespace

bool is_processed_late(const StartUpFigures& group) {
  return group.has_late_processing() && group.time_to_processed.max >= 1s;
}

std::string latency_figure(const Flow& flow, const LatencyFigures& latency, const StartUpFigures* group) {
  bool has_never = false, has_arrival = false;
  Duration at_start_up{};
  for (const LatencyRow& row : flow.latency) {
    has_never = has_never || row.max == kNeverArrives;
    if (row.slowest_arrived == kNeverArrives) continue;
    has_arrival = true;
    if (row.to <= end_of_start_up(group)) at_start_up = std::max(at_start_up, row.slowest_arrived);
  }
  const std::string note = flow.note ? "; " + flow.note.text() : "";
  if (!has_arrival || latency.count == 0)
    return say(flow.is_group ? "picture.latency.no-arrival" : "picture.latency.no-acknowledgement") + note;
  std::string text =
      !has_never ? say("picture.latency.usual", {{"median", latency.p50}, {"max", latency.max}})
                 : say(flow.is_group ? "picture.latency.missing" : "picture.latency.failing", {{"max", latency.max}});
  if (group != nullptr && is_processed_late(*group))
    text += say("picture.latency.processed", {{"max", group->time_to_processed.max}});
  return text + (at_start_up > latency.max ? say("picture.after-start-up", {{"peak", at_start_up}}) : "") + note;
}

// The summary's peak is exact, but it has the records that will be processed again, and not those in the producer. The
// rows are samples. The figure is the summary's unless the picture would contradict it.
WaitingFigure waiting_figure(const Flow& flow, const StartUpFigures* group) {
  constexpr std::int64_t kFew = 20;  // records
  std::int64_t drawn = 0, at_start_up = 0, gone = 0;
  for (const WaitingRow& row : flow.waiting) {
    std::int64_t& peak = row.at > end_of_start_up(group) ? drawn : at_start_up;
    peak = std::max(peak, row.records[WaitingRow::in_producer] + row.records[WaitingRow::in_log]);
    gone = std::max(gone,
                    row.records[WaitingRow::skipped] + row.records[WaitingRow::failed] + row.records[WaitingRow::lost]);
  }
  const std::int64_t backlog = group != nullptr ? group->max_backlog : drawn;
  const bool has_repeats = std::any_of(flow.marks.begin(), flow.marks.end(), [](const FlowMark& mark) {
    return std::string_view{mark.kind} == "redelivered";
  });
  const auto figure = [&](std::int64_t records, const char* id) {
    const std::string text =
        say(id, {{"records", records}, {"backlog", backlog}, {"waiting", gone > records / 20 ? "waiting" : ""}});
    return WaitingFigure{records,
                         at_start_up > records ? text + say("picture.after-start-up", {{"peak", at_start_up}}) : text};
  };
  if (drawn > backlog + std::max<std::int64_t>(2, backlog / 100)) return figure(drawn, "picture.waiting.with-producer");
  if (has_repeats && backlog > drawn + std::max(kFew, drawn / 6)) return figure(drawn, "picture.waiting.with-repeats");
  if (backlog > drawn + std::max(kFew, drawn / 2)) return figure(backlog, "picture.waiting.brief");
  return figure(backlog, "picture.waiting.peak");
}

bool needs_dots(const Flow& flow) {
  constexpr std::size_t kFewRows = 12;
  return (!flow.latency.empty() && flow.latency.size() < kFewRows) || alternates(flow, &LatencyRow::p50) ||
         alternates(flow, &LatencyRow::max);
}

int colour_number(const Flow& flow, const Flows& flows) {
  constexpr int kColours = 6;
  int earlier = 0, compared = 0;
  for (const Flow& other : flows.clients) {
    if (other.is_group != flow.is_group) continue;
    earlier += other.name < flow.name ? 1 : 0;
    if (++compared == kColours) break;
  }
  return earlier % kColours + 1;
}

}  // namespace kafkasim::sim
