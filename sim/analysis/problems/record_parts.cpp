// Adds the sentences on records that only a whole problem can have.
#include <set>
#include <utility>

#include "sim/analysis/problems/problems.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace {

// Some figures count records that are no symptom of their own. The definition of the figure explains them.
std::string_view history_of_remainder(const Result& result, const Problem& problem) {
  std::int64_t resent = 0, in_flight = 0;
  for (const auto& [name, figures] : result.records) {
    if (!matches_client(name, problem.client) || figures.outside) continue;
    resent += figures["failed_in_log"] - figures.uncertain;
    in_flight += problem.parts.empty() ? figures["indeterminate"] : figures.under_way;
  }
  if (problem.figure == Figure::failed_in_log && resent == problem.unexplained) return "history.stored-by-resend";
  if (problem.figure == Figure::indeterminate && in_flight > 0) return "history.in-flight";
  if (problem.figure == Figure::resent) return "story.real.resent-why";
  if (problem.figure == Figure::poll_timeouts) return "history.real.slow-poll";
  const DeliveryFigures* group = find_figures(result.delivery, problem.client);
  if (group == nullptr) return problem.figure == Figure::aborted_fetches ? "story.real.aborted-reads-why" : "";
  if (problem.figure == Figure::given_up && problem.total - group->abandoned == problem.unexplained)
    return "history.skipped-and-processed";
  return problem.figure == Figure::processed_again && (*group)["redelivered"] == 0 ? "history.several-offsets" : "";
}

}  // namespace

Message indeterminate_in_log(const Result& result, const Problem& problem) {
  std::int64_t count = 0, total = 0;
  for (const auto& [name, figures] : result.records) {
    if (!matches_client(name, problem.client)) continue;
    if (figures.outside || figures["removed"] > 0) return {};
    count += figures["sent"] - figures["acked"] - figures["lost_unacked"] - figures["failed_in_log"];
    total += figures["indeterminate"];
  }
  if (total != problem.total || count < 0 || count > total) return {};
  return {"history.indeterminate-in-log", {{"count", count}, {"total", total}}};
}

void add_up_parts(const Result& result, Problem& problem) {
  problem.is_sum = true;
  problem.total = 0;
  const Finding* first = &result.findings[problem.parts.front().findings.front()];
  std::set<std::string> clients, partitions;
  for (const ProblemPart& part : problem.parts) {
    const Finding& finding = result.findings[part.findings.front()];
    if (finding.stamp < first->stamp) first = &finding;
    problem.total += part.amount;
    if (const MessageArgument* client = finding.symptom.find("client"))
      clients.insert(client->names.begin(), client->names.end());
    partitions.insert(finding.partition_names.begin(), finding.partition_names.end());
  }
  problem.statement = first->symptom;
  problem.statement.set({"count", problem.total}).set({"until", kNever}).set({"part", ""});
  problem.statement.set({"partitions", std::vector<std::string>{partitions.begin(), partitions.end()}});
  if (clients.size() < 2) return;
  const bool is_group = find_figures(result.delivery, problem.client) != nullptr;
  problem.statement.set({"client", Message{is_group ? "name.group" : "name.producer", {{"name", problem.client}}}});
}

void complete_record_parts(const Result& result, Problem& problem) {
  const bool has_remainder = problem.unexplained > 0;
  if (has_remainder) {
    if (const std::string_view id = history_of_remainder(result, problem); !id.empty())
      problem.parts.push_back(
          {std::exchange(problem.unexplained, 0), {}, {Message{id}}, {kStart, kStart + result.simulated}});
  }
  if (problem.figure == Figure::indeterminate)
    if (const Message stored = indeterminate_in_log(result, problem))
      for (ProblemPart& part : problem.parts) part.reasons.push_back(stored);
  if (has_remainder) return;
  std::int64_t records = 0, count = 0;
  for (const ProblemPart& part : problem.parts)
    for (const std::size_t index : part.findings) {
      const Finding& finding = result.findings[index];
      if (finding.type() != FindingType::redelivered && finding.type() != FindingType::share_redelivered &&
          finding.explanation.find(StepKind::deleted) == nullptr)
        return;
      records += finding.amount;
      count += finding.part;
    }
  if (count == 0 || records != problem.total) return;
  // A removed member can finish records after their redelivery. Only the table's figure includes those.
  if (const DeliveryFigures* group = find_figures(result.delivery, problem.client);
      problem.kind == SymptomKind::duplicated && group != nullptr && count < records &&
      (*group)["processed_again"] > count)
    return;
  const Message total{problem.kind != SymptomKind::duplicated ? "history.still-in-log"
                      : count == records                      ? "history.all-processed"
                                                              : "history.processed",
                      {{"count", count}, {"total", records}}};
  for (ProblemPart& part : problem.parts) part.reasons.push_back(total);
}

}  // namespace kafkasim::sim
