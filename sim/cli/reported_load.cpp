#include "sim/cli/reported_load.hpp"

#include <ostream>
#include <utility>

#include "sim/scenario/yaml/diagnostic_text.hpp"

namespace kafkasim::sim {

std::vector<std::vector<ScenarioPtr>> load_and_report(const std::vector<std::string>& files, const LoadOptions& options,
                                                      const Terminal& terminal, bool& failed,
                                                      std::vector<std::string>* texts) {
  LoadedFiles all = load_files(files, options);
  if (!all.findings.empty())
    terminal.err << render_within(all.findings, terminal.err_colours, static_cast<std::size_t>(terminal.err_columns));
  failed = has_errors(all.findings);
  if (texts != nullptr) *texts = std::move(all.texts);
  return std::move(all.scenarios);
}

}  // namespace kafkasim::sim
