// The story is the event log of a run. It shows recorded facts and findings as lines, and it orders and selects them.
// It infers nothing: a line states only what a fact says.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "sim/record/result/story_line.hpp"

namespace kafkasim::sim {

class FactIndex;
struct Result;

/// A line of this weight is never left out.
inline constexpr int kAlwaysShownWeight = 96;
/// The terminal rows that a story takes by default.
inline constexpr std::size_t kDefaultStoryRows = 15;

/// The lines of the recorded facts together with `finding_lines`, in the order of time.
std::vector<StoryLine> narrate(const FactIndex& index, const Result& result, std::vector<StoryLine> finding_lines);

/// Whether the line covers that event.
bool covers_event(const StoryLine& line, std::uint64_t event);

/// Marks the lines that are left out by default. The decisive lines stay, then the heaviest ones until `rows` are full.
/// A line that stays keeps the line of its cause.
void mark_minor(std::vector<StoryLine>& lines, std::size_t rows);

/// Sets in each line the variants that have the same messages at nearly the same time. It then selects lines so that
/// all stories together are as long as one.
void merge_variant_stories(std::vector<std::vector<StoryLine>*> stories);

}  // namespace kafkasim::sim
