#include "core/base/invariant.hpp"

namespace kafkasim {

void fail_invariant(std::string_view condition, std::string_view reason, std::string_view file, int line) {
  const std::string what = std::to_string(line) + ": " + std::string{reason} + " (" + std::string{condition} + ")";
  fail_invariant(std::string{file}.c_str(), what.c_str());
}

void fail_invariant(const char* file, const char* what) {
  // Only the path inside the project: artefacts hold no machine paths.
  std::string_view path = file;
  for (const std::string_view root : {"/core/", "/sim/", "/tests/"})
    if (const auto at = path.rfind(root); at != std::string_view::npos) {
      path.remove_prefix(at + 1);
      break;
    }
  throw InvariantViolation{std::string{path} + ':' + what};
}

}  // namespace kafkasim
