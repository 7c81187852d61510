#include "sim/record/replay/machine_states.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/record/facts/control_facts.hpp"
#include "sim/record/facts/facts.hpp"
#include "sim/record/replay/json_helpers.hpp"
#include "sim/run/history/controller_history.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim::page {
namespace {

// The state of a machine with this impairment. It is empty if the report does not mark the machine.
std::string_view machine_state_of(ImpairmentKind kind) {
  using enum ImpairmentKind;
  constexpr std::pair<ImpairmentKind, std::string_view> kMachineStates[] = {
      {crashed, "crashed"},      {power_lost, "without power"},
      {shut_down, "stopped"},    {halted, "halted"},
      {exited, "exited"},        {partitioned, "partly cut off"},
      {slow_link, "bad link"},   {lossy_link, "bad link"},
      {narrow_link, "bad link"}, {slow_disk, "slow disk"},
      {disk_full, "full disk"},  {disk_failed, "failed disk"},
      {slow_processing, "slow"}, {wrong_clock, "wrong clock"},
      {frozen, "frozen"}};
  for (const auto& [impairment, state] : kMachineStates)
    if (impairment == kind) return state;
  return {};
}

// Goes through the changes of processes and impairments in the order of time.
class MachineHistory : public MachineSteps {
 public:
  MachineHistory(const View& view, const Facts& facts)
      : view_{view}, facts_{facts}, phases_(facts.hosts.size(), ProcessFact::Phase::down), ends_(facts.hosts.size()) {
    states.resize(facts.hosts.size());
    std::vector<std::vector<HostIndex>> guests(facts.hosts.size());  // the hosts in each host's process
    for (std::size_t host = 0; host < guests.size(); ++host)
      guests[facts.hosts[host].process].push_back(static_cast<HostIndex>(host));
    std::map<Instant, Changes> changes{{kStart, {}}};
    for (const ProcessFact& process : facts.processes) changes[process.stamp.at].processes.push_back(&process);
    for (std::size_t id = 0; id < facts.impairments.size(); ++id) {
      const Impairment& impairment = facts.impairments[id];
      if (machine_state_of(impairment.kind).empty()) continue;
      changes[impairment.begin.at].begun.push_back(id);
      if (impairment.end.known()) changes[impairment.end.at].ended.push_back(id);
    }
    for (const auto& [at, change] : changes) {
      apply(change);
      // A process that restarts at once has a step without length.
      for (const ProcessFact* process : change.processes)
        if (process->phase == ProcessFact::Phase::down && phases_[process->host] != ProcessFact::Phase::down)
          states[process->host].emplace_back(at, ends_[facts.hosts[process->host].process].value_or("stopped"));
      if (at == changes.begin()->first || !change.begun.empty() || !change.ended.empty()) {
        add_steps(at);
        continue;
      }
      for (const ProcessFact* process : change.processes) {
        add_step(at, process->host);
        for (const HostIndex guest : guests[process->host]) add_step(at, guest);
      }
    }
  }

 private:
  struct Changes {
    std::vector<const ProcessFact*> processes;
    std::vector<std::size_t> begun, ended;  // impairments
  };

  void apply(const Changes& changes) {
    for (const ProcessFact* process : changes.processes) {
      phases_[process->host] = process->phase;
      if (process->phase != ProcessFact::Phase::down) ends_[process->host] = ends_[process->host].value_or("stopped");
    }
    for (const std::size_t id : changes.begun) {
      const Impairment& impairment = facts_.impairments[id];
      if (ends_process(impairment.kind))
        ends_[impairment.host] = machine_state_of(impairment.kind);
      else
        in_force_.insert(id);
    }
    for (const std::size_t id : changes.ended) in_force_.erase(id);
  }

  void add_steps(Instant at) {
    blocked_.clear();
    for (const std::size_t id : in_force_)
      for (const auto& [from, to] : facts_.impairments[id].links)
        if (facts_.impairments[id].kind == ImpairmentKind::partitioned &&
            (facts_.hosts[from].is_server() || facts_.hosts[to].is_server()))
          blocked_.emplace(from, to);
    for (std::size_t host = 0; host < states.size(); ++host) add_step(at, static_cast<HostIndex>(host));
    if (cuts.empty() ? !blocked_.empty() : cuts.back().second != blocked_) cuts.emplace_back(at, blocked_);
  }

  void add_step(Instant at, HostIndex host) {
    const std::string_view state = state_of(host);
    if (states[host].empty() || states[host].back().second != state) states[host].emplace_back(at, state);
  }

