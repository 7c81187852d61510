#include "sim/advice/why/why.hpp"

#include <algorithm>
#include <memory>

#include "sim/advice/reruns/focused_reruns.hpp"
#include "sim/advice/symptoms/symptom_choice.hpp"
#include "sim/advice/why/early_confirmation.hpp"
#include "sim/advice/why/named_record.hpp"
#include "sim/advice/why/record_history.hpp"
#include "sim/advice/why/remedy_search.hpp"
#include "sim/advice/why/variant_results.hpp"
#include "sim/api/run.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/record/result/coverage.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// States the rate of a producer that waits for each acknowledgement. Empty for other clients.
Message awaited_sends(const Scenario& scenario, const Result& result, const std::string& client) {
  for (const ProducerSpec& producer : scenario.producers) {
    if (producer.rate.kind != RateSpec::Kind::await || !matches_client(producer.name, client)) continue;
    Message message{"why.awaits", {{"name", producer.name}, {"count", producer.rate.loops}}};
    const RecordFigures* records = find_figures(result.records, producer.name);
    if (records != nullptr && (*records)["awaited_rate"] > 0) message.set({"rate", (*records)["awaited_rate"]});
    return message;
  }
  return {};
}

// The client of `--of`, or the one in parentheses after a figure. A member stands for its group.
std::string asked_client(const std::string& given, const WhySubject& subject, const Result& result) {
  const std::vector<std::string> known = clients_of(result);
  if (given.empty()) {
    // The summary also puts words such as "each" in parentheses.
    for (const std::string& client : known)
      if (subject.client == client || subject.client == say("summary.client.group-producers", {{"name", client}}))
        return client;
    return "";
  }
  const std::string whole = without_instance(given);
  if (!std::ranges::contains(known, whole))
    throw OutputError{"there is no producer or group '" + given + "'" + hint(given, known)};
  return find_figures(result.delivery, whole) != nullptr ? whole : given;
}

// What a focused run has left out. It is empty for a whole run.
std::string caveat_of(const Result& result) {
  return result.coverage && result.coverage->title() ? result.coverage->title().text() : "";
}

class WhyProcedure {
 public:
  WhyProcedure(const WhyQuestion& question, WhyListener& listener)
      : question_{question},
        subject_{question.subject},
        listener_{listener},
        jobs_{question.jobs == 0 ? all_cores() : question.jobs} {
    if (subject_.kind != SymptomKind::controller) variants_.client = question.client;  // that kind concerns all clients
  }

  std::variant<Answer, NoAnswer> run() {
    begin_early_confirmation();
    if (!run_variants()) return NoAnswer{subject_, variants_.client};
    listener_.variants_have_run(variants_.results);
    variants_.client = asked_client(variants_.client, subject_, variants_.results.front());
    if (subject_.expectation > 0 && std::ranges::any_of(variants_.results, &Result::has_unjudged))
      throw OutputError{say("why.unjudged")};
    if (subject_.is_record) return answer_about_record();
    const std::optional<std::size_t> variant = variants_.most_affected(subject_);
    if (!variant) return no_answer();
    return answer_about_problem(*variant);
  }

 private:
  WhatIfPlan plan_of(const Scenario& scenario) const {
    WhatIfPlan plan{.file = question_.file,
                    .overrides = question_.overrides,
                    .variant = scenario.variant,
                    .seed = scenario.seed,
                    .jobs = jobs_,
                    .show_progress = [this] { listener_.go_on(); },
                    .extra_seed_range = question_.seed_range,
                    .run = question_.rerun};
    if (question_.extra_seeds) plan.extra_seeds = *question_.extra_seeds;
    return plan;
  }

  void begin_early_confirmation() {
    if (question_.variants.size() > 1 || subject_.is_record) return;
    const ScenarioPtr& scenario = question_.variants.front();
    early_.emplace(plan_of(*scenario), scenario, [subject = subject_, client = variants_.client](const Result& result) {
      return asked_symptom(result, subject, client);
    });
  }

  // Returns false if the listener has stopped the runs.
  bool run_variants() {
    constexpr std::size_t kFewVariants = 4;
    const std::size_t count = question_.variants.size();
    variants_.results.resize(count);
    // Three variants on two cores finish sooner if all three start at once.
    const bool at_once = question_.jobs == 0 && jobs_ > 1 && count <= kFewVariants;
    return run_ordered(
        count, at_once ? count : jobs_,
        {.work = [this](std::size_t i) { variants_.results[i] = run_scenario(question_.variants[i], {}).value(); },
         .done = [](std::size_t) { return true; },
         .waiting = [this] { return listener_.go_on(); }});
  }

