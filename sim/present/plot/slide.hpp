// The pictures of a result. Each fills one slide, and its data takes most of the area.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "sim/present/plot/layout.hpp"
#include "sim/present/plot/run_data.hpp"
#include "sim/scenario/model/plot_names.hpp"

namespace kafkasim::sim {

struct SlideOptions {
  enum class Layout : std::uint8_t { automatic, overlay, columns };

  std::vector<std::string> plots{};    // empty: those of the scenario, or the default ones
  std::vector<std::string> clients{};  // empty: all
  std::optional<double> from{}, to{};  // seconds
  std::string title{};
  double width = 1920, height = 1080;  // pixels
  Layout layout = Layout::automatic;   // of variants, or of the clients of a single run

  /// Whether the client, or the client of this instance or member, is chosen.
  bool includes(const std::string& client) const;
  /// Whether the client or one of its instances is chosen.
  bool includes_instance_of(const std::string& client) const;
};

/// Throws OutputError for an unknown plot, and for options that do not fit together.
void check_slide_options(const SlideOptions& options);
/// Throws OutputError if the runs have no data for the options.
Slide slide_chart(const std::vector<RunData>& runs, SlideOptions options);
/// Returns the picture of `options.plots`, or nothing if one of them has no data.
std::optional<Slide> named_chart(const std::vector<RunData>& runs, const SlideOptions& options);

// --- Parts ---

/// Returns a name that distinguishes `run` from the other runs, or "" if it is the only one.
std::string name_of(std::span<const RunData> runs, const RunData& run);
/// Returns the title of the picture. Throws OutputError if a run stopped too early for a plot.
std::string heading_of(const std::vector<RunData>& runs, const SlideOptions& options);
/// Returns a slide with its title and size, and without panels.
Slide empty_slide(const std::vector<RunData>& runs, const SlideOptions& options);
/// Returns a time axis that ends soon after `last_change` of the drawn data and after the header's bars, and not
/// before `least`. It has the whole run if both times are 0.
Axis time_axis_of(const std::vector<RunData>& runs, const SlideOptions& options, double last_change, double least = 0);

/// If a Slide or a Chart has fewer than all items, it gets a remark such as "the first 8 of 12 runs". If `option` can
/// choose others, it also gets advice for the terminal.
template <class Picture>
void leave_out(std::size_t shown, std::size_t total, const char* which, const char* noun, const char* option,
               Picture& picture) {
  const std::string remark = fmt::format("{}{} of {} {}", which, shown, total, noun);
  if (shown >= total || picture.remark.contains(remark)) return;
  picture.remark += (picture.remark.empty() ? "" : "; ") + remark;
  if (option != nullptr) picture.advice = "the picture shows " + remark + "; choose others with " + option;
}

// These plots fill the picture. Each returns nothing if the runs have no data for it.

/// Defined in availability.cpp: the state of each partition over time.
std::optional<Slide> availability_slide(const std::vector<RunData>& runs, const SlideOptions& options);
/// Defined in breakdowns.cpp: the parts of the mean produce latency, and of the longest pauses.
std::optional<Slide> latency_split_slide(const std::vector<RunData>& runs, const SlideOptions& options);
std::optional<Slide> pauses_slide(const std::vector<RunData>& runs, const SlideOptions& options);
/// Defined in ownership.cpp: the pauses of each partition, between its owners.
std::optional<Slide> ownership_slide(const std::vector<RunData>& runs, const SlideOptions& options);
/// Defined in ordering.cpp: single records from send() to the log and to the consumer.
std::optional<Slide> ordering_slide(const std::vector<RunData>& runs, const SlideOptions& options);
/// Defined in values_slide.cpp: the values of `show`.
std::optional<Slide> values_slide(const std::vector<RunData>& runs, const SlideOptions& options);
/// Defined in values_slide.cpp: a row for each run, and a column for each of the metrics that differ the most.
std::optional<Slide> bars_slide(const std::vector<RunData>& runs, const SlideOptions& options);

}  // namespace kafkasim::sim
