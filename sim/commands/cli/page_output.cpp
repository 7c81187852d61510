#include "sim/commands/cli/page_output.hpp"

#include <fstream>

#include "sim/common/util/files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/scenario/reader/saved_scenario.hpp"

namespace kafkasim::sim {

namespace fs = std::filesystem;

PageOutput::PageOutput(fs::path file) : file_{std::move(file)} {
  require_d3();
  std::error_code error;
  if (fs::is_directory(file_, error))
    throw OutputError{file_.string() + ": is a directory; --report needs a file name"};
  const fs::path folder = file_.has_parent_path() ? file_.parent_path() : fs::path{"."};
  if (!fs::is_directory(folder, error)) throw OutputError{folder.string() + ": there is no such directory"};
  if (!fs::is_regular_file(file_, error) || fs::file_size(file_, error) == 0) return;
  std::ifstream existing{file_, std::ios::binary};
  std::string head(400, '\0');
  existing.read(head.data(), static_cast<std::streamsize>(head.size()));
  if (!is_page(head))
    throw OutputError{file_.string() + ": already exists and is not a kafkasim report; choose another file name"};
}

void PageOutput::write(const std::string& html) const { replace_file(file_, html); }

std::vector<PageSource> page_sources(const RunOptions& options, const std::vector<std::string>& texts) {
  std::vector<PageSource> sources;
  for (std::size_t i = 0; i < texts.size(); ++i) {
    std::vector<std::string> sets = options.sets;
    const std::vector<SavedFile> files = files_to_save(options.files[i], texts[i], sets);
    sources.push_back({files.front().name, files.front().text});
  }
  return sources;
}

}  // namespace kafkasim::sim
