#include "sim/cli/reported_load.hpp"

#include <ostream>
#include <utility>

#include "sim/scenario/yaml/diagnostic_text.hpp"

namespace kafkasim::sim {

std::vector<std::vector<ScenarioPtr>> load_and_report(const std::vector<std::string>& files, const LoadOptions& options,
                                                      const Terminal& terminal, bool& failed,
                                                      std::vector<std::string>* texts) {
  LoadedFiles loaded_files = load_files(files, options);
  if (!loaded_files.findings.empty())
    terminal.err << render_within(loaded_files.findings, terminal.err_colours,
                                  static_cast<std::size_t>(terminal.err_columns));
  failed = has_errors(loaded_files.findings);
  if (texts != nullptr) *texts = std::move(loaded_files.texts);
  return std::move(loaded_files.scenarios);
}

}  // namespace kafkasim::sim
