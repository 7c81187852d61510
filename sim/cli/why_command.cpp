// `kafkasim why` and `kafkasim state`: the cause of what went wrong, and who believed what.
#include <algorithm>
#include <filesystem>
#include <memory>
#include <ostream>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/base/stable_order.hpp"
#include "sim/cli/command_line.hpp"
#include "sim/cli/interrupt.hpp"
#include "sim/cli/kept_run.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/progress.hpp"
#include "sim/cli/shipped.hpp"
#include "sim/host/host.hpp"
#include "sim/kernel/trace.hpp"
#include "sim/report/ordered_work.hpp"
#include "sim/scenario/diagnostics.hpp"
#include "sim/scenario/number_text.hpp"
#include "sim/text/number_text.hpp"
#include "sim/verdict/verdict.hpp"
#include "sim/why/answer.hpp"
#include "sim/why/beliefs.hpp"
#include "sim/why/cures.hpp"
#include "sim/why/described_group.hpp"
#include "sim/why/entries.hpp"
#include "sim/why/examined.hpp"

namespace kafkasim::sim {
namespace {

int refuse(const Terminal& terminal, const std::string& problem) {
  terminal.err << "kafkasim: error: " << printable(problem) << "\n";
  return exit_code::usage;
}

// One scenario file, or a directory with a kept run; its variants with one seed.
struct Subjects {
  RunOptions options;
  std::vector<ScenarioPtr> variants;
};

std::optional<Subjects> load(const WhyOptions& why, const Terminal& terminal) {
  RunOptions options;
  options.files = {scenario_file(why.file)};
  options.sets = why.sets;
  options.seed = why.seed;
  std::error_code error;
  const std::filesystem::path home{options.files.front()};
  if (std::filesystem::exists(home / "result.json", error) && !std::filesystem::exists(home / "run.json", error))
    throw OutputError{why.file + ": the scenario was not kept there; give its file in place of the directory"};
  options = with_kept_runs(std::move(options), terminal);
  if (options.files.size() > 1)
    throw OutputError{why.file + ": holds several scenarios; name one of them: " + options.files.front()};
  if (options.seeds && !options.seed) options.seed = options.seeds->first;
  bool failed = false;
  std::vector<std::vector<ScenarioPtr>> files =
      load_files(options.files, {options.sets, options.seed}, terminal, failed);
  if (failed) return std::nullopt;
  std::vector<ScenarioPtr> variants = std::move(files.front());
  keep_variants(variants, why.variant.empty() ? options.variants : std::vector{why.variant});
  return Subjects{std::move(options), std::move(variants)};
}

class Inquiry {
 public:
  Inquiry(const WhyOptions& options, Subjects asked, const Terminal& terminal)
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

  // Without an answer: what is made up for by the end is no harm, and worth a word.
  std::string nothing() const {
    std::string who;
    std::int64_t most = 0;
    for (const Result& result : results_)
      for (const auto& [group, lag] : result.lag)
        if (lag.max > most && read_subject(options_.subject).asked.harm == Harm::lag && belongs(group, of_) &&
            !keeps_up(result, group, lag.max)) {
          most = lag.max;
          who = group;
        }
    if (who.empty()) return "Nothing of the kind happened.";
    return "Nobody is behind when the traffic ends. " + who + " was, by up to " + records_text(most) +
           ", and has caught up: the story of 'kafkasim run' says when.";
  }

 private:
  bool run_all() {
    constexpr std::size_t kKept = 4;  // runs in memory: the worst one is looked into
    results_.resize(asked_.variants.size());
    runs_.resize(asked_.variants.size());
    const auto work = [&](std::size_t i) {
      auto run = std::make_unique<ExaminedRun>(asked_.variants[i]);
      results_[i] = (*run)->result();
      if (i < kKept) runs_[i] = std::move(run);
    };
    // Three variants on two cores finish sooner if all three start at once.
    const std::size_t threads = options_.jobs == 0 && jobs() > 1 && results_.size() <= kKept ? results_.size() : jobs();
    return run_ordered(results_.size(), threads, {work, [](std::size_t) { return true; }, go_on()});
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
      progress_.show_search("looking for the cause, and for what would have prevented it");
      return !interrupted();
    };
  }