  NoAnswer no_answer() const {
    const Scenario& first = *question_.variants.front();
    NoAnswer none{subject_, variants_.client, variants_.results};
    for (const Result& result : none.results)
      if (none.caveat.empty()) none.caveat = caveat_of(result);
    none.from_journal = first.outside != nullptr;
    if (subject_.text.empty() || subject_.kind == SymptomKind::reordered)
      none.order = keyless_order(first, none.client);
    if (none.order.note) none.tree = tree_of_run(first, question_.text, question_.overrides, {});
    return none;
  }

  Answer answer_about_problem(std::size_t variant) {
    const Result& result = variants_.results[variant];
    Answer answer = explain_symptom(variant, asked_symptom(result, subject_, variants_.client).value());
    if (answer.finding.example >= 0) follow_record(variant, {answer.finding.client, answer.finding.example}, answer);
    answer.states_figure = subject_.figure != Figure::none;
    const SymptomKind kind = answer.symptom.kind;
    if (!answer.states_figure && subject_.kind && subject_.kind != kind && kind != SymptomKind::passed)
      answer.absent_problem = {"why.nearest-harm", {{"subject", subject_.text}, {"of", variants_.client}}};
    return completed(variant, std::move(answer));
  }

  // If a variant loses the record, the answer explains the loss in the first such variant.
  Answer answer_about_record() {
    std::optional<std::pair<std::size_t, RecordName>> first;  // the first variant that has the record
    for (std::size_t variant = 0; variant < question_.variants.size(); ++variant) {
      const std::optional<RecordName> record = record_named(question_.variants[variant], subject_.text);
      if (!record) continue;
      if (was_lost(question_.variants[variant], *record)) return answer_about_lost_record(variant, *record);
      if (!first) first = {variant, *record};
    }
    if (!first) throw OutputError{say("why.no-record-at", {{"place", subject_.text}})};
    return history_of_record(first->first, first->second);
  }

  Answer answer_about_lost_record(std::size_t variant, const RecordName& record) {
    Answer answer = explain_symptom(variant, {SymptomKind::lost, record.producer});
    follow_record(variant, record, answer);
    answer.names_record = true;
    answer.harm = std::exchange(answer.headline, {"why.record-lost", {{"record", record.text()}}});
    return completed(variant, std::move(answer));
  }

  Answer history_of_record(std::size_t variant, const RecordName& record) {
    const Scenario& scenario = *question_.variants[variant];
    Answer answer;
    answer.scenario = scenario.name;
    answer.variant = scenario.variant;
    answer.seed = scenario.seed;
    answer.caveat = caveat_of(variants_.results[variant]);
    follow_record(variant, record, answer);
    history_->add_to(answer);
    if (answer.record_events.empty()) throw OutputError{say("why.no-such-record", {{"record", record.text()}})};
    answer.symptom.client = record.producer;
    answer.names_record = true;
    answer.headline = {"why.record-history", {{"record", record.text()}}};
    listener_.harm_is_known(answer);
    listener_.evidence_is_known(answer);
    return answer;
  }

  // The part of the answer that needs no further run.
  Answer explain_symptom(std::size_t variant, const Symptom& asked) const {
    const Scenario& scenario = *question_.variants[variant];
    const Result& result = variants_.results[variant];
    Answer answer = explain(result, asked);
    const Symptom& symptom = answer.symptom;
    if (symptom.number > 0 && !answer.finding.symptom)
      throw OutputError{
          say("why.no-such-wait", {{"harm", name(symptom.kind)}, {"number", symptom.number}, {"of", symptom.client}})};
    if (subject_.text.empty()) answer.other_problems = variants_.problems_besides(result, answer);
    answer.unaffected_variants = variants_.spared_variants(result, symptom);
    answer.from_journal = scenario.outside != nullptr;
    answer.caveat = caveat_of(result);
    if (symptom.kind == SymptomKind::latency) answer.throughput = awaited_sends(scenario, result, symptom.client);
    return answer;
  }

