#include "sim/cli/arguments/command_arguments.hpp"

#include <algorithm>
#include <charconv>
#include <expected>

#include <fmt/format.h>

#include "sim/cli/arguments/argument_errors.hpp"
#include "sim/cli/command_help.hpp"
#include "sim/cli/start_date.hpp"
#include "sim/common/util/version.hpp"
#include "sim/scenario/model/plot_names.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::uint64_t kMostSeeds = 1'000'000;
constexpr std::uint64_t kMostWhySeeds = 1000;
constexpr std::uint64_t kMostReviewSeeds = 300;

// As in a scenario file: digits without a sign, and none that would mean another base elsewhere.
std::optional<std::uint64_t> whole_number(std::string_view text) {
  std::uint64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  const bool leading_zero = text.size() > 1 && text.front() == '0';
  if (error != std::errc{} || end != text.data() + text.size() || leading_zero) return std::nullopt;
  return value;
}

std::string check_number(const std::string& text) {
  return whole_number(text) ? "" : "'" + text + "' is not a whole number from 0 to 2^64 - 1";
}

std::string check_seeds(const std::string& text, std::uint64_t most) {
  const auto range = seed_range(text);
  if (!range) return "'" + text + "' is neither a count such as 50 nor a range such as 1..50";
  return range->second - range->first < most ? "" : fmt::format("'{}' is more than {} seeds", text, most);
}

constexpr const char* kOneScenario = "A scenario file, the name of a lesson, or a result directory.";
constexpr const char* kResultDirectory = "A result directory, written by `kafkasim run --out`.";
constexpr const char* kWhatIf =
    "Rerun with one change at a time, and show in the report which changes prevent a problem.";

// An option that takes one value. `value` is its placeholder in the help.
template <class Target>
CLI::Option* add(CLI::App& command, const char* names, const char* value, Target& target, const char* text) {
  return command.add_option(names, target, text)->option_text(value)->allow_extra_args(false);
}

CLI::Option* add_seed(CLI::App& command, std::optional<std::uint64_t>& seed) {
  return add(command, "--seed", "N", seed, "The random seed. It overrides the scenario's `seed`.")->check(check_number);
}

void add_sets(CLI::App& command, Overrides& overrides) {
  command
      .add_option_function<std::vector<std::string>>(
          "--set", [&overrides](const std::vector<std::string>& given) { overrides.changes = parse_changes(given); },
          "Change one value of the scenario, as in `acks=1` or `producers.checkout.config.acks=1`. You can repeat this "
          "option.")
      ->option_text("PATH=VALUE")
      ->allow_extra_args(false);
}

void add_table(CLI::App& command, std::string& table) {
  add(command, "--table", "FILE", table,
      "Write the table to this file, whose name ends in .csv or .md. With `csv` or `md` in place of a file, print only "
      "the table in that format.")
      ->check(
          [](const std::string& text) -> std::string { return text.empty() ? "needs a file name, csv or md" : ""; });
}

void add_vary(CLI::App& command, Overrides& overrides) {
  const auto take = [&overrides](const std::vector<std::string>& options) {
    for (const std::string& option : options) overrides.varied.push_back(read_varied_key(option, overrides.varied));
  };
  command
      .add_option_function<std::vector<std::string>>("--vary", take,
                                                     "Compare several values, as in `acks=0,1,all` or `members=1..4`. "
                                                     "Each value becomes a variant. You can repeat "
                                                     "this option.")
      ->option_text("PATH=VALUES")
      ->allow_extra_args(false);
}

// resolve_fault() adds the changes of the fault.
void add_fault(CLI::App& command, Overrides& overrides) {
  command
      .add_option_function<std::string>(
          "--fault", [&overrides](const std::string& name) { overrides.fault = InjectedFault{name}; },
          "Replace the timeline with this fault of `kafkasim review`, such as `broker-crash`. `--seed` selects the "
          "run. The default is the worst run of that row.")
      ->option_text("NAME");
}

void add_jobs(CLI::App& command, std::size_t& jobs) {
  add(command, "--jobs", "N", jobs, "The number of threads (default: all cores). It does not change the results.")
      ->check(check_number)
      ->check(CLI::Range(1, 1024));
}

std::string check_time(const std::string& text) {
  const auto time = read_timeout(text);
  return time && *time > Duration{} ? "" : "'" + text + "' is not a time above 0, such as 30s";
}