  std::optional<Complaint> complaint(const AskedFor& asked, const Result& result) const {
    if (asked.expectation > 0) {
      if (asked.expectation > result.expectations.size())
        throw OutputError{result.expectations.empty() ? "the scenario expects nothing"
                          : result.expectations.size() == 1
                              ? "there is one expectation, 1"
                              : "the expectations are 1 to " + std::to_string(result.expectations.size())};
      const ExpectationResult& expectation = result.expectations[asked.expectation - 1];
      if (expectation.holds) return std::nullopt;
      std::optional<Complaint> found = about(expectation, asked.expectation - 1, result);
      if (!found) throw OutputError{"'" + expectation.text + "' speaks of nothing whose cause can be looked for"};
      if (!of_.empty()) found->of = of_;
      return found;
    }
    if (!asked.harm) return worst(result, of_);
    Complaint found{*asked.harm, of_, asked.number, std::nullopt};
    // Records that were never stored are lost, too, and those that lay there before a group came were not read, either.
    if (found.harm == Harm::lost && amount(result, Harm::lost, of_) == 0) found.harm = Harm::failed;
    if (found.harm == Harm::skipped && amount(result, Harm::skipped, of_) == 0) found.harm = Harm::passed;
    if (found.harm == Harm::failed && amount(result, Harm::failed, of_) == 0) found.harm = Harm::uncertain;
    if (found.of.empty()) found.of = sufferer(result, found.harm);
    const std::int64_t much = amount(result, found.harm, found.of);
    if (found.harm == Harm::lag && keeps_up(result, found.of, much)) return std::nullopt;
    if (much > 0) return found;
    const std::optional<Complaint> expected = expected_in_vain(found, result);
    return expected || found.harm != Harm::reordered ? expected : late_copies(result);
  }

  // Where only copies came behind later records it is they that are the matter.
  std::optional<Complaint> late_copies(const Result& result) const {
    for (const auto& [name, figures] : result.records)
      if (figures.reordered > 0 && figures.duplicated > 0 && belongs(name, of_))
        return Complaint{Harm::duplicated, name, 0, std::nullopt};
    return std::nullopt;
  }

  // An expectation may have counted what the figures of every run do not: the order of keys across partitions.
  std::optional<Complaint> expected_in_vain(const Complaint& asked, const Result& result) const {
    for (std::size_t i = 0; i < result.expectations.size(); ++i) {
      if (result.expectations[i].holds) continue;
      std::optional<Complaint> one = about(result.expectations[i], i, result);
      if (one && !one->too_little && one->harm == asked.harm && (of_.empty() || belongs(one->of, of_)) &&
          amount(result, *one) > 0)
        return one;
    }
    return std::nullopt;
  }

  // The variant that suffered most; results_.size(): none did.
  std::size_t choose(const AskedFor& asked) {
    std::size_t chosen = results_.size();
    std::tuple<bool, int, std::int64_t> most{};
    for (std::size_t i = 0; i < results_.size(); ++i) {
      const std::optional<Complaint> found = complaint(asked, results_[i]);
      if (!found) continue;
      const std::tuple one{found->expectation.has_value(), -static_cast<int>(found->harm), amount(results_[i], *found)};
      if (chosen == results_.size() || one > most) {
        chosen = i;
        most = one;
      }
    }
    return chosen;
  }

  // More lag was expected, and there is none when the traffic ends.
  static std::string where_it_was(const Result& before, const Complaint& complaint) {
    for (const auto& [who, lag] : before.lag)
      if (complaint.harm == Harm::lag && who == complaint.of && lag.max > 0)
        return "At its worst " + who + " was " + records_text(lag.max) +
               " behind, and it has caught up since: max(lag(" + who + ")) asks for the worst.";
    return "Nothing of the kind happened.";
  }

