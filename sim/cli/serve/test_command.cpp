// `kafkasim test`.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/api/load.hpp"
#include "sim/apptest/application_test.hpp"
#include "sim/apptest/bugs.hpp"
#include "sim/cli/reported_load.hpp"
#include "sim/cli/serve/serve_command.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/present/files/file_protection.hpp"
#include "sim/serve/security/listeners.hpp"
#include "sim/serve/server/session.hpp"

namespace kafkasim::sim {
namespace {

void check_names(const char* option, const std::vector<std::string>& given, const std::vector<std::string>& known) {
  for (const std::string& name : given)
    if (!std::ranges::contains(known, name))
      throw OutputError{
          fmt::format("{}: '{}' is unknown; choose from {}", option, printable_line(name), fmt::join(known, ", "))};
}

}  // namespace

int test_command(TestOptions options, const Terminal& terminal) {
  check_processes(options.processes);
  if (!options.processes.has_input())
    throw OutputError{options.processes.worker.empty()
                          ? "`test` needs the command of your application after --, as in `kafkasim test -- pytest "
                            "tests`. For a service, write `kafkasim test --worker COMMAND --feed TOPIC`"
                          : "--worker needs input; add --feed TOPIC, or a command after -- that writes it"};
  wire::read_feeds(options.processes.feeds);
  wire::check_security_options(options.security);
  if (options.out.empty()) throw OutputError{"--out needs a directory"};
  for (std::string& name : options.only)  // a schedule for a second application has that name at its end
    for (const std::string& kind : apptest::schedule_kinds())
      if (name.starts_with(kind + "-")) name = kind;
  check_names("--only", options.only, apptest::schedule_kinds());
  check_names("--ignore", options.ignored, apptest::bug_ids());
  ServeOptions addresses;
  addresses.listen = options.listen;
  addresses.advertise = options.advertise;
  wire::SessionSettings settings;
  read_addresses(addresses, settings, terminal);
  if (settings.advertised_port)
    throw OutputError{"--advertise: `test` advertises the ports that it listens on, so give only the host"};
  if (!options.file.empty()) {
    bool failed = false;
    load_and_report({options.file = scenario_file(options.file)}, {.served = true}, terminal, failed);
    if (failed) return exit_code::usage;
  }
  require_replaceable(options.processes.witness, FileAuthor::unknown, "--witness");  // the application writes to it
  return apptest::test_application(options, own_program(), terminal);
}

}  // namespace kafkasim::sim
