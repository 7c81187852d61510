#include "sim/analysis/causes/analysis.hpp"

#include <algorithm>

#include "core/base/stable_order.hpp"
#include "core/protocol/catalogue.hpp"
#include "sim/analysis/causes/analyzer.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// Fills in the names, and the arguments that all symptoms share.
void complete(const FactIndex& index, Finding& finding) {
  const Explanation& why = finding.why;
  finding.partition_names = index.names(finding.partitions);
  if (why.host) finding.deciding_host = index.node(*why.host).name;
  if (why.host) finding.deciding_broker = index.node(*why.host).broker;
  const TopicId topic = why.partition.topic.known() || finding.partitions.empty() ? why.partition.topic
                                                                                  : finding.partitions.front().topic;
  if (topic.known()) finding.deciding_topic = index.view.names().topic(topic);
  for (const std::size_t impairment : why.impairments)
    if (const auto entry = index.facts.impairments[impairment].entry) finding.entries.insert(*entry);
  finding.symptom.set({"count", finding.amount}).set({"time", Duration{finding.amount}});
  if (finding.part > 0) finding.symptom.set({"part", finding.part});
  finding.symptom.set({"partitions", finding.partition_names});
  finding.symptom.set({"until", finding.to - std::max(finding.from, finding.stamp.at) >= 1s ? finding.to : kNever});
}

Duration overlap(const Finding& a, const Finding& b) { return std::min(a.to, b.to) - std::max(a.from, b.from); }

// Waits of one client for the same reason at the same time: in several partitions, or measured in several ways.
bool same_wait(const Finding& shown, const Finding& other) {
  if (shown.of != other.of || gravity(shown.harm) != Gravity::waiting || gravity(other.harm) != Gravity::waiting)
    return false;
  if (shown.harm == Harm::errors || other.harm == Harm::errors ||
      (shown.harm == Harm::blocked) != (other.harm == Harm::blocked) || shown.why.cause != other.why.cause)
    return false;
  return overlap(shown, other) * 2 > std::min(shown.to - shown.from, other.to - other.from);
}

}  // namespace

void analyze(const FactIndex& index, Result& result) {
  Analyzer run{index, result};
  // A rule may use the findings of the rules before it.
  for (const auto rule : {find_stalls, find_losses, find_failures, find_copies, find_cleanup, find_positions,
                          find_processing, find_latency, find_lag, find_queue_problems})
    rule(run);
  find_effects(run, result);
  for (Finding& finding : run.findings) {
    finding.why.evidence.erase(0);
    complete(index, finding);
  }
  stable_order(run.findings, [](const Finding& a, const Finding& b) { return a.stamp.at < b.stamp.at; });
  result.findings = std::move(run.findings);
  for (std::size_t group = 0; group < result.delivery.size(); ++group)
    for (const auto& [tp, partition] : index.facts.partitions)
      if (partition.compaction)
        for (const auto& [reader, records] : partition.compaction->unread)
          if (index.group_spec(reader).name == result.delivery[group].first)
            result.delivery[group].second.compacted += records;
}

std::vector<StoryLine> finding_lines(const FactIndex& index, const std::vector<Finding>& findings) {
  std::vector<std::size_t> order;
  for (std::size_t i = 0; i < findings.size(); ++i)
    if (findings[i].weight > 0) order.push_back(i);
  stable_order(order, [&](std::size_t a, std::size_t b) {
    return std::pair{findings[a].weight, findings[a].amount} > std::pair{findings[b].weight, findings[b].amount};
  });
  std::vector<StoryLine> lines;
  std::map<std::pair<Cause, std::set<std::size_t>>, std::size_t> chains;         // the finding that tells each
  std::map<std::pair<std::string_view, Cause>, std::vector<std::size_t>> waits;  // lines by client and cause
  for (const std::size_t i : order) {
    const Finding& finding = findings[i];
    std::vector<std::size_t>& related = waits[{finding.of, finding.why.cause}];
    const auto same = std::find_if(related.begin(), related.end(), [&](std::size_t line) {
      return same_wait(findings[lines[line].findings.front()], finding);
    });
    if (same != related.end()) {
      StoryLine& line = lines[*same];
      line.findings.push_back(i);
      // Partitions that waited about as long are named together.
      const Finding& shown = findings[line.findings.front()];
      Message symptom = finding.symptom;
      if (is_time(shown.harm) && finding.why.host == shown.why.host && finding.amount * 10 >= shown.amount * 9)
        line.message.absorb(symptom.set({"time", Duration{shown.amount}}));
      continue;
    }
    if (gravity(finding.harm) == Gravity::waiting) related.push_back(lines.size());
    const bool routine = finding.weight <= 60 && (finding.harm == Harm::removed || finding.harm == Harm::retained ||
                                                  finding.harm == Harm::passed);
    StoryLine line{.at = finding.stamp.at,
                   .kind = routine ? StoryKind::action : StoryKind::bad,
                   .message = finding.symptom,
                   .reason = finding.why.reason(),
                   .weight = finding.weight,
                   .event = finding.stamp.event,
                   .last_event = finding.stamp.event,
                   .findings = {i}};
    for (const std::size_t impairment : finding.why.impairments)
      if (line.cause == 0) line.cause = index.facts.impairments[impairment].begin.event;
    // A heavier line tells the whole chain already, so this one names only the fault.
    if (gravity(finding.harm) == Gravity::waiting && !finding.why.impairments.empty()) {
      const auto [told, fresh] = chains.try_emplace({finding.why.cause, finding.why.impairments}, i);
      if (!fresh && overlap(findings[told->second], finding) > Duration{}) {
        std::vector<Message> faults;
        for (const std::size_t impairment : finding.why.impairments)
          if (const Message fault = index.describe(impairment); faults.empty() || !faults.back().absorb(fault))
            faults.push_back(fault);
        line.reason = clauses(std::move(faults));
        if (finding.harm == Harm::lag || finding.harm == Harm::latency) line.weight -= 15;
      }
    }
    lines.push_back(std::move(line));
  }
  return lines;
}

}  // namespace kafkasim::sim
