#include "sim/common/util/temporary_folder.hpp"

#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "sim/common/util/output_error.hpp"

namespace kafkasim::sim {

TemporaryFolder::TemporaryFolder(const std::string& prefix) {
  const char* chosen = std::getenv("TMPDIR");
  std::string name = std::string{chosen != nullptr && *chosen != '\0' ? chosen : "/tmp"} + "/" + prefix + "-XXXXXX";
  if (::mkdtemp(name.data()) == nullptr) throw OutputError{name + ": " + std::strerror(errno) + "; set TMPDIR"};
  path_ = std::filesystem::absolute(name);
}

TemporaryFolder::~TemporaryFolder() {
  std::error_code ignored;
  std::filesystem::remove_all(path_, ignored);
}

}  // namespace kafkasim::sim
