// The steps:
// 1. Run each variant once.
// 2. Choose the variant to explain: the most affected one, or the one that has the record that the user has named.
// 3. Explain the symptom from that run alone.
// 4. Complete the answer with further runs, which collect the history of a record, test the faults and search for
// fixes.
#include "sim/advice/why/why.hpp"

#include <algorithm>

#include "sim/advice/symptoms/symptom_choice.hpp"
#include "sim/advice/why/answer_completion.hpp"
#include "sim/advice/why/asked_client.hpp"
#include "sim/advice/why/early_confirmation.hpp"
#include "sim/advice/why/named_record.hpp"
#include "sim/advice/why/other_problems.hpp"
#include "sim/advice/why/record_history.hpp"
#include "sim/advice/why/variant_results.hpp"
#include "sim/api/run.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/record/result/coverage.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"

namespace kafkasim::sim {
namespace {

// States the rate of a producer that waits for each acknowledgement. Empty for other clients.
Message awaited_sends_note(const Scenario& scenario, const Result& result, const std::string& client) {
  for (const ProducerSpec& producer : scenario.producers) {
    if (producer.rate.kind != RateSpec::Kind::await || !matches_client(producer.name, client)) continue;
    Message message{"why.awaits", {{"name", producer.name}, {"count", producer.rate.loops}}};
    const RecordFigures* records = find_figures(result.records, producer.name);
    if (records != nullptr && (*records)["awaited_rate"] > 0) message.set({"rate", (*records)["awaited_rate"]});
    return message;
  }
  return {};
}

// A focused run leaves out the load while the cluster is healthy. The text says so, and is empty for any other run.
std::string caveat_of(const Result& result) {
  return result.coverage && result.coverage->title() ? result.coverage->title().text() : "";
}

class WhyProcedure {
 public:
  WhyProcedure(const WhyQuestion& question, WhyListener& listener)
      : question_{question}, subject_{question.subject}, listener_{listener}, jobs_{threads_for_question(question)} {
    const bool concerns_all_clients = subject_.kind == SymptomKind::controller;
    if (!concerns_all_clients) variants_.client = question.client;
  }

  std::variant<Answer, NoAnswer> run() {
    begin_early_confirmation();
    if (!run_variants()) return NoAnswer{.subject = subject_, .client = variants_.client};
    listener_.variants_have_run(variants_.results);
    variants_.client = resolve_asked_client(variants_.results.front(), subject_, variants_.client);
    check_expectations_are_judged();
    if (subject_.is_record) return answer_about_record();
    const std::optional<std::size_t> variant = variants_.most_affected(subject_);
    if (!variant) return no_answer();
    return answer_about_problem(*variant);
  }

 private:
  // For a long scenario, EarlyConfirmation tests a likely fix while the first run is still in progress. That is not
  // possible with several variants, because the variant to explain is not yet known.
  void begin_early_confirmation() {
    if (question_.variants.size() > 1 || subject_.is_record) return;
    const ScenarioPtr& scenario = question_.variants.front();
    const auto choose_symptom = [subject = subject_, client = variants_.client](const Result& result) {
      return asked_symptom(result, subject, client);
    };
    early_confirmation_.emplace(plan_for_question(question_, *scenario, listener_), scenario, choose_symptom);
  }

  // A few variants finish sooner if all of them start at once. With three variants on two cores, one core would
  // otherwise be idle during the third run. A number of threads that the user has set is never exceeded.
  std::size_t threads_for_variants() const {
    constexpr std::size_t kMostVariantsAtOnce = 4;
    const std::size_t count = question_.variants.size();
    const bool user_has_set_threads = question_.jobs != 0;
    const bool starts_all_at_once = !user_has_set_threads && jobs_ > 1 && count <= kMostVariantsAtOnce;
    return starts_all_at_once ? count : jobs_;
  }

  // Returns false if the listener has stopped the runs.
  bool run_variants() {
    const std::size_t count = question_.variants.size();
    variants_.results.resize(count);
    return run_ordered(
        count, threads_for_variants(),
        {.work = [this](std::size_t i) { variants_.results[i] = run_scenario(question_.variants[i], {}).value(); },
         .done = [](std::size_t) { return true; },
         .waiting = [this] { return listener_.go_on(); }});
  }

  // A run that has not judged all of its expectations cannot answer a question about one of them.
  void check_expectations_are_judged() const {
    const bool asks_about_expectation = subject_.expectation > 0;
    if (asks_about_expectation && std::ranges::any_of(variants_.results, &Result::has_unjudged))
      throw OutputError{say("why.unjudged")};
  }

  NoAnswer no_answer() const {
    const Scenario& first_variant = *question_.variants.front();
    NoAnswer none{.subject = subject_, .client = variants_.client, .results = variants_.results};
    none.subject.figure = figure_for_client(none.results.front(), subject_.figure, none.client);
    for (const Result& result : none.results)
      if (none.caveat.empty()) none.caveat = caveat_of(result);
    none.from_journal = first_variant.outside != nullptr;
    const bool may_concern_order = subject_.text.empty() || subject_.kind == SymptomKind::reordered;
    if (may_concern_order) none.order = keyless_order(first_variant, none.client);
    // The text of the advice needs the YAML of the scenario to print its changes.
    if (none.order.note) none.tree = tree_of_run(first_variant, question_.text, question_.overrides, {});
    return none;
  }

