#include "tests/chaos/explanations.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <stdexcept>

#include <fmt/format.h>

#include "sim/advice/symptoms/finding_choice.hpp"
#include "sim/advice/symptoms/symptom_choice.hpp"
#include "sim/advice/symptoms/timeline_entries.hpp"
#include "sim/api/run.hpp"
#include "sim/common/util/files.hpp"
#include "sim/present/files/result_json.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/run/world/observer.hpp"
#include "sim/scenario/reader/reader.hpp"
#include "tests/chaos/affected_records.hpp"
#include "tests/chaos/corruptions.hpp"
#include "tests/chaos/printed_table.hpp"
#include "tests/chaos/properties.hpp"
#include "tests/chaos/timeline_property.hpp"
#include "tests/chaos/wait_property.hpp"
#include "tests/support/whole_answer.hpp"
#include "tests/support/wrong_numbers.hpp"

namespace kafkasim::chaos {
namespace {

using sim::Finding;
using sim::Result;
using sim::SymptomKind;
using ScenarioPtr = std::shared_ptr<const sim::Scenario>;

// Sees the same events as the trace.
struct TracedEvents final : sim::EventObserver {
  void executing(const sim::World& /*world*/, std::uint64_t number, const sim::Event& /*event*/) override {
    numbers.push_back(number);
  }
  void noted(const sim::World& world, sim::HostIndex /*who*/, const Note& note) override {
    timeline.noted(world, note);
  }
  bool has(std::uint64_t number) const { return std::ranges::binary_search(numbers, number); }

  std::vector<std::uint64_t> numbers;
  TimelineProperty timeline;
};

struct InvalidScenario : std::runtime_error {
  using std::runtime_error::runtime_error;
};

std::vector<ScenarioPtr> valid_variants(sim::Loaded loaded) {
  for (const sim::Scenario& scenario : loaded.scenarios) sim::check_conditions(scenario, loaded.diagnostics);
  if (sim::has_errors(loaded.diagnostics)) throw InvalidScenario{sim::render(loaded.diagnostics, false)};
  std::vector<ScenarioPtr> variants;
  for (sim::Scenario& scenario : loaded.scenarios)
    variants.push_back(std::make_shared<sim::Scenario>(std::move(scenario)));
  return variants;
}

std::optional<Result> analyzed(const ScenarioPtr& scenario, sim::EventObserver* observer = nullptr) {
  constexpr std::uint64_t kLongestRun = 3'000'000;  // events
  sim::RunWatch watch;
  watch.observer = observer;
  if (corruption().findings != nullptr) watch.edit_findings = corruption().findings;
  watch.go_on = [](std::uint64_t events, Instant /*now*/) { return events < kLongestRun; };
  return sim::run_scenario(scenario, watch);
}

std::string identity(const Finding& finding) {
  return fmt::format("{} of {}, {}, cause '{}'", name(finding.kind), finding.client, finding.amount,
                     id_of(finding.explanation.cause));
}

std::string described(const Finding& finding) {
  return fmt::format("{} at {}: {} ({})", identity(finding), sim::instant_text(finding.from), finding.symptom.text(),
                     sim::reason_text(finding.explanation.reason()));
}

// The number of records with the finding's problem at its client, as `why` states it for this run.
std::int64_t metric_in(const Result& result, const Finding& finding) {
  sim::Symptom symptom{.kind = finding.kind, .client = finding.client, .scope = finding.scope};
  if (!sim::is_wrong_count(symptom)) symptom.scope.reset();
  return sim::amount(result, symptom);
}

// Whether the finding's problem affects the same records without the entry.
bool has_same_records(const sim::Scenario& scenario, std::size_t entry, const Finding& finding) {
  return affected_records(scenario, finding) == affected_records(*sim::without_entries(scenario, {entry}), finding);
}

// Whether the entry and a second one each cause the finding alone. Its metric then falls only without both.
bool is_one_of_two_causes(const sim::Scenario& scenario, std::size_t entry, const Finding& finding,
                          std::int64_t metric) {
  for (std::size_t second = 0; second < scenario.timeline.size(); ++second) {
    if (second == entry) continue;
    const std::optional<Result> alone = analyzed(sim::without_entries(scenario, {second}));
    if (!alone || metric_in(*alone, finding) != metric || !has_same_records(scenario, second, finding)) continue;
    const std::optional<Result> neither = analyzed(sim::without_entries(scenario, {entry, second}));
    if (neither && metric_in(*neither, finding) < metric) return true;
  }
  return false;
}

std::string metrics_of(Result result) {
  result.fingerprint = result.events_fingerprint = "";
  result.events = 0;
  result.timeline.clear();
  result.story.clear();
  result.findings.clear();
  result.problems.clear();
  return sim::result_document({result});
}

// Appends an item to a top-level section in block style. The item goes to the end, because the order of timeline
// entries matters.
std::string with_item(std::string text, const std::string& section, const std::string& item) {
  const std::size_t head = text.find("\n" + section + ":\n");
  if (head == std::string::npos) return text + section + ":\n  " + item + "\n";
  std::size_t end = text.find('\n', head + 1) + 1;
  while (end < text.size() && text[end] == ' ') end = text.find('\n', end) + 1;
  return text.insert(end, "  " + item + "\n");
}

class Properties {
 public:
  explicit Properties(ExplanationCheck& check) : check_{check} {}

