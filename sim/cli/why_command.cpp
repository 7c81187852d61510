// `kafkasim why`: explains the cause of a problem, and searches for remedies.
#include <algorithm>
#include <filesystem>
#include <memory>
#include <ostream>
#include <tuple>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/advice/reruns/focused_reruns.hpp"
#include "sim/advice/reruns/what_if_run.hpp"
#include "sim/advice/symptoms/timeline_entries.hpp"
#include "sim/advice/why/early_confirmation.hpp"
#include "sim/advice/why/keyless_order.hpp"
#include "sim/advice/why/record_history.hpp"
#include "sim/advice/why/remedy_search.hpp"
#include "sim/api/load.hpp"
#include "sim/api/recorded_run.hpp"
#include "sim/cli/command_line.hpp"
#include "sim/cli/inspected_runs.hpp"
#include "sim/cli/interrupt.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/present/advice/answer_text.hpp"
#include "sim/present/files/message_json.hpp"
#include "sim/present/files/test_verdict.hpp"
#include "sim/present/terminal/progress.hpp"
#include "sim/present/terminal/warnings_text.hpp"
#include "sim/record/recorder/trail/trail_recorder.hpp"
#include "sim/record/result/coverage.hpp"
#include "sim/record/result/start_up.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/host.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/reader/short_keys.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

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

// Whether another variant has the client, but not the symptom.
bool is_spared_variant(const Result& variant, const Symptom& symptom) {
  if (symptom.number > 0) return false;
  if (symptom.expectation) {
    const ExpectationResult* const expected = expectation_of(variant, symptom);
    return expected != nullptr && expected->holds;
  }
  if (symptom.figure != Figure::none) {
    const std::optional<FigureValue> value = highest_value(variant, symptom.figure, symptom.client);
    return value && value->amount == 0;
  }
  const std::vector<std::string> clients = clients_of(variant);
  return std::ranges::contains(clients, symptom.client) && amount(variant, symptom.kind, symptom.client) == 0 &&
         select(variant, {symptom.kind, symptom.client}).finding == nullptr;
}

// Such as "ten-seconds (transaction.timeout.ms=10000)".
std::string described_variant(const Result& result) {
  std::string text = result.variant;
  for (const Trait& trait : result.traits)
    if (trait.of == result.variant && !trait.text.empty()) text += " (" + trait.text + ")";
  return text;
}

std::optional<Symptom> asked_symptom(const WhySubject& asked, const Result& result, const std::string& client) {
  if (asked.expectation > 0) {
    if (asked.expectation > result.expectations.size() || result.expectations[asked.expectation - 1].holds)
      return std::nullopt;
    Symptom found = expectation_symptom(result, asked.expectation - 1);
    if (!client.empty()) found.client = client;
    return found;
  }
  if (asked.figure != Figure::none) return figure_symptom(result, asked.figure, client);
  if (asked.kind && asked.wrong_count) return wrong_count_symptom(result, *asked.kind, client);
  return asked.kind ? named_symptom(result, *asked.kind, asked.number, client) : default_symptom(result, client);
}

// Runs the variants, chooses the variant and the symptom to explain, and assembles the answer.
class WhyCommand {
 public:
  WhyCommand(const WhyOptions& options, InspectedRuns runs, const Terminal& terminal)
      : options_{options}, runs_{std::move(runs)}, client_{options.of}, terminal_{terminal}, progress_{terminal} {}

