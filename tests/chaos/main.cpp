// kafkasim_chaos: many small drawn scenarios; no invariant may break, every run must settle, and what Kafka promises
// must hold. Files are judged in the same way: those in tests/chaos/found are what failed once, reduced.
//   kafkasim_chaos --seeds 1..10000
//   kafkasim_chaos --print --seeds N         the scenarios, for kafkasim run
//   kafkasim_chaos --truncation ...          fast leader changes under several releases (failovers.hpp)
//   kafkasim_chaos --deliveries ...          the figures of consumers against plain lists (plain_deliveries.hpp)
//   kafkasim_chaos --before-faults ...       only `before-fault`, but for each fault (before_fault.hpp)
//   kafkasim_chaos FILE...
//   kafkasim_chaos --explanations ...        checks the properties of explanations.hpp instead, on seeds or files
//   kafkasim_chaos --explanations --no-reruns ...     only the claims, on scenarios of the whole language
//   kafkasim_chaos --explanations --overlapping ...   the same with two or three overlapping faults (scenario.hpp)
#include <algorithm>
#include <cmath>
#include <fstream>
#include <functional>
#include <iostream>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include <CLI/CLI.hpp>

#include "sim/api/run.hpp"
#include "sim/cli/command_line.hpp"
#include "sim/cli/interrupt.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/run/check/divergence.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/run/expect/evaluate.hpp"
#include "sim/run/simulation/settled.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/host.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/reader/reader.hpp"
#include "tests/chaos/before_fault.hpp"
#include "tests/chaos/corruptions.hpp"
#include "tests/chaos/explanations.hpp"
#include "tests/chaos/failovers.hpp"
#include "tests/chaos/plain_deliveries.hpp"
#include "tests/chaos/plain_lag.hpp"
#include "tests/chaos/properties.hpp"
#include "tests/chaos/scenario.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::chaos {
namespace {

std::uint64_t most_events = 30'000'000;  // a run that goes on for ever is a finding

struct Outcome {
  std::vector<std::string> problems;
  std::uint64_t events = 0;
  bool excused = false;  // an unclean election or lost data: weaker invariants

