#include "sim/cli/page_output.hpp"

#include <ostream>
#include <string_view>

#include "sim/common/text/message.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/scenario/reader/saved_scenario.hpp"

namespace kafkasim::sim {

OutputFile page_output(const std::filesystem::path& file, const char* option, const Terminal& terminal) {
  if (const std::string type = file.extension().string();
      !type.empty() && !type.contains("htm") && !type.contains("HTM"))
    terminal.err << "kafkasim: " << printable_line(say("warning.report-name", {{"name", file.string()}})) << "\n";
  return {file, option,
          [](std::string_view start) { return is_page(start) ? FileAuthor::kafkasim : FileAuthor::user; }};
}

std::vector<PageSource> page_sources(const RunOptions& options, const std::vector<std::string>& texts) {
  std::vector<PageSource> sources;
  for (std::size_t i = 0; i < texts.size(); ++i) {
    Overrides overrides = options.overrides;
    const std::vector<SavedFile> files = files_to_save(options.files[i], texts[i], overrides);
    sources.push_back({files.front().name, files.front().text});
  }
  return sources;
}

}  // namespace kafkasim::sim
