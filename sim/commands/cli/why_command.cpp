// `kafkasim why`: the cause of what went wrong.
#include <algorithm>
#include <filesystem>
#include <memory>
#include <ostream>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/base/stable_order.hpp"
#include "sim/commands/cli/command_line.hpp"
#include "sim/commands/cli/inspected_runs.hpp"
#include "sim/commands/cli/interrupt.hpp"
#include "sim/commands/cli/load.hpp"
#include "sim/commands/cli/progress.hpp"
#include "sim/commands/runner/recorded_run.hpp"
#include "sim/commands/whatif/entries.hpp"
#include "sim/commands/why/answer.hpp"
#include "sim/commands/why/cures.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/host.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {
namespace {

class Inquiry {
 public:
  Inquiry(const WhyOptions& options, InspectedRuns asked, const Terminal& terminal)
      : options_{options}, asked_{std::move(asked)}, of_{options.of}, progress_{terminal} {}

  // Nothing when nothing bad happened; throws OutputError for a subject that does not fit.
  std::optional<Answer> answer() {
    const ReadSubject subject = read_subject(options_.subject);
    if (!subject.problem.empty()) throw OutputError{subject.problem};
    const ProgressLine line{progress_};
    if (!run_all()) return std::nullopt;
    check_client();
    if (!subject.asked.record.empty()) return of_record(subject.asked.record);
    const std::size_t chosen = choose(subject.asked);
    if (chosen == results_.size()) return std::nullopt;
    scenario_ = asked_.variants[chosen];
    return of_harm(results_[chosen], *complaint(subject.asked, results_[chosen]));
  }

  /// What to say if there is no answer.
  std::string nothing() const {
    std::vector<std::string> failed;
    for (const Result& result : results_)
      for (std::size_t i = 0; i < result.expectations.size(); ++i)
        if (const std::string number = std::to_string(i + 1);
            !result.expectations[i].holds && std::find(failed.begin(), failed.end(), number) == failed.end())
          failed.push_back(number);
    const AskedFor asked = read_subject(options_.subject).asked;
    const Message others =
        failed.empty() ? Message{} : Message{"why.failed-checks", {{"checks", failed}, {"first", failed.front()}}};
    return say(asked.expectation > 0 ? "why.check-passes"
               : asked.kind          ? "why.no-such-harm"
                                     : "why.no-problem",
               {{"subject", options_.subject},
                {"of", of_},
                {"unmeasured", asked.kind == SymptomKind::reordered ? Message{"why.order-unmeasured"} : Message{}},
                {"others", others}});
  }

 private:
  bool run_all() {
    constexpr std::size_t kFewVariants = 4;
    results_.resize(asked_.variants.size());
    const auto work = [&](std::size_t i) { results_[i] = *run_recorded(asked_.variants[i], {}); };
    // Three variants on two cores finish sooner if all three start at once.
    const bool at_once = options_.jobs == 0 && jobs() > 1 && results_.size() <= kFewVariants;
    return run_ordered(results_.size(), at_once ? results_.size() : jobs(),
                       {work, [](std::size_t) { return true; }, go_on()});
  }

  // --of names somebody; of a group's member it is the group that suffered.
  void check_client() {
    if (of_.empty()) return;
    const std::vector<std::string> known = clients_of(results_.front());
    const std::string plain = of_.substr(0, of_.find('/'));
    if (std::find(known.begin(), known.end(), plain) == known.end())
      throw OutputError{"there is no producer or group '" + of_ + "'" + hint(of_, known)};
    for (const auto& [group, figures] : results_.front().delivery)
      if (group == plain) of_ = plain;
  }

  std::size_t jobs() const { return options_.jobs == 0 ? all_cores() : options_.jobs; }
  std::function<bool()> go_on() {
    return [this] {
      progress_.show_search(say("why.progress"));
      return !interrupted();
    };
  }

  std::optional<Complaint> complaint(const AskedFor& asked, const Result& result) const {
    if (asked.expectation > result.expectations.size())
      throw OutputError{say(result.expectations.empty() ? "why.no-checks" : "why.no-such-check",
                            {{"count", result.expectations.size()}})};
    if (asked.expectation > 0) {
      if (result.expectations[asked.expectation - 1].holds) return std::nullopt;
      Complaint found = about(result, asked.expectation - 1);
      if (!of_.empty()) found.of = of_;
      return found;
    }
    return asked.kind ? named_harm(result, *asked.kind, asked.number, of_) : worst(result, of_);
  }

  // The variant that suffered most; results_.size(): none did.
  std::size_t choose(const AskedFor& asked) {
    std::size_t chosen = results_.size();
    std::tuple<bool, int, std::int64_t> most{};
    for (std::size_t i = 0; i < results_.size(); ++i) {
      const std::optional<Complaint> found = complaint(asked, results_[i]);
      if (!found) continue;
      const std::tuple one{found->expectation.has_value(), -static_cast<int>(found->kind), amount(results_[i], *found)};
      if (chosen == results_.size() || one > most) {
        chosen = i;
        most = one;
      }
    }
    return chosen;
  }

