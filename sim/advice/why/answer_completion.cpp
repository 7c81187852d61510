// The steps, of which the first three report to the listener:
// 1. Report the harm, which is the headline of the answer with its causes.
// 2. Choose the metric that measures the symptom, and rerun without each fault. Report these results and the history of
//    the answer's record, which together are the evidence.
// 3. Search for fixes, and report them.
// 4. On request, find the injection times at which the fault causes the symptom.
//
// The reruns of a long scenario are focused: they leave out the load of the times in which the cluster is healthy.
// Whole runs, which have all the load, then confirm the changes that have helped.
#include "sim/advice/why/answer_completion.hpp"

#include <algorithm>
#include <memory>

#include "sim/advice/reruns/focused_reruns.hpp"
#include "sim/advice/why/remedy_search.hpp"
#include "sim/advice/why/rerun_measure.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/record/result/coverage.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"

namespace kafkasim::sim {
namespace {

class AnswerCompletion {
 public:
  AnswerCompletion(const WhyQuestion& question, const RunsBeforeReruns& runs, WhyListener& listener, Answer& answer)
      : question_{question},
        runs_{runs},
        scenario_{question.variants[runs.explained_variant]},
        original_{runs.results[runs.explained_variant]},
        listener_{listener},
        answer_{answer} {}

  void run() {
    // Without a cause, the history of the record is the explanation, so the listener needs that history together with
    // the harm.
    if (!answer_.has_cause()) add_record_history();
    // If a wait has two causes, the reruns without each fault can still refute the second cause. The listener then gets
    // the harm only after those reruns.
    is_harm_deferred_ = answer_.has_second_cause();
    if (!is_harm_deferred_) listener_.harm_is_known(answer_);
    if (needs_reruns())
      add_rerun_results();
    else
      report_evidence();
  }

 private:
  bool needs_reruns() const {
    if (answer_.from_journal) return false;  // a recording of real applications cannot be rerun with a change
    // An expectation such as `lost > 0` asks for more of the problem, so there is nothing to prevent.
    return !answer_.symptom.expects_more;
  }

  void add_record_history() {
    if (runs_.record_history != nullptr) runs_.record_history->add_to(answer_);
  }

  void report_evidence() {
    add_record_history();
    if (is_harm_deferred_) listener_.harm_is_known(answer_);
    listener_.evidence_is_known(answer_);
  }

  void add_rerun_results() {
    Reruns whole{plan_for_question(question_, *scenario_, listener_), scenario_, original_, answer_.symptom};
    // If the original run is focused itself, its reruns must pause the load at the same times.
    if (original_.coverage && !original_.coverage->pauses.empty()) whole.plan.focus = original_.coverage->pauses;
    if (runs_.early_confirmation != nullptr) whole.adopt(runs_.early_confirmation->take());
    const std::unique_ptr<Reruns> focused = focused_reruns(whole);  // null if the search must use `whole`
    if (focused) add_time_without_load(*focused);
    Reruns& reruns = focused ? *focused : whole;
    const bool has_budget = !question_.extra_seeds && !question_.is_complete;
    if (has_budget) set_budget(reruns);

    const bool can_measure_symptom = begin_reruns_and_choose_metric(reruns, answer_.finding);
    answer_.is_unmeasured = !can_measure_symptom;
    answer_.symptom = reruns.symptom;  // begin_reruns_and_choose_metric() has added the metric to this copy
    if (!can_measure_symptom) {
      report_evidence();
      return;
    }
    answer_.tree = tree_of_run(*scenario_, question_.text, question_.overrides, {});
    answer_.measure = rerun_measure_note(original_, answer_);
    add_effects_of_faults(reruns);
    report_evidence();

    if (reruns.plan.focus) {
      add_remedies_from_focused_reruns(reruns, whole);
      return;
    }
    add_remedies(reruns);
    if (question_.is_complete) add_fault_window(reruns.plan);
  }

