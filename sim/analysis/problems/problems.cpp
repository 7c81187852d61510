#include "sim/analysis/problems/problems.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/base/stable_order.hpp"
#include "sim/analysis/problems/problem_kinds.hpp"
#include "sim/analysis/problems/problem_ranks.hpp"
#include "sim/record/result/result.hpp"
#include "sim/record/result/start_up.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::int64_t kNotableWait = Duration{1s}.count();  // a shorter wait is only a measurement

bool is_final_backlog(Figure figure) { return figure == Figure::unread || figure == Figure::unfinished; }

bool claims_finding(const FigureRow& kind, const Finding& finding) {
  if (finding.kind != kind.why || !finding.only_for.empty()) return false;
  if (is_final_backlog(kind.figure) && finding.scope != Finding::Scope::end_of_run &&
      finding.scope != Finding::Scope::incident)
    return false;
  if (const MessageArgument* call = finding.symptom.find("call"); call != nullptr && kind.figure == Figure::blocked)
    return call->names.front() == "send()";
  return is_explained_by(kind.figure, finding.type());
}

// Whether the scenario shows a latency, has a question on one, or expects another one. An expectation that passes is
// no question, because it must not change the problems.
bool asks_about_latency(const Result& result) {
  std::string texts;
  for (const ShownValue& shown : result.shown) texts += shown.expression;
  for (const ExpectationResult& expectation : result.expectations) texts += expectation.holds ? "" : expectation.text;
  for (const AskedResult& question : result.asked)
    for (const AnswerResult& answer : question.answers)
      for (const auto& [expression, value] : answer.figures) texts += expression;
  for (const char* metric : {"latency(", "end_to_end(", "first_delivery(", "time_to_processed("})
    if (texts.contains(metric)) return true;
  return false;
}

void check_parts(const Problem& problem) {
  std::int64_t sum = problem.unexplained;
  for (const ProblemPart& part : problem.parts) sum += part.amount;
  INVARIANT(!problem.is_sum || (sum == problem.total && problem.unexplained >= 0), "the parts of a problem add up");
  INVARIANT(static_cast<bool>(problem.statement), "a problem has a statement");
}

class ProblemList {
 public:
  explicit ProblemList(const Result& result) : result_{result} {
    std::vector<std::size_t> order;
    for (std::size_t i = 0; i < result.findings.size(); ++i) order.push_back(i);
    stable_order(order,
                 [&](std::size_t a, std::size_t b) { return result.findings[a].amount > result.findings[b].amount; });
    for (const std::size_t index : order) unclaimed_[without_instance(result.findings[index].client)].push_back(index);
  }

  std::vector<Problem> make() {
    for (const ProblemFigure& figure : problem_figures(result_)) add_measured(figure);
    for (const auto& [client, own] : unclaimed_) add_unmeasured(result_.findings, client, own);
    std::vector<std::size_t> outages;
    for (std::size_t i = 0; i < result_.controller_outages.size(); ++i)
      if (Duration{result_.controller_outages[i].amount} == result_.longest_controller_outage) outages.push_back(i);
    if (result_.longest_controller_outage.count() > kNotableWait)
      add_unmeasured(result_.controller_outages, "", outages);
    std::erase_if(problems_, [&](const Problem& problem) {
      return follows_from_script(problem.kind, problem.client) && !has_explanation(problem);
    });
    for (Problem& problem : problems_)
      if (follows_from_script(problem.kind, problem.client))
        problem.rank = std::min(problem.rank, rank_in_class(ProblemClass::harmless, 0));
    const auto is_harm = [](const Problem& problem) {
      return !is_slight(problem) && problem.kind != SymptomKind::removed;
    };
    if (std::ranges::any_of(problems_, is_harm)) std::erase_if(problems_, is_slight);
    mark_consequences(result_, problems_);
    add_further_gaps();
    stable_order(problems_, [](const Problem& a, const Problem& b) { return a.rank > b.rank; });
    for (Problem& problem : problems_) {
      check_parts(problem);
      add_evidence(result_, problem);
    }
    return std::move(problems_);
  }

