#include "sim/common/util/version.hpp"

namespace kafkasim::sim {

std::string_view program_version() { return KAFKASIM_VERSION; }

std::string program_name() { return "kafkasim " KAFKASIM_VERSION; }

std::string version_text(std::string_view version) {
  return version.empty() ? "an earlier version" : "version " + std::string{version};
}

}  // namespace kafkasim::sim
