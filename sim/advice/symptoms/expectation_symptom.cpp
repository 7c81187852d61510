// A failed expectation such as `max(lag(billing)) < 100` becomes a symptom in four steps:
// 1. Find the first metric on the left side that measures a problem (`lag`), and its client (`billing`).
// 2. Decide whether the value is too high or too low. Each direction has its own list of kinds of symptom.
// 3. Choose the first kind of that list that has a finding in the run.
// 4. For a lag or a latency, choose the scope that the expectation measures, such as the maximum or the p99.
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

// The call of a metric that measures a problem.
struct ProblemMetricCall {
  const Expression* metric = nullptr;
  const MetricProblems* problems = nullptr;
  bool is_inside_max = false;
};

// The first call of a metric that measures a problem, in the order of the expression's text.
std::optional<ProblemMetricCall> find_metric(const Expression& expression) {
  if (expression.kind == Expression::Kind::name) {
    std::vector<std::string_view> first_words;
    for (const Argument& argument : expression.arguments)
      if (!argument.words.empty()) first_words.emplace_back(argument.words.front());
    if (const MetricProblems* problems = problems_of_metric(expression.text, first_words))
      return ProblemMetricCall{.metric = &expression, .problems = problems};
  }
  for (const Expression& child : expression.children)
    if (std::optional<ProblemMetricCall> call = find_metric(child)) {
      if (expression.text == "max") call->is_inside_max = true;
      return call;
    }
  return std::nullopt;
}

// The client that the metric's first argument names. For a metric of the mirror, MetricProblems has the client.
std::string measured_client(const Result& result, const ProblemMetricCall& call) {
  std::string client{call.problems->client};
  const std::vector<Argument>& arguments = call.metric->arguments;
  if (arguments.empty() || arguments.front().words.empty()) return client;
  for (const std::string& known : clients_of(result))
    if (matches_client(arguments.front().words.front(), known)) client = known;
  return client;
}

// A lost or failed record is missing for all clients, and not only for its producer.
bool is_missing_for_all_clients(SymptomKind kind) { return kind == SymptomKind::lost || kind == SymptomKind::failed; }

// Whether the finding changes a number of records. A delay does so only if it leaves a lag at the end of the run.
bool changes_number_of_records(const Finding& finding) {
  if (is_wrong_count(finding.kind, finding.scope)) return false;  // it is about the values in a state store
  if (severity_of(finding.kind) != SymptomSeverity::delay) return true;
  return finding.kind == SymptomKind::lag && finding.scope == Finding::Scope::end_of_run;
}

// Whether a finding of these kinds has changed a number of records that the client sees.
bool changes_a_count(const Result& result, const std::vector<SymptomKind>& kinds, const std::string& client) {
  return std::ranges::any_of(result.findings, [&](const Finding& finding) {
    const bool affects_client = matches_client(finding.client, client) || is_missing_for_all_clients(finding.kind);
    return affects_client && changes_number_of_records(finding) && std::ranges::contains(kinds, finding.kind);
  });
}

// Whether the measured value is below the expected one. Returns nothing if the run does not tell.
std::optional<bool> is_too_low(const Result& result, const ExpectationResult& expected, const MetricProblems& problems,
                               const std::string& client) {
  const Comparison& comparison = expected.measured_condition->comparison;
  if (comparison.op == Operator::greater || comparison.op == Operator::greater_equal) return true;
  if (comparison.op != Operator::equal && comparison.op != Operator::between) return false;
  if (comparison.right.kind == Expression::Kind::literal)
    return expected.measured.number < comparison.right.value.number;
  if (comparison.op == Operator::between) return false;
  // The right side is another metric, whose value is not recorded. The findings decide, if they all point one way.
  const bool may_be_low = changes_a_count(result, problems.too_low, client);
  if (may_be_low && changes_a_count(result, problems.too_high, client)) return std::nullopt;
  return may_be_low;
}

// Whether the client is a producer that reads no records. A pipeline both produces and reads.
bool only_produces(const Result& result, const std::string& client) {
  if (find_figures(result.delivery, client) != nullptr) return false;
  for (const auto& [producer, records] : result.records)
    if (without_instance(producer) == client) return true;
  return false;
}

// Whether a finding of this kind can explain the metric of `client`, even if the finding belongs to another client.
bool other_client_can_explain(const Result& result, const MetricProblems& problems, SymptomKind kind,
                              const std::string& client) {
  if (kind == SymptomKind::retained) return true;  // retained records belong to a topic
  if (!is_missing_for_all_clients(kind) || !problems.depends_on_all_producers) return false;
  // A producer's own count does not depend on the other producers.
  return !only_produces(result, without_instance(client));
}

// The client whose findings of this kind are searched first. Empty means any client.
std::string first_client_to_search(const Result& result, SymptomKind kind, const std::string& client) {
  if (kind == SymptomKind::retained) return {};  // retained records belong to a topic
  return client.empty() ? most_affected_client(result, kind) : client;
}

// Whether the finding is a minor wait, as clients have in healthy runs too. A minor finding has a weight of 0.
bool is_routine_wait(const Finding& finding, SymptomKind kind) {
  const bool is_wait =
      severity_of(kind) == SymptomSeverity::delay && kind != SymptomKind::retained && kind != SymptomKind::errors;
  return is_wait && finding.weight == 0 && finding.scope != Finding::Scope::end_of_run;
}

