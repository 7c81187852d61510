// Builds the HTML report, a single file that works offline, from the data of one or more runs.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/present/stored/stored_run.hpp"
#include "sim/scenario/change/overrides.hpp"

namespace kafkasim::sim {

class JsonWriter;

/// A report omits the runs beyond this number.
inline constexpr std::size_t kMaxPageRuns = 6;

struct PageRun {
  std::string label;         // distinguishes the run from the others
  std::string data;          // from page_data()
  StoredRun stored{};        // the charts are made from its series
  std::string what_if{};     // the outcomes of --what-if as JSON; empty if no change was tested
  std::string comparison{};  // with the run before a change in a live report, as JSON; it can be empty
};

/// A scenario file or a data file, as the run read it.
struct PageSource {
  std::string file;  // the name without the directory
  std::string text;
};

/// The simulator with which a live report reruns its scenarios, and its inputs.
struct PageEngine {
  std::string module;            // JSON: the file that the CMake preset `web` builds, or the server's address
  Overrides overrides;           // of the runs
  std::vector<PageSource> data;  // files that the scenarios read
};

struct PageContents {
  std::vector<PageRun> runs;
  std::vector<PageSource> sources;
  std::string command;  // the command line that repeats the runs
  std::optional<PageEngine> engine{};
  std::function<void(JsonWriter&)> write_more_fields{};  // the playground adds its lessons and its course
};

/// Returns the data of a report as one JSON document. README.md in this directory describes the format.
std::string page_document(const PageContents& contents);

/// Returns the HTML file. Text from the user is escaped, so it never becomes markup.
std::string page_html(const PageContents& contents, const std::string& title);

/// Returns whether `html` starts like a report of kafkasim. Only such a file may be overwritten.
bool is_page(std::string_view html);

}  // namespace kafkasim::sim