 private:
  void add_measured(const ProblemFigure& measured) {
    const FigureValue& figure = measured.value;
    const FigureRow& kind = row_of(figure.figure);
    if (figure.amount == 0) return;
    const DeliveryFigures* group = find_figures(result_.delivery, figure.client);
    // The findings on a group's redeliveries stay with that figure, and two kinds of backlog share their findings.
    const bool has_findings =
        kind.figure != Figure::processed_again || group == nullptr || (*group)["redelivered"] == 0;
    const bool shares_findings = kind.figure == Figure::unfinished && (*group)["unread"] > 0;
    std::vector<std::size_t> own;
    std::erase_if(unclaimed_[figure.client], [&](std::size_t index) {
      const Finding& finding = result_.findings[index];
      if (!has_findings || !claims_finding(kind, finding)) return false;
      const bool is_longer = kind.is_time() && finding.amount > figure.amount + figure.amount / 100;
      // An instance that is slower than its producer's median is a problem of its own.
      if (is_longer && kind.figure == Figure::median_latency && finding.client != figure.client) return false;
      if (!is_longer) own.push_back(index);  // the figure of a wait leaves out the start-up
      return !shares_findings;
    });
    if (kind.is_time() && !own.empty() && !is_start_up_effect(result_, result_.findings[own.front()]))
      std::erase_if(own, [&](std::size_t index) { return is_start_up_effect(result_, result_.findings[index]); });
    if (is_final_backlog(kind.figure))  // uncommitted offsets explain consumer lag, but no unread record
      std::erase_if(own, [&](std::size_t index) {
        const FindingStep* lead = result_.findings[index].explanation.find(FindingStep::Emphasis::lead);
        return lead != nullptr && lead->is(StepKind::uncommitted);
      });
    if (kind.figure == Figure::unfinished) add_peak_of_backlog(figure.client, (*group)["waiting"], own);
    const bool counts_outputs = figure.role == ClientRole::pipeline && !kind.is_time();
    if (counts_outputs && shares_counts(result_, figure.client)) return;
    Problem problem{kind.figure, *kind.why, figure.client, figure.amount, !is_wait(*kind.why), own};
    if (!is_notable(problem, own)) return;
    problem.of_start_up = !own.empty() && std::ranges::all_of(own, [&](std::size_t index) {
      return is_start_up_effect(result_, result_.findings[index]);
    });
    problem.statement = measured.statement();
    if (problem.figure == Figure::unfinished) problem.statement.set({"partitions", group->unfinished_partitions});
    if (counts_outputs) name_sharing_pipelines(problem);
    if (problem.figure == Figure::pause || problem.figure == Figure::outage) problem.statement.set({"count", 1});
    if (problem.figure == Figure::pause) problem.statement.set({"partitions", Message{"problem.a-partition"}});
    (problem.is_sum ? add_record_parts : add_episodes)(result_, problem);
    problem.rank = ranks_.measured(problem);
    // A wait that has a cause says more about the same backlog.
    if (problem.figure == Figure::unfinished && (problem.parts.empty() || problem.parts.front().causes.empty()))
      problem.rank = std::min(problem.rank, rank_in_class(ProblemClass::short_wait, 0));
    if (problem.figure == Figure::split_keys && own.empty()) refer_to_other_partitioner(problem);
    if (problem.figure == Figure::lost) add_receivers_of_lost_records(problem);
    // The time to the end of processing has no samples, so it replaces no other entry.
    if (kind.is_time() && kind.figure != Figure::max_time_to_processed)
      waits_[figure.client].push_back(problems_.size());
    problems_.push_back(std::move(problem));
  }

  // The findings on the end of the run explain the committed lag, which can lack the polled records. If they give no
  // cause, a peak of the lag near the end of the traffic explains a backlog that has hardly fallen since.
  void add_peak_of_backlog(const std::string& group, std::int64_t waiting, std::vector<std::size_t>& own) {
    if (!own.empty() && !result_.findings[own.front()].causes.empty()) return;
    std::vector<std::size_t>& unclaimed = unclaimed_[group];
    const auto peak = std::ranges::find_if(unclaimed, [&](std::size_t index) {
      const Finding& finding = result_.findings[index];
      const bool is_peak = finding.type() == FindingType::max_backlog || finding.type() == FindingType::max_lag;
      return is_peak && finding.stamp.at >= kStart + result_.traffic / 10 * 9 && finding.part <= waiting + waiting / 10;
    });
    if (peak == unclaimed.end()) return;
    own = {*peak};
    unclaimed.erase(peak);
  }