// Gives the symptom the first of `kinds` that has a finding, and that finding's client. `kinds` is one of the two lists
// of `problems`.
void choose_kind_and_client(const Result& result, const MetricProblems& problems, const std::vector<SymptomKind>& kinds,
                            Symptom& symptom) {
  for (const SymptomKind kind : kinds) {
    Symptom candidate{.kind = kind, .client = first_client_to_search(result, kind, symptom.client)};
    const bool may_be_of_others = other_client_can_explain(result, problems, kind, symptom.client);
    if (may_be_of_others && select(result, candidate).finding == nullptr)
      candidate.client = most_affected_client(result, kind);
    const Finding* finding = select(result, candidate).finding;
    if (finding == nullptr) continue;
    // A routine wait explains only a metric that measures it directly, and such a metric lists its kind first.
    if (kind != kinds.front() && is_routine_wait(*finding, kind)) continue;
    symptom.kind = kind;
    symptom.client = candidate.client.empty() ? finding->client : candidate.client;
    return;
  }
}

// Whether the finding sums up the symptom's lag or latency over the run, as a maximum or a percentile does.
bool sums_up_symptom(const Finding& finding, const Symptom& symptom) {
  // The analysis reports the maximum of a latency as an outage.
  const bool is_max_latency = symptom.kind == SymptomKind::latency && finding.kind == SymptomKind::outage;
  if (finding.kind != symptom.kind && !is_max_latency) return false;
  if (!matches_client(finding.client, symptom.client)) return false;
  return finding.only_for.empty() ? finding.scope != Finding::Scope::incident : is_made_for(finding, symptom);
}

// The scope of the finding that sums up the symptom with the amount nearest to `measured`. A finding that was made for
// the expectation's metric comes before all others.
std::optional<Finding::Scope> nearest_scope(const Result& result, const Symptom& symptom, std::int64_t measured) {
  const auto rank = [&](const Finding& finding) {
    const bool is_general = finding.only_for.empty();
    return std::pair{is_general, std::abs(finding.amount - measured)};
  };
  const Finding* nearest = nullptr;
  for (const Finding& finding : result.findings) {
    if (!sums_up_symptom(finding, symptom)) continue;
    if (nearest == nullptr || rank(finding) < rank(*nearest)) nearest = &finding;
  }
  if (nearest == nullptr) return std::nullopt;
  return nearest->scope;
}

// If the metric returns a figure of the summary, this is the symptom of that figure. The symptom takes over the
// expectation from `unclassified`, which has no kind yet. Returns nothing for any other metric.
std::optional<Symptom> symptom_of_summary_metric(const Result& result, const std::string& metric,
                                                 const std::string& client, const Symptom& unclassified) {
  const FigureRow* row = summary_figure(metric);
  if (row == nullptr) return std::nullopt;
  std::optional<Symptom> symptom = figure_symptom(result, row->figure, client);
  if (!symptom) return std::nullopt;
  symptom->expectation = unclassified.expectation;
  symptom->expected = unclassified.expected;
  symptom->condition = unclassified.condition;
  return symptom;
}

// The condition of the expectation, without a label such as "wait: ". Null if the expectation is no condition.
const std::shared_ptr<const Line>& written_condition(const ExpectationResult& expected) {
  return expected.condition ? expected.condition : expected.measured_condition;
}

// Adds the kind, the client and the scope to `symptom`, which has only its expectation so far. Returns nothing if the
// metric measures no known kind of symptom.
std::optional<Symptom> measured_symptom(const Result& result, const ExpectationResult& expected, Symptom symptom) {
  if (!expected.measured_condition) return std::nullopt;
  const std::optional<ProblemMetricCall> call = find_metric(expected.measured_condition->comparison.left);
  if (!call) return std::nullopt;
  const std::string& metric = call->metric->text;
  const MetricProblems& problems = *call->problems;
  // A time without a controller does not explain which voter won an election.
  if (metric == "controller" && !expected.value.starts_with("none")) return std::nullopt;

  const std::string client = measured_client(result, *call);
  const std::optional<bool> too_low = is_too_low(result, expected, problems, client);
  if (!too_low.has_value()) return std::nullopt;
  symptom.too_low = *too_low;
  const bool problem_lowers_value = symptom.too_low && !problems.too_low.empty();
  const std::vector<SymptomKind>& kinds = problem_lowers_value ? problems.too_low : problems.too_high;
  if (kinds.empty()) return std::nullopt;
  // If problems can only raise the value, as with `lost > 0`, the expectation asks for more of the problem.
  symptom.expects_more = symptom.too_low && !problem_lowers_value;

  if (!symptom.too_low)
    if (std::optional<Symptom> of_figure = symptom_of_summary_metric(result, metric, client, symptom)) return of_figure;

  symptom.kind = kinds.front();  // this kind stays if no kind has a finding
  symptom.client = client;
  // The metrics `overcounted` and `undercounted` measure the counts in a state store at the end of the run.
  if (metric == wrong_count_metric(symptom.kind)) {
    symptom.scope = Finding::Scope::end_of_run;
    return symptom;
  }
  choose_kind_and_client(result, problems, kinds, symptom);

  const bool is_lag = symptom.kind == SymptomKind::lag;
  const bool measures_only_lag = is_lag && kinds.size() == 1;
  if (is_lag && call->is_inside_max)
    symptom.scope = Finding::Scope::maximum;
  else if (symptom.kind == SymptomKind::latency || measures_only_lag)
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
  if (!line) return false;
  const std::optional<ProblemMetricCall> call = find_metric(line->comparison.left);
  if (!call) return false;
  const std::vector<Argument>& arguments = call->metric->arguments;
  return arguments.size() == 2 && arguments[1].words == std::vector<std::string>{"key"};
}

}  // namespace kafkasim::sim
