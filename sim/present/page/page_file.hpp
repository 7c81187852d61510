// One offline HTML file from the data of one or several runs.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

/// How many runs a page holds; of more the first ones.
inline constexpr std::size_t kMostPageRuns = 6;

struct PageRun {
  std::string label;    // tells it from the others
  std::string data;     // of PageRecorder::finish()
  std::string cures{};  // what single changes did to its harms, as JSON; "" = nothing was tried
};

/// A scenario as it was run.
struct PageSource {
  std::string file;  // its name alone
  std::string text;
};

/// With it a page can run its scenarios again.
struct PageEngine {
  std::string module;             // the file that preset `web` makes
  std::vector<std::string> sets;  // PATH=VALUE, as the runs had them
  std::vector<PageSource> data;   // files that the scenarios read
};

struct PageContents {
  std::vector<PageRun> runs;
  std::vector<PageSource> sources;
  std::string command;  // runs it again
  std::optional<PageEngine> engine{};
};

/// The data of a page as one document: what README.md beside this file describes.
std::string page_document(const PageContents& contents);
/// Throws OutputError if the program was built without d3.
void require_d3();

/// Whatever a user wrote is text in it, never markup.
std::string page_html(const PageContents& contents, const std::string& title);

/// What a page begins with: by that one knows a file that may be replaced.
bool is_page(std::string_view html);

}  // namespace kafkasim::sim
