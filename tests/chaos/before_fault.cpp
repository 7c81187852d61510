#include "tests/chaos/before_fault.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/advice/symptoms/timeline_entries.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/experiments/shrink/reductions.hpp"
#include "sim/record/trace/trace_log.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/reader/reader.hpp"
#include "tests/chaos/corruptions.hpp"
#include "tests/chaos/properties.hpp"

namespace kafkasim::chaos {
namespace {

// A run with a line for each event and each note. The lines have no indices, because an entry can change those.
struct LoggedRun final : sim::EventObserver {
  explicit LoggedRun(const sim::Scenario& scenario) : simulation{std::make_shared<const sim::Scenario>(scenario)} {
    simulation.observe(this);
    simulation.ignore_stop_requests();  // the caller stops between scenarios
  }
  void executing(const sim::World& world, std::uint64_t /*number*/, const sim::Event& event) override {
    if (event.kind == sim::event_kind::entry) return;
    lines.append(sim::actor_text(world, event)).append(" ").append(sim::event_name(event.kind)).append(" ");
    lines.append(sim::message_text(world, event)).append(" ").append(sim::sender_text(world, event)).append("\n");
  }
  void noted(const sim::World& world, sim::HostIndex who, const Note& note) override {
    sim::JsonWriter json{sim::JsonWriter::Style::one_line};
    sim::write_note(json, world, who, note);
    lines.append(json.view()).append("\n");
  }
  void execute_events_at(Instant at) {
    lines.clear();
    while (simulation.next_at() == at && simulation.step()) {
    }
  }
  // The timeline decides when a run skips idle time, and when a run without a duration ends.
  bool is_comparable() const {
    return simulation.world().skipped == Duration{} && simulation.world().phase == sim::Phase::traffic;
  }

  sim::Simulation simulation;
  std::string lines;
};

// Deletes the entry from the file, with the steps that wait for it. Returns nothing if the rest needs the entry.
std::optional<sim::Scenario> with_entry_deleted(const std::string& yaml, const sim::Scenario& scenario,
                                                std::size_t entry) {
  std::size_t end = entry + 1;
  while (end < scenario.timeline.size() && scenario.timeline[end].when.kind == sim::When::Kind::previous) ++end;
  sim::Node root = sim::tree_of_run(scenario, yaml, {}, {});
  sim::remove_entries(root, entry, end - entry);
  sim::Loaded loaded = sim::load_scenario("chaos.yaml", sim::scenario_text(root));
  for (const sim::Scenario& rest : loaded.scenarios) sim::check_conditions(rest, loaded.diagnostics);
  if (sim::has_errors(loaded.diagnostics)) return std::nullopt;
  return std::move(loaded.scenarios.front());
}

void compare_until_fault(const sim::Scenario& scenario, std::size_t entry, const sim::Scenario& rest,
                         BeforeFaultCheck& check) {
  LoggedRun with{scenario}, without{rest};
  Instant at{};
  while (with.lines == without.lines) {
    at = std::min(with.simulation.next_at(), without.simulation.next_at());
    with.execute_events_at(at);
    without.execute_events_at(at);
    const bool has_happened = with.simulation.world().timeline.entries[entry].applied_at != kNever;
    if (has_happened) ++check.comparisons;
    if (has_happened || !with.is_comparable() || !without.is_comparable()) return;
  }
  const std::string detail = fmt::format("{} changes the run at {} ns\n",
                                         sim::entry_text(scenario, scenario.timeline[entry]), nanoseconds(at));
  check.violations.push_back(violation("before-fault", detail + "with:\n" + with.lines + "without:\n" + without.lines));
}

}  // namespace

BeforeFaultCheck check_before_faults(const std::string& yaml, std::optional<std::uint64_t> sample) {
  const sim::Loaded loaded = sim::load_scenario("chaos.yaml", yaml);
  if (sim::has_errors(loaded.diagnostics)) return {{violation("valid", sim::render(loaded.diagnostics, false))}};
  const sim::Scenario& written = loaded.scenarios.front();
  std::vector<std::pair<std::size_t, sim::When>> cases;
  for (std::size_t entry = 0; entry < written.timeline.size(); ++entry) {
    if (!written.timeline[entry].verb().fault) continue;
    sim::When when = written.timeline[entry].when;
    cases.emplace_back(entry, when);
    if (when.kind != sim::When::Kind::at) continue;
    when.kind = sim::When::Kind::condition;
    when.condition = "acked() > 0";  // sent() would add an event for each record: see waits_for_growth()
    when.lasting = std::exchange(when.at, {}).low;
    cases.emplace_back(entry, when);
  }
  if (sample && !cases.empty()) cases = {cases[*sample % cases.size()]};
  BeforeFaultCheck check;
  for (const auto& [entry, when] : cases) {
    sim::Scenario scenario = written;
    scenario.timeline[entry].when = when;
    if (corruption().faulted != nullptr) corruption().faulted(scenario);
    if (const auto rest = with_entry_deleted(yaml, written, entry)) compare_until_fault(scenario, entry, *rest, check);
  }
  return check;
}

}  // namespace kafkasim::chaos
