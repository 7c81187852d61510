// Finds the longest wait of each client's records after each fault, if no outage of that client shows it.
#include <algorithm>

#include "core/base/id_map.hpp"
#include "sim/analysis/causes/analysis.hpp"
#include "sim/analysis/causes/share_groups.hpp"
#include "sim/analysis/causes/waits/wait_steps.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/run/timeline/entry_effects.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kNotableDelay = 500ms;

// The waits of the records that were sent between one fault and the next.
struct Delay {
  Duration before{};  // the age of the oldest record that waited just before the fault
  WaitWindow longest{};
  IdMap<TopicPartition, Duration> by_partition{};

  Duration length() const { return longest.to - longest.from; }
};

// `faults` has the ascending times of the faults.
void add_waits(const Analyzer& analyzer, const WaitRoot& root, const std::vector<Instant>& faults,
               std::vector<Delay>& delays) {
  const std::vector<Stamp>& samples = analyzer.facts.waits.samples;
  const auto faults_until = [&](Instant at) {
    return static_cast<std::size_t>(std::upper_bound(faults.begin(), faults.end(), at) - faults.begin());
  };
  for (const Backlog& entry : root.backlog) {
    // A record that is still in its producer is not in the backlog of a group.
    const bool is_in_log = entry.records > 0 || analyzer.wait(root.wait).kind == WaitKind::produce;
    if (!entry.has_record || !is_in_log || entry.age < kNotableDelay) continue;
    const Instant at = samples[entry.sample].at, sent = at - entry.age;
    if (const std::size_t next = faults_until(at - 1ns); next < faults.size() && faults[next] - at < 1s)
      delays[next].before = std::max(delays[next].before, entry.age);
    if (faults_until(sent) == 0) continue;
    Delay& delay = delays[faults_until(sent) - 1];
    Duration& in_partition = delay.by_partition[analyzer.wait(root.wait).partition];
    in_partition = std::max(in_partition, entry.age);
    if (entry.age > delay.length()) delay.longest = {&root, sent, at};
  }
}

bool is_shown_already(const Analyzer& analyzer, const std::string& client, const Delay& delay) {
  return std::any_of(analyzer.findings.begin(), analyzer.findings.end(), [&](const Finding& finding) {
    return finding.client == client && finding.weight > 0 && finding.scope == Finding::Scope::incident &&
           is_time(finding.kind) &&
           2 * (std::min(finding.to, delay.longest.to) - std::max(finding.from, delay.longest.from)) >= delay.length();
  });
}

void add_lines(const Analyzer& analyzer, const std::string& client, const std::vector<const WaitRoot*>& roots,
               const std::vector<Instant>& faults, Message symptom, std::vector<StoryLine>& lines) {
  std::vector<Delay> delays(faults.size());
  for (const WaitRoot* root : roots) add_waits(analyzer, *root, faults, delays);
  name_share_groups(analyzer.index, symptom);
  for (std::size_t i = 0; i < delays.size(); ++i) {
    const Delay& delay = delays[i];
    if (delay.length() < delay.before + delay.before / 2 + kNotableDelay || is_shown_already(analyzer, client, delay))
      continue;
    std::vector<TopicPartition> partitions;
    for (const auto& [tp, longest] : delay.by_partition)
      if (2 * longest >= delay.length()) partitions.push_back(tp);
    // The checker has not seen these clauses, so the line has only the state in which the samples found the records.
    Explanation waited = explain_waits(analyzer, {delay.longest});
    std::erase_if(waited.steps, [](const FindingStep& step) { return !step.is_observed(); });
    lines.push_back(
        {.at = delay.longest.from,
         .kind = StoryKind::bad,
         .events = story_clauses(
             Message{symptom}.set({"time", delay.length()}).set({"partitions", analyzer.index.names(partitions)})),
         .reasons = story_clauses(brief_reason(waited)),
         .minor = true});
  }
}

bool starts_effects(const Verb& verb) {
  return verb.fault || (verb.weight >= 85 && !verb.harmless && !verb.only_observes);
}

}  // namespace

std::vector<Instant> fault_times(const FactIndex& index) {
  std::vector<Instant> times;
  for (const ActionFact& action : index.facts.actions)
    if (!action.ended && !changed_nothing(index.view, action.entry) &&
        starts_effects(index.view.scenario().timeline[action.entry].verb()) &&
        (times.empty() || times.back() < action.stamp.at))
      times.push_back(action.stamp.at);
  return times;
}

std::vector<StoryLine> delays_after_faults(const Analyzer& analyzer) {
  const std::vector<Instant> faults = fault_times(analyzer.index);
  std::vector<StoryLine> lines;
  // After a failover, clients do not wait for the first cluster.
  if (faults.empty() || analyzer.index.view.mirror() != nullptr) return lines;
  const auto hosts = static_cast<HostIndex>(analyzer.facts.hosts.size());
  for (HostIndex host = 0; host < hosts; ++host)
    if (const std::vector<const WaitRoot*>& roots = analyzer.roots(WaitKind::produce, host); !roots.empty())
      add_lines(analyzer, analyzer.index.host_fact(host).name, roots, faults,
                {"story.produce-delay", {{"client", analyzer.index.name(host)}}}, lines);
  for (std::int32_t group = 0; group < std::ssize(analyzer.facts.groups); ++group) {
    const std::string& name = analyzer.index.group_spec(group).name;
    add_lines(analyzer, name, analyzer.roots(WaitKind::consume, group), faults,
              {"story.consume-delay", {{"group", name}}}, lines);
  }
  return lines;
}

}  // namespace kafkasim::sim
