// Makes the parts of a problem of records or of errors. Records with the same history share a part.
#include <algorithm>
#include <optional>
#include <ranges>
#include <set>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/analysis/problems/problems.hpp"
#include "sim/record/result/outside_figures.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace {

// Some figures count records that are no symptom of their own. The definition of the figure explains them.
std::string_view history_of_remainder(const Result& result, const Problem& problem) {
  std::int64_t resent = 0, in_flight = 0;
  for (const auto& [name, figures] : result.records) {
    if (!matches_client(name, problem.client) || figures.outside) continue;
    resent += figures["failed_in_log"] - figures.uncertain;
    in_flight += problem.findings.empty() ? figures["indeterminate"] : figures.under_way;
  }
  if (problem.figure == Figure::failed_in_log && resent == problem.unexplained) return "history.stored-by-resend";
  if (problem.figure == Figure::indeterminate && in_flight > 0) return "history.in-flight";
  if (problem.figure == Figure::resent) return "story.real.resent-why";
  if (problem.figure == Figure::poll_timeouts) return "history.real.slow-poll";
  const DeliveryFigures* group = find_figures(result.delivery, problem.client);
  if (group == nullptr) return problem.figure == Figure::aborted_fetches ? "story.real.aborted-reads-why" : "";
  if (problem.figure == Figure::given_up && problem.total - group->abandoned == problem.unexplained)
    return "history.skipped-and-processed";
  if (problem.figure != Figure::processed_again) return "";
  return (*group)["redelivered"] == 0 ? "history.several-offsets" : "history.received-again";
}

// How many of the indeterminate records are in the log. Empty if the figures do not determine it.
std::optional<std::int64_t> indeterminate_in_log(const Result& result, const Problem& problem) {
  std::int64_t count = 0, total = 0;
  for (const auto& [name, figures] : result.records) {
    if (!matches_client(name, problem.client)) continue;
    if (figures.outside || figures["removed"] > 0) return std::nullopt;
    count += figures["sent"] - figures["acked"] - figures["lost_unacked"] - figures["failed_in_log"];
    total += figures["indeterminate"];
  }
  if (total != problem.total || count < 0 || count > total) return std::nullopt;
  return count;
}

// Histories merge if they differ at most in the machines that have one role, or in their partitions. A sentence with a
// time is about one machine.
bool merge_sentences(std::vector<Message>& known, const std::vector<Message>& added) {
  if (known.size() != added.size()) return false;
  for (const std::string_view role : {"host", "subject", "member", "broker", "leader", "partition"}) {
    std::vector<Message> merged = known;
    bool is_same = true;
    for (std::size_t i = 0; is_same && i < known.size(); ++i)
      is_same = known[i].full_key() == added[i].full_key() ||
                ((role == "partition" || (known[i].find("at") == nullptr && known[i].find("from") == nullptr)) &&
                 Message{known[i]}.set({role, "-"}).full_key() == Message{added[i]}.set({role, "-"}).full_key() &&
                 merged[i].absorb(added[i]));
    if (!is_same) continue;
    known = std::move(merged);
    return true;
  }
  return false;
}

// Adds the records of `added` to `known` if its causes can state the sentences too.
bool merge_parts(ProblemPart& known, const ProblemPart& added, const std::vector<Message>& sentences) {
  std::vector<Message> merged = known.sentences();
  if (!merge_sentences(merged, sentences)) return false;
  known.amount += added.amount;
  known.findings.append_range(added.findings);
  known.span = envelope({known.span, added.span});
  for (std::size_t i = 0; i < merged.size(); ++i) {
    known.causes[i].sentence = std::move(merged[i]);
    known.causes[i].span = known.span;
  }
  return true;
}

void add_record_part(Problem& problem, ProblemPart part) {
  if (part.amount == 0 || part.causes.empty()) return;
  problem.unexplained -= part.amount;
  const std::vector<Message> sentences = part.sentences();
  for (ProblemPart& known : problem.parts)
    if (merge_parts(known, part, sentences) || merge_parts(known, part, {sentences.rbegin(), sentences.rend()})) return;
  problem.parts.push_back(std::move(part));
}

// A small part needs no line for a second sentence if its other one is all that a larger part says.
void fold_longer_parts(std::vector<ProblemPart>& parts) {
  for (ProblemPart& large : parts)
    for (ProblemPart& small : parts)
      for (const ProblemCause& cause : small.causes)
        if (small.causes.size() == 2 && small.amount > 0 && small.amount < large.amount &&
            merge_parts(large, small, {cause.sentence}))
          small.amount = 0;
  std::erase_if(parts, [](const ProblemPart& part) { return part.amount == 0; });
}

