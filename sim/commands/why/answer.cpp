#include "sim/commands/why/answer.hpp"

#include <algorithm>
#include <set>

#include "core/base/stable_order.hpp"
#include "sim/analysis/story/story.hpp"
#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMostLines = 8;

std::string client_name(const Result& result, const std::string& client) {
  const auto among = [&](const auto& named) {
    return std::any_of(named.begin(), named.end(),
                       [&](const auto& entry) { return matches_client(entry.first, client); });
  };
  if (client.empty()) return say("name.run");
  if (among(result.effects)) return say("name.pipeline", {{"name", client}});
  if (among(result.delivery) || among(result.receivers)) return say("name.group", {{"name", client}});
  return say(among(result.records) || among(result.senders) ? "name.producer" : "name.topic", {{"name", client}});
}

// The finding speaks for the whole harm only if it has the whole amount.
Message headline_of(const Result& result, const Complaint& complaint, const Finding* finding, std::int64_t amount) {
  if (finding != nullptr && (is_time(finding->kind) || finding->kind == SymptomKind::lag || finding->amount == amount))
    return finding->symptom;
  return {"total." + std::string{complaint.kind == SymptomKind::passed ? "passed" : name(complaint.kind)},
          {{"of", client_name(result, complaint.of)}, {"amount", amount_message(complaint.kind, amount)}}};
}

std::vector<std::size_t> heaviest(const std::vector<StoryLine>& story, std::vector<std::size_t> lines) {
  stable_order(lines, [&](std::size_t a, std::size_t b) { return story[a].weight > story[b].weight; });
  lines.resize(std::min(lines.size(), kMostLines));
  std::sort(lines.begin(), lines.end());
  return lines;
}

std::vector<std::size_t> main_events(const std::vector<StoryLine>& story) {
  std::vector<std::size_t> lines;
  for (std::size_t i = 0; i < story.size(); ++i)
    if (!story[i].repeated) lines.push_back(i);
  return heaviest(story, std::move(lines));
}

}  // namespace

std::array<std::string, 2> Answer::says() const {
  std::string reasons;
  for (const Message& reason : finding.explanation.reasons) reasons += (reasons.empty() ? "" : " ") + reason.sentence();
  if (finding.explanation.cause != Cause::unknown) return {reasons, rule_of(finding.explanation.cause).sentence()};
  if (!journey.empty() && !finding.symptom) return {};
  const Message unknown{complaint.too_little && !finding.symptom ? "why.less-than-expected"
                        : reasons.empty()                        ? "why.unknown"
                                                                 : "why.unknown-beyond"};
  return reasons.empty() ? std::array<std::string, 2>{unknown.sentence(), ""} : std::array{reasons, unknown.sentence()};
}

std::vector<std::size_t> way_to(const Result& result, const Finding& finding) {
  const auto own = static_cast<std::size_t>(&finding - result.findings.data());
  std::vector<std::size_t> lines;
  for (std::size_t i = 0; i < result.story.size(); ++i) {
    const StoryLine& line = result.story[i];
    const auto evidence = finding.explanation.evidence.lower_bound(line.event);
    const bool proves =
        line.findings.empty() && evidence != finding.explanation.evidence.end() && covers_event(line, *evidence);
    if (proves || std::find(line.findings.begin(), line.findings.end(), own) != line.findings.end()) lines.push_back(i);
  }
  return heaviest(result.story, std::move(lines));
}

Answer explain(const Result& result, Complaint complaint) {
  Answer answer;
  answer.scenario = result.scenario;
  answer.variant = result.variant;
  answer.seed = result.seed;
  const Selection selection = select(result, complaint);
  const Finding* finding = selection.finding;
  answer.amount = amount(result, complaint);
  if (finding != nullptr) {
    answer.finding = *finding;
    answer.share = selection.share;
    answer.of_all = selection.of_all;
    if (is_time(complaint.kind) || complaint.kind == SymptomKind::lag) answer.amount = finding->amount;
    if (answer.amount == 0) answer.amount = selection.of_all;
    // Reruns are judged by the wait that is meant, because a group always has another one when it starts.
    const bool of_group = std::any_of(result.delivery.begin(), result.delivery.end(),
                                      [&](const auto& group) { return group.first == complaint.of; });
    const bool one_wait =
        complaint.number > 0 || (of_group && complaint.kind == SymptomKind::outage && !complaint.expectation);
    if (one_wait && finding->number > 0) {
      complaint.partition = finding->partition_names.front();
      complaint.from = finding->from;
      complaint.to = finding->to;
    }
  }
  answer.headline = headline_of(result, complaint, finding, answer.amount);
  if (const ExpectationResult* expected = expectation_of(result, complaint))
    answer.headline = {"why.check-failed",
                       {{"check", expected->text},
                        {"value", is_count(expected->value) ? grouped(std::stoll(expected->value)) : expected->value}}};
  const bool known = finding != nullptr && finding->explanation.cause != Cause::unknown;
  for (const std::size_t line : known ? way_to(result, *finding) : main_events(result.story)) {
    StoryLine& shown = answer.story.emplace_back(result.story[line]);
    if (!known) continue;
    shown.repeats = 0;
    if (!shown.findings.empty()) shown.reason = {};  // it stands above
  }
  answer.complaint = std::move(complaint);
  return answer;
}

std::vector<std::pair<SymptomKind, Message>> besides(const Result& result, const Complaint& complaint) {
  constexpr std::size_t kMost = 3;
  constexpr Duration kLong = 5s;
  std::vector<std::pair<SymptomKind, Message>> others;
  const Finding* own = select(result, complaint).finding;
  for (const SymptomKind kind : {SymptomKind::lost, SymptomKind::failed, SymptomKind::skipped, SymptomKind::reordered,
                                 SymptomKind::duplicated, SymptomKind::outage, SymptomKind::pause}) {
    const Complaint other{kind, sufferer(result, kind)};
    if (kind == complaint.kind || other.of.empty() || others.size() == kMost) continue;
    const Finding* finding = select(result, other).finding;
    // A wait with the same cause is the same problem.
    if (is_time(kind) && (finding == nullptr || finding->weight == 0 ||
                          (own != nullptr && own->explanation.cause == finding->explanation.cause)))
      continue;
    if (const std::int64_t total = amount(result, other); total > (is_time(kind) ? kLong.count() : 0))
      others.emplace_back(kind, headline_of(result, other, finding, total));
  }
  return others;
}

}  // namespace kafkasim::sim
