// The phases of `review --fix`. A script gives the verdict of each run, so nothing is simulated.
#include "sim/advice/review/fix/fix_search.hpp"

#include <algorithm>
#include <functional>
#include <string>
#include <vector>

#include "sim/scenario/change/key_values.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::fix_search_test {

constexpr const char* kDesign = R"(
name: x
duration: 10s
topics: { t: {} }
producers: { p: { topic: t, rate: 10/s } }
)";
// The scripts give these changes their effects.
constexpr const char* kA = "producers.p.config.linger.ms=1";
constexpr const char* kB = "producers.p.config.batch.size=100";
constexpr const char* kC = "producers.p.config.max.block.ms=7";
constexpr std::size_t kMissing = 0, kDuplicates = 1, kRecovery = 3;

struct ScriptedRun {
  const Scenario& scenario;
  std::string fault;
  std::uint64_t seed;
  FaultRun& outcome;

  bool has(const char* text) const {
    const Change change = Change::parse(text);
    return current_value(change.path(), scenario) == change.yaml();
  }
  void fail_if(bool fails, const char* row, std::size_t goal = kMissing) const {
    if (fails && fault == row) outcome.failures.push_back({.goal = goal, .condition = "", .measured = "", .cause = ""});
  }
  // It takes more than half of the time that the goal allows.
  void recover_slowly() const {
    if (fault == "zone")
      outcome.figures.push_back({Figure::step_recovery, ClientRole::producer, "p", Duration{40s}.count()});
  }
};

Proposal proposal(const char* change) { return {Change::parse(change)}; }

ReviewFix search(const std::function<void(const ScriptedRun&)>& script, const FixCandidates& candidates,
                 std::int64_t batches = 1) {
  Diagnostics diagnostics;
  Review review = prepare_review({"x.yaml", kDesign, {}, testing::load_text(kDesign)}, diagnostics).value();
  const auto run = [&](const std::vector<WantedRun>& wanted) {
    for (const WantedRun& request : wanted) {
      DesignReview& reviewed = request.review->designs.front();
      ReviewedRun& result =
          reviewed.runs[request.id] = {.outcome = {.is_finished = true, .seed = request.id.seed}, .was_run = true};
      script(
          {*reviewed.design.scenario, reviewed.design.faults[request.id.fault].name, request.id.seed, result.outcome});
    }
  };
  DesignReview& original = review.designs.front();
  for (std::size_t fault = 0; fault < original.rows.size(); ++fault)
    for (std::uint64_t seed = 1; seed <= 3; ++seed) run({{&review, 0, {fault, seed}}});
  original.fill_rows({1, 3});
  original.baselines[ScaleModel{}][0].emplace_back().work.producers.push_back(
      {.name = "p", .owner = "p", .records_or_batches = batches});
  return find_fix(review, {1, 3}, {run, [&](const WantedRun&, std::size_t) { return candidates; }});
}

// As letters, in alphabetical order.
std::string changes_of(const ReviewFix& fix) {
  std::string letters;
  for (const auto& [letter, text] : {std::pair{'A', kA}, {'B', kB}, {'C', kC}})
    if (std::ranges::any_of(fix.changes,
                            [&](const FoundChange& found) { return std::string{text}.ends_with(found.change.text()); }))
      letters += letter;
  return letters;
}

FixCandidates all_three() { return {{proposal(kA), proposal(kB), proposal(kC)}}; }