  Answer of_harm(const Result& before, const Complaint& asked) {
    Answer answer = explain(before, asked);
    const Complaint& complaint = answer.complaint;
    Finding& finding = answer.finding;
    if (complaint.number > 0 && !finding.symptom)
      throw OutputError{say("why.no-such-wait",
                            {{"harm", sim::name(complaint.kind)}, {"number", complaint.number}, {"of", complaint.of}})};
    if (options_.subject.empty() && (!complaint.expectation || !finding.symptom))
      answer.besides = besides(before, complaint);
    if (record_)
      follow(*record_, answer);
    else if (finding.example >= 0)
      follow({finding.client, finding.example}, answer);
    // Reruns need something to measure, and nobody wants to prevent what an expectation asks for.
    if (complaint.too_little || (!complaint.expectation && amount(before, complaint) == 0)) return answer;
    answer.others = spared_variants(before, complaint);
    const TrialPlan plan = plan_of(answer, before);
    if (plan.shortened) answer.shortened_to = plan.further;
    Cures cures = find_cures(plan, before, complaint, *scenario_, finding);
    answer.trials = std::move(cures.trials);
    answer.needed = std::move(cures.needed);
    if (!plan.shortened && severity_of(complaint.kind) != SymptomSeverity::delay && finding.to != kNever &&
        !answer.needed.empty())
      answer.danger = danger_window(plan, before, complaint, answer.needed, std::max(finding.to, finding.stamp.at));
    return answer;
  }

  // "ten-seconds (transaction.timeout.ms=10000)"
  std::vector<std::string> spared_variants(const Result& before, const Complaint& complaint) const {
    std::vector<std::string> all;
    for (const Result& other : results_) {
      if (other.variant == before.variant || complaint.number > 0) continue;
      const ExpectationResult* const expected = expectation_of(other, complaint);
      if (expected != nullptr ? !expected->holds
                              : !spared(complaint, amount(before, complaint), amount(other, complaint)))
        continue;
      std::string text = other.variant;
      for (const Trait& trait : other.traits)
        if (trait.of == other.variant && !trait.text.empty()) text += " (" + trait.text + ")";
      all.push_back(std::move(text));
    }
    return all;
  }

  TrialPlan plan_of(const Answer& answer, const Result& before) {
    TrialPlan plan{.file = asked_.options.files.front(),
                   .sets = asked_.options.sets,
                   .variant = answer.variant,
                   .seed = answer.seed,
                   .jobs = jobs(),
                   .go_on = go_on(),
                   .further_range = options_.seed_range};
    if (options_.seeds)
      plan.further = *options_.seeds;
    else if (!options_.json)  // scripts rely on all fields
      shorten(plan, before.events);
    return plan;
  }

  void name(Answer& answer) const {
    answer.scenario = scenario_->name;
    answer.variant = scenario_->variant;
    answer.seed = scenario_->seed;
  }

  void follow(const RecordName& record, Answer& answer) const {
    Journey journey{record};
    Simulation simulation{scenario_};
    simulation.observe(&journey);
    simulation.run();
    answer.record = record.text();
    answer.place = journey.place();
    answer.journey = journey.steps();
  }

  // Its way; where it was lost, why. Of several variants the first that lost it.
  Answer of_record(const std::string& text) {
    std::optional<std::size_t> first;  // variant that has it
    for (std::size_t i = 0; i < asked_.variants.size(); ++i) {
      scenario_ = asked_.variants[i];
      const std::optional<RecordName> record = record_named(text);
      if (!record) continue;
      if (!first) {
        first = i;
        record_ = record;
      }
      if (!was_lost(*record)) continue;
      record_ = record;
      Answer answer = of_harm(results_[i], {SymptomKind::lost, record->producer});
      answer.headline = {"why.record-lost", {{"record", record->text()}}};
      return answer;
    }
    if (!first) throw OutputError{say("why.no-record-at", {{"place", text}})};
    scenario_ = asked_.variants[*first];
    Answer answer;
    name(answer);
    follow(*record_, answer);
    if (answer.journey.empty()) throw OutputError{say("why.no-such-record", {{"record", record_->text()}})};
    answer.complaint.of = record_->producer;
    answer.headline = {"why.record-history", {{"record", record_->text()}}};
    return answer;
  }

  // Nothing when no record ever lay at that offset.
  std::optional<RecordName> record_named(const std::string& text) const {
    if (std::optional<RecordName> record = read_record(text)) return record;
    const std::size_t at = text.rfind('@');
    if (at == std::string::npos) throw OutputError{say("why.bad-record", {{"text", text}})};
    const Read<std::int64_t> offset = read_integer(std::string_view{text}.substr(at + 1));
    if (!offset.ok()) throw OutputError{say("why.bad-record", {{"text", text}})};
    OffsetSearch search{text.substr(0, at), offset.value};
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
  InspectedRuns asked_;
  std::string of_;               // whose harm; "" = whoever suffered most
  std::vector<Result> results_;  // by variant
  ScenarioPtr scenario_;
  std::optional<RecordName> record_;  // that is asked about
  Progress progress_;
};

}  // namespace

int why_command(const WhyOptions& options, const Terminal& terminal) {
  try {
    std::optional<InspectedRuns> asked = load_inspected(options, terminal);
    if (!asked) return exit_code::usage;
    Inquiry inquiry{options, std::move(*asked), terminal};
    const std::optional<Answer> answer = inquiry.answer();
    stop_if_interrupted();
    if (!answer)
      terminal.out << (options.json ? "{\n  \"harm\": null\n}\n" : inquiry.nothing() + "\n");
    else
      terminal.out << (options.json ? answer_json(*answer)
                                    : answer_text(*answer, static_cast<std::size_t>(terminal.columns)));
    return exit_code::holds;
  } catch (const InvariantViolation& broken) {
    terminal.err << "kafkasim: internal error: " << broken.what() << "\n";
    return exit_code::broken;
  }
}

}  // namespace kafkasim::sim