  void fail(Property property, const std::string& detail) { problems.push_back(violation(property, detail)); }
};

void advance(sim::Simulation& simulation, Outcome& outcome) {
  while (simulation.step()) {
    if (corruption().world != nullptr) corruption().world(const_cast<sim::World&>(simulation.world()));
    if (simulation.events() % 4096 != 0) continue;
    if (sim::interrupted()) return;
    if (simulation.events() < most_events) continue;
    outcome.fail("ends", "it still runs after " + std::to_string(simulation.events()) + " events");
    return;
  }
}

// Before KIP-380, a controller misses a restart that happens between two of its reads. The new process is registered,
// but lacks the metadata until the next failover. Such a cluster does not settle, as in Kafka.
bool has_missed_restart(const sim::View& view) {
  if (view.scenario().rules.zookeeper_broker_epochs || !view.active_controller().known()) return false;
  for (const sim::Host& host : view.hosts()) {
    if (host.broker() == nullptr || !view.metadata().active(host.node)) continue;
    if (host.broker()->zookeeper_status() && !host.broker()->accepts_clients()) return true;
  }
  return false;
}

// A consumer that commits the leader epoch of a deleted topic ignores the lower epochs of its successor, as in Kafka.
// A static member that restarts while its topic is created again causes no rebalance, and so gets no partition. A Java
// consumer on Kafka 4.3.0 had none after 60 s.
// A pipeline retries sendOffsetsToTransaction() for a deleted partition forever.
bool concerns_deleted_topic(const sim::Scenario& scenario, const sim::Message& pending) {
  const auto is_deleted = [&](const std::string& topic) {
    return std::any_of(scenario.timeline.begin(), scenario.timeline.end(), [&](const sim::Entry& entry) {
      return entry.is<sim::verbs::DeleteTopic>() && entry.get<sim::verbs::DeleteTopic>().topic.name == topic;
    });
  };
  const auto name = [&](const char* argument, char end) {
    const std::string whole = pending.find(argument)->names.front();
    return whole.substr(0, whole.rfind(end));
  };
  if (pending.id() == "summary.pending.behind" || pending.id() == "summary.pending.not-committed" ||
      pending.id() == "summary.pending.partition.no-owner")
    return is_deleted(name("partition", '-'));
  if (pending.id() != "summary.pending.not-stable" && pending.id() != "summary.pending.busy") return false;
  const std::string client = name(pending.id() == "summary.pending.busy" ? "consumer" : "group", '/');
  return std::any_of(scenario.consumers.begin(), scenario.consumers.end(), [&](const sim::GroupSpec& group) {
    const auto& topics = group.prototype.topics;
    return group.prototype.pipeline.on() && (group.name == client || group.prototype.pipeline.name == client) &&
           std::any_of(topics.begin(), topics.end(), is_deleted);
  });
}

// A transaction stays open forever if its coordinator or its partition has lost records. On Kafka 4.3.0 with an emptied
// __transaction_state, one with a timeout of 10 s still blocked a read_committed consumer after 90 s.
bool waits_for_forgotten_transaction(const sim::Simulation& simulation, const sim::Message& pending) {
  if (pending.id() != "summary.pending.behind") return false;
  const sim::View view = simulation.view();
  const std::string& partition = pending.find("partition")->names.front();
  bool is_open = false, has_lost = false;
  for (const auto& [tp, registration] : view.metadata().partitions) {
    const std::string name = view.names().name(tp);
    const core::Partition* leader = name == partition ? view.leader_replica(tp) : nullptr;
    is_open = is_open || (leader != nullptr && leader->last_stable_offset() < leader->high_watermark());
    has_lost = has_lost || ((name == partition || name.starts_with("__transaction_state")) &&
                            simulation.world().invariants.excused().contains(tp));
  }
  return is_open && has_lost;
}

void judge_run(const sim::Simulation& simulation, Outcome& outcome) {
  const sim::View view = simulation.view();
  // A replica that holds other batches of an epoch is not copied any further in this leadership.
  const auto given_up = [&](const sim::Message& pending) {
    if (!pending.id().starts_with("summary.pending.partition.")) return false;
    for (const auto& [tp, partition] : view.metadata().partitions)
      if (view.scenario().rules.has_unsafe_replication() && !sim::divergences(view, tp).empty() &&
          pending.find("partition")->names.front() == view.names().name(tp))
        return true;
    const auto& excused = simulation.world().invariants.excused();
    return std::any_of(excused.begin(), excused.end(), [&](const auto& one) {
      const std::string name = simulation.world().plan->names->name(one.first);
      const bool of_it = pending.find("partition")->names.front() == name;
      return of_it && simulation.world().invariants.written_twice(one.first);
    });
  };
  for (const sim::Message& pending : sim::unsettled_work(simulation.world()))
    if (!has_missed_restart(view) && !given_up(pending) && !concerns_deleted_topic(view.scenario(), pending) &&
        !waits_for_forgotten_transaction(simulation, pending))
      outcome.fail("settles", pending.text());
  for (const sim::Outcome& one : sim::evaluate_expectations(view, sim::judge(view)))
    if (!one.holds && one.text != "lose_data")  // see erase_voter() in scenario.cpp
      outcome.fail("expectations", one.text + ": " + one.value);
}

// A second run with all recorders and the analysis must be the same run, and its counts must add up.
void record_again(const sim::Simulation& simulation, const sim::Scenario& scenario, Outcome& outcome) {
  sim::Result result = *sim::run_scenario(std::make_shared<const sim::Scenario>(scenario), {});
  if (corruption().result != nullptr) corruption().result(result);
  if (result.events_fingerprint != simulation.fingerprint().hex()) outcome.fail("rerun", "the events differ");
  if (result.total["sent"] != result.total["acked"] + result.total["failed"] + result.total["indeterminate"])
    outcome.fail("counts", "the sent records do not add up");
}

Outcome run(const std::string& written, bool twice = false, bool checks_lag = false) {
  Outcome outcome;
  sim::Loaded loaded = sim::load_scenario("chaos.yaml", written);
  for (const sim::Scenario& scenario : loaded.scenarios) sim::check_conditions(scenario, loaded.diagnostics);
  if (sim::has_errors(loaded.diagnostics)) {
    outcome.fail("valid", sim::render(loaded.diagnostics, false));
    return outcome;
  }
  std::optional<sim::Simulation> started;
  try {
    started.emplace(std::make_shared<const sim::Scenario>(loaded.scenarios.front()));
  } catch (const std::exception& error) {
    outcome.fail("invariants", std::string{"before time 0: "} + error.what());
    return outcome;
  }
  sim::Simulation& simulation = *started;
  std::optional<PlainLag> lag;  // it takes as long as the run
  if (checks_lag) simulation.observe(&lag.emplace(simulation.world()));
  try {
    advance(simulation, outcome);
    if (simulation.over()) judge_run(simulation, outcome);
    if (simulation.over() && twice) record_again(simulation, loaded.scenarios.front(), outcome);
    if (const std::string wrong = lag ? lag->differences(simulation.world()) : ""; !wrong.empty())
      outcome.fail("lag", wrong);
  } catch (const std::exception& error) {
    outcome.fail("invariants", std::to_string((simulation.now() - kStart) / 1ms) + " ms: " + error.what());
  }
  outcome.events = simulation.events();
  outcome.excused = !simulation.world().invariants.excused().empty();
  return outcome;
}

std::string file_text(const std::string& file) {
  std::ostringstream text;
  text << std::ifstream{file}.rdbuf();
  return text.str();
}

int run_files(const std::vector<std::string>& files) {
  FailureReport report;
  for (const std::string& file : files) report.add(file, run(file_text(file), false, true).problems);
  return report.exit_status();
}

// Only some seeds check the properties that need further runs.
Outcome run_seed(std::uint64_t seed, bool checks_lag) {
  const std::string written = scenario_text(seed);
  Outcome outcome = run(written, seed % 8 == 0, checks_lag);
  if (seed % 4 == 1 && outcome.problems.empty()) outcome.problems = check_before_faults(written, seed / 4).violations;
  return outcome;
}

int run_all(std::uint64_t first, std::uint64_t last, std::size_t jobs, bool checks_lag) {
  std::vector<Outcome> outcomes(last - first + 1);
  std::uint64_t events = 0, excused = 0;
  FailureReport report;
  sim::OrderedWork pieces;
  pieces.work = [&](std::size_t i) { outcomes[i] = run_seed(first + i, checks_lag); };
  pieces.done = [&](std::size_t i) {
    if (sim::interrupted()) return false;
    const Outcome outcome = std::exchange(outcomes[i], {});
    events += outcome.events;
    excused += outcome.excused ? 1 : 0;
    report.add("seed " + std::to_string(first + i), outcome.problems);
    return true;
  };
  pieces.waiting = [] { return !sim::interrupted(); };
  if (!sim::run_ordered(outcomes.size(), jobs, pieces)) return sim::exit_code::interrupted;
  std::cout << outcomes.size() << " seeds, " << report.failed_subjects() << " failed, " << excused
            << " with lost data or an unclean election, " << events << " events\n";
  return report.exit_status();
}

// A safe release must neither lose acks=all records nor let replicas diverge. Any other must do so for some seed.
// A `fixed` scenario replaces the random ones.
void check_failovers(const std::string& release, bool is_safe, const std::string& fixed, std::uint64_t first,
                     std::uint64_t last, FailureReport& report) {
  int lost = 0, diverged = 0;
  for (std::uint64_t seed = first; seed <= last; ++seed) {
    std::vector<std::string> unexpected;
    for (const std::string& problem : run(fixed.empty() ? failover_scenario(seed, release) : fixed).problems) {
      const bool loses = problem.starts_with(violation("expectations", "lost"));
      const bool diverges = problem.starts_with(violation("expectations", "diverged"));
      lost += loses ? 1 : 0;
      diverged += diverges ? 1 : 0;
      if (is_safe || !(loses || diverges)) unexpected.push_back(problem + " (Kafka " + release + ")");
    }
    if (sim::interrupted()) return;
    report.add("seed " + std::to_string(seed), unexpected);
  }
  std::cout << "Kafka " << release << ": " << last - first + 1 << " seeds, " << lost << " lose records, " << diverged
            << " diverge" << std::endl;
  if (!is_safe && lost + diverged == 0)
    report.add("", {violation("old-truncation", "Kafka " + release + " neither loses records nor diverges")});
}

int compare_truncation(const std::string& fixed, std::uint64_t first, std::uint64_t last) {
  FailureReport report;
  for (const char* release : {"0.10", "0.11", "2.0"}) check_failovers(release, false, fixed, first, last, report);
  for (const char* release : {"2.1", "3.9"}) check_failovers(release, true, fixed, first, last, report);
  return sim::interrupted() ? sim::exit_code::interrupted : report.exit_status();
}

// Checks the files, or the seeds if there are none.
int compare_deliveries(const std::vector<std::string>& files, std::uint64_t first, std::uint64_t last) {
  FailureReport report;
  std::map<std::string, std::size_t> above_zero;
  const std::size_t count = files.empty() ? last - first + 1 : files.size();
  for (std::size_t i = 0; i < count; ++i) {
    if (sim::interrupted()) return sim::exit_code::interrupted;
    DeliveryCheck check;
    try {
      check = check_deliveries(files.empty() ? delivery_scenario(first + i) : file_text(files[i]));
    } catch (const std::exception& error) {
      check.violations = {violation("invariants", error.what())};
    }
    report.add(files.empty() ? "seed " + std::to_string(first + i) : files[i], check.violations);
    for (const std::string& property : check.above_zero) ++above_zero[property];
  }
  std::cout << count << " scenarios, " << report.failed_subjects() << " failed; above 0:";
  for (const auto& [property, scenarios] : above_zero) std::cout << " " << property << " " << scenarios;
  std::cout << "\n";
  return report.exit_status();
}

// Checks the files, or the seeds if there are none.
int compare_before_faults(const std::vector<std::string>& files, std::uint64_t first, std::uint64_t last) {
  FailureReport report;
  std::size_t comparisons = 0;
  const std::size_t count = files.empty() ? last - first + 1 : files.size();
  for (std::size_t i = 0; i < count; ++i) {
    if (sim::interrupted()) return sim::exit_code::interrupted;
    const auto check = check_before_faults(files.empty() ? scenario_text(first + i) : file_text(files[i]), {});
    report.add(files.empty() ? "seed " + std::to_string(first + i) : files[i], check.violations);
    comparisons += check.comparisons;
  }
  std::cout << count << " scenarios, " << report.failed_subjects() << " failed, " << comparisons << " equal pairs\n";
  return report.exit_status();
}

// The scenario of a seed, and what to check.
struct ExplanationPlan {
  std::function<std::string(std::uint64_t)> scenario_of;
  Reruns reruns = Reruns::all;
  bool lists_unknown = false;
  bool is_sample = false;
};

// A small sample can exceed a share by chance. With this margin, that happens in fewer than 1 of 10,000 samples.
bool exceeds_share(std::size_t count, std::size_t total, std::size_t percent, bool is_sample) {
  const double allowed = static_cast<double>(total * percent) / 100;
  const double margin = is_sample && percent > 0 ? 4 * std::sqrt(allowed) + 2 : 0;
  return static_cast<double>(count) > allowed + margin;
}

// Checks the files, or the seeds if there are none. At most 5 % of the findings may lack a cause.
int run_explanations(const std::vector<std::string>& files, const ExplanationPlan& plan, std::uint64_t first,
                     std::uint64_t last, std::size_t jobs) {
  constexpr std::size_t kUnknownPercent = 5, kFewestFindings = 100;  // a smaller sample says little about the share
  std::vector<ExplanationCheck> checks(files.empty() ? last - first + 1 : files.size());
  std::map<std::string, std::size_t> comparisons;
  std::size_t findings = 0, unknown = 0;
  FailureReport report;
  const sim::testing::Scratch scratch;
  sim::OrderedWork pieces;
  pieces.work = [&](std::size_t i) {
    const std::string file =
        files.empty() ? scratch.write(plan.scenario_of(first + i), std::to_string(i) + ".yaml") : files[i];
    checks[i] = check_explanations(file, plan.reruns);
  };
  pieces.done = [&](std::size_t i) {
    const ExplanationCheck check = std::exchange(checks[i], {});
    const std::string name = files.empty() ? "seed " + std::to_string(first + i) : files[i];
    for (const std::string& property : check.compared) ++comparisons[property];
    findings += check.findings;
    unknown += check.unknown.size();
    report.add(name, check.problems);
    for (const std::string& finding : check.unknown)
      if (plan.lists_unknown) std::cout << name << ": unknown: " << finding << std::endl;
    return !sim::interrupted();
  };
  pieces.waiting = [] { return !sim::interrupted(); };
  if (!sim::run_ordered(checks.size(), jobs, pieces)) return sim::exit_code::interrupted;
  std::cout << checks.size() << " scenarios, " << report.failed_subjects() << " failed; " << unknown << " of "
            << findings << " findings without a cause; comparisons:";
  for (const auto& [property, count] : comparisons) std::cout << " " << property << " " << count;
  std::cout << "\n";
  if (findings >= kFewestFindings && exceeds_share(unknown, findings, kUnknownPercent, plan.is_sample))
    report.add("", {violation("unknown-causes", "too many findings lack a cause; --unknown lists them")});
  return report.exit_status();
}

}  // namespace
}  // namespace kafkasim::chaos

