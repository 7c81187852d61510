#include "sim/cli/temporary_result.hpp"

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <sstream>
#include <string>

#include "sim/common/util/output_error.hpp"

namespace kafkasim::sim {

namespace fs = std::filesystem;

TemporaryResult::TemporaryResult() {
  std::error_code error;
  const fs::path parent = fs::temp_directory_path(error);
  std::string name = ((error ? fs::path{"/tmp"} : parent) / "kafkasim-plot-XXXXXX").string();
  if (mkdtemp(name.data()) == nullptr) throw OutputError{name + ": cannot create it: " + std::strerror(errno)};
  folder_ = name;
}

TemporaryResult::~TemporaryResult() {
  std::error_code ignored;
  fs::remove_all(folder_, ignored);
}

int TemporaryResult::record(RunOptions run, const char* product, const Terminal& terminal) const {
  run.product = product;
  run.quiet = true;
  run.repeats_stops = true;
  run.out = directory().string();
  run.recording.metrics = false;
  std::ostringstream unused;
  const int status = run_command(run, {.out = unused,
                                       .err = terminal.err,
                                       .err_colours = terminal.err_colours,
                                       .err_is_terminal = terminal.err_is_terminal,
                                       .err_columns = terminal.err_columns});
  // The verdict does not matter here. A run that reaches a limit throws.
  return status == exit_code::fails || status == exit_code::limit ? exit_code::holds : status;
}

}  // namespace kafkasim::sim