  // Returns nothing if the run has no such problem. Throws OutputError for an invalid subject.
  std::optional<Answer> answer() {
    const ParsedSubject subject = read_subject(options_.subject);
    if (!subject.problem.empty()) throw OutputError{subject.problem};
    if (subject.asked.kind == SymptomKind::controller) client_.clear();  // it concerns all clients
    const ProgressLine line{progress_};
    if (runs_.variants.size() == 1 && subject.asked.record.empty())
      early_.emplace(plan_of(*runs_.variants.front()), runs_.variants.front(),
                     [asked = subject.asked, client = client_](const Result& result) {
                       return asked_symptom(asked, result, client);
                     });
    if (!run_all()) return std::nullopt;
    terminal_.err << warning_lines(shown_warnings(results_));
    // The summary also puts words such as "each" there.
    for (const std::string& known : client_.empty() ? clients_of(results_.front()) : std::vector<std::string>{})
      if (subject.asked.client == known ||
          subject.asked.client == say("summary.client.group-producers", {{"name", known}}))
        client_ = known;
    check_client();
    for (const Result& result : results_)
      if (subject.asked.expectation > 0 && result.has_unjudged()) throw OutputError{say("why.unjudged")};
    if (!subject.asked.record.empty()) return explain_record(subject.asked.record);
    const std::size_t chosen = choose_variant(subject.asked);
    if (chosen == results_.size()) return std::nullopt;
    scenario_ = runs_.variants[chosen];
    Answer found = explain_symptom(results_[chosen], *symptom_in(subject.asked, results_[chosen]));
    found.states_figure = subject.asked.figure != Figure::none;
    if (const SymptomKind kind = found.symptom.kind; subject.asked.figure == Figure::none && subject.asked.kind &&
                                                     subject.asked.kind != kind && kind != SymptomKind::passed)
      found.absent_problem = {"why.nearest-harm", {{"subject", options_.subject}, {"of", client_}}};
    return found;
  }

  /// Completes the answer with the reruns, and prints each part of its text when it has it.
  void finish(Answer& answer) {
    AnswerText text{answer, static_cast<std::size_t>(terminal_.columns), options_.all_changes};
    const ProgressLine line{progress_};
    const bool awaits_reruns = answer.has_second_cause();
    if (history_ && !answer.has_cause()) history_->add_to(answer);  // it then stands in for the cause
    if (!awaits_reruns) print(text.harm());
    const auto print_evidence = [&] {
      if (history_) history_->add_to(answer);
      print((awaits_reruns ? text.harm() : "") + text.evidence());
    };
    if (explained_ == nullptr || !add_reruns(*explained_, answer, text, print_evidence)) print_evidence();
    stop_if_interrupted();
    print(text.end());
  }

  /// What the runs of a focused result leave out. It is empty for whole runs.
  std::string caveat() const {
    for (const Result& result : results_)
      if (result.coverage && result.coverage->title() && (!scenario_ || scenario_->variant == result.variant))
        return result.coverage->title().text();
    return "";
  }

  std::string no_answer_json() const {
    JsonWriter json;
    json.begin_object();
    json.key("harm").null();
    if (const Figure figure = read_subject(options_.subject).asked.figure; figure != Figure::none && !results_.empty())
      write_figure(json, highest_value(results_.front(), figure, client_));
    if (!caveat().empty()) json.field("caveat", caveat());
    if (const KeylessOrder order = order_advice(); order.note) {
      json.key("advice").begin_object();
      json.field("text", order.note.text());
      write_message(json, "message", order.note);
      json.field("set", order.sets.front());
      if (order.sets.size() > 1) json.field("with", order.sets.back());
      json.end_object();
    }
    json.end_object();
    return json.take();
  }

  /// The paragraph that follows no_answer_text(), or "".
  std::string advice_text() const {
    const KeylessOrder order = order_advice();
    if (!order.note) return "";
    std::string text = "\n";
    for (const std::string& line : wrap(order.note.text(), static_cast<std::size_t>(terminal_.columns) - 2))
      text += "  " + line + "\n";
    const Node tree = tree_of_run(*runs_.variants.front(), runs_.text, runs_.options.sets, {});
    text += "    " + shortest_set(tree, order.sets.front()) + "\n";
    if (order.sets.size() > 1)
      text += "    " + say("why.together-with", {{"set", shortest_set(tree, order.sets.back())}}) + "\n";
    return text;
  }

  /// The text to print if there is no answer.
  std::string no_answer_text() const {
    std::vector<std::string> failed;
    for (const Result& result : results_)
      for (std::size_t i = 0; i < result.expectations.size(); ++i)
        if (const std::string number = std::to_string(i + 1);
            !result.expectations[i].holds && !std::ranges::contains(failed, number))
          failed.push_back(number);
    const WhySubject asked = read_subject(options_.subject).asked;
    if (asked.kind == SymptomKind::controller) return say("why.controller-works");
    if (asked.figure != Figure::none) return figure_text(asked.figure);
    const bool of_records = asked.kind == SymptomKind::lost || asked.kind == SymptomKind::duplicated ||
                            asked.kind == SymptomKind::reordered;
    if (runs_.variants.front()->outside && asked.expectation == 0 && !of_records) return problems_in_journal();
    Message others =
        failed.empty() ? Message{} : Message{"why.failed-checks", {{"checks", failed}, {"first", failed.front()}}};
    for (const Result& result : results_)
      if (!others && options_.subject.empty()) others = warm_start_hint(result);
    return say(asked.expectation > 0 ? "why.check-passes"
               : asked.kind          ? "why.no-such-harm"
                                     : "why.no-problem",
               {{"subject", options_.subject},
                {"of", client_},
                {"unmeasured", asked.kind == SymptomKind::reordered ? Message{"why.order-unmeasured"} : Message{}},
                {"others", others}});
  }