void add_limits(CLI::App& command, Arguments& arguments) {
  add(command, "--max-events", "N", arguments.max_events, "Stop with exit status 4 if a run needs more than N events.")
      ->check(check_number);
  add(command, "--timeout", "TIME", arguments.timeout,
      "Stop with exit status 4 after this real time, such as 30s or 5min.")
      ->check(check_time);
}

template <class Time>
void add_time(CLI::App& command, const char* name, Time& time, const char* text) {
  command
      .add_option_function<std::string>(
          name,
          [&time](const std::string& given) {
            time = std::min<Duration>(read_timeout(given).value_or(Duration{}), 24h);
          },
          text)
      ->option_text("TIME")
      ->check(check_time);
}

void add_security_options(CLI::App& command, wire::SecurityOptions& options) {
  add(command, "--security", "PROTOCOL", options.protocol,
      "The security.protocol of the ports: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL. An application in the scenario "
      "can have its own.")
      ->check(CLI::IsMember(std::vector<std::string>{std::begin(kSecurityProtocols), std::end(kSecurityProtocols)}));
  add(command, "--users", "FILE", options.users,
      "The SASL users, with NAME=PASSWORD in each line. By default each application has a random password.");
  add(command, "--certificate", "FILE", options.certificate,
      "The certificate chain of the brokers, in the PEM format. By default a temporary authority issues one.");
  add(command, "--key", "FILE", options.key, "The private key of --certificate, if that file does not have it.");
  add(command, "--truststore", "FILE", options.truststore,
      "Further authorities for the certificates of clients, in the PEM format.");
}

template <class Options>
void add_application_options(CLI::App& command, Options& options) {
  const auto check_command = [](const std::string& text) -> std::string {
    return text.empty() ? "needs a command" : "";
  };
  add(command, "--worker", "COMMAND", options.processes.worker,
      "A shell command that runs a service, such as a consumer. kafkasim can kill it, start it again and stop it.")
      ->check(check_command);
  add(command, "--feed", "TOPIC[=FILE]", options.processes.feeds,
      "Send the worker its input: each line of the file, or 200 records such as {\"id\": 1}. You can repeat this "
      "option.");
  add(command, "--check", "COMMAND", options.processes.check,
      "A shell command that checks the result after the work, such as a count of rows. It must exit with status 0.")
      ->check(check_command);
  add(command, "--listen", "ADDRESS", options.listen,
      "Listen on this IP address instead of 127.0.0.1, such as 0.0.0.0. By default there is no authentication.");
  add(command, "--advertise", "HOST", options.advertise,
      "The name or address by which clients reach this machine. The default is that of --listen.");
  add_security_options(command, options.security);
}