  // The run that follows the record goes on beside the reruns.
  void follow_record(std::size_t variant, const RecordName& record, Answer& answer) {
    answer.record = record.text();
    history_.emplace(question_.variants[variant], record, jobs_ > 1);
  }

  // Adds the record and the reruns. A journal cannot be rerun with a change, and a rerun must not prevent something
  // that an expectation asks for.
  Answer completed(std::size_t variant, Answer answer) {
    if (history_ && !answer.has_cause()) history_->add_to(answer);  // it then stands in for the cause
    is_harm_pending_ = answer.has_second_cause();                   // the reruns can still remove that one
    if (!is_harm_pending_) listener_.harm_is_known(answer);
    if (answer.from_journal || answer.symptom.expects_more)
      report_evidence(answer);
    else
      add_reruns(question_.variants[variant], variants_.results[variant], answer);
    return answer;
  }

  void report_evidence(Answer& answer) {
    if (history_) history_->add_to(answer);
    if (is_harm_pending_) listener_.harm_is_known(answer);
    listener_.evidence_is_known(answer);
  }

  // The reruns of a long scenario are focused ones, which whole runs then confirm.
  void add_reruns(const ScenarioPtr& scenario, const Result& before, Answer& answer) {
    Reruns whole{plan_of(*scenario), scenario, before, answer.symptom};
    if (before.coverage && !before.coverage->pauses.empty()) whole.plan.focus = before.coverage->pauses;
    if (early_) whole.adopt(early_->take());
    const std::unique_ptr<Reruns> focused = focused_reruns(whole);
    if (focused)
      for (const LoadPause& pause : *focused->plan.focus) answer.left_out += pause.end - pause.begin;
    Reruns& reruns = focused ? *focused : whole;
    if (!question_.extra_seeds && !question_.is_complete) limit_effort(reruns);

    answer.is_unmeasured = !begin_reruns(reruns, answer.finding);
    answer.symptom = reruns.symptom;
    if (answer.is_unmeasured) return report_evidence(answer);
    answer.tree = tree_of_run(*scenario, question_.text, question_.overrides, {});
    answer.measure = measure_of(before, answer);
    answer.blame = test_blame(reruns, answer.finding);
    answer.test_second_cause(before);
    report_evidence(answer);
    add_remedies(reruns, whole, answer);
    if (question_.is_complete && !reruns.plan.focus) add_fault_window(reruns.plan, before, answer);
  }

  // Whole runs can still correct the verdict of a focused one, so the listener gets those changes only at the end.
  void add_remedies(Reruns& reruns, Reruns& whole, Answer& answer) {
    const RemedyListener report = [&](const std::vector<Remedy>& remedies) {
      listener_.changes_are_tested(answer, remedies);
    };
    answer.remedies = find_remedies(reruns, answer.finding, reruns.plan.focus ? nullptr : report);
    answer.is_shortened = budget_.has_shortened;
    if (!reruns.plan.focus) return;
    confirm_with_whole_runs(whole, answer.remedies);
    report(answer.remedies);
  }

  // Only a harm to records depends on the exact time of its fault.
  static void add_fault_window(const WhatIfPlan& plan, const Result& before, Answer& answer) {
    const Finding& finding = answer.finding;
    if (severity_of(answer.symptom.kind) == SymptomSeverity::delay || finding.to == kNever ||
        answer.blame.needed.empty())
      return;
    answer.fault_window =
        find_fault_window(plan, before, answer.symptom, answer.blame.needed, std::max(finding.to, finding.stamp.at));
  }

  // A run with a story takes about twice as long as a rerun. The metric and the record take one run each.
  void limit_effort(Reruns& reruns) {
    std::int64_t done = (history_ ? 2 : 1) * work_of(*reruns.before);
    for (const Result& variant : variants_.results) done += 2 * work_of(variant);
    limit_search(reruns.plan, budget_, done, *reruns.before);
  }

  const WhyQuestion& question_;
  const WhySubject& subject_;
  WhyListener& listener_;
  std::size_t jobs_;
  VariantResults variants_;
  SearchBudget budget_;
  bool is_harm_pending_ = false;  // the listener gets the harm only with the evidence
  std::optional<RecordHistory> history_;
  std::optional<EarlyConfirmation> early_;
};

}  // namespace

std::variant<Answer, NoAnswer> ask_why(const WhyQuestion& question, WhyListener& listener) {
  return WhyProcedure{question, listener}.run();
}

}  // namespace kafkasim::sim