 private:
  void print(const std::string& text) {
    if (options_.json || text.empty() || interrupted()) return;
    progress_.clear();
    terminal_.out << text << std::flush;
  }

  // The value in each variant, and the definition.
  std::string figure_text(Figure figure) const {
    std::string text;
    for (const Result& result : results_)
      if (const std::optional<FigureValue> value = highest_value(result, figure, client_))
        text += printable_line((result.variant.empty() ? "" : result.variant + ": ") + figure_message(*value).text()) +
                "\n";
    if (text.empty()) return say("why.no-figure", {{"label", row_of(figure).label}, {"of", client_}});
    for (const std::string& line : wrap(std::string{row_of(figure).definition} + " " + say("why.no-explanation"),
                                        static_cast<std::size_t>(terminal_.columns) - 2))
      text += "  " + line + "\n";
    text.pop_back();
    return text;
  }

  KeylessOrder order_advice() const {
    const bool asks_for_order =
        options_.subject.empty() || read_subject(options_.subject).asked.kind == SymptomKind::reordered;
    return asks_for_order ? keyless_order(*runs_.variants.front(), client_) : KeylessOrder{};
  }

  // The requests of real consumers show what went wrong, but no chain of causes.
  std::string problems_in_journal() const {
    std::string text;
    for (const StoryLine& line : results_.front().story)
      if (line.kind == StoryKind::bad && !line.repeated && line.type() == ClauseType::real_application)
        text += "\n  " + printable_line(line.text() + (line.reason() ? " (" + line.reason().text() + ")" : ""));
    return text.empty() ? say("why.journal.scope") : say("why.journal.problems") + text;
  }

  bool run_all() {
    constexpr std::size_t kFewVariants = 4;
    results_.resize(runs_.variants.size());
    const auto work = [&](std::size_t i) { results_[i] = *run_recorded(runs_.variants[i], {}); };
    // Three variants on two cores finish sooner if all three start at once.
    const bool at_once = options_.jobs == 0 && jobs() > 1 && results_.size() <= kFewVariants;
    return run_ordered(results_.size(), at_once ? results_.size() : jobs(),
                       {work, [](std::size_t) { return true; }, go_on()});
  }

  // Validates `--of`. The name of a group member is replaced with the name of its group.
  void check_client() {
    if (client_.empty()) return;
    const std::vector<std::string> known = clients_of(results_.front());
    const std::string plain = without_instance(client_);
    if (!std::ranges::contains(known, plain))
      throw OutputError{"there is no producer or group '" + client_ + "'" + hint(client_, known)};
    for (const auto& [group, figures] : results_.front().delivery)
      if (group == plain) client_ = plain;
  }

  std::size_t jobs() const { return options_.jobs == 0 ? all_cores() : options_.jobs; }
  std::function<bool()> go_on() {
    return [this] {
      progress_.show_search(say("why.progress"));
      return !interrupted();
    };
  }

  std::optional<Symptom> symptom_in(const WhySubject& asked, const Result& result) const {
    std::size_t most = 0;  // an expectation can apply to only some variants
    for (const Result& variant : results_) most = std::max(most, variant.expectations.size());
    if (asked.expectation > most)
      throw OutputError{say(most == 0 ? "why.no-checks" : "why.no-such-check", {{"count", most}})};
    return asked_symptom(asked, result, client_);
  }