  void evidence_is_in_the_trace(const Result& result, const TracedEvents& trace) {
    for (const Finding& finding : result.findings)
      for (const std::uint64_t event : finding.explanation.evidence)
        require("evidence", trace.has(event), fmt::format("event {} of {}", event, identity(finding)));
  }

  // The property reads the sentences, and not the times of the steps. Times within 50 ms print alike.
  void history_is_in_order(const Finding& finding) {
    std::int64_t latest = 0;
    for (const sim::FindingStep& step : finding.explanation.steps) {
      const sim::Message& sentence = step.clause;
      const sim::MessageArgument* at = sentence.find("at");
      // The history of a record leaves out a fault without an effect, and a former leader has the election's time.
      if (at == nullptr || step.is_state() || (step.is_fault() && step.effect == sim::FaultEffect::none) ||
          sentence.id().contains("former-leader"))
        continue;
      require("history-order", Duration{latest - at->number} < 50ms, sentence.text() + " in " + described(finding));
      latest = std::max(latest, at->number);
    }
  }

  void claims_hold(const Result& result) {
    for (const std::string& claim : result.failed_claims) require("claims", false, claim);
    for (const std::string& number : sim::wrong_numbers(result)) require("numbers", false, number);
    for (const Finding& finding : result.findings) {
      check_.compared.insert(check_.compared.end(), finding.explanation.steps.size(), "claims");
      if (sim::has_record_history(finding.kind)) history_is_in_order(finding);
      const std::vector<sim::Message> causes = sim::short_causes(finding);
      require("brief", causes.size() <= 2, "a long cause: " + sim::reason_sentences(causes));
      if (finding.weight == 0) continue;
      ++check_.findings;
      if (finding.explanation.cause == sim::Cause::unknown) check_.unknown.push_back(described(finding));
    }
    for (const sim::StoryLine& line : result.story)
      if (!line.findings.empty())
        require("brief", line.reasons.empty(), "the story has a cause of its own: " + line.reason().text());
  }

  // `why` finds each problem that the story shows.
  void why_finds_story_problems(const Result& result) {
    for (const sim::StoryLine& line : result.story)
      for (const std::size_t index : line.findings) {
        const Finding& finding = result.findings.at(index);
        const auto symptom =
            sim::is_wrong_count({.kind = finding.kind, .scope = finding.scope})
                ? sim::asked_symptom(result, {.kind = finding.kind, .is_wrong_count = true}, finding.client)
                : sim::named_symptom(result, finding.kind, 0, finding.client);
        require("story", symptom.has_value(), "why denies " + described(finding));
      }
  }

  // The story shows each harm to records and each error that `why` explains.
  void story_shows_why_problems(const Result& result) {
    for (const std::string& client : sim::clients_of(result))
      for (std::size_t kind = 0; kind < sim::kSymptomKinds; ++kind) {
        const auto symptom = sim::named_symptom(result, static_cast<SymptomKind>(kind), 0, client);
        const Finding* finding = symptom ? sim::select(result, *symptom).finding : nullptr;
        if (finding == nullptr) continue;
        sim::whole_answer_text(sim::explain(result, *symptom));
        if (finding->weight == 0 || sim::is_wait(finding->kind)) continue;
        const auto shows_it = [&](const sim::StoryLine& line) {
          const auto index = static_cast<std::size_t>(finding - result.findings.data());
          return std::ranges::contains(line.findings, index);
        };
        require("why", std::ranges::any_of(result.story, shows_it), "the story lacks " + described(*finding));
      }
  }

