// The checker accepts the sentences of a corpus of runs, and rejects false versions of each template.
//
// - Each printed argument of a true sentence gets another value. A host or a partition becomes another one of that run.
// - Each required argument is left out.
// - A sentence without arguments is moved to the findings of other runs. It must be rejected for the same kind of
//   problem in a run that has all features of a run in which it is true.
#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <limits>
#include <map>
#include <set>

#include <fmt/format.h>

#include "sim/analysis/causes/fact_index.hpp"
#include "sim/analysis/claims/checker.hpp"
#include "sim/analysis/claims/clause_rules.hpp"
#include "sim/api/run.hpp"
#include "sim/common/text/catalogue.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/run/check/verdict.hpp"
#include "tests/sim/analysis/claims/claim_corpus.hpp"
#include "tests/sim/scenario/reader/load.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::false_sentences_test {

using Names = std::set<std::string>;
// The kind of a finding, and the features of its run.
using Context = std::pair<SymptomKind, std::uint32_t>;

struct Tally {
  std::set<Context> accepted, rejected_elsewhere;
  Names arguments, caught;  // the printed arguments of the true sentences, and those with a rejected false value
};

struct Tallies {
  std::map<std::string, Tally> by_template;
  std::string false_rejections, incomplete_accepted;
};

// The arguments whose values a template prints. `optional` includes those in brackets.
Names printed_arguments(std::string_view text, bool optional) {
  Names names;
  int depth = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    depth += text[i] == '[' ? 1 : text[i] == ']' ? -1 : 0;
    if (text[i] != '{' || (depth > 0 && !optional)) continue;
    const std::size_t end = text.find_first_of("}:#?*;", i);
    if (text[end] != '?') names.emplace(text.substr(i + 1, end - i - 1));
  }
  return names;
}

std::vector<const Template*> checked_templates() {
  std::vector<const Template*> checked;
  for (const Template& entry : templates())
    if (!conditions_of(Message{entry.id}).empty()) checked.push_back(&entry);
  return checked;
}

std::uint32_t features_of(const RunStates& run) {
  const View& view = run.view;
  const Scenario& scenario = view.scenario();
  bool shares = false, librdkafka = false, transactions = false, positions = false;
  for (const GroupSpec& group : scenario.consumers) {
    shares = shares || group.share();
    librdkafka = librdkafka || group.prototype.config.client.is_librdkafka();
  }
  for (const ProducerSpec& producer : scenario.producers) {
    librdkafka = librdkafka || producer.config.client.is_librdkafka();
    transactions = transactions || !producer.transactional_id.empty();
  }
  for (const GroupFacts& group : run.facts.groups) positions = positions || !group.positions.empty();
  std::uint32_t features = 0;
  for (const bool has : {!scenario.consumers.empty(), shares, librdkafka, transactions, positions,
                         !scenario.queues.empty(), !run.facts.impairments.empty(), !run.result.effects.empty(),
                         view.mirror() != nullptr, view.registry() != nullptr, view.security() != nullptr,
                         view.quotas() != nullptr, view.state_stores() != nullptr, view.outside() != nullptr})
    features = 2 * features + (has ? 1 : 0);
  return features;
}

std::vector<std::string> other_names(const RunStates& run, const std::string& name) {
  std::vector<std::string> others;
  const std::size_t hyphen = name.rfind('-');
  if (const std::optional<HostIndex> host = run.host(name)) {
    for (const bool same_kind : {true, false})
      for (const HostFact& other : run.facts.hosts)
        if (const HostFact& own = run.facts.hosts[*host];
            other.process != own.process && others.size() < 4 && (other.kind == own.kind) == same_kind)
          others.push_back(other.name);
  } else if (hyphen != std::string::npos && run.partition(name).topic.known()) {
    for (const auto& [tp, facts] : run.facts.partitions)
      if (run.view.names().name(tp) != name && others.size() < 4) others.push_back(run.view.names().name(tp));
    others.push_back(name + "1");
  } else {
    others.push_back(name + "1");  // a number or a word
  }
  return others;
}