  // The index of the most affected variant, or results_.size() if no variant is affected.
  std::size_t choose_variant(const WhySubject& asked) {
    std::size_t chosen = results_.size();
    std::tuple<bool, std::int64_t, bool, int, std::int64_t> best_rank{};
    for (std::size_t i = 0; i < results_.size(); ++i) {
      const std::optional<Symptom> found = symptom_in(asked, results_[i]);
      if (!found) continue;
      // An expectation or a named subject need not be in the list of problems, so its amount decides.
      const Problem* problem = asked.kind ? nullptr : problem_of(results_[i], *found);
      const std::tuple rank{found->expectation.has_value(), problem == nullptr ? 0 : problem->rank,
                            !is_start_up_effect(results_[i], *found), -static_cast<int>(found->kind),
                            amount(results_[i], *found)};
      if (chosen == results_.size() || rank > best_rank) {
        chosen = i;
        best_rank = rank;
      }
    }
    return chosen;
  }

  // Whether the problem's subject selects it, and not another problem, client or variant.
  bool can_ask_for(const Result& result, const Problem& problem) {
    const WhySubject asked = read_subject(word_to_ask(problem)).asked;
    const std::size_t chosen = choose_variant(asked);
    if (chosen == results_.size() || results_[chosen].variant != result.variant) return false;
    const Finding* finding = select(result, problem_symptom(result, problem)).finding;
    return finding != nullptr && select(result, *symptom_in(asked, result)).finding == finding;
  }

  // The note tells how to ask about a further problem. It has its causes if no subject selects the
  // problem, or if it is more serious than the explained symptom.
  OtherProblem other_problem(const Result& result, const Problem& problem, const Symptom& explained) {
    const bool has_subject = can_ask_for(result, problem);
    const Selection largest = select(result, problem_symptom(result, problem));
    OtherProblem other{problem,
                       {has_subject ? "why.besides" : "why.besides-explained", {{"headline", problem.statement}}},
                       largest.finding == nullptr ? Cause::unknown : largest.finding->explanation.cause,
                       std::string{has_subject ? word_to_ask(problem) : ""}};
    if (has_subject) other.note.set({"harm", other.subject});
    if (largest.finding == nullptr || (has_subject && severity_of(problem.kind) >= severity_of(explained.kind)))
      return other;
    other.note.set({"reasons", joined(problem_details(problem), " ")});
    return other;
  }

  // The further outages or pauses of the explained client, which the reruns do not measure.
  void add_other_episodes(const Result& result, Answer& answer) const {
    const Problem* problem = problem_of(result, answer.symptom);
    if (problem == nullptr || problem->is_sum) return;
    for (std::size_t i = 1; i < problem->parts.size(); ++i) {
      const Finding& finding = findings_of(result, *problem)[problem->parts[i].findings.front()];
      if (finding.number == 0) continue;
      const std::string subject = std::string{sim::name(problem->kind)} + ":" + std::to_string(finding.number);
      const std::optional<Symptom> asked = symptom_in(read_subject(subject).asked, result);
      if (!asked || select(result, *asked).finding != &finding) continue;
      Problem episode = *problem;
      episode.statement = problem->parts[i].statement;
      Message note{"why.besides", {{"headline", episode.statement}, {"harm", subject}}};
      answer.other_problems.push_back({std::move(episode), std::move(note), finding.explanation.cause, subject});
    }
  }

  Answer explain_symptom(const Result& before, const Symptom& asked) {
    Answer answer = explain(before, asked);
    const Symptom& symptom = answer.symptom;
    const Finding& finding = answer.finding;
    if (symptom.number > 0 && !finding.symptom)
      throw OutputError{say("why.no-such-wait",
                            {{"harm", sim::name(symptom.kind)}, {"number", symptom.number}, {"of", symptom.client}})};
    if (options_.subject.empty() && !symptom.expectation && results_.size() == 1) add_other_episodes(before, answer);
    if (options_.subject.empty() && (!symptom.expectation || !finding.symptom))
      for (const Problem& problem : other_problems(before, symptom))
        answer.other_problems.push_back(other_problem(before, problem, symptom));
    for (const Result& other : results_)
      if (&other != &before && !symptom.expects_more && is_spared_variant(other, symptom))
        answer.unaffected_variants.push_back(described_variant(other));
    answer.names_record = record_.has_value();
    if (record_)
      trace_record(*record_, answer);
    else if (finding.example >= 0)
      trace_record({finding.client, finding.example}, answer);
    answer.from_journal = scenario_->outside != nullptr;
    if (symptom.kind == SymptomKind::latency) answer.throughput = awaited_sends(*scenario_, before, symptom.client);
    if (!answer.from_journal) explained_ = &before;
    return answer;
  }

