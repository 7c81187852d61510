// The headings, the colour and the style of a flow. series/flow.json stores them, so `plot` and the report agree.
#pragma once

#include <cstdint>
#include <string>

namespace kafkasim::sim {

struct Flow;
struct Flows;
struct LatencyFigures;
struct StartUpFigures;

/// `latency` is that of the summary. `group` is null for a producer. `is_real`: the producer is a real application.
std::string latency_figure(const Flow& flow, const LatencyFigures& latency, const StartUpFigures* group, bool is_real);

/// Whether the latency until poll() hides a long wait in the application.
bool is_processed_late(const StartUpFigures& group);

/// Some records are always on their way from the producer. They get a name only if they are many beside the lag.
constexpr bool is_notable_in_producer(std::int64_t records, std::int64_t lag) { return records > 20 + lag / 20; }

struct WaitingFigure {
  std::int64_t records = 0;      // a group's peak lag, or else `in_producer`
  std::int64_t in_producer = 0;  // the highest sample
  std::string text;
};
/// Names the lag and the records that wait in the producer apart. Lost, failed and skipped records are in neither.
WaitingFigure waiting_figure(const Flow& flow, const StartUpFigures* group);

/// Whether the records are single sends, or slow and fast ones alternate. A line would then show one incident as many.
bool needs_dots(const Flow& flow);

/// A number from 1 to 6. It follows the order of the names, so it is the same in each variant. With more than six
/// clients of a kind, only the six worst ones have distinct colours.
int colour_number(const Flow& flow, const Flows& flows);

}  // namespace kafkasim::sim
