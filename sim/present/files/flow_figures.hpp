// The headings, the colour and the style of a flow. series/flow.json stores them, so `plot` and the report agree.
#pragma once

#include <cstdint>
#include <string>

namespace kafkasim::sim {

struct Flow;
struct Flows;
struct LatencyFigures;
struct StartUpFigures;

/// `latency` is that of the summary. `group` is null for a producer.
std::string latency_figure(const Flow& flow, const LatencyFigures& latency, const StartUpFigures* group);

/// Whether the latency until poll() hides a long wait in the application.
bool is_processed_late(const StartUpFigures& group);

struct WaitingFigure {
  std::int64_t records = 0;
  std::string text;
};
/// The peak of the records that wait in the producer or in the log. Lost, failed and skipped ones do not wait.
WaitingFigure waiting_figure(const Flow& flow, const StartUpFigures* group);

/// Whether the records are single sends, or slow and fast ones alternate. A line would then show one incident as many.
bool needs_dots(const Flow& flow);

/// A number from 1 to 6. It follows the order of the names, so it is the same in each variant. With more than six
/// clients of a kind, only the six worst ones have distinct colours.
int colour_number(const Flow& flow, const Flows& flows);

}  // namespace kafkasim::sim
