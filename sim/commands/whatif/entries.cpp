#include "sim/commands/whatif/entries.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/record/recorder/labels.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kFew = 4;
constexpr Duration kAftermath = 60s;  // a record is lost some time after its answer

// What leaves no harm behind when it is left out of a scenario: it mends, asks or feeds the run.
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
  std::vector<std::string> whom;
  for (const Target& target : entry.targets) whom.push_back(target.text);
  for (const AssignedPartition& one : entry.partitions)
    whom.push_back(one.partition < 0 ? one.topic : one.topic + "-" + std::to_string(one.partition));
  if (whom.empty() && !entry.topic.name.empty()) whom.push_back(entry.topic.name);
  if (whom.empty() && !entry.call.group.empty()) whom.push_back(entry.call.group);
  for (const std::string& one : whom) text += (&one == whom.data() ? ": " : ", ") + one;
  return text + "'";
}

std::vector<std::size_t> blows_before(const Scenario& scenario, const Result& result, const Finding& finding) {
  const Instant harmed = finding.to;
  std::vector<std::size_t> all;
  for (std::size_t i = 0; i < scenario.timeline.size() && i < result.timeline.size(); ++i) {
    const std::optional<Instant> struck = result.timeline[i].at;
    const bool mild =
        std::find(std::begin(kHarmless), std::end(kHarmless), scenario.timeline[i].verb) != std::end(kHarmless);
    if (struck && *struck <= later(harmed, kAftermath) && !mild) all.push_back(i);
  }
  const auto distance = [&](std::size_t i) {
    return harmed == kNever ? Duration{} : std::chrono::abs(*result.timeline[i].at - harmed);
  };
  stable_order(all, [&](std::size_t a, std::size_t b) {
    return std::pair{!finding.entries.contains(a), distance(a)} < std::pair{!finding.entries.contains(b), distance(b)};
  });
  if (all.size() > kFew) all.resize(kFew);
  return all;
}

void be_quiet(Entry& entry) {
  Entry quiet;
  quiet.id = entry.id;
  quiet.luck = entry.luck;
  quiet.place = entry.place;
  quiet.when = entry.when;
  entry = std::move(quiet);
}

}  // namespace kafkasim::sim