  void timeline_is_complete(const Result& result, const TracedEvents& trace) {
    check_.compared.emplace_back("timeline");
    for (const std::string& event : trace.timeline.omissions(result))
      require("timeline", false, "the timeline lacks " + event);
  }

  // Each fault that the history of lost, duplicated or reordered records names changes which records these are.
  void blamed_entries_matter(const sim::Scenario& scenario, const Result& result) {
    std::map<std::size_t, std::optional<Result>> runs;
    for (const Finding& finding : result.findings) {
      const bool of_records = finding.kind == SymptomKind::lost || finding.kind == SymptomKind::duplicated ||
                              finding.kind == SymptomKind::reordered;
      if (!of_records || finding.entries.empty() || finding.weight == 0 || finding.explanation.is_sampled) continue;
      for (const std::size_t entry : finding.entries) {
        const auto [run, added] = runs.try_emplace(entry);
        if (added) run->second = analyzed(sim::without_entries(scenario, {entry}));
        if (!run->second) continue;
        const std::int64_t metric = metric_in(result, finding);
        const bool matters = metric_in(*run->second, finding) != metric || !has_same_records(scenario, entry, finding);
        require("blame", matters || is_one_of_two_causes(scenario, entry, finding, metric),
                sim::entry_text(scenario, scenario.timeline[entry]) + " has no effect on " + described(finding));
      }
    }
  }

  // Faults that change no metric change no finding.
  void harmless_faults_change_nothing(const std::string& text) {
    std::string faulty =
        with_item(with_item(text, "topics", "unrelated: {}"), "producers", "bystander: { topic: unrelated }");
    for (const char* entry : {"- { at: 4s, note: the freeze ends }", "- { at: 1s, clock: bystander, by: +1ms }",
                              "- { at: 2s, clock: broker 1, by: +1ms }", "- { at: 3s, freeze: bystander, for: 1s }"})
      faulty = with_item(faulty, "timeline", entry);
    const ScenarioPtr scenario = valid_variants(sim::load_scenario("chaos.yaml", faulty)).front();
    const std::size_t first = scenario->timeline.size() - 3;
    const std::optional<Result> before = analyzed(sim::without_entries(*scenario, {first, first + 1, first + 2}));
    std::optional<Result> after = analyzed(scenario);
    if (!before || !after || metrics_of(*before) != metrics_of(*after)) return;
    if (corruption().disturbed != nullptr) corruption().disturbed(*after);
    for (const Finding& finding : after->findings)
      require("harmless", finding.entries.empty() || *finding.entries.rbegin() < first,
              "a harmless fault is blamed for " + described(finding));
    all_occur_in(*after, *before, "a harmless fault removes ");
    all_occur_in(*before, *after, "a harmless fault adds ");
  }

 private:
  void require(Property property, bool holds, const std::string& problem) {
    check_.compared.emplace_back(property.name);
    if (!holds) check_.problems.push_back(violation(property, problem));
  }

  void all_occur_in(const Result& result, const Result& source, const std::string& problem) {
    for (const Finding& finding : source.findings) {
      const auto is_same = [&](const Finding& other) { return identity(other) == identity(finding); };
      require("harmless", std::ranges::any_of(result.findings, is_same), problem + described(finding));
    }
  }

  ExplanationCheck& check_;
};

}  // namespace

ExplanationCheck check_explanations(const std::string& file, Reruns reruns) {
  ExplanationCheck check;
  try {
    for (const ScenarioPtr& scenario : valid_variants(sim::load_scenario_file(file, {}))) {
      TracedEvents trace;
      std::optional<Result> result = analyzed(scenario, &trace);
      check.compared.emplace_back(result ? "runs" : "runs-too-long");
      if (!result) continue;
      if (corruption().result != nullptr) corruption().result(*result);
      Properties properties{check};
      properties.evidence_is_in_the_trace(*result, trace);
      check_printed_table(*result, check);
      check_waits(*result, check);
      properties.claims_hold(*result);
      properties.why_finds_story_problems(*result);
      properties.story_shows_why_problems(*result);
      properties.timeline_is_complete(*result, trace);
      if (reruns == Reruns::none) continue;
      properties.blamed_entries_matter(*scenario, *result);
      if (reruns == Reruns::all) properties.harmless_faults_change_nothing(sim::read_file(file));
    }
  } catch (const InvalidScenario& error) {
    check.problems.push_back(violation("valid", error.what()));
  } catch (const std::exception& error) {
    check.problems.push_back(violation("invariants", error.what()));
  }
  return check;
}

}  // namespace kafkasim::chaos