  Answer answer_about_problem(std::size_t variant) {
    const Result& result = variants_.results[variant];
    Answer answer = explain_symptom(variant, asked_symptom(result, subject_, variants_.client).value());
    const bool has_example_record = answer.finding.example >= 0;
    if (has_example_record)
      begin_record_history(variant, {.producer = answer.finding.client, .index = answer.finding.example}, answer);
    answer.states_figure = subject_.figure != Figure::none;
    // The symptom can cover only a part of the named figure, or belong to a producer instead of the named group.
    if (const std::string& client = variants_.client; answer.states_figure)
      answer.figure = highest_value(result, figure_for_client(result, subject_.figure, client), client);
    if (!answer.states_figure && is_other_kind_than_asked(answer.symptom.kind))
      answer.absent_problem = {"why.nearest-harm", {{"subject", subject_.text}, {"of", variants_.client}}};
    complete(variant, answer);
    return answer;
  }

  // If the run lacks the kind of symptom that the user has named, the answer explains the closest kind. The kind
  // `passed` means that a group never reads the records from before its start. The subject "skipped" covers that kind,
  // so `passed` does not count as another kind.
  bool is_other_kind_than_asked(SymptomKind explained) const {
    return subject_.kind && subject_.kind != explained && explained != SymptomKind::passed;
  }

  // The answer explains the loss in the first variant that loses the record. If no variant loses the record, the answer
  // is its history in the first variant that has it.
  Answer answer_about_record() {
    struct RecordInVariant {
      std::size_t variant;
      RecordName record;
    };
    std::optional<RecordInVariant> first_found;
    for (std::size_t variant = 0; variant < question_.variants.size(); ++variant) {
      const std::optional<RecordName> record = record_named(question_.variants[variant], subject_.text);
      if (!record) continue;
      if (was_lost(question_.variants[variant], *record)) return answer_about_lost_record(variant, *record);
      if (!first_found) first_found = RecordInVariant{.variant = variant, .record = *record};
    }
    if (!first_found) throw OutputError{say("why.no-record-at", {{"place", subject_.text}})};
    return answer_with_only_history(first_found->variant, first_found->record);
  }

  Answer answer_about_lost_record(std::size_t variant, const RecordName& record) {
    Answer answer = explain_symptom(variant, {.kind = SymptomKind::lost, .client = record.producer});
    begin_record_history(variant, record, answer);
    answer.names_record = true;
    answer.harm = answer.headline;
    answer.headline = {"why.record-lost", {{"record", record.text()}}};
    complete(variant, answer);
    return answer;
  }

  // A record that was not lost has no symptom, so this answer needs no reruns.
  Answer answer_with_only_history(std::size_t variant, const RecordName& record) {
    const Scenario& scenario = *question_.variants[variant];
    Answer answer;
    answer.scenario = scenario.name;
    answer.variant = scenario.variant;
    answer.seed = scenario.seed;
    answer.caveat = caveat_of(variants_.results[variant]);
    begin_record_history(variant, record, answer);
    record_history_->add_to(answer);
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
    const bool names_one_wait = symptom.number > 0;  // as in `why outage:2`
    if (names_one_wait && !answer.finding.symptom)
      throw OutputError{
          say("why.no-such-wait", {{"harm", name(symptom.kind)}, {"number", symptom.number}, {"of", symptom.client}})};
    if (subject_.text.empty()) answer.other_problems = problems_besides(variants_, result, answer);
    answer.unaffected_variants = variants_.unaffected_variants(result, symptom);
    answer.from_journal = scenario.outside != nullptr;
    answer.caveat = caveat_of(result);
    if (symptom.kind == SymptomKind::latency) answer.throughput = awaited_sends_note(scenario, result, symptom.client);
    return answer;
  }

  // Names the record in the answer, and starts the run that collects its history. With several threads, that run
  // continues in the background during the reruns.
  void begin_record_history(std::size_t variant, const RecordName& record, Answer& answer) {
    answer.record = record.text();
    const auto run_on = jobs_ > 1 ? RecordHistory::RunOn::own_thread : RecordHistory::RunOn::calling_thread;
    record_history_.emplace(question_.variants[variant], record, run_on);
  }

  void complete(std::size_t variant, Answer& answer) {
    const RunsBeforeReruns runs{.results = variants_.results,
                                .explained_variant = variant,
                                .record_history = record_history_ ? &*record_history_ : nullptr,
                                .early_confirmation = early_confirmation_ ? &*early_confirmation_ : nullptr};
    complete_answer(question_, runs, listener_, answer);
  }

  const WhyQuestion& question_;
  const WhySubject& subject_;
  WhyListener& listener_;
  std::size_t jobs_;
  VariantResults variants_;
  std::optional<RecordHistory> record_history_;
  std::optional<EarlyConfirmation> early_confirmation_;
};

}  // namespace

std::variant<Answer, NoAnswer> ask_why(const WhyQuestion& question, WhyListener& listener) {
  return WhyProcedure{question, listener}.run();
}

}  // namespace kafkasim::sim
