#include "sim/record/result/finding.hpp"

#include <algorithm>

namespace kafkasim::sim {

void Explanation::append(const Explanation& deeper) {
  if (reasons.empty()) {
    lead = deeper.lead;
    detail = deeper.detail;
  } else if (detail.empty()) {
    detail = deeper.lead;
  }
  timed.insert(timed.end(), deeper.timed.begin(), deeper.timed.end());
  lesser_causes.insert(lesser_causes.end(), deeper.lesser_causes.begin(), deeper.lesser_causes.end());
  for (const Message& clause : deeper.reasons)
    if (std::find(reasons.begin(), reasons.end(), clause) == reasons.end()) reasons.push_back(clause);
  // The clause on a failed restart contains the one on the outage before it.
  std::vector<Message> outages;
  for (const Message& clause : reasons)
    if (clause.id() == "impairment.restart-failed") outages.push_back(clause.find("cause")->messages.front());
  for (const Message& outage : outages) std::erase(reasons, outage);
  evidence.insert(deeper.evidence.begin(), deeper.evidence.end());
  impairments.insert(deeper.impairments.begin(), deeper.impairments.end());
  if (cause == Cause::unknown) cause = deeper.cause;
  if (!host) host = deeper.host;
  if (!partition.topic.known()) partition = deeper.partition;
}

bool Explanation::absorb(const Explanation& other) {
  if (cause != other.cause || reasons.size() != other.reasons.size()) return false;
  std::vector<Message> merged = reasons;
  for (std::size_t i = 0; i < merged.size(); ++i)
    if (!merged[i].absorb(other.reasons[i])) return false;
  reasons = std::move(merged);
  // The clauses of `other` that only repeat these add nothing that the checker needs.
  for (const TimedClause& claim : other.timed)
    if (std::none_of(timed.begin(), timed.end(),
                     [&](const TimedClause& known) { return known.clause == claim.clause; }))
      timed.push_back(claim);
  evidence.insert(other.evidence.begin(), other.evidence.end());
  impairments.insert(other.impairments.begin(), other.impairments.end());
  return true;
}

}  // namespace kafkasim::sim
