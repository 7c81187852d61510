#include "sim/experiments/shrink/pinning.hpp"

#include <algorithm>
#include <span>

#include "core/base/invariant.hpp"
#include "core/base/stable_order.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/timeline/timeline_runner.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/model/control_verbs.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMostRepetitions = 500;  // an entry that repeats more often keeps its `every`

// One application of an entry, with the random values that it got.
struct AppliedEntry {
  Duration at{};
  std::vector<std::string> targets{};  // one for each random target; empty if it did not select exactly one broker
  std::optional<Duration> length{};    // of a random `for` or `wait`
};

std::vector<Target> random_targets(const Entry& entry) {
  std::vector<Target> targets = entry.targets;
  for (const std::vector<Target>* others : entry.action().other_targets()) targets.append_range(*others);
  std::erase_if(targets, [](const Target& target) {
    return target.kind != TargetKind::random_broker && target.kind != TargetKind::random_follower_of;
  });
  return targets;
}

// The run does not keep the random values of an entry. This function repeats the entry's draws in a copy of the state.
AppliedEntry next_application(const World& world, std::size_t index) {
  const Entry& entry = world.scenario().timeline[index];
  AppliedEntry application{world.now() - kStart};
  const std::vector<Target> targets = random_targets(entry);
  const DurationRange length = entry.lasts.value_or(verbs::wait_duration(entry));
  if (targets.empty() && length.low == length.high) return application;
  World copy{world};
  for (const Target& target : targets) {
    const std::vector<HostIndex> hosts = resolve(copy, {target}, index, {});
    application.targets.push_back(hosts.size() == 1 ? copy.hosts[hosts.front()].name : "");
  }
  if (length.low != length.high) application.length = draw_instant(copy, index, length);
  return application;
}

class ApplicationRecorder final : public EventObserver {
 public:
  explicit ApplicationRecorder(std::size_t entries) : applications_(entries) {}

  bool watches(std::size_t /*note_kind*/) const override { return false; }
  void noted(const World& /*world*/, HostIndex /*who*/, const Note& /*note*/) override {}
  void executing(const World& world, std::uint64_t /*number*/, const Event& event) override {
    if (event.kind != event_kind::entry || event.target != entry_step::apply || world.phase != Phase::traffic) return;
    const std::size_t index = entry_of(world, event);
    std::vector<AppliedEntry>& known = applications_[index];
    if (world.scenario().timeline[index].when.kind != When::Kind::every) {
      if (world.timeline.entries[index].status != EntryStatus::waiting) return;
      known.clear();  // an earlier event had no effect, because the entry's `when` did not last
    }
    if (known.size() <= kMostRepetitions) known.push_back(next_application(world, index));
  }

  const std::vector<AppliedEntry>& of_entry(std::size_t index) const { return applications_[index]; }

 private:
  std::vector<std::vector<AppliedEntry>> applications_;
};

// Replaces the random targets below `node` with the first elements of `brokers`, which it consumes.
void pin_targets(Node* node, std::span<const std::string>& brokers) {
  if (node == nullptr || brokers.empty()) return;
  if (node->text.starts_with("random ")) {
    if (!brokers.front().empty()) *node = scalar_node(brokers.front());
    brokers = brokers.subspan(1);
  }
  for (Node& item : node->items) pin_targets(&item, brokers);
}

Node pinned_entry(Node node, const Entry& entry, const AppliedEntry& application) {
  std::span<const std::string> brokers = application.targets;
  for (const std::string_view key : {entry.verb().name, std::string_view{"from"}, std::string_view{"to"}})
    pin_targets(node.find(key), brokers);
  if (application.length) set_field(node, entry.lasts ? "for" : "wait", seconds_node(*application.length));
  if (entry.when.kind == When::Kind::previous || entry.when.kind == When::Kind::condition ||
      fixed_time(node.find("at")))
    return node;
  for (const char* key : {"at", "every", "after", "delay"}) erase_field(node, key);
  node.fields.insert(node.fields.begin(), {"at", {}, seconds_node(application.at)});
  return node;
}

}  // namespace

Node pin_timeline(Node root, const std::shared_ptr<const Scenario>& scenario) {
  const std::vector<Entry>& entries = scenario->timeline;
  if (entries.empty()) return root;
  std::vector<Node>& nodes = root.find("timeline")->items;
  INVARIANT(nodes.size() == entries.size(), "the scenario was read from the tree");
  ApplicationRecorder recorder{entries.size()};
  Simulation simulation{scenario};
  simulation.leave_out_latency_parts();
  simulation.observe(&recorder);
  try {
    while (simulation.world().phase == Phase::traffic && simulation.step()) {
    }
  } catch (const InvariantViolation&) {
    // This is the failure that is being reduced. Later applications do not matter for it.
  }
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const std::vector<AppliedEntry>& applications = recorder.of_entry(i);
    const bool is_load = entries[i].when.kind == When::Kind::every && entries[i].verb().harmless;
    if (applications.empty() || applications.size() > kMostRepetitions || is_load) continue;
    Node original = nodes[i];
    nodes[i] = pinned_entry(original, entries[i], applications.front());
    // Repetitions go to the end, because an entry without a time follows the first application of the entry above it.
    erase_field(original, "id");
    for (std::size_t n = 1; n < applications.size(); ++n)
      nodes.push_back(pinned_entry(original, entries[i], applications[n]));
  }
  const auto follows = [](const Entry& entry) { return entry.when.kind == When::Kind::previous; };
  const auto time = [](const Node& node) { return fixed_time(node.find("at")).value_or(Duration::max()); };
  if (std::ranges::none_of(entries, follows))
    stable_order(nodes, [&](const Node& a, const Node& b) { return time(a) < time(b); });
  return root;
}

}  // namespace kafkasim::sim
