#include "sim/common/util/subprocess.hpp"

#include <unistd.h>

#include <csignal>

#include "sim/common/util/files.hpp"
#include "sim/common/util/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim {

TEST_CASE("a subprocess gets its directory, its variables and its streams", "[subprocess]") {
  const TemporaryFolder folder{"kafkasim-subprocess-"};
  const std::filesystem::path input = folder.path() / "input", log = folder.path() / "log";
  write_file(input, "input\n");
  write_file(log, "earlier\n");
  auto process = Subprocess::start({"sh", "-c", R"(cat - input; echo "$HOME" >&2; exit 3)"},
                                   {.variables = {{"HOME", "replaced"}},
                                    .directory = folder.path(),
                                    .input = input,
                                    .error = log,
                                    .output = STDERR_FILENO});
  REQUIRE(process.has_value());
  const SubprocessEnd end = process->wait();
  CHECK(end.has_exited);
  CHECK(end.number == 3);
  CHECK(read_file(log) == "earlier\ninput\ninput\nreplaced\n");
}

TEST_CASE("a subprocess reports the signal that has ended it", "[subprocess]") {
  for (const ProcessGroup group : {ProcessGroup::inherited, ProcessGroup::own, ProcessGroup::own_session}) {
    auto process = Subprocess::start({"sleep", "60"}, {.group = group});
    REQUIRE(process.has_value());
    CHECK(!process->poll().has_value());
    process->send_signal(SIGKILL);
    const SubprocessEnd end = process->wait();
    CHECK(!end.has_exited);
    CHECK(end.number == SIGKILL);
    CHECK(process->poll().has_value());
  }
}

TEST_CASE("a missing program gives an error instead of a subprocess", "[subprocess]") {
  const auto process = Subprocess::start({"kafkasim-missing-program"}, {});
  REQUIRE(!process.has_value());
  CHECK(process.error().value() == static_cast<int>(std::errc::no_such_file_or_directory));
}

}  // namespace kafkasim::sim
