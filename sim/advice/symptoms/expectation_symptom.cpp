// Determines which symptom a failed expectation measures.
#include <algorithm>

#include "sim/advice/symptoms/metric_problems.hpp"
#include "sim/advice/symptoms/symptom.hpp"
#include "sim/analysis/causes/operations/store_counts.hpp"
#include "sim/scenario/expression/expression.hpp"

namespace kafkasim::sim {
namespace {

// The first metric of an expression that measures a symptom, and whether it is inside max().
struct MeasuredSymptom {
  const Expression* metric = nullptr;
  const MetricProblems* kinds = nullptr;
  bool maximum = false;
};

MeasuredSymptom find_metric(const Expression& expression) {
  if (expression.kind == Expression::Kind::name) {
    std::vector<std::string_view> words;
    for (const Argument& argument : expression.arguments)
      if (!argument.words.empty()) words.emplace_back(argument.words.front());
    if (const MetricProblems* row = problems_of_metric(expression.text, words)) return {&expression, row};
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

std::vector<SymptomKind> kinds_of(const MeasuredSymptom& measured, bool too_low) {
  return too_low ? measured.kinds->too_low : measured.kinds->too_high;
}

bool has_any(const Result& result, const std::vector<SymptomKind>& kinds, const std::string& client) {
  return std::ranges::any_of(result.findings, [&](const Finding& finding) {
    const bool counts = severity_of(finding.kind) != SymptomSeverity::delay ||
                        (finding.kind == SymptomKind::lag && finding.scope == Finding::Scope::end_of_run);
    return counts && !is_wrong_count(finding.kind, finding.scope) &&
           (matches_client(finding.client, client) || finding.kind == SymptomKind::lost ||
            finding.kind == SymptomKind::failed) &&
           std::ranges::contains(kinds, finding.kind);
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
  return outage != nullptr && std::ranges::any_of(result.story, [&](const StoryLine& line) {
           return line.at >= outage->from && line.at < outage->to && line.reasons.size() > 1 &&
                  line.reasons[0].type == ClauseType::error && line.reasons[1].type == ClauseType::no_controller;
         });
}

// The clause of a timeline entry's key event that has its error code, or null.
const Message* error_clause(const StoryLine& line) {
  return !line.reasons.empty() && line.reasons.front().type == ClauseType::error ? &line.reasons.front().message
                                                                                 : nullptr;
}

}  // namespace

const StoryLine* rejected_request(const Result& result, const ExpectationResult& expected) {
  if (!expected.of_call || expected.value == "REQUEST_TIMED_OUT") return nullptr;
  for (const StoryLine& line : result.story) {
    const bool is_request = line.type() == ClauseType::admin_request || line.type() == ClauseType::finalize_request;
    const Message* error = line.at == expected.at && is_request ? error_clause(line) : nullptr;
    if (error != nullptr && *error->find("result") == MessageArgument{"result", expected.value}) return &line;
  }
  return nullptr;
}

std::vector<Message> rejection_reasons(const Result& result, const StoryLine& request) {
  if (const MessageArgument* meaning = error_clause(request)->find("meaning")) return meaning->messages;
  if (request.type() != ClauseType::finalize_request) return {};
  for (const StoryLine& line : result.story)
    if (line.at >= request.at && line.type() == ClauseType::finalize_rejected &&
        line.events.front().message.find("required")->names == request.events.front().message.find("version")->names)
      return {line.message(), line.reason()};
  return {};
}

bool selects_keys(const ExpectationResult& expected) {
  const std::optional<Line> line = parse_expectation(expected.text);
  const Expression* metric = line ? find_metric(line->comparison.left).metric : nullptr;
  return metric != nullptr && metric->arguments.size() == 2 &&
         metric->arguments[1].words == std::vector<std::string>{"key"};
}

Symptom expectation_symptom(const Result& result, std::size_t expectation) {
  const ExpectationResult& expected = result.expectations[expectation];
  if (timed_out_without_controller(result, expected))
    return {.kind = SymptomKind::controller, .expectation = expectation, .expected = expected.text, .of_call = true};
  Symptom symptom{
      .expectation = expectation, .expected = expected.text, .of_call = expected.of_call, .unrelated = true};
  // The value of a line that misses its harm is that of the suggested form.
  const bool has_suggestion = expected.miss && !expected.miss->suggestion.empty();
  const std::optional<Line> line = parse_expectation(has_suggestion ? expected.miss->suggestion : expected.text);
  const MeasuredSymptom measured = line ? find_metric(line->comparison.left) : MeasuredSymptom{};
  // A time without a controller does not explain which voter won an election.
  if (measured.metric == nullptr || (measured.metric->text == "controller" && !expected.value.starts_with("none")))
    return symptom;
  symptom.unrelated = false;

  std::string client{measured.kinds->client};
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

  // A figure that is a metric of its own has the value of the summary, so its problem explains it.
  if (const FigureRow* row = summary_figure(measured.metric->text); row != nullptr && !too_low)
    if (std::optional<Symptom> own = figure_symptom(result, row->figure, client)) {
      own->expectation = expectation;
      own->expected = expected.text;
      return *own;
    }
  symptom.kind = kinds.front();
  symptom.client = client;
  symptom.too_low = too_low;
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