std::vector<MessageArgument> other_values(const RunStates& run, const MessageArgument& argument) {
  using enum MessageArgument::Type;
  std::vector<MessageArgument> values;
  if (argument.type == names) {
    for (const std::string& name : other_names(run, argument.names.front())) values.emplace_back(argument.name, name);
  } else if (argument.type == messages) {
    const Message& inner = argument.messages.front();
    for (const MessageArgument& part : inner.arguments())
      for (const MessageArgument& value : other_values(run, part))
        values.emplace_back(argument.name, Message{inner}.set(value));
    if (inner.arguments().empty()) values.emplace_back(argument.name, Message{"name.run"});
  } else if (argument.type == time) {
    values.emplace_back(argument.name, time, argument.number + Duration{7s}.count());
  } else if (argument.number < std::numeric_limits<std::int64_t>::max() / 4) {
    values.emplace_back(argument.name, argument.type, 3 * argument.number + 7);
  }
  return values;
}

void falsify(const RunStates& run, const Finding& finding, const FindingStep& step, Tally& tally) {
  const Names printed = printed_arguments(find_template(step.clause.id())->text, true);
  for (const MessageArgument& argument : step.clause.arguments()) {
    const std::string name{argument.name};
    if (!printed.contains(name) || tally.caught.contains(name)) continue;
    tally.arguments.insert(name);
    for (const MessageArgument& value : other_values(run, argument)) {
      FindingStep planted = step;
      planted.clause.set(value);
      if (!objection_to(run, finding, planted).empty()) tally.caught.insert(name);
    }
  }
}

// One line for each required argument without which the checker accepts the sentence.
std::string accepted_without_argument(const RunStates& run, const Finding& finding, const FindingStep& step) {
  std::string lines;
  for (const std::string& name : printed_arguments(find_template(step.clause.id())->text, false)) {
    FindingStep planted = step;
    planted.clause.set({step.clause.find(name)->name, kNever});
    if (objection_to(run, finding, planted).empty()) lines += std::string{step.clause.id()} + ":" + name + "\n";
  }
  return lines;
}

void plant_in(const RunStates& run, const Finding& finding, bool moves, Tallies& tallies) {
  static const std::vector<const Template*> kChecked = checked_templates();
  const Context context{finding.kind, features_of(run)};
  Names own;
  for (const std::vector<FindingStep>* steps : {&finding.explanation.steps, &finding.causes})
    for (FindingStep step : *steps)
      for (const Message& single : single_clauses(Message{step.clause})) {
        step.clause = single;
        own.emplace(single.id());
        if (const std::string objection = objection_to(run, finding, step); !objection.empty()) {
          tallies.false_rejections +=
              fmt::format("{}: {}: {} ({})\n", single.id(), objection, single.text(), finding.symptom.text());
          continue;
        }
        Tally& tally = tallies.by_template[std::string{single.id()}];
        tally.accepted.insert(context);
        falsify(run, finding, step, tally);
        tallies.incomplete_accepted += accepted_without_argument(run, finding, step);
      }
  if (!moves) return;
  for (const Template* entry : kChecked)
    if (const std::string id{entry->id}; printed_arguments(entry->text, false).empty() && !own.contains(id) &&
                                         !objection_to(run, finding, Message{entry->id}).empty())
      tallies.by_template[id].rejected_elsewhere.insert(context);
}

// Findings cite only a few of the faults, decisions and states of a run. This one has some of each template.
Finding finding_of_facts(const RunStates& run) {
  const Verdict verdict = judge(run.view);
  const FactIndex index{run.view, run.facts, verdict};
  std::vector<FindingStep> steps;
  for (std::size_t id = 0; id < run.facts.impairments.size(); ++id) steps.push_back(index.fault_step(id));
  for (std::size_t id = 0; id < run.facts.decisions.size(); ++id) steps.push_back(index.decision_steps(id).front());
  for (const Wait& wait : run.facts.waits.waits) steps.push_back(index.state_step(wait));
  Finding finding{.kind = SymptomKind::errors, .client = "", .symptom = {FindingType::diverged}};
  std::map<std::string_view, int> tries;
  // The analysis gives some states other words, so the plain ones need not be true.
  for (const FindingStep& step : steps)
    if (step && ++tries[step.clause.id()] <= 3 && single_clauses(step.clause).size() == 1 &&
        objection_to(run, finding, step).empty())
      finding.explanation.steps.push_back(step);
  return finding;
}

