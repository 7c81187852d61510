// Writes the parts of page.json that come from the result of a run: metrics, expectations, key events, faults and time
// series. Each write function adds keys to the open JSON object.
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

class SequenceDiagrams;
class HostTracker;

/// Writes the names and the random seed of the run, its expectations, and the delivery metrics of its groups.
void write_run(JsonWriter& json, const Result& result, const Scenario& scenario);
/// Returns the indices of the story lines that the report has. A long story loses its minor events and is cut at a
/// limit.
std::vector<std::size_t> shown_story_lines(const std::vector<StoryLine>& story);

/// Returns the indices of the findings that the report has.
std::vector<std::size_t> shown_findings(const Result& result);
/// Writes the lines of shown_story_lines(), with their sequence diagrams.
void write_story(JsonWriter& json, const Result& result, const SequenceDiagrams& diagrams, const World& world);
/// Writes each injected fault with its hosts, its start and its end.
void write_faults(JsonWriter& json, const View& view, const HostTracker& tracker);
/// Writes the record counts and the latencies of one producer.
void write_producer_metrics(JsonWriter& json, const Result& result, std::string_view producer);
/// Writes the columns of series/*.csv that the report plots. `series` has the name and the text of each file.
void write_series(JsonWriter& json, const Scenario& scenario,
                  const std::vector<std::pair<std::string, std::string>>& series);

}  // namespace kafkasim::sim::page
