#include "sim/cli/serve/serve_command.hpp"

#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <filesystem>
#include <ostream>

#include <fmt/format.h>

#include "core/base/invariant.hpp"
#include "sim/api/load.hpp"
#include "sim/cli/interrupt.hpp"
#include "sim/cli/reported_load.hpp"
#include "sim/cli/saved_run.hpp"
#include "sim/common/text/message.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/input_files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/present/files/file_protection.hpp"
#include "sim/present/files/result_directory.hpp"
#include "sim/run/expect/metric_uses.hpp"
#include "sim/run/metrics/metrics_outside.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/outside_verbs.hpp"
#include "sim/serve/server/control_socket.hpp"
#include "sim/serve/server/outcome.hpp"
#include "sim/serve/server/session.hpp"
#include "sim/serve/server/sockets.hpp"
#include "sim/serve/wire/journal.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

constexpr std::int32_t kKafkaPort = 9092;
constexpr std::int64_t kQuickReplayBytes = 1 << 20;  // a smaller journal replays in about a second
constexpr std::string_view kDefaultScenario = R"(name: three brokers for real clients
cluster:
  brokers: 3
  config: { default.replication.factor: 3, min.insync.replicas: 2 }
)";

// The file of the default scenario, which exists as long as this object.
class DefaultScenario {
 public:
  explicit DefaultScenario(const wire::ProcessOptions& processes)
      : folder_{wire::control_folder() / std::to_string(::getpid())} {
    fs::create_directory(folder_);
    write_file(file(), std::string{kDefaultScenario} + "outside: { app: {}" +
                           (processes.worker.empty() ? "" : ", worker: {}") +
                           (processes.check.empty() ? "" : ", check: {}") + " }\n");
  }
  DefaultScenario(const DefaultScenario&) = delete;
  DefaultScenario& operator=(const DefaultScenario&) = delete;
  ~DefaultScenario() {
    std::error_code ignored;
    fs::remove_all(folder_, ignored);
  }
  fs::path file() const { return folder_ / "three-brokers.yaml"; }

 private:
  fs::path folder_;
};

// Keeps the first variant, unless the options name one. Returns null after it has printed errors.
ScenarioPtr load_served(RunOptions& run, const Terminal& terminal, std::vector<std::string>& texts) {
  bool failed = false;
  std::vector<std::vector<ScenarioPtr>> files = load_and_report(
      run.files, {.overrides = run.overrides, .seed = run.seed, .variants = run.variants, .served = true}, terminal,
      failed, &texts);
  if (failed) return nullptr;
  keep_variants(files.front(), run.variants);
  const ScenarioPtr& scenario = files.front().front();
  if (run.variants.empty() && files.front().size() > 1)
    terminal.err << "kafkasim: " << say("serve.first-variant", {{"variant", scenario->variant}}) << "\n";
  if (!scenario->variant.empty()) run.variants = {scenario->variant};
  return scenario;
}

// The directory of `--out`. Its earlier content stays until the new run has an input.
class ServedRecording {
 public:
  ServedRecording(const RunOptions& run, const std::vector<std::string>& texts)
      : journal_{fs::path{run.out} / kJournalFile}, directory_{run.out} {
    std::error_code error;
    const std::string start = read_first_bytes(journal_, wire::kJournalMagic.size());
    const bool is_journal = start == wire::kJournalMagic && !fs::is_symlink(journal_, error);
    require_replaceable(journal_, is_journal ? FileAuthor::kafkasim : FileAuthor::user, "--out");
    SavedRun saved = save_scenarios(run, texts, directory_.path());
    saved.has_journal = true;
    save_run(run, saved, {}, directory_.path());
    // A conflict with result.json would otherwise appear only after the session.
    saved.written.insert(saved.written.end(), {"run.json", "result.json"});
    directory_.check_conflicts(saved.written);
  }

  const fs::path& journal() const { return journal_; }
  const ResultDirectory& directory() const { return directory_; }

  // The scenario is published with the header, so that the journal can be replayed even if this process is killed.
  void begin(const std::string& header) {
    const fs::path staged = directory_.unlisted_file(kJournalFile);
    write_file(staged, header);
    fs::permissions(staged, fs::perms::owner_read | fs::perms::owner_write);  // it holds the user's records
    directory_.publish();
  }

 private:
  fs::path journal_;
  ResultDirectory directory_;
};