  Answer of_harm(const Result& before, Complaint complaint) {
    Answer answer;
    name(answer);
    const std::unique_ptr<ExaminedRun> examined = examined_run();
    const Examined& run = **examined;
    answer.cause = find_cause(run, complaint);
    // Other runs are judged by the wait that is meant, not by another that is always there, as when a group begins.
    const bool group = std::any_of(before.delivery.begin(), before.delivery.end(),
                                   [&](const auto& one) { return one.first == complaint.of; });
    const bool one_wait = complaint.harm == Harm::outage && group && !complaint.expectation;
    if (complaint.number > 0 || (one_wait && answer.cause && answer.cause.from != kNever))
      judge_by(answer.cause, complaint);
    // Where no such wait of its own is known the whole counts: records may have waited for their writer.
    if (one_wait && complaint.number == 0 && complaint.from != kNever &&
        amount(run.view(), before, complaint) * 2 < (complaint.to - complaint.from).count()) {
      complaint.from = complaint.to = kNever;
      complaint.partition.clear();
    }
    answer.complaint = complaint;
    answer.amount = amount_of(before, complaint, answer.cause);
    answer.headline = headline(before, complaint, answer.amount);
    if (options_.subject.empty() && !complaint.expectation)
      for (const Complaint& one : besides(before, complaint))
        answer.besides.emplace_back(one.harm, sim::headline(before, one, sim::amount(before, one)));
    const ExpectationResult* const expected = expectation_of(before, complaint);
    if (complaint.too_little && (answer.amount == 0 || expected->value == "0")) {
      answer.cause = {};
      answer.said[0] = where_it_was(before, complaint);
      return answer;
    }
    if (!complaint.too_little) answer.others = spared_variants(before, complaint);
    const std::vector<StoryLine>& story = run.result().story;
    for (const std::size_t line : way_to(story, answer.cause, complaint)) answer.story.push_back(story[line]);
    if (record_)
      follow(*record_, answer);
    else if (complaint.harm == Harm::lost)
      follow(run, answer);
    answer.said = sentences(answer.cause);
    if (complaint.too_little) return answer;  // what there was of it has a cause; nobody wants it cured
    const TrialPlan plan = plan_of(answer, before);
    if (plan.shortened) answer.shortened_to = plan.further;
    Cures cures = find_cures(plan, before, complaint, *scenario_, answer.cause);
    answer.trials = std::move(cures.trials);
    answer.needed = std::move(cures.needed);
    answer.said = sentences(answer.cause);
    add_needed(run, answer);
    if (!plan.shortened && gravity(complaint.harm) != Gravity::waiting && answer.cause.to != kNever &&
        !answer.needed.empty())
      answer.danger = danger_window(plan, before, complaint, answer.needed, answer.cause.to);
    return answer;
  }

  // What the timeline did belongs to the story where there is no harm without it.
  static void add_needed(const Examined& run, Answer& answer) {
    const std::vector<Entry>& timeline = run.scenario().timeline;
    std::set<Instant> struck;
    for (std::size_t i = 0; i < timeline.size(); ++i)
      if (std::find(answer.needed.begin(), answer.needed.end(), entry_text(timeline[i])) != answer.needed.end())
        struck.insert(run.view().timeline().entries[i].struck);
    for (const StoryLine& line : run.result().story)
      if ((line.kind == StoryKind::fault || line.kind == StoryKind::action) && struck.contains(line.at) &&
          std::find(answer.story.begin(), answer.story.end(), line) == answer.story.end())
        answer.story.push_back(line);
    stable_order(answer.story, [](const StoryLine& a, const StoryLine& b) { return a.at < b.at; });
  }

  std::unique_ptr<ExaminedRun> examined_run() {
    std::unique_ptr<ExaminedRun> run;
    for (std::size_t i = 0; i < runs_.size(); ++i)
      if (asked_.variants[i] == scenario_) run = std::move(runs_[i]);
    runs_.clear();
    if (!run) run = std::make_unique<ExaminedRun>(scenario_);
    return run;
  }