  void add_time_without_load(const Reruns& focused) {
    for (const LoadPause& pause : *focused.plan.focus) answer_.left_out += pause.end - pause.begin;
  }

  // Reruns the scenario without each fault, to find the faults that the symptom depends on.
  void add_effects_of_faults(Reruns& reruns) {
    answer_.blame = test_blame(reruns, answer_.finding);
    answer_.remove_refuted_second_cause(original_);
  }

  // The runs outside the search count against the time that the user waits, so their work reduces the budget.
  void set_budget(Reruns& reruns) {
    // The first run of a variant also builds its story, so it takes about twice as long as a rerun.
    constexpr std::int64_t kFirstRunCostFactor = 2;
    const Result& unchanged_run = *reruns.before;
    const std::int64_t work_of_rerun = work_of(unchanged_run);
    std::int64_t work_outside_search = work_of_rerun;  // the rerun that chooses the metric
    if (runs_.record_history != nullptr) work_outside_search += work_of_rerun;
    for (const Result& first_run : runs_.results) work_outside_search += kFirstRunCostFactor * work_of(first_run);
    limit_search(reruns.plan, budget_, work_outside_search, unchanged_run);
  }

  void add_remedies(Reruns& reruns) {
    const RemedyListener report = [this](const std::vector<Remedy>& remedies) {
      listener_.changes_are_tested(answer_, remedies);
    };
    answer_.remedies = find_remedies(reruns, answer_.finding, report);
    answer_.is_cut_by_budget = budget_.has_cut_search;
  }

  // A whole run can still correct the outcome of a focused one, so the listener gets these changes only at the end.
  void add_remedies_from_focused_reruns(Reruns& focused, Reruns& whole) {
    answer_.remedies = find_remedies(focused, answer_.finding);
    answer_.is_cut_by_budget = budget_.has_cut_search;
    confirm_with_whole_runs(whole, answer_.remedies);
    listener_.changes_are_tested(answer_, answer_.remedies);
  }

  // The fault window is the range of injection times at which the fault causes the symptom.
  void add_fault_window(const WhatIfPlan& plan) {
    const Finding& finding = answer_.finding;
    // Only a harm to records depends on the exact time of its fault.
    const bool harms_records = severity_of(answer_.symptom.kind) != SymptomSeverity::delay;
    const bool has_ended = finding.to != kNever;
    const bool depends_on_fault = !answer_.blame.needed.empty();
    if (!harms_records || !has_ended || !depends_on_fault) return;
    const Instant symptom_time = std::max(finding.to, finding.stamp.at);
    answer_.fault_window = find_fault_window(plan, original_, answer_.symptom, answer_.blame.needed, symptom_time);
  }

  const WhyQuestion& question_;
  const RunsBeforeReruns& runs_;
  const ScenarioPtr& scenario_;
  const Result& original_;  // the first run of `scenario_`
  WhyListener& listener_;
  Answer& answer_;
  SearchBudget budget_;
  bool is_harm_deferred_ = false;
};

}  // namespace

std::size_t threads_for_question(const WhyQuestion& question) {
  return question.jobs == 0 ? all_cores() : question.jobs;
}

WhatIfPlan plan_for_question(const WhyQuestion& question, const Scenario& scenario, WhyListener& listener) {
  WhatIfPlan plan{.file = question.file,
                  .overrides = question.overrides,
                  .variant = scenario.variant,
                  .seed = scenario.seed,
                  .jobs = threads_for_question(question),
                  .show_progress = [&listener] { listener.go_on(); },
                  .extra_seed_range = question.seed_range,
                  .run = question.rerun};
  if (question.extra_seeds) plan.extra_seeds = *question.extra_seeds;
  return plan;
}

void complete_answer(const WhyQuestion& question, const RunsBeforeReruns& runs, WhyListener& listener, Answer& answer) {
  AnswerCompletion{question, runs, listener, answer}.run();
}

}  // namespace kafkasim::sim
