#include "sim/present/page_data/diagram/diagram_json.hpp"

#include <algorithm>

#include "sim/common/text/message.hpp"
#include "sim/present/page_data/diagram/frame_json.hpp"
#include "sim/present/page_data/diagram/frame_text.hpp"
#include "sim/present/page_data/diagram/outcome_text.hpp"
#include "sim/present/page_data/diagram/steps.hpp"
#include "sim/record/replay/json_helpers.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr std::size_t kDiagramBytes = 100'000;

void write_lanes(JsonWriter& json, const View& view, const Grouping& grouping) {
  json.key("lanes").begin_array();
  for (std::size_t lane = 0; lane < grouping.lanes().size(); ++lane) {
    const std::vector<TopicPartition>& partitions = grouping.lanes()[lane];
    std::vector<std::string> names;
    for (const TopicPartition tp : partitions) names.push_back(view.names().name(tp));
    const TopicId topic = partitions.front().topic;
    const Message shared{topic == partitions.back().topic ? "diagram.lane.topic" : "diagram.lane.topics",
                         {{"count", names.size()}, {"topic", view.names().topic(topic)}}};
    json.begin_object();
    json.fields({{"label", names.size() == 1 ? names.front() : shared.text()}, {"partitions", names}});
    if (!grouping.fate(lane).empty()) json.field("fate", say(grouping.fate(lane)));
    json.end_object();
  }
  json.end_array();
}

// The step's main frame, and about `count` others at equal distances. A quiz shows a step's last frame, or the initial
// state.
std::vector<std::size_t> kept_frames(const DiagramStep& step, const std::vector<Frame>& frames, std::size_t count) {
  const Duration distance =
      (frames[step.end - 1].at - frames[step.first].at) / std::max<std::int64_t>(1, static_cast<std::int64_t>(count));
  std::vector<std::size_t> kept;
  if (step.kind == "start" && (step.first > 0 || (count == 0 && step.shown > 0))) kept.push_back(0);
  // The initial state has no traffic yet, so it must not stand for the first seconds.
  const auto shows_first_traffic = [&](std::size_t i) {
    return count > 0 && step.kind == "start" && i > 0 && frames[i - 1].at < kStart + 1s && frames[i].at >= kStart + 1s;
  };
  for (std::size_t i = step.first; i < step.end; ++i)
    if (i == step.shown || shows_first_traffic(i) ||
        (count > 0 && (kept.empty() || i + 1 == step.end || frames[i].at - frames[kept.back()].at >= distance)))
      kept.push_back(i);
  return kept;
}

// The last frame of the step that is early enough to show how a backlog changes until frame `i`, or null.
const Frame* trend_start(const DiagramStep& step, const std::vector<Frame>& frames, std::size_t i) {
  constexpr Duration kTrendPeriod = 3s;
  for (std::size_t start = i; start-- > step.first;)
    if (frames[i].at - frames[start].at >= kTrendPeriod) return &frames[start];
  return nullptr;
}

// Single records count as traffic only in the step in which they travel. Nothing travels after the end.
Frame within_step(Frame frame, const DiagramStep& step) {
  for (LinkFrame& link : frame.links)
    if (link.state == LinkFrame::State::flow && (!link.is_steady || step.kind == "result") &&
        link.last_records < step.begin)
      link.state = LinkFrame::State::idle;
  return frame;
}

}  // namespace

std::string diagram_json(const StepSources& run, const std::vector<Frame>& frames) {
  const View& view = run.view;
  const Grouping grouping{view, frames};
  std::vector<DiagramStep> steps = diagram_steps(run, frames);
  const OutcomeText outcome = outcome_text(run);
  std::vector<std::string>& last_lines = steps.back().lines;
  for (const std::string& line : outcome.lines)
    if (!std::ranges::contains(last_lines, line)) last_lines.push_back(line);
  const std::size_t frame_bytes = frame_json(view, grouping, frames[frames.size() / 2], "").size();
  const std::size_t frame_budget = kDiagramBytes / frame_bytes;
  // A long step gets a share by its length, so that the diagram stays close to the playhead.
  const auto frames_of = [&](const DiagramStep& step) {
    const Duration length = frames[step.end - 1].at - frames[step.first].at;
    const Duration distance = (frames.back().at - kStart) / static_cast<std::int64_t>(frame_budget + 1) + 1ms;
    return std::max({std::size_t{1}, frame_budget / steps.size(), static_cast<std::size_t>(length / distance)});
  };
  JsonWriter json{JsonWriter::Style::one_line};
  json.begin_object();
  write_lanes(json, view, grouping);
  std::vector<std::string> written;
  const Frame* earlier = frames.data();
  json.key("steps").begin_array();
  for (const DiagramStep& step : steps) {
    json.begin_object();
    json.fields({{"t", time_json(step.begin)}, {"kind", step.kind}, {"lines", step.lines}, {"first", written.size()}});
    const bool is_last = &step == &steps.back();
    if (is_last && !outcome.answer.empty()) json.field("answer", outcome.answer);
    for (const std::size_t i : kept_frames(step, frames, frames_of(step) - 1)) {
      if (i == step.shown) json.field("frame", written.size());
      const Frame frame = within_step(frames[i], step);
      const std::string text =
          is_last ? outcome.causes : frame_text(run, step, frame, *earlier, trend_start(step, frames, i));
      written.push_back(frame_json(view, grouping, frame, text));
    }
    json.end_object();
    earlier = &frames[step.shown];
  }
  json.end_array();
  json.key("frames").list(written, [&](const std::string& frame) { json.raw(frame); });
  json.end_object();
  return json.take();
}

}  // namespace kafkasim::sim::page