// The exceptions of all failed sends, and whether one of them has stopped the application.
void name_exceptions(const Result& result, Problem& problem) {
  std::set<std::string> exceptions;
  std::int64_t sends = 0;
  for (const std::size_t index : problem.findings) {
    const Message& symptom = result.findings[index].symptom;
    sends += result.findings[index].amount;
    if (const MessageArgument* exception = symptom.find("exception")) exceptions.insert(exception->names.front());
    if (const MessageArgument* fatal = symptom.find("fatal")) problem.statement.set(*fatal);
  }
  if (sends >= problem.total)
    problem.statement.set({"exceptions", std::vector<std::string>{std::from_range, exceptions}});
}

// The writers of further outputs or dead letters have their own problems, which give the causes.
void add_further_copies(const Result& result, Problem& problem, Span run) {
  const DeliveryFigures* group = find_figures(result.delivery, problem.client);
  if (problem.figure != Figure::processed_again || group == nullptr) return;
  for (const auto& [writer, records] : group->further_copies) {
    const Message sentence{writer.first == ClientRole::pipeline ? "history.several-outputs" : "history.several-copies",
                           {{"client", client_message(writer.first, writer.second)}}};
    add_record_part(problem, {std::min(records, problem.unexplained), {}, {{Cause::unknown, sentence, run}}, run});
  }
}

// The harm of a redelivery is that the application processes the record again. A duplicate in the log and a further
// output have that effect too, so the findings on redeliveries explain the figure only in a run without them.
void state_repeated_processing(const Result& result, Problem& problem) {
  const DeliveryFigures* group = find_figures(result.delivery, problem.client);
  const std::int64_t again = group == nullptr ? 0 : (*group)["processed_again"];
  if (again == 0 || again > problem.total || result.total["duplicated"] > 0 || !group->further_copies.empty()) return;
  problem.statement = problem.statement.with_template("problem.processed_again").set({"count", again});
  if (again < problem.total) problem.statement.set({"redeliveries", problem.total});
}

void complete_statement(const Result& result, Problem& problem) {
  // The requests of a real application do not show which errors its client reports.
  if (problem.figure == Figure::indeterminate && result.outside &&
      find_figures(result.outside->applications, problem.client) != nullptr)
    problem.statement = problem.statement.with_template("problem.unacknowledged");
  if (problem.figure == Figure::indeterminate)
    if (const std::optional<std::int64_t> stored = indeterminate_in_log(result, problem))
      problem.statement.set({"stored", *stored});
  if (problem.figure == Figure::failed) name_exceptions(result, problem);
  if (problem.figure == Figure::redelivered) state_repeated_processing(result, problem);
}

}  // namespace

void add_up_findings(const Result& result, Problem& problem) {
  problem.total = 0;
  const Finding* first = &result.findings[problem.findings.front()];
  std::set<std::string> clients, partitions;
  for (const std::size_t index : problem.findings) {
    const Finding& finding = result.findings[index];
    if (finding.stamp < first->stamp) first = &finding;
    problem.total += finding.amount;
    if (const MessageArgument* client = finding.symptom.find("client")) clients.insert_range(client->names);
    partitions.insert_range(finding.partition_names);
  }
  problem.statement = first->symptom;
  problem.statement.set({"count", problem.total}).set({"until", kNever}).set({"part", ""});
  problem.statement.set({"partitions", std::vector<std::string>{std::from_range, partitions}});
  if (clients.size() < 2) return;
  const bool is_group = find_figures(result.delivery, problem.client) != nullptr;
  problem.statement.set({"client", Message{is_group ? "name.group" : "name.producer", {{"name", problem.client}}}});
}

void add_record_parts(const Result& result, Problem& problem) {
  problem.unexplained = problem.total;
  const Span run{kStart, kStart + result.simulated};
  add_further_copies(result, problem, run);
  for (const std::size_t index : problem.findings) {
    const Finding& finding = result.findings[index];
    // No part takes more than the figure has left.
    add_record_part(problem, {std::min(finding.amount, problem.unexplained),
                              {index},
                              typed_causes(result, finding),
                              span_of(result, finding)});
  }
  if (const std::string_view id = history_of_remainder(result, problem); !id.empty())
    add_record_part(problem, {problem.unexplained, {}, {{Cause::unknown, Message{id}, run}}, run});
  fold_longer_parts(problem.parts);
  stable_order(problem.parts, [](const ProblemPart& a, const ProblemPart& b) { return a.amount > b.amount; });
  for (ProblemPart& part : problem.parts)
    stable_order(part.findings,
                 [&](std::size_t a, std::size_t b) { return result.findings[a].amount > result.findings[b].amount; });
  complete_statement(result, problem);
}

}  // namespace kafkasim::sim