  // Returns false if there is nothing to rerun.
  bool add_reruns(const Result& before, Answer& answer, AnswerText& text, const std::function<void()>& print_evidence) {
    const Symptom& symptom = answer.symptom;
    Finding& finding = answer.finding;
    // What-if runs need something to measure. They also must not prevent something that an expectation asks for.
    if (symptom.expects_more) return false;
    Reruns whole{plan_of(*scenario_), scenario_, before, symptom};
    if (before.coverage && !before.coverage->pauses.empty()) whole.plan.focus = before.coverage->pauses;
    if (early_) whole.adopt(early_->take());
    const std::unique_ptr<Reruns> focused = focused_reruns(whole);
    Reruns& reruns = focused ? *focused : whole;
    const WhatIfPlan& plan = reruns.plan;
    if (!options_.seeds && !options_.json) limit_effort(reruns, answer);  // scripts rely on all fields
    const bool has_measure = begin_reruns(reruns, finding);
    answer.symptom = reruns.symptom;
    for (const LoadPause& pause : focused ? *plan.focus : std::vector<LoadPause>{})
      answer.left_out += pause.end - pause.begin;
    answer.is_unmeasured = !has_measure;
    if (!has_measure) return false;
    answer.tree = tree_of_run(*scenario_, runs_.text, runs_.options.sets, {});
    answer.measure = measure_of(before, answer);
    answer.blame = test_blame(reruns, finding);
    answer.test_second_cause(before);
    print_evidence();
    // Whole runs can still correct the verdict of a focused one.
    const RemedyListener print_changes = [&](const std::vector<Remedy>& remedies) { print(text.changes(remedies)); };
    answer.remedies = find_remedies(reruns, finding, plan.focus ? nullptr : print_changes);
    answer.is_shortened = budget_.has_shortened;
    if (plan.focus) {
      confirm_with_whole_runs(whole, answer.remedies);
      print_changes(answer.remedies);
    } else if (options_.json && severity_of(symptom.kind) != SymptomSeverity::delay && finding.to != kNever &&
               !answer.blame.needed.empty()) {
      answer.fault_window =
          find_fault_window(plan, before, symptom, answer.blame.needed, std::max(finding.to, finding.stamp.at));
    }
    return true;
  }

  WhatIfPlan plan_of(const Scenario& scenario) {
    WhatIfPlan plan{.file = runs_.options.files.front(),
                    .sets = runs_.options.sets,
                    .variant = scenario.variant,
                    .seed = scenario.seed,
                    .jobs = jobs(),
                    .show_progress = go_on(),
                    .extra_seed_range = options_.seed_range};
    if (options_.seeds) plan.extra_seeds = *options_.seeds;
    return plan;
  }

  // A run with a story takes about twice as long as a rerun. The metric and the record take one run each.
  void limit_effort(Reruns& reruns, const Answer& answer) {
    std::int64_t done = (answer.record.empty() ? 1 : 2) * work_of(*reruns.before);
    for (const Result& variant : results_) done += 2 * work_of(variant);
    limit_search(reruns.plan, budget_, done, *reruns.before);
  }

  void set_run_identity(Answer& answer) const {
    answer.scenario = scenario_->name;
    answer.variant = scenario_->variant;
    answer.seed = scenario_->seed;
  }

  void trace_record(const RecordName& record, Answer& answer) {
    answer.record = record.text();
    history_.emplace(scenario_, record, jobs() > 1);
  }

  // Traces a record. If a variant loses it, the answer explains the loss in the first such variant.
  Answer explain_record(const std::string& text) {
    std::optional<std::size_t> first;  // the first variant that has the record
    for (std::size_t i = 0; i < runs_.variants.size(); ++i) {
      scenario_ = runs_.variants[i];
      const std::optional<RecordName> record = record_named(text);
      if (!record) continue;
      if (!first) {
        first = i;
        record_ = record;
      }
      if (!was_lost(*record)) continue;
      record_ = record;
      Answer answer = explain_symptom(results_[i], {SymptomKind::lost, record->producer});
      answer.harm = answer.headline;
      answer.headline = {"why.record-lost", {{"record", record->text()}}};
      return answer;
    }
    if (!first) throw OutputError{say("why.no-record-at", {{"place", text}})};
    scenario_ = runs_.variants[*first];
    Answer answer;
    set_run_identity(answer);
    trace_record(*record_, answer);
    history_->add_to(answer);
    if (answer.record_events.empty()) throw OutputError{say("why.no-such-record", {{"record", record_->text()}})};
    answer.symptom.client = record_->producer;
    answer.names_record = true;
    answer.headline = {"why.record-history", {{"record", record_->text()}}};
    return answer;
  }

