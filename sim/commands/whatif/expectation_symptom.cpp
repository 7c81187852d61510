// Determines which symptom a failed expectation measures.
#include <algorithm>

#include "sim/analysis/causes/operations/store_counts.hpp"
#include "sim/commands/whatif/symptom.hpp"
#include "sim/scenario/expression/expression.hpp"

namespace kafkasim::sim {
namespace {

// The kinds of symptom that make a metric too high or too low. The first kind that occurred in the run is chosen.
struct MetricSymptoms {
  std::string_view metrics;  // names, each between two spaces
  std::vector<SymptomKind> too_high, too_low{};
};

const std::vector<MetricSymptoms>& metric_symptoms() {
  using enum SymptomKind;
  static const std::vector<MetricSymptoms> kRows = {
      {" lost ", {lost}},
      {" failed lost_unacked not_taken indeterminate ", {failed, uncertain, outage}},
      {" acked sent ", {duplicated}, {failed, uncertain, errors, outage, blocked}},
      {" in_log log_end values ",
       {duplicated, uncertain, retained, reordered},
       {lost, failed, removed, reordered, outage}},
      {" exceptions ", {failed, errors, uncertain}},
      {" errors retries ", {errors, failed, outage}},
      {" removed log_start ", {removed}, {retained}},
      {" failed_in_log ", {uncertain}},
      {" duplicated redelivered processed_again dead_lettered_again ", {duplicated}},
      {" reordered out_of_order processed_out_of_order out_of_key_order ", {reordered, duplicated}},
      {" overcounted ", {duplicated}},
      {" undercounted ", {skipped}},
      {" diverged ", {diverged}},
      {" split_keys ", {split}},
      {" skipped never_processed given_up ", {skipped, passed}},
      {" aborted_reads ", {aborted}},
      {" delivered processed ", {duplicated, aborted, retained}, {skipped, passed, lost, failed, lag, outage, errors}},
      {" committed position ", {skipped}, {lag, errors}},
      {" high_watermark ", {}, {outage, lost}},
      {" lag stable_lag position_lag time_lag unread in_hand ", {lag}},
      {" gap unavailable dead offline unnoticed open_transactions under_min_isr ", {outage, pause}},
      {" blocked ", {blocked, outage}},
      {" latency end_to_end first_delivery time_to_processed commit_wait ", {latency}},
      {" rebalance_pause partition_pause rebalances paused_partition_seconds generation ", {pause}},
      {" members ", {}, {errors, pause}},
      {" controller_changes controller_epoch ", {controller}},
      {" controller ", {controller}, {controller}},
  };
  return kRows;
}

// The first metric of an expression that measures a symptom, and whether it is inside max().
struct MeasuredSymptom {
  const Expression* metric = nullptr;
  const MetricSymptoms* kinds = nullptr;
  bool maximum = false;
};

MeasuredSymptom find_metric(const Expression& expression) {
  if (expression.kind == Expression::Kind::name) {
    for (const MetricSymptoms& row : metric_symptoms())
      if (row.metrics.find(" " + expression.text + " ") != std::string_view::npos) return {&expression, &row};
    if (expression.text == "effects") return {&expression, nullptr};
  }
  for (const Expression& child : expression.children)
    if (MeasuredSymptom found = find_metric(child); found.metric != nullptr) {
      found.maximum = found.maximum || expression.text == "max";
      return found;
    }
  return {};
}

// The text of a timeline's expectation has a label before the expression.
std::optional<Line> parse_expectation(const std::string& text) {
  ParseError error;
  std::optional<Line> line = parse_line(text, error);
  if (const std::size_t label = text.find(": "); !line && label != std::string::npos)
    return parse_expectation(text.substr(label + 2));
  return line;
}

bool is_too_low(const Comparison& comparison, const Value& measured) {
  if (comparison.op == Operator::greater || comparison.op == Operator::greater_equal) return true;
  const bool bounded = comparison.op == Operator::equal || comparison.op == Operator::between;
  return bounded && comparison.right.kind == Expression::Kind::literal &&
         measured.number < comparison.right.value.number;
}

bool has_word(const Expression& metric, std::string_view word) {
  return std::any_of(metric.arguments.begin(), metric.arguments.end(), [&](const Argument& argument) {
    return !argument.words.empty() && argument.words.front() == word;
  });
}

std::vector<SymptomKind> kinds_of(const MeasuredSymptom& measured, bool too_low) {
  if (measured.kinds != nullptr) return too_low ? measured.kinds->too_low : measured.kinds->too_high;
  if (has_word(*measured.metric, "once")) return {SymptomKind::skipped, SymptomKind::duplicated};
  if (too_low) return {};
  return {has_word(*measured.metric, "missing") ? SymptomKind::skipped : SymptomKind::duplicated};
}

bool has_any(const Result& result, const std::vector<SymptomKind>& kinds, const std::string& client) {
  return std::any_of(result.findings.begin(), result.findings.end(), [&](const Finding& finding) {
    const bool counts = severity_of(finding.kind) != SymptomSeverity::delay ||
                        (finding.kind == SymptomKind::lag && finding.scope == Finding::Scope::end_of_run);
    return counts && !is_wrong_count(finding.kind, finding.scope) &&
           (matches_client(finding.client, client) || finding.kind == SymptomKind::lost ||
            finding.kind == SymptomKind::failed) &&
           std::find(kinds.begin(), kinds.end(), finding.kind) != kinds.end();
  });
}

// Of the findings that sum up a lag or a latency, the one whose amount is nearest to the measured value.
std::optional<Finding::Scope> nearest_scope(const Result& result, const Symptom& symptom, std::int64_t measured) {
  const Finding* nearest = nullptr;
  const auto distance = [&](const Finding& finding) {
    return std::pair{finding.only_for.empty(), std::abs(finding.amount - measured)};
  };
  for (const Finding& finding : result.findings) {
    const bool kind =
        finding.kind == symptom.kind || (symptom.kind == SymptomKind::latency && finding.kind == SymptomKind::outage);
    const bool sums_up =
        finding.only_for.empty() ? finding.scope != Finding::Scope::incident : is_made_for(finding, symptom);
    if (kind && sums_up && matches_client(finding.client, symptom.client) &&
        (nearest == nullptr || distance(finding) < distance(*nearest)))
      nearest = &finding;
  }
  return nearest == nullptr ? std::nullopt : std::optional{nearest->scope};
}

// Whether the expectation is the `gets` of an admin call that timed out in the longest time without a controller.
bool timed_out_without_controller(const Result& result, const ExpectationResult& expected) {
  if (!expected.of_call || expected.value != "REQUEST_TIMED_OUT") return false;
  const Finding* outage = select(result, {SymptomKind::controller}).finding;
  return outage != nullptr && std::any_of(result.story.begin(), result.story.end(), [&](const StoryLine& line) {
           const MessageArgument* parts = line.reason.find("parts");
           return line.at >= outage->from && line.at < outage->to && parts != nullptr && parts->messages.size() > 1 &&
                  parts->messages[0].id() == "story.result" &&
                  parts->messages[1].id() == "story.controller.request-waits";
         });
}

// The clause of a timeline entry's key event that has its error code, or null.
const Message* error_clause(const StoryLine& line) {
  const MessageArgument* parts = line.reason.find("parts");
  const Message& first = parts == nullptr ? line.reason : parts->messages.front();
  return first.id() == "story.result" ? &first : nullptr;
}

}  // namespace

const StoryLine* rejected_request(const Result& result, const ExpectationResult& expected) {
  if (!expected.of_call || expected.value == "REQUEST_TIMED_OUT") return nullptr;
  for (const StoryLine& line : result.story) {
    const Message* error =
        line.at == expected.at && line.message.id().starts_with("story.admin.") ? error_clause(line) : nullptr;
    if (error != nullptr && *error->find("result") == MessageArgument{"result", expected.value}) return &line;
  }
  return nullptr;
}

std::vector<Message> rejection_reasons(const Result& result, const StoryLine& request) {
  if (const MessageArgument* meaning = error_clause(request)->find("meaning")) return meaning->messages;
  if (request.message.id() != "story.admin.finalize") return {};
  for (const StoryLine& line : result.story)
    if (line.at >= request.at && line.message.id() == "story.finalize-rejected" &&
        line.message.find("required")->names == request.message.find("version")->names)
      return {line.message, line.reason};
  return {};
}

Symptom expectation_symptom(const Result& result, std::size_t expectation) {
  const ExpectationResult& expected = result.expectations[expectation];
  if (timed_out_without_controller(result, expected))
    return {.kind = SymptomKind::controller, .expectation = expectation, .expected = expected.text, .of_call = true};
  Symptom symptom{
      .expectation = expectation, .expected = expected.text, .of_call = expected.of_call, .unrelated = true};
  const std::optional<Line> line = parse_expectation(expected.text);
  const MeasuredSymptom measured = line ? find_metric(line->comparison.left) : MeasuredSymptom{};
  // A time without a controller does not explain which voter won an election.
  if (measured.metric == nullptr || (measured.metric->text == "controller" && !expected.value.starts_with("none")))
    return symptom;
  symptom.unrelated = false;

  std::string client;
  for (const std::string& known : clients_of(result))
    if (!measured.metric->arguments.empty() && !measured.metric->arguments.front().words.empty() &&
        matches_client(measured.metric->arguments.front().words.front(), known))
      client = known;
  bool too_low = is_too_low(line->comparison, expected.measured);
  // If the right side is another metric, its value is not recorded. The direction then follows from the findings,
  // provided that they all point the same way.
  if (line->comparison.op == Operator::equal && line->comparison.right.kind != Expression::Kind::literal) {
    too_low = has_any(result, kinds_of(measured, true), client);
    if (too_low && has_any(result, kinds_of(measured, false), client))
      return {.expectation = expectation, .expected = expected.text, .unrelated = true};
  }
  std::vector<SymptomKind> kinds = kinds_of(measured, too_low);
  symptom.expects_more = kinds.empty();
  if (kinds.empty()) kinds = kinds_of(measured, false);
  if (kinds.empty()) return {.expectation = expectation, .expected = expected.text, .unrelated = true};

  symptom.kind = kinds.front();
  symptom.client = client;
  if (measured.metric->text == wrong_count_metric(symptom.kind)) {
    symptom.scope = Finding::Scope::end_of_run;
    return symptom;
  }
  for (const SymptomKind kind : kinds) {
    // A consumer that lacks records may lack them because of their producer or their topic.
    const bool of_others = kind == SymptomKind::retained ||
                           (kinds.size() > 3 && (kind == SymptomKind::lost || kind == SymptomKind::failed));
    Symptom candidate{kind, kind == SymptomKind::retained ? ""
                            : client.empty()              ? most_affected_client(result, kind)
                                                          : client};
    if (of_others && select(result, candidate).finding == nullptr)
      candidate.client = most_affected_client(result, kind);
    const Finding* finding = select(result, candidate).finding;
    const bool fallback = kind != kinds.front() && severity_of(kind) == SymptomSeverity::delay &&
                          kind != SymptomKind::retained && kind != SymptomKind::errors;
    if (finding == nullptr || (fallback && finding->weight == 0 && finding->scope != Finding::Scope::end_of_run))
      continue;
    symptom.kind = kind;
    symptom.client = candidate.client.empty() ? finding->client : candidate.client;
    break;
  }
  if (symptom.kind == SymptomKind::lag && measured.maximum)
    symptom.scope = Finding::Scope::maximum;
  else if (symptom.kind == SymptomKind::latency || (symptom.kind == SymptomKind::lag && kinds.size() == 1))
    symptom.scope = nearest_scope(result, symptom, expected.measured.number);
  return symptom;
}

}  // namespace kafkasim::sim