TEST_CASE("the search finds the fewest changes that meet the goals", "[review][search]") {
  const struct {
    const char* name;
    std::function<void(const ScriptedRun&)> script;
    const char* changes;
    RowVerdict verdict = RowVerdict::passed;
  } rows[] = {
      {"nothing fails", [](const ScriptedRun&) {}, ""},
      {"one change helps", [](const ScriptedRun& r) { r.fail_if(!r.has(kB), "zone"); }, "B"},
      {"no change helps", [](const ScriptedRun& r) { r.fail_if(true, "zone"); }, "", RowVerdict::failed},
      {"the change that repairs more rows wins",
       [](const ScriptedRun& r) {
         r.fail_if(!r.has(kA) && !r.has(kC), "zone");
         r.fail_if(!r.has(kC), "deploy");
       },
       "C"},
      {"a later change makes an earlier one needless",
       [](const ScriptedRun& r) {
         r.fail_if(!r.has(kA) && !r.has(kC), "zone");
         r.fail_if(!r.has(kC), "deploy", kDuplicates);
       },
       "C"},
      {"a change that fails a more serious goal is not taken",
       [](const ScriptedRun& r) {
         r.fail_if(!r.has(kA) && !r.has(kB), "zone", kRecovery);
         r.fail_if(r.has(kA), "zone");
       },
       "B"},
      {"the second attempt builds on a later change",
       [](const ScriptedRun& r) {
         r.fail_if(!r.has(kA) || !r.has(kB), "zone");
         r.fail_if(!r.has(kB), "deploy");
       },
       "AB"},
      {"two changes help only together", [](const ScriptedRun& r) { r.fail_if(!r.has(kA) || !r.has(kC), "zone"); },
       "AC"},
      {"a change breaks another row, which a second one repairs",
       [](const ScriptedRun& r) {
         r.fail_if(!r.has(kA), "zone");
         r.fail_if(r.has(kA) && !r.has(kB), "deploy");
       },
       "AB"},
      {"a new seed needs another change",
       [](const ScriptedRun& r) { r.fail_if(!r.has(kA) || (r.seed == 5 && !r.has(kC)), "zone"); }, "AC"},
      {"a slow row gets 20 further seeds",
       [](const ScriptedRun& r) {
         r.recover_slowly();
         r.fail_if(!r.has(kA) || (r.seed == 26 && !r.has(kC)), "zone");
       },
       "AC"},
      {"a further seed that no change repairs is in the result",
       [](const ScriptedRun& r) {
         r.recover_slowly();
         r.fail_if(!r.has(kA) || r.seed == 20, "zone");
       },
       "A", RowVerdict::failed},
  };
  for (const auto& row : rows) {
    INFO(row.name);
    const ReviewFix fix = search(row.script, all_three());
    CHECK(changes_of(fix) == row.changes);
    CHECK(fix.changed.verdict() == row.verdict);
    CHECK(fix.seeds.second >= (fix.changes.empty() ? 3 : 6));
    for (const FoundChange& found : fix.changes) CHECK(std::holds_alternative<PreventedFailure>(found.need));
  }
}

TEST_CASE("each list of candidates is tried only if the earlier ones do not help", "[review][search]") {
  const FixCandidates candidates{.for_cause = {proposal(kC)}, .others = {proposal(kB)}, .weaker = {proposal(kA)}};
  CHECK(changes_of(search([](const ScriptedRun& r) { r.fail_if(!r.has(kA) && !r.has(kB), "zone"); }, candidates)) ==
        "B");
  CHECK(changes_of(search([](const ScriptedRun& r) { r.fail_if(!r.has(kA), "zone"); }, candidates)) == "A");
}

TEST_CASE("a change that breaks a row beyond repair is left out and named", "[review][search]") {
  const auto script = [](const ScriptedRun& r) {
    r.fail_if(!r.has(kA), "zone");
    r.fail_if(r.has(kA), "deploy");
  };
  const ReviewFix fix = search(script, all_three());
  CHECK(fix.changes.empty());
  REQUIRE(fix.limits.size() == 1);
  CHECK(std::get<ChangeLeftOut>(fix.limits.front()).change.text() == "linger.ms=1");
}

TEST_CASE("a design with many batches gets fewer further seeds, and the result says so", "[review][search]") {
  const auto script = [](const ScriptedRun& r) {
    r.recover_slowly();
    r.fail_if(!r.has(kA), "zone");
  };
  CHECK(search(script, all_three(), 10'000).limits.empty());
  CHECK(std::get<FewerFurtherSeeds>(search(script, all_three(), 40'000).limits.at(0)).seeds == 5);
}

}  // namespace kafkasim::sim::fix_search_test
