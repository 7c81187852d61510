#include "sim/present/page_data/diagram/current_states.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "sim/record/facts/facts.hpp"
#include "sim/record/result/incident.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/record/result/result.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr std::size_t kMaxCurrentStates = 2;
// A wait lasts a little beyond the event that ends it, and the step of that event must not tell its state.
constexpr Duration kAftermath = 100ms;
constexpr Duration kRateSampling = 1500ms;  // the period of a rate begins and ends at a sample

// The template "now.ID" has the present tense of the template ID. The result is empty without such a template.
Message present_tense(const Message& clause) { return clause.reworded("now"); }

}  // namespace

CurrentStates::CurrentStates(const StepSources& run, const Frame& frame, Instant step_begin)
    : at_{frame.at}, step_begin_{step_begin}, traffic_end_{run.facts.traffic_end.at} {
  for (const PartitionFrame& partition : frame.partitions)
    if (!partition.leader) offline_.push_back(run.view.names().name(partition.tp));
  const Result& result = run.result;
  for (const Problem& problem : result.problems)
    for (const ProblemPart& part : problem.parts)
      if (problem.kind != SymptomKind::controller)
        for (const std::size_t finding : part.findings) findings_.push_back(&result.findings[finding]);
  for (const Incident& incident : result.incidents)
    for (const ExplainedWait& wait : incident.waits) findings_.push_back(&wait.finding);
  for (const Finding& finding : result.findings)
    if (finding.weight > 0) findings_.push_back(&finding);
}

std::vector<Message> CurrentStates::of_client(const std::string& client) const {
  std::vector<Message> states;
  for (const Finding* finding : findings_) {
    if (!matches_client(client, finding->client)) continue;
    // The rates of an overload say more than the state "processing".
    if (std::vector<Message> rates = overload(*finding); !rates.empty()) return rates;
    add_states(*finding, states);
  }
  return states;
}

// The capacity of a member that receives more than it can process, and the reason for its load.
std::vector<Message> CurrentStates::overload(const Finding& finding) const {
  std::vector<Message> sentences;
  for (const FindingStep& step : finding.explanation.steps) {
    if (step.rates != FindingStep::Rates::capacity) continue;
    const auto [from, to] = step.rate_period;
    // The rates last a little beyond their last sample, unless an event has changed them.
    if (at_ < from || at_ >= traffic_end_ || (at_ > to && (step_begin_ >= to || at_ > to + kRateSampling))) return {};
    sentences.push_back(present_tense(step.clause));
    if (step_begin_ > kStart && std::chrono::abs(from - step_begin_) <= kRateSampling)
      sentences.back().set({"since", step_begin_});
  }
  if (sentences.empty()) return {};
  for (const FindingStep& step : finding.explanation.steps)
    if (Message fact = present_tense(step.clause);
        fact && step.is(StepKind::fact) && step.rates != FindingStep::Rates::capacity)
      sentences.push_back(std::move(fact));
  return sentences;
}

// The times of a state are often those of one record's wait, so the sentences have none.
void CurrentStates::add_states(const Finding& finding, std::vector<Message>& sentences) const {
  for (const bool leads : {true, false})
    for (const FindingStep& state : finding.explanation.steps) {
      const bool is_main = state.is(StepKind::recorded_state) ||
                           (state.is(StepKind::state) && state.continuous && state.state != WaitKind::network);
      if (state.leads() != leads || (!leads && !is_main)) continue;
      // The frame itself says that a partition has no leader. A failover can last into that time.
      const MessageArgument* partition = state.clause.find("partition");
      if ((state.state == WaitKind::failover || state.state == WaitKind::no_leader) && partition != nullptr &&
          !partition->names.empty() && std::count(offline_.begin(), offline_.end(), partition->names.front()) > 0)
        continue;
      for (const Span& span : state.times) {
        if (at_ < span.begin || at_ >= span.end || sentences.size() == kMaxCurrentStates) continue;
        if (span.end - step_begin_ < kAftermath) continue;
        const Message sentence = present_tense(state.clause);
        if (!sentence || (!sentences.empty() && sentences.front().has_template_of(sentence))) continue;
        if (state.continuous)
          sentences.push_back(sentence);
        else if (sentences.empty() || sentences.front().find("state") == nullptr)
          sentences.push_back({"diagram.at-times", {{"state", sentence}}});
      }
    }
}

}  // namespace kafkasim::sim::page