ScenarioPtr load_told(const RunOptions& run, const std::string& text, const std::vector<std::string>& told,
                      std::string& problem) {
  Loaded loaded = load_scenario(
      run.files.front(), text,
      {.overrides = run.overrides, .seed = run.seed, .variants = run.variants, .served = true, .told = told});
  for (Scenario& scenario : loaded.scenarios)
    if (run.variants.empty() || scenario.variant == run.variants.front())
      return std::make_shared<const Scenario>(std::move(scenario));
  for (const Diagnostic& finding : loaded.diagnostics)
    if (finding.severity == Diagnostic::Severity::error && problem.empty())
      problem = printable_line(finding.message) + "\n";
  return nullptr;
}

// HOST, HOST:PORT, or [ADDRESS]:PORT for IPv6.
void read_advertised(std::string text, wire::SessionSettings& settings) {
  const std::string problem = "--advertise: '" + printable_line(text) + "' is not HOST or HOST:PORT";
  if (const std::size_t colon = text.rfind(':');
      colon != std::string::npos && !text.ends_with(']') && wire::kind_of_address(text) == wire::AddressKind::invalid) {
    const auto port = read_integer(text.substr(colon + 1));
    if (!port || *port < 1 || *port > 65'535) throw OutputError{problem};
    settings.advertised_port = static_cast<std::int32_t>(*port);
    text.resize(colon);
  }
  if (text.starts_with('[') && text.ends_with(']')) text = text.substr(1, text.size() - 2);
  const bool is_name = !text.empty() && text.size() < 254 &&
                       std::ranges::all_of(
                           text,
                           [](unsigned char letter) {
                             return std::isalnum(letter) != 0 || letter == '.' || letter == '-' || letter == '_';
                           });
  const wire::AddressKind kind = wire::kind_of_address(text);
  if (kind == wire::AddressKind::any)
    throw OutputError{"clients cannot connect to " + text +
                      "; give --advertise the name or address by which they reach this machine"};
  if (!is_name && kind == wire::AddressKind::invalid) throw OutputError{problem};
  settings.advertised_host = text;
}

}  // namespace

void check_processes(const wire::ProcessOptions& options) {
  if (!options.feeds.empty() && options.worker.empty())
    throw OutputError{"--feed needs a service that reads the records; add --worker COMMAND"};
  if (!options.check.empty() && !options.has_input())
    throw OutputError{"--check runs after the work; add a command after --, or --worker COMMAND --feed TOPIC"};
}

void read_addresses(const ServeOptions& options, wire::SessionSettings& settings, const Terminal& terminal) {
  if (!options.listen.empty() && options.listen != "localhost") settings.listen = options.listen;
  const wire::AddressKind kind = wire::kind_of_address(settings.listen);
  if (kind == wire::AddressKind::invalid)
    throw OutputError{"--listen: '" + printable_line(options.listen) + "' is not an IP address, such as 0.0.0.0"};
  read_advertised(options.advertise.empty() ? settings.listen : options.advertise, settings);
  if (kind != wire::AddressKind::loopback)
    terminal.err << "kafkasim: warning: " << say("serve.open-address", {{"address", settings.listen}}) << "\n";
}

namespace {

wire::SessionSettings session_settings(const ServeOptions& options, const Terminal& terminal) {
  wire::SessionSettings settings{
      .port = options.port.value_or(options.run.files.empty() ? kKafkaPort : 0),
      .processes = options.processes,
      .security = options.security,
      .feed = wire::read_feeds(options.processes.feeds),
      .restarts_worker = options.restarts_worker,
      .limits = {read_size(options.max_batch).value_or(0), options.max_names, options.max_partitions},
      .max_connections = options.max_connections,
      .quiet = options.run.quiet,
      .keeps_stdout_clean = options.run.json};
  if (!options.max_journal.empty()) settings.max_journal_bytes = read_size(options.max_journal).value_or(0);
  if (const char* test = std::getenv(wire::kTestVariable)) {
    settings.test = wire::TestPlan::of(test);
    settings.keeps_stdout_clean = true;  // each process has one log
    ::unsetenv(wire::kTestVariable);
  }
  read_addresses(options, settings, terminal);
  return settings;
}

}  // namespace

