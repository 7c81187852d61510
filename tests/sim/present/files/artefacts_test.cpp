#include "sim/common/util/files.hpp"

#include <string>

#include "sim/common/util/output_error.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::artefacts_test {
namespace {

namespace fs = std::filesystem;

template <class Action>
std::string failure(Action&& action) {
  try {
    action();
  } catch (const OutputError& error) {
    return error.what();
  }
  return "";
}

}  // namespace

TEST_CASE("what cannot be written or read is told with its path", "[report]") {
  CHECK(failure([] { write_file("/no-such-folder/file", ""); }).find("/no-such-folder/file: cannot create it: ") == 0);
  CHECK(failure([] { read_file("/no-such-folder/file"); }).find("/no-such-folder/file: cannot read it: ") == 0);
  CHECK(failure([] { write_file("/dev/full", "text"); }).find("/dev/full: cannot write it: ") == 0);
}

}  // namespace kafkasim::sim::artefacts_test