  void name_sharing_pipelines(Problem& problem) const {
    std::vector<std::string> others;
    for (const auto& [name, figures] : result_.effects)
      if (figures.same_as == problem.client) others.push_back(name);
    if (!others.empty())
      problem.statement.set({"client", Message{"name.pipeline", {{"name", problem.client}, {"others", others}}}});
  }

  // Several figures measure one wait. A later one is a problem of its own only if it is clearly longer.
  bool repeats_a_wait(const std::string& client, const Finding& finding) {
    const std::int64_t length = is_time(finding.kind) ? finding.amount : 0;
    for (const std::size_t listed : waits_[client])
      for (const std::size_t index : problems_[listed].findings) {
        const Finding& other = result_.findings[index];
        if ((other.weight > 0 || index == problems_[listed].findings.front()) && 2 * length <= 3 * other.amount &&
            (finding.kind == SymptomKind::latency || (finding.from <= other.to && other.from <= finding.to)))
          return true;
      }
    return false;
  }

  // A group that goes back has a backlog. Without a cause of its own, that adds nothing to the redeliveries.
  bool repeats_redeliveries(const Finding& finding) const {
    const DeliveryFigures* group = find_figures(result_.delivery, finding.client);
    return finding.kind == SymptomKind::lag && finding.explanation.steps.empty() && finding.causes.empty() &&
           group != nullptr && 2 * (*group)["redelivered"] >= finding.amount;
  }

  // The figure has only the longest delivery gap of a group. A shorter one can have another cause.
  void add_further_gaps() {
    std::map<std::string, std::vector<std::size_t>> by_group;
    for (std::size_t i = 0; i < result_.findings.size(); ++i)
      if (const Finding& gap = result_.findings[i];
          gap.type() == FindingType::consumer_stall && gap.weight > 0 && !is_start_up_effect(result_, gap) &&
          !follows_from_script(gap.kind, gap.client) && !is_told(result_, problems_, gap))
        by_group[gap.client].push_back(i);
    for (auto& [group, gaps] : by_group) {
      stable_order(
          gaps, [&](std::size_t a, std::size_t b) { return result_.findings[a].amount > result_.findings[b].amount; });
      const Finding& longest = result_.findings[gaps.front()];
      const bool is_share_group = find_figures(result_.share_groups, group) != nullptr;
      const Message client = client_message(is_share_group ? ClientRole::share_group : ClientRole::group, group);
      Problem problem{.kind = longest.kind,
                      .client = group,
                      .total = longest.amount,
                      .is_sum = false,
                      .findings = gaps,
                      .statement = {"problem.further-gap", {{"client", client}}}};
      add_episodes(result_, problem);
      problem.rank = ProblemRanks::unmeasured(problem, longest);
      problems_.push_back(std::move(problem));
    }
  }

  // Of two producers that split the same keys, only one has the finding. Its entry comes first.
  void refer_to_other_partitioner(Problem& problem) const {
    for (const Finding& finding : result_.findings)
      if (const MessageArgument* other = finding.kind == SymptomKind::split ? finding.symptom.find("other") : nullptr;
          other != nullptr && other->names.front() == problem.client && finding.amount == problem.unexplained) {
        const Span span = span_of(result_, finding);
        problem.parts.push_back(
            {std::exchange(problem.unexplained, 0), {}, {{finding.explanation.cause, finding.symptom, span}}, span});
        problem.rank = rank_in_class(ProblemClass::harmless, 0);
      }
  }

  // A group can have received records before the cluster lost them. Its figure covers all producers.
  void add_receivers_of_lost_records(Problem& problem) const {
    if (result_.outside || find_figures(result_.senders, problem.client) != nullptr) return;
    const bool is_only_loss = problem.total == result_.total["lost"];
    for (const auto& [group, figures] : result_.delivery)
      if (const std::int64_t count = figures["delivered_and_lost"]; count > 0)
        problem.remarks.push_back({!is_only_loss            ? "problem.lost-received-of-all"
                                   : count == problem.total ? "problem.lost-all-received"
                                                            : "problem.lost-received",
                                   {{"group", group}, {"count", count}}});
  }

  // The timeline decides when such a group polls, so its waits and its backlog are no harm.
  bool follows_from_script(SymptomKind kind, const std::string& client) const {
    const DeliveryFigures* group = find_figures(result_.delivery, client);
    return group != nullptr && group->is_scripted && is_wait(kind);
  }

