#include "sim/advice/symptoms/expectation_symptom.hpp"

#include <algorithm>
#include <cstdlib>

#include "sim/advice/symptoms/admin_checks.hpp"
#include "sim/advice/symptoms/finding_choice.hpp"
#include "sim/advice/symptoms/metric_problems.hpp"
#include "sim/advice/symptoms/symptom_choice.hpp"
#include "sim/analysis/causes/operations/store_counts.hpp"
#include "sim/scenario/model/client_names.hpp"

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

// The client that the metric's first argument names. A metric of the mirror has none, and its row gives the name.
std::string measured_client(const Result& result, const MeasuredSymptom& measured) {
  std::string client{measured.kinds->client};
  const std::vector<Argument>& arguments = measured.metric->arguments;
  if (arguments.empty() || arguments.front().words.empty()) return client;
  for (const std::string& known : clients_of(result))
    if (matches_client(arguments.front().words.front(), known)) client = known;
  return client;
}

// Whether a finding of these kinds has changed a count of the client. A lost or failed record changes it for all.
bool changes_a_count(const Result& result, const std::vector<SymptomKind>& kinds, const std::string& client) {
  return std::ranges::any_of(result.findings, [&](const Finding& finding) {
    const bool counts = severity_of(finding.kind) != SymptomSeverity::delay ||
                        (finding.kind == SymptomKind::lag && finding.scope == Finding::Scope::end_of_run);
    return counts && !is_wrong_count(finding.kind, finding.scope) &&
           (matches_client(finding.client, client) || finding.kind == SymptomKind::lost ||
            finding.kind == SymptomKind::failed) &&
           std::ranges::contains(kinds, finding.kind);
  });
}

// Whether the measured value is below the expected one. Returns nothing if the run does not tell.
std::optional<bool> is_too_low(const Result& result, const ExpectationResult& expected, const MetricProblems& kinds,
                               const std::string& client) {
  const Comparison& comparison = expected.measured_condition->comparison;
  if (comparison.op == Operator::greater || comparison.op == Operator::greater_equal) return true;
  if (comparison.op != Operator::equal && comparison.op != Operator::between) return false;
  if (comparison.right.kind == Expression::Kind::literal)
    return expected.measured.number < comparison.right.value.number;
  if (comparison.op == Operator::between) return false;
  // The right side is another metric, whose value is not recorded. The findings decide, if they all point one way.
  const bool may_be_low = changes_a_count(result, kinds.too_low, client);
  if (may_be_low && changes_a_count(result, kinds.too_high, client)) return std::nullopt;
  return may_be_low;
}

// The finding of this kind that can explain the client's metric, and the client of that symptom. A consumer may lack
// records because of their producer or their topic. The metrics of consumers are those with many kinds.
std::pair<const Finding*, std::string> finding_of_kind(const Result& result, SymptomKind kind,
                                                       const std::string& client, bool has_many_kinds) {
  Symptom candidate{kind, client.empty() ? most_affected_client(result, kind) : client};
  if (kind == SymptomKind::retained) candidate.client.clear();  // it belongs to a topic
  const bool may_be_of_others =
      kind == SymptomKind::retained || (has_many_kinds && (kind == SymptomKind::lost || kind == SymptomKind::failed));
  if (may_be_of_others && select(result, candidate).finding == nullptr)
    candidate.client = most_affected_client(result, kind);
  return {select(result, candidate).finding, candidate.client};
}

// Clients wait a little in healthy runs too, so such a wait explains only a metric that measures it.
bool is_routine_wait(const Finding& finding, SymptomKind kind) {
  const bool is_wait =
      severity_of(kind) == SymptomSeverity::delay && kind != SymptomKind::retained && kind != SymptomKind::errors;
  return is_wait && finding.weight == 0 && finding.scope != Finding::Scope::end_of_run;
}

// Gives the symptom the first of these kinds that has a finding, and that finding's client.
void choose_kind(const Result& result, const std::vector<SymptomKind>& kinds, Symptom& symptom) {
  constexpr std::size_t kFewKinds = 3;
  for (const SymptomKind kind : kinds) {
    const auto [finding, client] = finding_of_kind(result, kind, symptom.client, kinds.size() > kFewKinds);
    if (finding == nullptr || (kind != kinds.front() && is_routine_wait(*finding, kind))) continue;
    symptom.kind = kind;
    symptom.client = client.empty() ? finding->client : client;
    return;
  }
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

const std::shared_ptr<const Line>& written_condition(const ExpectationResult& expected) {
  return expected.condition ? expected.condition : expected.measured_condition;
}

// The kind, the client and the scope. Returns nothing if the metric measures no known kind of symptom.
std::optional<Symptom> measured_symptom(const Result& result, const ExpectationResult& expected, Symptom symptom) {
  if (!expected.measured_condition) return std::nullopt;
  const MeasuredSymptom measured = find_metric(expected.measured_condition->comparison.left);
  if (measured.metric == nullptr) return std::nullopt;
  const std::string& metric = measured.metric->text;
  // A time without a controller does not explain which voter won an election.
  if (metric == "controller" && !expected.value.starts_with("none")) return std::nullopt;

  const std::string client = measured_client(result, measured);
  const std::optional<bool> too_low = is_too_low(result, expected, *measured.kinds, client);
  if (!too_low) return std::nullopt;
  std::vector<SymptomKind> kinds = *too_low ? measured.kinds->too_low : measured.kinds->too_high;
  symptom.expects_more = kinds.empty();
  if (symptom.expects_more) kinds = measured.kinds->too_high;
  if (kinds.empty()) return std::nullopt;

  // A figure that is a metric of its own has the value of the summary, so its problem explains it.
  if (const FigureRow* row = summary_figure(metric); row != nullptr && !*too_low)
    if (std::optional<Symptom> own = figure_symptom(result, row->figure, client)) {
      own->expectation = symptom.expectation;
      own->expected = symptom.expected;
      own->condition = symptom.condition;
      return own;
    }
  symptom.kind = kinds.front();
  symptom.client = client;
  symptom.too_low = *too_low;
  if (metric == wrong_count_metric(symptom.kind)) {
    symptom.scope = Finding::Scope::end_of_run;
    return symptom;
  }
  choose_kind(result, kinds, symptom);
  if (symptom.kind == SymptomKind::lag && measured.maximum)
    symptom.scope = Finding::Scope::maximum;
  else if (symptom.kind == SymptomKind::latency || (symptom.kind == SymptomKind::lag && kinds.size() == 1))
    symptom.scope = nearest_scope(result, symptom, expected.measured.number);
  return symptom;
}

}  // namespace

Symptom expectation_symptom(const Result& result, std::size_t expectation) {
  const ExpectationResult& expected = result.expectations[expectation];
  Symptom symptom{.expectation = expectation,
                  .expected = expected.text,
                  .condition = written_condition(expected),
                  .of_call = expected.of_call};
  if (timed_out_without_controller(result, expected)) {
    symptom.kind = SymptomKind::controller;
    return symptom;
  }
  if (std::optional<Symptom> measured = measured_symptom(result, expected, symptom)) return *measured;
  symptom.unrelated = true;
  return symptom;
}

bool selects_keys(const ExpectationResult& expected) {
  const std::shared_ptr<const Line>& line = written_condition(expected);
  const Expression* metric = line ? find_metric(line->comparison.left).metric : nullptr;
  return metric != nullptr && metric->arguments.size() == 2 &&
         metric->arguments[1].words == std::vector<std::string>{"key"};
}

}  // namespace kafkasim::sim