  // Resolves "checkout#4711" or "orders-0@42". Returns nothing if no record was ever stored at that offset.
  std::optional<RecordName> record_named(const std::string& text) const {
    if (std::optional<RecordName> record = parse_record_name(text)) return record;
    const std::size_t at = text.rfind('@');
    if (at == std::string::npos) throw OutputError{say("why.bad-record", {{"text", text}})};
    const auto offset = read_integer(std::string_view{text}.substr(at + 1));
    if (!offset) throw OutputError{say("why.bad-record", {{"text", text}})};
    OffsetSearch search{text.substr(0, at), *offset};
    Simulation simulation{scenario_};
    simulation.observe(&search);
    simulation.run();
    return search.found();
  }

  bool was_lost(const RecordName& record) const {
    Simulation simulation{scenario_};
    simulation.run();
    const Verdict verdict = judge(simulation.view());
    const Host* host = simulation.view().find(record.producer);
    const auto producer = host == nullptr ? verdict.producers.end() : verdict.producers.find(host->index);
    return producer != verdict.producers.end() && producer->second.lost_records.contains(record.index);
  }

  const WhyOptions& options_;
  InspectedRuns runs_;
  std::string client_;           // empty for the most affected client
  std::vector<Result> results_;  // by variant
  ScenarioPtr scenario_;
  std::optional<RecordName> record_;  // set if the subject is a record
  const Terminal& terminal_;
  Progress progress_;
  SearchBudget budget_;
  const Result* explained_ = nullptr;  // the run whose symptom the answer explains
  std::optional<RecordHistory> history_;
  std::optional<EarlyConfirmation> early_;
};

std::string verdict_text(const TestVerdict& verdict, std::size_t columns) {
  std::string text = verdict.bugs.empty() ? verdict.heading + ".\n\n" : "";
  for (const TestVerdict::Bug& bug : verdict.bugs) {
    for (const std::string& line : wrap(printable(bug.heading), columns)) text += line + "\n";
    for (const std::string* paragraph : {&bug.evidence, &bug.cure})
      for (const std::string& line : wrap(printable(*paragraph), columns - 2)) text += "  " + line + "\n";
    text += "\n";
  }
  const std::string& run = verdict.runs.front();
  return run.empty() || verdict.bugs.empty() ? text
                                             : text + printable_line(say("test.verdict.run", {{"name", run}})) + "\n";
}

// Makes the verdict the first member of a JSON object.
std::string with_verdict(std::string object, const std::optional<TestVerdict>& verdict) {
  if (!verdict) return object;
  JsonWriter json{JsonWriter::Style::one_line};
  write_test_verdict(json, *verdict);
  return object.insert(object.find('{') + 1, "\n  \"test\": " + json.take() + ",");
}

}  // namespace

int why_command(const WhyOptions& given, const Terminal& terminal) {
  WhyOptions options = given;
  const std::optional<TestVerdict> verdict = read_test_verdict(options.file);
  if (verdict) options.file = (std::filesystem::path{options.file} / verdict->runs.front()).string();
  std::optional<InspectedRuns> runs = load_inspected(options, terminal);
  if (!runs) return exit_code::usage;
  WhyCommand command{options, std::move(*runs), terminal};
  std::optional<Answer> answer = command.answer();
  stop_if_interrupted();
  if (answer) answer->caveat = command.caveat();
  if (verdict && !options.json) terminal.out << verdict_text(*verdict, static_cast<std::size_t>(terminal.columns));
  if (!options.json && !command.caveat().empty())
    terminal.out << say("why.caveat", {{"caveat", command.caveat()}}) << "\n";
  if (!answer)
    terminal.out << (options.json ? with_verdict(command.no_answer_json(), verdict)
                                  : command.no_answer_text() + "\n" + command.advice_text());
  else
    command.finish(*answer);
  if (answer && options.json) terminal.out << with_verdict(answer_json(*answer), verdict);
  return exit_code::holds;
}

}  // namespace kafkasim::sim
