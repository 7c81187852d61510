// What the page repeats from a run's result: figures, expectations, story, faults, series.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace kafkasim::sim {
struct Result;
struct StoryLine;
struct Scenario;
struct World;
class View;
class JsonWriter;
}  // namespace kafkasim::sim

namespace kafkasim::sim::page {

class Closeups;
class Machines;

/// Who and what: names, seed, expectations, deliveries. Keys of an object that is open, as all of these.
void write_run(JsonWriter& json, const Result& result, const Scenario& scenario);
/// Lines of a story that the page holds, by their places: of a long one those that are needed.
std::vector<std::size_t> told_lines(const std::vector<StoryLine>& story);

/// The places of the findings that the report has.
std::vector<std::size_t> shown_findings(const Result& result);
void write_story(JsonWriter& json, const Result& result, const Closeups& closeups, const World& world);
/// What the timeline struck, and for how long.
void write_faults(JsonWriter& json, const View& view, const Machines& machines);
/// Of one producer.
void write_figures(JsonWriter& json, const Result& result, std::string_view producer);
void write_series(JsonWriter& json, const Scenario& scenario,
                  const std::vector<std::pair<std::string, std::string>>& series);

}  // namespace kafkasim::sim::page