Tallies plant_in(const std::shared_ptr<const Scenario>& scenario) {
  Tallies tallies;
  RunWatch watch;
  watch.read_findings = [&](const View& view, const Facts& facts, const Result& result) {
    const RunStates run{view, facts, result};
    std::set<FindingType> types;
    for (const std::vector<Finding>* findings : {&result.findings, &result.controller_outages})
      for (const Finding& finding : *findings) plant_in(run, finding, types.insert(finding.type()).second, tallies);
    plant_in(run, finding_of_facts(run), true, tallies);
  };
  run_scenario(scenario, watch);
  return tallies;
}

Tallies plant_in_corpus() {
  const std::vector<claim_corpus::Run> runs = claim_corpus::runs();
  std::vector<Tallies> by_run(runs.size());
  Tallies totals;
  OrderedWork pieces;
  pieces.work = [&](std::size_t i) { by_run[i] = plant_in(runs[i].scenario); };
  pieces.done = [&](std::size_t i) {
    const Tallies own = std::exchange(by_run[i], {});
    if (!own.false_rejections.empty()) totals.false_rejections += "in " + runs[i].name + "\n" + own.false_rejections;
    totals.incomplete_accepted += own.incomplete_accepted;
    for (const auto& [id, tally] : own.by_template) {
      Tally& sum = totals.by_template[id];
      sum.accepted.insert_range(tally.accepted);
      sum.rejected_elsewhere.insert_range(tally.rejected_elsewhere);
      sum.arguments.insert_range(tally.arguments);
      sum.caught.insert_range(tally.caught);
    }
    return true;
  };
  run_ordered(runs.size(), all_cores(), pieces);
  return totals;
}

bool is_rejected_in_similar_run(const Tally& tally) {
  for (const auto& [kind, features] : tally.accepted)
    for (const auto& [other_kind, others] : tally.rejected_elsewhere)
      if (kind == other_kind && (features & ~others) == 0) return true;
  return false;
}

// Each gap is "ID" for a template without a rejected false sentence, or "ID:ARGUMENT" for a value that is not checked.
Names gaps_of(Tallies& tallies) {
  Names gaps;
  for (const Template* entry : checked_templates()) {
    const std::string id{entry->id};
    const Tally& tally = tallies.by_template[id];
    if (tally.caught.empty() && !is_rejected_in_similar_run(tally)) {
      gaps.insert(id);
      continue;
    }
    for (const std::string& argument : tally.arguments)
      if (!tally.caught.contains(argument)) gaps.insert(id + ":" + argument);
  }
  return gaps;
}

Names accepted_gaps() {
  std::ifstream file{test::source_path("tests/sim/analysis/claims/unchecked.list")};
  Names gaps;
  for (std::string word; file >> word;)
    if (word.starts_with('#'))
      std::getline(file, word);
    else
      gaps.insert(word);
  return gaps;
}

std::string lacking_in(const Names& known, const Names& names) {
  std::string lacking;
  for (const std::string& name : names)
    if (!known.contains(name)) lacking += name + "\n";
  return lacking;
}

TEST_CASE("the checker rejects a false sentence of each template, and no true one", "[analysis][table]") {
  Tallies tallies = plant_in_corpus();
  CHECK(tallies.false_rejections == "");
  CHECK(tallies.incomplete_accepted == "");
  CHECK(std::ranges::any_of(tallies.by_template, [](const auto& entry) { return !entry.second.caught.empty(); }));
  if (std::getenv("KAFKASIM_QUICK") != nullptr) return;  // the sample has only some of the templates
  const Names gaps = gaps_of(tallies), accepted = accepted_gaps();
  INFO(checked_templates().size() << " templates have a rule");
  const std::string new_gaps = lacking_in(accepted, gaps), closed_gaps = lacking_in(gaps, accepted);
  CHECK(new_gaps == "");
  if (!closed_gaps.empty()) WARN("unchecked.list no longer needs:\n" << closed_gaps);
}

}  // namespace kafkasim::sim::false_sentences_test