void describe_test(CLI::App& test, TestOptions& options) {
  test.add_option("FILE", options.file,
                  "A scenario file with the cluster and the topics. The default is three brokers.");
  add_application_options(test, options);
  add(test, "--topic", "NAME[:PARTITIONS]", options.topics,
      "Create this topic before each run. The default is 3 partitions. You can repeat this option.");
  test.add_flag(
      "--strict", options.strict,
      "Each failure of the command or the worker is a bug, as for a test suite. It is no report of the fault.");
  add(test, "--port", "N", options.port,
      "Serve a fixed address, such as localhost:9092. The other ports follow it. It implies --jobs 1.")
      ->check(CLI::Range(0, 65'535));
  add(test, "--witness", "FILE", options.processes.witness,
      "The witness file, if the application cannot read its name from KAFKASIM_WITNESS. It implies --jobs 1.");
  add(test, "--records", "N", options.records, "A successful command writes at least N records. Fewer are a bug.")
      ->check(CLI::Range(std::int64_t{1}, std::int64_t{1} << 50));
  test.add_flag("--unique-records", options.unique_records,
                "No two records of a topic are meant to be equal. Equal ones are a bug, also after a redelivery.");
  add_time(test, "--outage", options.outage,
           "The length of the long faults; two of a worker last about twice as long. The default is 5s.");
  add(test, "--only", "SCHEDULE", options.only,
      "Run only this schedule after the baseline. You can repeat this option.");
  add(test, "--ignore", "BUG", options.ignored,
      "Accept this kind of bug, such as `duplicated`. You can repeat this option.");
  add(test, "--jobs", "N", options.jobs,
      "The number of runs at once. The default is the number of cores, from 2 to 4, and 1 with --check.")
      ->check(check_number)
      ->check(CLI::Range(1, 64));
  add_time(test, "--patience", options.processes.patience,
           "How long the application may need to recover from a fault. The default is 90s, or a quarter of --timeout.");
  add_time(test, "--timeout", options.timeout, "The time limit of the whole test. The default is 10min.");
  add(test, "-o,--out", "DIR", options.out,
      "The directory for the schedules, logs and reports. The default is kafkasim-test.");
  test.add_flag("--json", options.json, "Print the content of result.json instead of the text.");
}

void describe_serve(CLI::App& serve, CLI::App& tell, Arguments& arguments) {
  ServeOptions& options = arguments.serve;
  const auto check_size = [](const std::string& text) -> std::string {
    const auto size = read_size(text);
    return size && *size > 0 && *size <= (std::int64_t{1} << 40) ? "" : "write a size, such as 64MiB";
  };
  serve.add_option("FILE", options.run.files, "A scenario file or the name of a lesson. The default is three brokers.")
      ->expected(0, 1);
  add(serve, "--port", "N", options.port,
      "The first port; the others follow it. With 0 the system chooses them. The default is 0 with a FILE, and else "
      "9092.")
      ->check(CLI::Range(0, 65'535));
  add(serve, "--witness", "FILE", options.processes.witness,
      "A file to which the application appends a line such as orders-0@42 for each record that it has processed.");
  add_application_options(serve, options);
  serve.add_flag("--restart-worker", options.restarts_worker,
                 "Start the worker again if it exits after a fault, as a supervisor does.");
  add_time(serve, "--patience", options.processes.patience,
           "How long the worker may be idle while it has work left. The default is 10s.");
  add(serve, "-o,--out", "DIR", options.run.out,
      "Write the journal and the result to this directory. The journal contains your records.");
  add(serve, "--variant", "NAME", options.run.variants, "Serve this variant instead of the first one.")->expected(1);
  add_sets(serve, options.run.overrides);
  add_seed(serve, options.run.seed);
  CLI::Option* json =
      serve.add_flag("--json", options.run.json, "Print the content of result.json, and all else on standard error.");
  serve.add_flag("--quiet", options.run.quiet, "Print no events, and the summary as one line.")->excludes(json);
  add(serve, "--max-batch", "SIZE", options.max_batch, "The largest batch after decompression. The default is 64MiB.")
      ->check(check_size);
  add(serve, "--max-journal", "SIZE", options.max_journal,
      "The run ends when the requests add up to this. By default, only the free disk space limits them.")
      ->check(check_size);
  add(serve, "--max-connections", "N", options.max_connections, "The most open connections. The default is 1024.")
      ->check(CLI::Range(1, 8000));
  add(serve, "--max-names", "N", options.max_names,
      "The most names of topics, groups and transactional ids that clients add. The default is 10000.")
      ->check(CLI::Range(1, 1'000'000));
  add(serve, "--max-partitions", "N", options.max_partitions,
      "The most partitions of the cluster. The default is 10000.")
      ->check(CLI::Range(1, 1'000'000));
  tell.add_option("ENTRY", arguments.words, "A timeline entry without a time, or `end`.")->required();
  add(tell, "--port", "N", arguments.tell_port, "The first port of the run, if several are running.")
      ->check(CLI::Range(1, 65'535));
}

void add_focus(CLI::App& command, bool& focus) {
  command.add_flag("--focus", focus,
                   "Leave out the load while the cluster is healthy and no fault is near, and estimate it. A long run "
                   "then ends much sooner.");
}

void describe_run(CLI::App& run, Arguments& arguments) {
  RunOptions& options = arguments.run;
  run.add_option("FILE", options.files,
                 "Scenario files or names of lessons. A result directory repeats its run, and `-` is standard input.")
      ->required();
  add(run, "--variant", "NAME", options.variants, "Run only this variant. You can repeat this option.");
  add_sets(run, options.overrides);
  add_vary(run, options.overrides);
  add_fault(run, options.overrides);
  CLI::Option* seed = add_seed(run, options.seed);
  add(run, "--seeds", "N|A..B", arguments.seeds,
      "Run once with each random seed from 1 to N, or from A to B. Every expectation must hold for every seed.")
      ->excludes(seed)
      ->check([](const std::string& text) { return check_seeds(text, kMostSeeds); });
  add(run, "--events", "short|all", options.story,
      "With `all`, the section Timeline also shows routine events and each harm to records.")
      ->check(CLI::IsMember({"short", "all"}));
  add(run, "--metrics", "few|all", options.figures,
      "With `all`, the table also shows details, such as the parts of the latency, and each of many clients.")
      ->check(CLI::IsMember({"few", "all"}));
  run.add_flag("--all", options.all, "Show the whole section Timeline, and all metrics and expectations.");
  CLI::Option* json = run.add_flag("--json", options.json, "Print the content of result.json instead of the summary.");
  run.add_flag("--quiet", options.quiet, "Print one line per run, and the expectations that fail.")->excludes(json);
  add_table(run, options.table);
  add(run, "-o,--out", "DIR", options.out,
      "Write the result, time series, latencies and the scenario to this directory. Only files that kafkasim wrote "
      "there before are replaced.");
  run.add_flag("--trace", options.recording.trace, "Also write every event of the simulation to DIR/events.ndjson.zst.")
      ->needs("--out");
  add_focus(run, options.focus);
  add(run, "--start-date", "DATE", options.start_date,
      "The date at which the run starts in DIR/metrics.om, as 2026-03-01 or 2026-03-01T12:00:00Z. The default is "
      "2026-01-01.")
      ->needs("--out")
      ->check([](const std::string& text) -> std::string {
        return parse_start_date(text) ? "" : "write a date from 1970 on, as 2026-03-01 or 2026-03-01T12:00:00Z";
      });
  add(run, "--report", "FILE", options.report, "Write the HTML report to this file.")->excludes("--seeds");
  run.add_flag("--what-if", options.remedies, kWhatIf)->needs("--report");
  add_jobs(run, options.jobs);
  run.add_flag("--stats", options.stats, "Print the events, CPU time and memory of each run on standard error.")
      ->excludes("--seeds");
  add(run, "--log", "LEVEL", options.log, "Log on standard error: trace, debug, info, warn, error or off.")
      ->check(CLI::IsMember({"trace", "debug", "info", "warn", "error", "off"}));
}

void describe_review(CLI::App& review, Arguments& arguments) {
  ReviewOptions& options = arguments.review;
  review.add_option("FILE", options.file, "A scenario file or the name of a lesson. `-` is standard input.")
      ->required();
  review.add_option("NEW", options.new_file, "A changed scenario. The review then shows what differs from FILE.");
  add(review, "--variant", "NAME", options.variants, "Review only this variant. You can repeat this option.");
  add_sets(review, options.overrides);
  add_vary(review, options.overrides);
  add(review, "--seeds", "N|A..B", arguments.seeds,
      "Run each fault with the random seeds from 1 to N, or from A to B. The default is 3, or one for each topic.")
      ->check([](const std::string& text) { return check_seeds(text, kMostReviewSeeds); });
  add(review, "--fault", "NAME", options.fault, "Run only this fault, such as `zone`, and the row without a fault.");
  review.add_flag("--fix", options.fix, "Also search for changes that meet all goals. No file is changed.")
      ->excludes("NEW");
  add(review, "--boundary", "PATH=LOW..HIGH", options.boundary,
      "Search this range for the values with which all goals hold, as in `billing.members=4..24`. `load=1..4` "
      "multiplies all rates.")
      ->excludes("NEW", "--fix", "--vary");
  add(review, "--precision", "STEP", options.precision,
      "The distance at which the search stops (default: 1 for a count, 0.1 for `load`, or about 1/200 of the range).")
      ->needs("--boundary");
  add(review, "--scale", "N", options.scale,
      "Let one simulated record stand for up to N records. 1 is the full size. By default, a large design is scaled.")
      ->check([](const std::string& text) -> std::string {
        const std::uint64_t factor = whole_number(text).value_or(0);
        return factor >= 1 && factor <= 1000 ? "" : "'" + text + "' is not a whole number from 1 to 1000";
      });
  add_table(review, options.table);
  add(review, "-o,--out", "FILE", options.picture,
      "Also draw the table in this file. Its extension is .png, .svg or .pdf.")
      ->check([](const std::string& text) -> std::string { return text.empty() ? "needs a file name" : ""; });
  review.add_flag("--json", options.json, "Print every figure, goal and verdict as JSON.");
  add_jobs(review, options.jobs);
}

void describe_why(CLI::App& why, CLI::App& state, Arguments& arguments) {
  WhyOptions& options = arguments.why;
  for (CLI::App* command : {&why, &state}) command->add_option("FILE", options.file, kOneScenario)->required();
  why.add_option(
      "PROBLEM", options.subject,
      "What to explain: lost, failed, uncertain, removed, retained, skipped, reordered, duplicated, outage, pause, "
      "lag, latency, aborted, errors, blocked, split, controller, reassignment, diverged, overcounted or undercounted. "
      "`outage:2` is the second outage. A number selects an expectation. `orders-0@42` and `checkout#4711` "
      "select a record.");
  add(why, "--of", "NAME", options.of, "The affected producer or consumer group.");
  add(why, "--seeds", "N|A..B", arguments.seeds,
      "Confirm each fix with N more random seeds that show the problem (default: 4), or with those from A to B.")
      ->check([](const std::string& text) { return text == "0" ? "" : check_seeds(text, kMostWhySeeds); });
  why.add_flag("--all", options.all_changes, "Also list each part of a harm, the events, and all tested changes.");
  add_jobs(why, options.jobs);
  add(state, "--at", "TIME", options.at, "The simulated time, such as 14.3s.")->required();
  add(state, "--group", "NAME", options.group, "Print what `kafka-consumer-groups --describe` would print.");
  for (CLI::App* command : {&why, &state}) {
    add(*command, "--variant", "NAME", options.variant, "Use this variant.");
    add_sets(*command, options.overrides);
    add_vary(*command, options.overrides);
    add_fault(*command, options.overrides);
    add_seed(*command, options.seed);
    command->add_flag("--json", options.json, "Print JSON.");
  }
}

void describe_explore(CLI::App& explore, ExploreOptions& options) {
  explore.add_option("FILE", options.file, kOneScenario)->required();
  add(explore, "--crash", "NAME", options.crash, "The pipeline or consumer group to test.")->required();
  add(explore, "--variant", "NAME", options.variant, "Test only this variant.");
  add_sets(explore, options.overrides);
  add_seed(explore, options.seed);
  add_jobs(explore, options.jobs);
  add(explore, "-o,--out", "DIR", options.out,
      "Write a scenario file for each harmful crash to this directory. Only files that kafkasim wrote there before are "
      "replaced.");
  explore.add_flag("--json", options.json, "Print JSON, with those scenario files.");
}

void describe_shrink(CLI::App& shrink, Arguments& arguments) {
  WhyOptions& options = arguments.shrink.run;
  shrink.add_option("FILE", options.file, kOneScenario)->required();
  add_seed(shrink, options.seed);
  add(shrink, "--of", "EXPECTATION", options.of,
      "The failed expectation to keep: its number, its text or a part of its text. The default is the most serious "
      "one.");
  add(shrink, "--variant", "NAME", options.variant, "Use this variant. The default is the first one that fails.");
  add_sets(shrink, options.overrides);
  add(shrink, "--max-runs", "N", arguments.shrink.max_runs, "Start no further step after N runs (default: 2000).")
      ->check(check_number)
      ->check(CLI::Range(1, 1'000'000));
  add_jobs(shrink, options.jobs);
  add_limits(shrink, arguments);
}

void add_sweep_output(CLI::App& command, SweepOutput& output) {
  add(command, "-o,--out", "DIR", output.directory,
      "Write the runs, their statistics and the scenario to this directory. Runs that it already has are kept.")
      ->check([](const std::string& text) -> std::string { return text.empty() ? "needs a directory" : ""; });
  CLI::Option* csv = command.add_flag("--csv", output.csv, "Print the content of runs.csv instead of the tables.");
  command.add_flag("--json", output.json, "Print the content of runs.ndjson instead of the tables.")->excludes(csv);
  command.add_flag("--all", output.all,
                   "Print each row of the summary with its confidence interval and its differences.");
  add_table(command, output.table);
}

void describe_sweep(CLI::App& sweep, CLI::App& merge, Arguments& arguments) {
  SweepOptions& options = arguments.sweep;
  sweep.add_option("FILE", options.file, "A scenario file or the name of a lesson.")->required();
  add(sweep, "--vary", "PATH=VALUES", options.vary,
      "Add an axis. VALUES is a list such as `0,5,20`, or a range such as `1..8`, `2s..12s step 500ms` or "
      "`1000/s..64000/s x2`. You can repeat this option.");
  add(sweep, "--seeds", "N|A..B", arguments.seeds,
      "Run each cell with the random seeds from 1 to N, or from A to B (default: `sweep.seeds`, or 10).")
      ->check([](const std::string& text) { return check_seeds(text, kMostSeeds); });
  add(sweep, "--baseline", "PATH=VALUE", options.baseline,
      "Compare each cell with the cell that has this value, as in `variant=acks-1`. You can repeat this option.");
  add(sweep, "--variant", "NAME", options.variants, "Run only this variant. You can repeat this option.");
  add_sets(sweep, options.overrides);
  add_jobs(sweep, options.jobs);
  add_sweep_output(sweep, options.output);
  sweep.add_flag("--dry-run", options.dry_run, "Check all cells, count the runs, and estimate the time from one run.")
      ->excludes("--csv", "--json", "--table");
  add(sweep, "--shard", "I/N", options.shard,
      "Run only part I of N, and print it for `kafkasim merge`. I is from 0 to N-1.")
      ->excludes("--out", "--csv", "--json", "--table");
  add(sweep, "--boundary", "PATH=LOW..HIGH", options.boundary,
      "Search this range for the values at which an expectation starts to fail.")
      ->excludes("--baseline", "--table");
  add(sweep, "--of", "EXPECTATION", options.expectation,
      "The expectation of the search: its number in `expect`, a part of its text, or a new condition (default: all).")
      ->needs("--boundary");
  add(sweep, "--precision", "STEP", options.precision,
      "The distance at which the search stops, such as 100ms (default: about 1/200 of the range).")
      ->needs("--boundary");
  add_limits(sweep, arguments);
  merge.add_option("PART", arguments.shard_files, "Files with the output of `kafkasim sweep --shard`.")->required();
  add_sweep_output(merge, options.output);
}

void describe_plot(CLI::App& plot, PlotOptions& options) {
  plot.add_option("SOURCE", options.source, "A scenario file, a lesson or a result directory.")->required();
  add(plot, "-o,--out", "FILE", options.output,
      "Write one picture to this file. Its extension is .png, .svg or .pdf. For a scenario, the default is its file "
      "name with .png, in the current directory.");
  add(plot, "--plot", "NAME", options.plots,
      ("Draw this plot instead of the scenario's: " + plot_names(false) +
       ". You can repeat this option. These fill the picture alone: " + plot_names(true) + ", overview.")
          .c_str());
  add(plot, "--metric", "METRIC", options.metrics,
      "Draw a metric over time, as in `count(isr(orders-0))` or `LABEL: METRIC`. You can repeat this option.");
  add(plot, "--variant", "NAME", options.variants, "Draw only this variant. You can repeat this option.");
  add(plot, "--client", "NAME", options.clients, "Draw only this producer or group. You can repeat this option.");
  add(plot, "--from", "TIME", options.from, "The start of the time axis, such as 8s.");
  add(plot, "--to", "TIME", options.to, "The end of the time axis.");
  add(plot, "--layout", "overlay|columns", options.layout,
      "Draw the variants in the same panels, or each in its own column. By default, they share a panel if each has one "
      "line in it.");
  add(plot, "--size", "WxH", options.size, "The size in pixels. The default is 1920x1080.");
  add(plot, "--title", "TEXT", options.title, "The title. The default is the scenario's name.");
  add_sets(plot, options.overrides);
  add_vary(plot, options.overrides);
  add_fault(plot, options.overrides);
  add_seed(plot, options.seed);
  add_focus(plot, options.focus);
}

void describe_report(CLI::App& report, ReportOptions& options) {
  report.add_option("SOURCE", options.source, kOneScenario);
  add(report, "-o,--out", "FILE", options.output, "Write the report to this file.");
  report.add_flag("--live", options.live,
                  "Include the simulator, so that you can change and rerun the scenario in the browser.");
  report
      .add_flag("--serve", options.serve,
                "Serve a live report on this machine until Ctrl-C, or without a SOURCE the playground. `--timeout` "
                "then limits each run that the page starts, and its default is 2min.")
      ->excludes("--out", "--live");
  add(report, "--port", "N", options.port, "The port for `--serve`. By default the system chooses one.")
      ->check(CLI::Range(0, 65'535))
      ->needs("--serve");
  report.add_flag("--what-if", options.remedies, kWhatIf);
  add(report, "--variant", "NAME", options.variants, "Run only this variant. You can repeat this option.");
  add_sets(report, options.overrides);
  add_vary(report, options.overrides);
  add_fault(report, options.overrides);
  add_seed(report, options.seed);
  add_focus(report, options.focus);
  for (const char* name : {"--what-if", "--variant", "--set", "--vary", "--fault", "--seed", "--focus"})
    report.get_option(name)->needs("SOURCE");
}

void describe_drill(CLI::App& drill, DrillOptions& options) {
  drill.add_option("WORD", options.words, "Search words, the name of a lesson or folder, or scenario files.");
  drill.add_flag("--list", options.list, "Only list the questions.");
  add(drill, "--from", "N", options.from, "Start with question N.")
      ->check(check_number)
      ->check(CLI::Range(1, 100'000))
      ->each([&options](const std::string&) { options.in_order = true; });
  drill.add_flag("--shuffle", options.shuffle, "Ask in a random order. With `--seed`, the order is always the same.")
      ->excludes("--from");
  add(drill, "--limit", "N", options.limit, "Ask at most N questions. On a terminal, the default is 10.")
      ->check(check_number)
      ->check(CLI::Range(1, 100'000));
  drill
      .add_flag("--interview", options.interview,
                "Ask for ten predictions from different chapters of the course, and five essential open questions. "
                "Then name the chapters to repeat.")
      ->excludes("WORD", "--from");
  drill
      .add_flag("--open", options.open,
                "Practise the open questions: answer aloud, read the model answer, and say whether you knew it.")
      ->excludes("--interview", "--from");
  add(drill, "--anki", "FILE", options.anki, "Write the questions with their answers to a file that Anki imports.")
      ->excludes("--list")
      ->check([](const std::string& text) -> std::string { return text.empty() ? "needs a file name" : ""; });
  add_seed(drill, options.seed);
}

void describe_learn(CLI::App& learn, LearnOptions& options) {
  learn.add_option("STEP", options.words, "The number of a step or a chapter, such as 3.2 or 3, or search words.");
  learn.add_flag("--list", options.list, "List the steps.")->excludes("STEP");
  learn.add_flag("--reset", options.reset, "Remove the file with your progress in the course, drills and exercises.")
      ->excludes("STEP", "--list");
  learn.add_flag("--answers", options.answers, "Print all interview questions with their answers, as Markdown.")
      ->excludes("STEP", "--list", "--reset");
}

void describe_exercise(CLI::App& exercise, ExerciseOptions& options) {
  exercise.add_option("WORD", options.words,
                      "The number of an exercise or its file, and then NAME=VALUE for each change. The default is the "
                      "first unsolved exercise.");
  exercise.add_flag("--check", options.check, "Judge the present settings, also without a new change.");
  exercise.add_flag("--reset", options.reset, "Forget your earlier changes of this exercise.");
  exercise.add_flag("--hint", options.hint, "Show one more hint.")->excludes("--check", "--reset");
  exercise.add_flag("--solution", options.solution, "Show a solution, and explain it.")
      ->excludes("--check", "--reset", "--hint");
  add(exercise, "--replay", "FAULT", options.replay,
      "Print the summary of one run. It has only the changes on this command line, and they are not remembered.")
      ->excludes("--check", "--reset", "--hint", "--solution");
  add(exercise, "--seed", "N", options.seed, "The random seed of --replay (default: 1).")
      ->check(check_number)
      ->needs("--replay");
  exercise.add_flag("--list", options.list, "List the exercises, and mark the solved ones.")
      ->excludes("WORD", "--check", "--reset", "--hint", "--solution", "--replay");
}

void describe_assign(CLI::App& assign, AssignOptions& options) {
  assign
      .add_option(
          "ASSIGNOR", options.assignor,
          "range, roundrobin, sticky or cooperative-sticky. For the consumer protocol: uniform or server-range.")
      ->required();
  add(assign, "--topic", "NAME:COUNT", options.topics, "A topic and its partition count. You can repeat each option.")
      ->required();
  add(assign, "--member", "NAME", options.members, "A member. `NAME:orders+payments` subscribes to these topics only.")
      ->required();
  add(assign, "--owned", "NAME=LIST", options.owned,
      "The partitions that a member owns already, as in `a=orders-0+orders-1`. Append `@3` for generation 3.");
  add(assign, "--join", "NAME", options.joining, "A member that joins after the first assignment, as for `--member`.");
  add(assign, "--leave", "NAME", options.leaving, "A member that leaves after the first assignment.");
}

void describe_rules(CLI::App& rules, RulesOptions& options) {
  rules.add_option("FROM", options.from, "A Kafka release, such as 2.8 or 2.0.1, or a ticket, such as KIP-101.")
      ->required();
  rules.add_option("TO", options.to, "Another release (default: 4.3).");
  rules.add_flag("--json", options.json, "Print JSON.");
}

}  // namespace

std::optional<std::pair<std::uint64_t, std::uint64_t>> seed_range(const std::string& text) {
  const std::size_t dots = text.find("..");
  const auto first = dots == std::string::npos ? 1 : whole_number(std::string_view{text}.substr(0, dots));
  const auto last = whole_number(std::string_view{text}.substr(dots == std::string::npos ? 0 : dots + 2));
  if (!first || !last || *first > *last) return std::nullopt;
  return std::pair{*first, *last};
}

std::expected<Duration, std::string> read_timeout(const std::string& text) {
  return read_duration(text.find_first_not_of("0123456789.") == std::string::npos ? text + "s" : text);
}

void describe(CLI::App& app, Arguments& arguments) {
  app.set_version_flag("-V,--version", program_name() + " (commit " + program_commit() + ")");
  app.require_subcommand(1);
  for (const CommandText& text : command_texts()) app.add_subcommand(std::string{text.name});
  const auto command = [&app](const char* name) -> CLI::App& { return *app.get_subcommand(name); };
  describe_run(command("run"), arguments);
  describe_review(command("review"), arguments);
  describe_serve(command("serve"), command("tell"), arguments);
  describe_test(command("test"), arguments.test);
  describe_why(command("why"), command("state"), arguments);
  describe_explore(command("explore"), arguments.explore);
  describe_shrink(command("shrink"), arguments);
  describe_sweep(command("sweep"), command("merge"), arguments);
  describe_drill(command("drill"), arguments.drill);
  describe_learn(command("learn"), arguments.learn);
  describe_exercise(command("exercise"), arguments.exercise);
  command("explain")
      .add_option("WORD", arguments.words, "A term, setting, error, scenario key, verb or metric, or a question.")
      ->required();
  describe_assign(command("assign"), arguments.assign);
  describe_rules(command("rules"), arguments.rules);
  command("check").add_option("FILE", arguments.check_files, "Scenario files or names of lessons.")->required();
  add_sets(command("check"), arguments.check_overrides);
  command("list").add_option("WORD", arguments.words, "A question, search words, or the name of a lesson or folder.");
  command("list").add_flag("--all", arguments.all_hits,
                           "Show all hits instead of the best ones, or all lessons instead of the chapters.");
  command("import").add_option(
      "FILE", arguments.import_files,
      "Files of one system, or the output of its tools. With `-` or no file, it reads standard input.");
  add(command("import"), "--cluster", "NAME", arguments.import_cluster,
      "The cluster to import, if the files have several.");
  add(command("import"), "--profile", "NAME", arguments.import_profiles,
      "Activate this profile of Docker Compose, Spring Boot or Quarkus. You can repeat this option.");
  command("new").add_option("LESSON", arguments.new_file.lesson, "The name of a lesson to copy.");
  add(command("new"), "-o,--out", "FILE", arguments.new_file.output,
      "The new file. The default is scenario.yaml or LESSON.yaml, in the current directory.")
      ->check([](const std::string& text) -> std::string { return text.empty() ? "needs a file name" : ""; });
  command("metrics").add_option("WORD", arguments.words, "List only metrics that mention these words.");
  describe_plot(command("plot"), arguments.plot);
  describe_report(command("report"), arguments.report);
  command("compare").add_option("DIR1", arguments.left, kResultDirectory)->required();
  command("compare").add_option("DIR2", arguments.right, "Another result directory.")->required();
  for (const char* name : {"run", "review", "why", "state", "explore", "report", "drill", "exercise"})
    add_limits(command(name), arguments);
}

}  // namespace kafkasim::sim
