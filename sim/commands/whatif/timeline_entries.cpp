#include "sim/commands/whatif/timeline_entries.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/record/recorder/labels.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMostSuspects = 4;
constexpr Duration kAftermath = 60s;  // a fault can lose a record long after its acknowledgement

// Verbs that are never suspected of causing a symptom. They repair, observe or drive the workload.
constexpr Verb kHarmless[] = {Verb::start, Verb::thaw,         Verb::release, Verb::heal,   Verb::undo,
                              Verb::send,  Verb::wait,         Verb::expect,  Verb::note,   Verb::resend,
                              Verb::flush, Verb::poll,         Verb::begin,   Verb::resume, Verb::subscribe,
                              Verb::elect, Verb::create_topic, Verb::commit,  Verb::abort,  Verb::send_offsets};

}  // namespace

bool is_fault(Verb verb) {
  return verb <= Verb::shutdown || (verb >= Verb::freeze && verb <= Verb::degrade && verb != Verb::thaw);
}

std::string entry_text(const Entry& entry) {
  std::string text = "'" + verb_name(entry);
  std::vector<std::string> targets;
  for (const Target& target : entry.targets) targets.push_back(target.text);
  for (const AssignedPartition& assigned : entry.partitions)
    targets.push_back(assigned.partition < 0 ? assigned.topic
                                             : assigned.topic + "-" + std::to_string(assigned.partition));
  if (targets.empty() && !entry.topic.name.empty()) targets.push_back(entry.topic.name);
  if (targets.empty() && !entry.call.group.empty()) targets.push_back(entry.call.group);
  for (const std::string& target : targets) text += (&target == targets.data() ? ": " : ", ") + target;
  return text + "'";
}

std::vector<std::size_t> suspect_entries(const Scenario& scenario, const Result& result, const Finding& finding) {
  const Instant symptom_time = finding.to;
  std::vector<std::size_t> suspects;
  for (std::size_t i = 0; i < scenario.timeline.size() && i < result.timeline.size(); ++i) {
    const std::optional<Instant> struck = result.timeline[i].at;
    const bool harmless =
        std::find(std::begin(kHarmless), std::end(kHarmless), scenario.timeline[i].verb) != std::end(kHarmless);
    if (struck && *struck <= later(symptom_time, kAftermath) && !harmless) suspects.push_back(i);
  }
  const auto distance = [&](std::size_t i) {
    return symptom_time == kNever ? Duration{} : std::chrono::abs(*result.timeline[i].at - symptom_time);
  };
  stable_order(suspects, [&](std::size_t a, std::size_t b) {
    return std::pair{!finding.entries.contains(a), distance(a)} < std::pair{!finding.entries.contains(b), distance(b)};
  });
  if (suspects.size() > kMostSuspects) suspects.resize(kMostSuspects);
  return suspects;
}

void disable_entry(Entry& entry) {
  Entry no_op;
  no_op.id = entry.id;
  no_op.luck = entry.luck;
  no_op.place = entry.place;
  no_op.when = entry.when;
  entry = std::move(no_op);
}

}  // namespace kafkasim::sim