int serve_command(const ServeOptions& options, const Terminal& terminal) {
  const wire::ProcessOptions& processes = options.processes;
  check_processes(processes);
  RunOptions run = options.run;
  std::optional<DefaultScenario> default_scenario;
  run.files = {run.files.empty() ? default_scenario.emplace(processes).file().string()
                                 : scenario_file(run.files.front())};
  std::vector<std::string> texts;
  const ScenarioPtr scenario = load_served(run, terminal, texts);
  if (!scenario) return exit_code::usage;
  for (const MetricUse& use : metric_uses(*scenario))
    if (processes.witness.empty() && needs_witness(*use.name))
      throw OutputError{fmt::format(
          "{}:{}: '{}' cannot be known from requests; let the application list its records, and add --witness FILE",
          use.place.file, use.place.line, use.name->name)};
  for (const Entry& entry : scenario->timeline)
    if (entry.is<verbs::KillWorker, verbs::TerminateWorker>() && processes.worker.empty())
      throw OutputError{
          fmt::format("{}:{}: '{}' needs --worker COMMAND", entry.place.file, entry.place.line, entry.verb().name)};
  for (const std::string& feed : processes.feeds)
    if (const std::string topic = wire::feed_topic(feed);
        std::ranges::none_of(scenario->topics, [&topic](const TopicSpec& declared) { return declared.name == topic; }))
      throw OutputError{"--feed: the scenario has no topic '" + topic + "'; declare it under `topics` in a file"};
  const wire::SessionSettings settings = session_settings(options, terminal);
  const wire::SecurityOptions& security = options.security;  // the session reads its files later
  for (const std::string& file : {security.users, security.certificate, security.key, security.truststore})
    if (!file.empty()) note_input(file);
  require_replaceable(processes.witness, FileAuthor::unknown, "--witness");  // the application writes to it
  std::optional<ServedRecording> recording;
  if (!run.out.empty()) recording.emplace(run, texts);
  const auto tell = [&](const char* id) {
    terminal.err << "kafkasim: " << printable_line(say(id, {{"file", recording->journal().string()}})) << "\n";
  };
  if (recording && !run.quiet) tell("serve.journal");
  const auto begin_journal = [&](const std::string& header, bool is_empty) {
    if (recording && is_empty && (fs::exists(recording->journal()) || recording->directory().has_result())) {
      tell("serve.journal-kept");
      recording.reset();
      run.out.clear();
    }
    if (!recording) return fs::path{};
    recording->begin(header);
    if (const fs::path& earlier = recording->directory().recording_folder(); !earlier.empty())
      terminal.err << printable_line(say("run.out.recording", {{"directory", run.out}, {"target", earlier.string()}}))
                   << "\n";
    return recording->journal();
  };
  const wire::SessionHooks hooks{begin_journal, [&](const std::vector<std::string>& told, std::string& problem) {
                                   return load_told(run, texts.front(), told, problem);
                                 }};
  bool was_interrupted = false;
  try {
    std::ostream& live = run.json ? terminal.err : terminal.out;
    wire::Served served = wire::serve(*scenario, settings, hooks, live, terminal.err);
    run.replay = std::make_shared<wire::Replay>(std::move(served.replay));
    was_interrupted = served.was_interrupted;
    if (!run.quiet) live << "\n";
  } catch (const InvariantViolation& broken) {
    terminal.err << "kafkasim: internal error: " << broken.what() << "\n";
    return exit_code::broken;
  }
  watch_interrupts();
  // The verdict comes from a replay, so it is exactly that of `kafkasim run DIR`.
  if (!run.out.empty()) {
    run.files = {run.out};
    run.overrides = {};
    run.seed.reset();
  }
  if (const wire::Journal& journal = *run.replay->journal; !run.quiet && journal.size() > kQuickReplayBytes)
    terminal.err << "kafkasim: " << say("serve.replays", {{"time", journal.last_at() - kStart}}) << std::endl;
  const int status = run_command(run, terminal);
  return was_interrupted && status <= exit_code::fails ? exit_code::interrupted : status;
}

int tell_command(const std::vector<std::string>& words, std::optional<std::int32_t> port, const Terminal& terminal) {
  std::string line = joined(words, " ");
  std::ranges::replace(line, '\n', ' ');
  const std::string answer = wire::send_control_line(line, port);
  if (answer.front() == wire::kAnswerError) throw OutputError{answer.substr(1, answer.size() - 2)};
  terminal.out << printable(answer.substr(1));
  return exit_code::holds;
}

}  // namespace kafkasim::sim
