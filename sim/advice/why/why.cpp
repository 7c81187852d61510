// The steps:
// 1. Run each variant once.
// 2. Choose the variant to explain: the most affected one, or the one that has the record that the user has named.
// 3. Explain the symptom from that run alone.
// 4. Complete the answer with further runs, which trace a record, test the faults and search for fixes.
#include "sim/advice/why/why.hpp"

#include <algorithm>

#include "sim/advice/symptoms/symptom_choice.hpp"
#include "sim/advice/why/answer_completion.hpp"
#include "sim/advice/why/early_confirmation.hpp"
#include "sim/advice/why/named_record.hpp"
#include "sim/advice/why/record_history.hpp"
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

// The client in parentheses after a figure, as the summary prints it. Empty if the parentheses name no client: the
// summary also puts words such as "each" there.
std::string client_in_subject(const WhySubject& subject, const Result& result) {
  for (const std::string& client : clients_of(result))
    if (subject.client == client || subject.client == say("summary.client.group-producers", {{"name", client}}))
      return client;
  return "";
}

// Checks the client of `--of`. A member, such as "billing/2", stands for its group. An instance of a producer stays.
std::string client_of_option(const std::string& given, const Result& result) {
  const std::vector<std::string> known = clients_of(result);
  const std::string base_name = without_instance(given);
  if (!std::ranges::contains(known, base_name))
    throw OutputError{"there is no producer or group '" + given + "'" + hint(given, known)};
  const bool is_group = find_figures(result.delivery, base_name) != nullptr;
  return is_group ? base_name : given;
}

// What a focused run has left out. It is empty for a whole run.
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
    resolve_client();
    if (subject_.expectation > 0 && std::ranges::any_of(variants_.results, &Result::has_unjudged))
      throw OutputError{say("why.unjudged")};
    if (subject_.is_record) return answer_about_record();
    const std::optional<std::size_t> variant = variants_.most_affected(subject_);
    if (!variant) return no_answer();
    return answer_about_problem(*variant);
  }

 private:
  // Starts reruns beside the first run. With several variants, the variant to explain is not yet known.
  void begin_early_confirmation() {
    if (question_.variants.size() > 1 || subject_.is_record) return;
    const ScenarioPtr& scenario = question_.variants.front();
    const auto choose_symptom = [subject = subject_, client = variants_.client](const Result& result) {
      return asked_symptom(result, subject, client);
    };
    early_confirmation_.emplace(plan_for_question(question_, *scenario, listener_), scenario, choose_symptom);
  }

  // Returns false if the listener has stopped the runs.
  bool run_variants() {
    constexpr std::size_t kFewVariants = 4;
    const std::size_t count = question_.variants.size();
    variants_.results.resize(count);
    // Three variants on two cores finish sooner if all three start at once.
    const bool starts_all_at_once = question_.jobs == 0 && jobs_ > 1 && count <= kFewVariants;
    const std::size_t threads = starts_all_at_once ? count : jobs_;
    return run_ordered(
        count, threads,
        {.work = [this](std::size_t i) { variants_.results[i] = run_scenario(question_.variants[i], {}).value(); },
         .done = [](std::size_t) { return true; },
         .waiting = [this] { return listener_.go_on(); }});
  }

  void resolve_client() {
    const Result& result = variants_.results.front();
    if (variants_.client.empty())
      variants_.client = client_in_subject(subject_, result);
    else
      variants_.client = client_of_option(variants_.client, result);
  }

  NoAnswer no_answer() const {
    const Scenario& first_variant = *question_.variants.front();
    NoAnswer none{.subject = subject_, .client = variants_.client, .results = variants_.results};
    for (const Result& result : none.results)
      if (none.caveat.empty()) none.caveat = caveat_of(result);
    none.from_journal = first_variant.outside != nullptr;
    const bool may_concern_order = subject_.text.empty() || subject_.kind == SymptomKind::reordered;
    if (may_concern_order) none.order = keyless_order(first_variant, none.client);
    if (none.order.note) none.tree = tree_of_run(first_variant, question_.text, question_.overrides, {});
    return none;
  }

  Answer answer_about_problem(std::size_t variant) {
    const Result& result = variants_.results[variant];
    Answer answer = explain_symptom(variant, asked_symptom(result, subject_, variants_.client).value());
    const bool has_example_record = answer.finding.example >= 0;
    if (has_example_record)
      begin_record_trace(variant, {.producer = answer.finding.client, .index = answer.finding.example}, answer);
    answer.states_figure = subject_.figure != Figure::none;
    if (!answer.states_figure && is_other_kind_than_asked(answer.symptom.kind))
      answer.absent_problem = {"why.nearest-harm", {{"subject", subject_.text}, {"of", variants_.client}}};
    complete(variant, answer);
    return answer;
  }

  // If the run lacks the kind of symptom that the user has named, the answer explains the closest kind. The kind
  // `passed`, records from before the start of a group, counts as what the user has asked for.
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
    return history_of_record(first_found->variant, first_found->record);
  }

  Answer answer_about_lost_record(std::size_t variant, const RecordName& record) {
    Answer answer = explain_symptom(variant, {.kind = SymptomKind::lost, .client = record.producer});
    begin_record_trace(variant, record, answer);
    answer.names_record = true;
    answer.harm = answer.headline;
    answer.headline = {"why.record-lost", {{"record", record.text()}}};
    complete(variant, answer);
    return answer;
  }

  // A record that was not lost has no symptom, so this answer needs no reruns.
  Answer history_of_record(std::size_t variant, const RecordName& record) {
    const Scenario& scenario = *question_.variants[variant];
    Answer answer;
    answer.scenario = scenario.name;
    answer.variant = scenario.variant;
    answer.seed = scenario.seed;
    answer.caveat = caveat_of(variants_.results[variant]);
    begin_record_trace(variant, record, answer);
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
    if (subject_.text.empty()) answer.other_problems = variants_.problems_besides(result, answer);
    answer.unaffected_variants = variants_.unaffected_variants(result, symptom);
    answer.from_journal = scenario.outside != nullptr;
    answer.caveat = caveat_of(result);
    if (symptom.kind == SymptomKind::latency) answer.throughput = awaited_sends(scenario, result, symptom.client);
    return answer;
  }

  // The run that traces the record goes on beside the reruns, if there is a thread for it.
  void begin_record_trace(std::size_t variant, const RecordName& record, Answer& answer) {
    answer.record = record.text();
    const bool has_own_thread = jobs_ > 1;
    record_history_.emplace(question_.variants[variant], record, has_own_thread);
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
