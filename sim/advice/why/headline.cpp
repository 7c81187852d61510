#include "sim/advice/why/headline.hpp"

#include <cstdint>
#include <string>

#include "sim/advice/symptoms/admin_checks.hpp"
#include "sim/advice/why/explained_problem.hpp"
#include "sim/analysis/problems/problems.hpp"
#include "sim/record/result/table/measurements.hpp"

namespace kafkasim::sim {
namespace {

// The client's name with its role, such as "producer checkout". A result keeps the figures of each role in separate
// lists, so the list that contains the client tells its role.
std::string client_name_with_role(const Result& result, const std::string& client) {
  const auto contains_client = [&](const auto& figures_by_client) {
    for (const auto& [known_client, figures] : figures_by_client)
      if (matches_client(known_client, client)) return true;
    return false;
  };
  if (client.empty()) return say("name.run");
  if (contains_client(result.effects)) return say("name.pipeline", {{"name", client}});
  if (contains_client(result.share_groups)) return say("name.group", {{"kind", "share"}, {"name", client}});
  if (contains_client(result.delivery) || contains_client(result.receivers))
    return say("name.group", {{"name", client}});
  if (contains_client(result.records) || contains_client(result.senders))
    return say("name.producer", {{"name", client}});
  return say("name.topic", {{"name", client}});
}

// States the whole amount of the symptom, without a time or a partition.
Message total_harm(const Result& result, const Symptom& symptom, std::int64_t amount) {
  // The name of the kind `passed` is "passed over", but a message id has no spaces.
  const std::string kind_in_id{symptom.kind == SymptomKind::passed ? "passed" : name(symptom.kind)};
  return {"total." + kind_in_id,
          {{"of", client_name_with_role(result, symptom.client)}, {"amount", amount_message(symptom.kind, amount)}}};
}

// Sets the answer's problem, and states the harm in the headline. The summary of the run may already have a statement
// for the symptom. `finding` may be null.
void explain_harm(const Result& result, const Finding* finding, Answer& answer) {
  const Problem* listed = listed_problem(result, answer.symptom, finding);
  answer.problem = explained_problem(result, listed, finding);
  // The statement of a single finding is the headline only if the finding covers the whole symptom. A wait is
  // measured by one occurrence, so its finding always does.
  const bool finding_covers_symptom =
      finding != nullptr && (is_wait(finding->kind) || finding->amount == answer.amount);
  if (listed != nullptr || finding_covers_symptom)
    answer.headline = answer.problem->statement;
  else
    answer.headline = total_harm(result, answer.symptom, answer.amount);
}

// A record is at risk if only the leader has it after the acknowledgement. Either the producer did not wait for the
// followers (acks=1), or the leader was alone in the ISR.
void explain_risk(const Result& result, Answer& answer) {
  bool awaits_followers = true;
  for (const auto& [name, figures] : result.records)
    if (matches_client(name, answer.figure->client) && !figures.awaits_followers) awaits_followers = false;
  answer.headline = {"why.at-risk", {{"name", answer.figure->client}, {"count", answer.amount}}};
  answer.finding.explanation.cause = awaits_followers ? Cause::isr_shrunk_to_one : Cause::acked_by_leader_alone;
  answer.reasons.emplace_back(awaits_followers ? "why.at-risk.alone" : "why.at-risk.acks-1");
}

// The failed expectation becomes the headline. If a finding shows a harm, the previous headline moves to
// Answer::harm.
void explain_expectation(const Result& result, const ExpectationResult& expected, const Finding* finding,
                         Answer& answer) {
  if (const StoryLine* request = rejected_request(result, expected))
    answer.reasons = rejection_reasons(result, *request);
  if (finding != nullptr) answer.harm = answer.headline;
  if (expected.miss) {
    answer.headline = {"warning.missed", {{"text", expected.text}, {"reason", expected.miss->text()}}};
    return;
  }
  answer.headline = {"why.check-failed",
                     {{"check", expected.text}, {"value", expectation_value(result, answer.symptom)}}};
}

}  // namespace

void set_headline_and_causes(const Result& result, const Finding* finding, Answer& answer) {
  // Each of these steps replaces the headline of the step before it.
  explain_harm(result, finding, answer);
  if (answer.symptom.figure == Figure::at_risk) explain_risk(result, answer);
  if (const ExpectationResult* expected = expectation_of(result, answer.symptom))
    explain_expectation(result, *expected, finding, answer);
}

}  // namespace kafkasim::sim