  std::string_view state_of(HostIndex host) const {
    const HostIndex process = facts_.hosts[host].process;
    if (phases_[host] == ProcessFact::Phase::down) return ends_[process].value_or("not started");
    std::string_view degraded;  // by the fault that began last, so that a long fault hides no shorter one
    for (const std::size_t id : in_force_) {
      const Impairment& impairment = facts_.impairments[id];
      if (impairment.kind == ImpairmentKind::frozen && impairment.host == process) return "frozen";
      if (concerns(impairment, host)) degraded = machine_state_of(impairment.kind);
    }
    if (phases_[host] == ProcessFact::Phase::starting) return "starting";
    if (phases_[host] == ProcessFact::Phase::stopping) return "stopping";
    if (!blocked_.empty() && is_isolated(host)) return "cut off";
    return degraded.empty() ? "running" : degraded;
  }

  // A fault of a link concerns the hosts that its timeline entry names, and not all their peers.
  bool concerns(const Impairment& impairment, HostIndex host) const {
    if (impairment.host == host) return true;
    if (impairment.links.empty()) return false;
    const std::vector<HostIndex>& named = view_.timeline().entries[*impairment.entry].hosts;
    return std::ranges::contains(named, host) && std::ranges::any_of(impairment.links, [host](const auto& link) {
             return link.first == host || link.second == host;
           });
  }

  // A client talks only to the brokers.
  bool is_isolated(HostIndex host) const {
    for (std::size_t index = 0; index < facts_.hosts.size(); ++index) {
      const auto other = static_cast<HostIndex>(index);
      const bool is_peer = facts_.hosts[host].is_server() ? other != host && facts_.hosts[other].is_server()
                                                          : facts_.hosts[other].kind == HostFact::Kind::broker;
      if (is_peer && !blocked_.contains({host, other}) && !blocked_.contains({other, host})) return false;
    }
    return true;
  }

  const View& view_;
  const Facts& facts_;
  std::vector<ProcessFact::Phase> phases_;             // by host
  std::vector<std::optional<std::string_view>> ends_;  // by host: how its last process ended
  std::set<std::size_t> in_force_;                     // the impairments that do not end a process
  Links blocked_;                                      // by these impairments
};

}  // namespace

MachineSteps machine_steps(const View& view, const Facts& facts) { return MachineHistory{view, facts}; }

void write_machine_states(JsonWriter& json, const View& view, const Facts& facts) {
  const MachineHistory history{view, facts};
  json.key("machines").begin_object();
  for (std::size_t host = 0; host < facts.hosts.size(); ++host) {
    if (facts.hosts[host].kind == HostFact::Kind::admin || facts.hosts[host].kind == HostFact::Kind::restorer) continue;
    json.key(facts.hosts[host].name).list(history.states[host], [&](const auto& step) {
      json.row({time_json(step.first), step.second});
    });
  }
  json.end_object();
  json.key("cuts").list(history.cuts, [&](const auto& step) {
    json.begin_array();
    json.value(time_json(step.first));
    json.list(step.second,
              [&](const auto& link) { json.row({facts.hosts[link.first].name, facts.hosts[link.second].name}); });
    json.end_array();
  });
  json.key("fenced").list(facts.fencings, [&](const FencingFact& fencing) {
    json.row({time_json(fencing.stamp.at), facts.hosts[fencing.broker].broker.value(), fencing.fenced});
  });
}

void write_controller_states(JsonWriter& json, const View& view, const Facts& facts) {
  struct Change {
    std::optional<std::string_view> active{}, block{};
    std::optional<std::int64_t> epoch{};
  };
  std::map<Instant, Change> changes{{kStart, {}}};
  for (const ControllerTerm& term : view.controllers().terms()) {
    changes[term.begin].active = facts.hosts[term.host].name;
    changes[term.begin].epoch = term.epoch;
    if (term.end != kNever) changes[term.end].active = "";
  }
  for (const ControlOutage& outage : facts.control->outages) {
    for (const ControlOutage::Phase& phase : outage.phases) changes[phase.begin.at].block = name(phase.block.wait.kind);
    if (outage.end.known()) changes[outage.end.at].block = "";
  }
  json.key("states").begin_array();
  std::tuple<std::string_view, std::int64_t, std::string_view> state;
  for (const auto& [at, change] : changes) {
    const auto [active, epoch, block] = state;
    const std::tuple next{change.active.value_or(active), change.epoch.value_or(epoch), change.block.value_or(block)};
    if (std::exchange(state, next) != next || at == kStart)
      json.row({time_json(at), std::get<0>(next), std::get<1>(next), std::get<2>(next)});
  }
  json.end_array();
}

}  // namespace kafkasim::sim::page
