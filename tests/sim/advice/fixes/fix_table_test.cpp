// The two tables from which `why` chooses its findings and changes are complete and valid.
#include "sim/advice/fixes/fix_table.hpp"

#include <optional>
#include <string>
#include <vector>

#include "sim/advice/fixes/proposals.hpp"
#include "sim/advice/symptoms/metric_problems.hpp"
#include "sim/common/text/catalogue.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/scenario/reader/reader.hpp"
#include "tests/sim/scenario/reader/load.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::fix_table_test {

// A scenario, and a finding about one of its clients.
struct Example {
  std::string text;
  Scenario scenario;
  Symptom symptom;
  Finding finding;
};

Example example_of(const test::Case& row) {
  const Loaded loaded = load_scenario("example.yaml", row.input);
  INFO(row.title << "\n" << render(loaded.diagnostics, false));
  REQUIRE(loaded.scenarios.size() == 1);
  const auto has = [&](const char* word) { return row.expected.contains(word); };
  Example example{row.input, loaded.scenarios.front(), {.client = "g"}, {}};
  if (has("about the pipeline")) example.symptom.client = "pipe";
  example.finding.partition_names = {"t-0"};
  example.finding.deciding_host = "q";
  if (has("consumer protocol")) example.finding.variant = kConsumerProtocolVariant;
  if (has("slow record")) example.finding.explanation.add({StepKind::slow_work, Message{"slow.records"}});
  return example;
}

// The errors of the changed scenario. Returns nothing unless the row and its prerequisite both change it.
std::optional<std::string> errors_with(const Fix& row, const Example& example) {
  const std::optional<Proposal> proposal =
      propose(row, fix_subject(example.scenario, example.finding, example.symptom));
  if (!proposal || proposal->is_already_set || (row.prerequisite && !proposal->prerequisite)) return {};
  LoadOptions options;
  for (const std::optional<Change>& change : {proposal->prerequisite, proposal->conflicts.removal()})
    if (change) options.overrides.add(*change);
  options.overrides.add(proposal->change);
  const Loaded loaded = load_scenario("example.yaml", example.text, options);
  return loaded.scenarios.empty() ? render(loaded.diagnostics, false) : "";
}

TEST_CASE("each row of the fix table changes some scenario into a valid one", "[why][fixes]") {
  std::vector<Example> examples;
  for (const test::Case& row : test::read_cases(test::source_path("tests/sim/advice/fixes/fixable.txt")))
    examples.push_back(example_of(row));
  for (const Fix& row : all_fixes()) {
    std::string errors;
    bool loads = false;
    for (std::size_t i = 0; i < examples.size() && !loads; ++i) {
      const std::optional<std::string> found = errors_with(row, examples[i]);
      loads = found && found->empty();
      errors += found.value_or("");
    }
    INFO(row.change.key << "=" << row.change.value.fixed << " for " << id_of(row.causes.front()) << "\n" << errors);
    CHECK(loads);
    CHECK((row.weakened_guarantee.empty() || find_template(row.weakened_guarantee) != nullptr));
    CHECK((row.risk.empty() || find_template(row.risk) != nullptr));
  }
}

TEST_CASE("each metric has its kind of problem, or is listed as one without", "[why][fixes]") {
  for (const std::string& metric : all_names()) {
    INFO(metric);
    CHECK((problems_of_metric(metric) != nullptr) != measures_no_problem(metric));
  }
}

}  // namespace kafkasim::sim::fix_table_test
