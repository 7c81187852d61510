// Describes one wait by the states that held during it, each with its times.
#pragma once

#include <vector>

#include "sim/analysis/causes/analyzer.hpp"

namespace kafkasim::sim {

/// One sample of one root, and the time that it stands for.
struct WaitSlice {
  const WaitRoot* root = nullptr;
  std::uint32_t sample = 0;
  Duration time{};
  Span held{};  // of one wait: the time of the sample, extended to the recorded events next to it
};

/// The slices follow one wait in the order of time, or they come from the short waits of many records.
enum class Slices : std::uint8_t { of_one_wait, of_many_waits };
/// The faults that the description lists: those of all its states, or only those of the main cause.
enum class ListedFaults : std::uint8_t { all, of_main_cause };

/// Whether the description also has the leading states of phases that are too short to be a cause.
enum class ShortPhases : std::uint8_t { omitted, shown };

/// Defined in short_causes.cpp: keeps a few hundred of the slices for add_short_causes().
void keep_samples(const std::vector<WaitSlice>& slices, Explanation& explanation);

/// The cause is that of the states which held for the longest time. States that held only briefly are left out.
Explanation describe_wait(const Analyzer& analyzer, const std::vector<WaitSlice>& slices, Slices kind,
                          ListedFaults faults, ShortPhases short_phases = ShortPhases::omitted);

}  // namespace kafkasim::sim