  bool has_explanation(const Problem& problem) const {
    if (problem.findings.empty()) return false;
    const Finding& largest = result_.findings[problem.findings.front()];
    return largest.explanation.cause != Cause::unknown || !largest.causes.empty();
  }

  // Whether the settings and the links cause this wait for each record, and the scenario does not ask about it.
  bool is_usual_latency(const Finding& finding) const {
    const Cause cause = finding.explanation.cause;
    const bool is_usual = cause == Cause::linger_for_a_full_batch || cause == Cause::fetch_waits_for_bytes ||
                          cause == Cause::far_away || cause == Cause::isr_waits_for_the_slowest;
    return is_usual && Duration{finding.amount} < result_.shortest_unusual_wait &&
           finding.explanation.impairments.empty() && !asks_about_latency_;
  }

  bool is_notable(const Problem& problem, const std::vector<std::size_t>& own) {
    if (result_.cut_off && (problem.figure == Figure::unread ||
                            (problem.figure == Figure::indeterminate && own.empty())))  // records are in flight
      return problem.total * (result_.simulated / 1s) > result_.total["sent"];
    if (!is_time(problem.kind)) return true;
    if (!own.empty() && is_usual_latency(result_.findings[own.front()])) return false;
    // A fault can keep a group from forming. That wait is more than its start-up.
    const bool has_fault = !own.empty() && !result_.findings[own.front()].explanation.impairments.empty();
    if (problem.figure == Figure::delivery_gap && !has_fault &&
        is_start_up_wait(result_, problem.client, Duration{problem.total}))
      return false;
    const bool is_unusual = !own.empty() && result_.findings[own.front()].weight > 0;
    const bool is_longer =
        own.empty() ? waits_[problem.client].empty() : !repeats_a_wait(problem.client, result_.findings[own.front()]);
    if (problem.kind == SymptomKind::latency || problem.figure == Figure::delivery_gap) return is_unusual && is_longer;
    return problem.total >= kNotableWait && is_longer;
  }

  // Each kind of finding that no figure measures is a problem too.
  void add_unmeasured(const std::vector<Finding>& findings, const std::string& client,
                      const std::vector<std::size_t>& own) {
    std::map<std::string, std::vector<std::size_t>> by_statement;
    for (const std::size_t index : own) {
      const Finding& finding = findings[index];
      const bool blocks_long = finding.kind == SymptomKind::blocked && finding.amount >= 5 * kNotableWait;
      const bool is_delay = finding.kind == SymptomKind::lag || (is_time(finding.kind) && !blocks_long);
      if (is_time(finding.kind) && is_usual_latency(finding)) continue;
      // An error that the producer retries is only a step of its wait.
      const bool repeats_wait =
          is_delay ? repeats_a_wait(client, finding) : finding.type() == FindingType::rejected && !problems_.empty();
      if ((finding.weight > 0 || client.empty()) && !repeats_wait && !repeats_redeliveries(finding))
        by_statement
            [Message{finding.symptom}.set({"partitions", "-"}).set({"client", "-"}).set({"until", kNever}).key()]
                .push_back(index);
    }
    for (const auto& [key, similar] : by_statement) {
      const Finding& largest = findings[similar.front()];
      Problem problem{.kind = largest.kind,
                      .client = client,
                      .total = largest.amount,
                      .is_sum = !is_wait(largest.kind),
                      .findings = similar,
                      .statement = largest.symptom};
      if (problem.is_sum) add_up_findings(result_, problem);
      (problem.is_sum ? add_record_parts : add_episodes)(result_, problem);
      problem.of_start_up = is_start_up_effect(result_, largest);
      problem.rank = ProblemRanks::unmeasured(problem, largest);
      problems_.push_back(std::move(problem));
    }
  }

  const Result& result_;
  const bool asks_about_latency_ = asks_about_latency(result_);
  ProblemRanks ranks_{result_};
  std::map<std::string, std::vector<std::size_t>> unclaimed_;  // findings by client, the largest first
  std::map<std::string, std::vector<std::size_t>> waits_;  // in `problems_`, by client
  std::vector<Problem> problems_;
};

}  // namespace

std::vector<Problem> list_problems(const Result& result) { return ProblemList{result}.make(); }

}  // namespace kafkasim::sim