int main(int argc, char** argv) {
  using namespace kafkasim;
  CLI::App app{"Many small drawn scenarios: no invariant breaks, every run settles, what Kafka promises holds."};
  std::string seeds = "1..200";
  std::size_t jobs = sim::all_cores();
  app.add_option("--seeds", seeds, "A..B");
  app.add_option("--jobs", jobs, "Threads")->check(CLI::Range(1, 1024));
  bool print = false;
  app.add_flag("--print", print, "Print the scenarios as YAML documents");
  bool checks_lag = false;
  app.add_flag("--lag", checks_lag, "Also compare the peaks of the lag with a plain computation, as for files");
  bool explanations = false;
  app.add_flag("--explanations", explanations, "Check the properties of the findings instead");
  bool overlapping = false, no_reruns = false, harmless = false;
  chaos::ExplanationPlan plan;
  app.add_flag("--overlapping", overlapping, "Two or three overlapping faults, with options that the seed draws");
  app.add_flag("--no-reruns", no_reruns, "With --explanations: check only the original runs");
  app.add_flag("--harmless", harmless, "With --explanations: add harmless faults also to files in block style");
  app.add_flag("--sample", plan.is_sample, "With --explanations: a share fails only if chance cannot explain it");
  app.add_flag("--unknown", plan.lists_unknown, "With --explanations: list the findings without a cause");
  bool truncation = false;
  app.add_flag("--truncation", truncation, "Compare the truncation rules of the releases under fast leader changes");
  bool deliveries = false, before_faults = false;
  app.add_flag("--before-faults", before_faults, "Compare the run before each fault with the run without that fault");
  app.add_flag("--deliveries", deliveries, "Compare the figures of consumers with plain lists of their records");
  std::vector<std::string> files;
  app.add_option("files", files, "Scenario files instead of seeds")->check(CLI::ExistingFile);
  app.add_option("--max-events", chaos::most_events, "A longer run fails the property 'ends'");
  std::string corruption = "none";
  app.add_option("--corrupt", corruption, "Apply a corruption of corruptions.cpp, so that a property fails");
  bool lists_properties = false;
  app.add_flag("--properties", lists_properties, "Print the names of the properties");
  CLI11_PARSE(app, argc, argv);
  if (lists_properties) {
    for (const char* property : chaos::kProperties) std::cout << property << "\n";
    return 0;
  }
  if (!chaos::select_corruption(corruption)) {
    std::cerr << "kafkasim_chaos: corruptions.cpp has no row '" << corruption << "'\n";
    return sim::exit_code::usage;
  }
  plan.scenario_of = overlapping                  ? chaos::overlapping_scenario
                     : deliveries                 ? chaos::delivery_scenario
                     : explanations && !no_reruns ? chaos::single_feature_scenario
                                                  : chaos::scenario_text;
  plan.reruns = no_reruns                       ? chaos::Reruns::none
                : harmless                      ? chaos::Reruns::all
                : overlapping || !files.empty() ? chaos::Reruns::causes
                                                : chaos::Reruns::all;
  if (!files.empty() && !explanations && !truncation && !deliveries && !before_faults) return chaos::run_files(files);
  std::uint64_t first = 0, last = 0;
  char rest = 0;
  if (seeds.find('.') == std::string::npos) seeds += ".." + seeds;
  if (std::sscanf(seeds.c_str(), "%lu..%lu%c", &first, &last, &rest) != 2 || first > last) {
    std::cerr << "kafkasim_chaos: '" << seeds << "' is no range such as 1..200\n";
    return sim::exit_code::usage;
  }
  for (std::uint64_t seed = first; print && seed <= last; ++seed)
    std::cout << (seed > first ? "---\n" : "")
              << (truncation ? chaos::failover_scenario(seed, "0.10") : plan.scenario_of(seed));
  if (print) return 0;
  sim::watch_interrupts();
  if (truncation) return chaos::compare_truncation(files.empty() ? "" : chaos::file_text(files[0]), first, last);
  if (explanations) return chaos::run_explanations(files, plan, first, last, jobs);
  if (deliveries) return chaos::compare_deliveries(files, first, last);
  if (before_faults) return chaos::compare_before_faults(files, first, last);
  return chaos::run_all(first, last, jobs, checks_lag);
}