  // One outage or pause of several: when it lasted, and where.
  static void judge_by(const Cause& cause, Complaint& complaint) {
    if (cause.from == kNever)
      throw OutputError{"there is no " + std::string{sim::name(complaint.harm)} + ":" +
                        std::to_string(complaint.number) + " of " + complaint.of};
    complaint.from = cause.from;
    complaint.to = cause.to;
    for (const char* word : {"partition", "where"})  // which one stood still, be it for another's sake
      if (const auto partition = cause.words.find(word); partition != cause.words.end())
        complaint.partition = partition->second;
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

  // One in the middle stands for all.
  void follow(const Examined& run, Answer& answer) const {
    for (const auto& [host, verdict] : run.verdict().producers) {
      const std::string& producer = run.view().history().host_name(host);
      if (!belongs(producer, answer.complaint.of) || verdict.lost_records.empty()) continue;
      std::int64_t left = verdict.lost_records.size() / 2;
      for (const auto& [begin, end] : verdict.lost_records.intervals()) {
        if (left < end - begin) return follow(RecordName{producer, begin + left}, answer);
        left -= end - begin;
      }
    }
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
      Answer answer = of_harm(results_[i], {Harm::lost, record->producer, 0, std::nullopt});
      answer.headline = record->text() + " was lost; " + answer.headline;
      return answer;
    }
    if (!first) throw OutputError{"no producer's record was ever stored as " + text};
    scenario_ = asked_.variants[*first];
    Answer answer;
    name(answer);
    follow(*record_, answer);
    if (answer.journey.empty()) throw OutputError{record_->text() + ": there is no such record"};
    answer.complaint.of = record_->producer;
    answer.headline = "the way of " + record_->text();
    return answer;
  }

  // Nothing when no record ever lay at that offset.
  std::optional<RecordName> record_named(const std::string& text) const {
    if (std::optional<RecordName> record = read_record(text)) return record;
    const std::size_t at = text.rfind('@');
    if (at == std::string::npos)
      throw OutputError{"'" + text + "' is no record; one is written as checkout#4711 or orders-0@42"};
    const Read<std::int64_t> offset = read_integer(std::string_view{text}.substr(at + 1));
    if (!offset.ok()) throw OutputError{"'" + text + "' is no record; one is written as orders-0@42"};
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
  Subjects asked_;
  std::string of_;                                  // whose harm; "" = whoever suffered most
  std::vector<Result> results_;                     // by variant
  std::vector<std::unique_ptr<ExaminedRun>> runs_;  // the same; null: not kept
  ScenarioPtr scenario_;
  std::optional<RecordName> record_;  // that is asked about
  Progress progress_;
};

// As `kafka-consumer-groups --describe` would have answered at that instant.
int describe_group(const WhyOptions& options, const ScenarioPtr& scenario, Instant at, const Terminal& terminal) {
  std::vector<std::string> known;
  for (const GroupSpec& group : scenario->consumers) known.push_back(group.name);
  if (std::find(known.begin(), known.end(), options.group) == known.end())
    return refuse(terminal, "--group " + options.group + ": there is no such group" + hint(options.group, known));
  const std::optional<DescribedGroup> group = group_at(scenario, at, options.group);
  if (!group) return refuse(terminal, "--at " + options.at + ": the run is over before");
  if (!options.json && !group->remark.empty()) terminal.err << "\n" << printable(group->remark) << "\n";
  terminal.out << (options.json ? described_json(*group) : printable(described_text(*group)));
  return exit_code::holds;
}

}  // namespace

int why_command(const WhyOptions& options, const Terminal& terminal) {
  try {
    std::optional<Subjects> asked = load(options, terminal);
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

int state_command(const WhyOptions& options, const Terminal& terminal) {
  const Read<Duration> at = read_duration(options.at);
  if (!at.ok()) return refuse(terminal, "--at " + options.at + ": " + at.problem);
  const std::optional<Subjects> asked = load(options, terminal);
  if (!asked) return exit_code::usage;
  const ScenarioPtr& scenario = asked->variants.front();
  if (!options.group.empty()) return describe_group(options, scenario, kStart + at.value, terminal);
  const std::optional<Beliefs> beliefs = beliefs_at(scenario, kStart + at.value);
  if (!beliefs) return refuse(terminal, "--at " + options.at + ": the run is over before");
  if (options.json) {
    terminal.out << beliefs_json(*beliefs);
    return exit_code::holds;
  }
  terminal.out << printable_line(scenario->name) << " at " << clock_text(beliefs->at) << "  ("
               << (scenario->variant.empty() ? "" : scenario->variant + ", ") << "seed " << scenario->seed << ")\n"
               << printable(beliefs_text(*beliefs, static_cast<std::size_t>(terminal.columns)));
  return exit_code::holds;
}

}  // namespace kafkasim::sim
