// The transformation of a scenario into its scale model, and the limits of the factor. Nothing is simulated.
#include "sim/advice/review/scale/scale_model.hpp"

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "core/client/librdkafka_producer/partitioner.hpp"
#include "sim/advice/review/review_runs.hpp"
#include "sim/advice/review/scale/full_size_repeats.hpp"
#include "sim/advice/review/scale/scalable_keys.hpp"
#include "sim/advice/review/scale/scale_limits.hpp"
#include "sim/run/world/traffic.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/schema/scale_rules.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::scale_model_test {

// Each argument is YAML that follows the other keys of its map.
std::string design_text(const std::string& producer = "", const std::string& group = "", const std::string& rest = "") {
  return "name: x\nduration: 60s\ntopics: { t: { partitions: 12 }, out: {} }\n"
         "producers: { p: { topic: t, rate: poisson(1000/s)" +
         producer + " } }\nconsumers: { g: { topics: [t], members: 2, process: 1ms" + group + " } }\n" + rest;
}

Scenario loaded(const std::string& text) { return *testing::load_text(text).front(); }

Scenario model_of(const Scenario& scenario, std::int64_t factor) {
  ScaleModel model;
  model.set_factor(scenario, connected_clients(scenario).front(), factor);
  return scaled(scenario, model);
}

DesignReview review_of(const std::string& text) {
  Diagnostics diagnostics;
  return prepare_review({"x.yaml", text, {}, testing::load_text(text)}, diagnostics).value().designs.front();
}

TEST_CASE("a scale model keeps the bytes and the busy share", "[scale]") {
  const Scenario full = loaded(design_text(", instances: 2, key: uniform(1000), value.size: \"uniform(100B, 300B)\""));
  const Scenario model = model_of(full, 20);
  const ProducerSpec& producer = model.producers.front();
  CHECK(producer.rate.kind == RateSpec::Kind::even);
  CHECK(producer.rate.per_second == Ratio{50, 1});
  CHECK(mean_record_bytes(producer) == 20 * mean_record_bytes(full.producers.front()));
  CHECK(producer.phase != model.producers.back().phase);
  const MemberSpec& member = model.consumers.front().members.back();
  CHECK(Duration{member.process.first} == 20ms);
  CHECK(member.config.max_poll_records == 25);
  CHECK(member.config.session_timeout == full.consumers.front().members.back().config.session_timeout);
}

TEST_CASE("a scale model scales the rates and the slowdowns of the timeline", "[scale]") {
  struct Row {
    const char* process;
    Duration in_model;  // a whole number of these fills 10 s
  };
  for (const Row& row : {Row{"10ms", 200ms}, Row{"300ms", 5s}, Row{"1s", 10s}}) {
    const Scenario model = model_of(
        loaded(design_text("", "",
                           std::string{"timeline: [{ at: 1s, rate: p, to: 4000/s }, { slow: g/1, for: 10s, process: "} +
                               row.process + " }]")),
        20);
    CHECK(model.timeline[0].get<verbs::Rate>().to.per_second == Ratio{200, 1});
    CHECK(Duration{model.timeline[1].get<verbs::Slow>().process.first} == row.in_model);
  }
}

TEST_CASE("the keys of a scale model give each partition its real share", "[scale]") {
  constexpr int kPartitions = 12;
  constexpr std::int64_t kModelRecords = 600, kRealRecords = 60'000;
  for (const char* key : {"uniform(30)", "uniform(5000)", "\"hot(40%, 1000)\"", "\"zipf(1000, 1.1)\""}) {
    const Scenario full = loaded(design_text(std::string{", key: "} + key));
    const auto shares_of = [&](const ProducerSpec& producer, std::int64_t records) {
      const KeyModel keys{producer, 7};
      std::vector<double> shares(kPartitions);
      for (std::int64_t i = 0; i < records; ++i) {
        const std::int32_t hash = core::choice_for_key(producer.config, keys.text(i)).value;
        shares[core::partition_for(core::KeyHash::murmur2, hash, kPartitions)] += 1 / static_cast<double>(records);
      }
      return shares;
    };
    const std::vector<double> real = shares_of(full.producers.front(), kRealRecords);
    const std::vector<double> model = shares_of(model_of(full, 20).producers.front(), kModelRecords);
    // Random keys would have a standard deviation of 0.011 at a share of 1/12, and the real sample has 0.002 at most.
    INFO(key);
    for (int partition = 0; partition < kPartitions; ++partition)
      CHECK(std::abs(model[partition] - real[partition]) < 0.011);
  }
}

TEST_CASE("the values of a design limit its factor", "[scale]") {
  struct Row {
    const char *producer, *group;
    std::int64_t factor;  // if 100 is wanted
    const char* key;
  };
  constexpr Row kRows[] = {
      {"", "", 100, ""},
      {"", ", commit: sync.record", 1, "commit"},
      {"", ", commit: sync, config: { max.poll.records: 10 }", 10, "max.poll.records"},
      {"", ", commit: async, config: { max.poll.records: 10 }", 100, ""},
      {"", ", commit: sync, client: librdkafka", 1, "consume"},
      {"", ", on.failure: { fail: 1%, retries: 2, backoff: 10ms, then: skip }", 10, "on.failure"},
      {"", ", on.failure: { fail: 1%, then: crash }", 1, "on.failure"},
      {"", ", workers: { threads: 4, pause.above: 400 records }", 25, "workers"},
      {"", ", config: { max.poll.records: 430, max.poll.interval.ms: 700 }", 50, "max.poll.records"},
      {", key: sequence(100)", ", workers: { threads: 2, order: none }", 1, "the key key"},
      {", value.size: 50KB", "", 10, "max.partition.fetch.bytes"},
      {", value.size: 1KB, config: { buffer.memory: 700000 }", "", 20, "buffer.memory"},
      {", config: { buffer.memory: 300000 }", "", 1, "buffer.memory"},
      {", transaction: { every: 250 records }, config: { transactional.id: tx }", "", 25, "transaction"},
  };
  for (const Row& row : kRows) {
    INFO(row.producer << row.group);
    const Scenario scenario = loaded(design_text(row.producer, row.group));
    const LimitedFactor found = highest_allowed_factor(scenario, connected_clients(scenario).front(), 100);
    CHECK(found.factor == row.factor);
    CHECK(found.limit.contains(row.key));
  }
}

TEST_CASE("on a slow link, the records of a scale model fill a batch", "[scale]") {
  struct Row {
    const char* size;
    std::int64_t wanted, factor;
  };
  // A batch of 16,384 bytes holds 32 records of 500 bytes, and 2 of 8,000.
  for (const Row& row : {Row{"500B", 100, 32}, Row{"500B", 20, 16}, Row{"8000B", 20, 2}, Row{"20KB", 10, 1}}) {
    const Scenario scenario = loaded(design_text(std::string{", value.size: "} + row.size));
    CHECK(factor_with_same_batches(scenario, connected_clients(scenario).front(), row.wanted) == row.factor);
  }
}

TEST_CASE("a key without a rule prevents a scale model", "[scale]") {
  const auto obstacle = [](const std::string& text) { return scale_obstacle_of_design(review_of(text).design); };
  CHECK(obstacle(design_text(", headers: { trace: 5B }, config: { acks: 1, linger.ms: 9 }")).empty());
  CHECK(scale_rule_of_setting("client.id") == ScaleRule::ignored);
  CHECK(obstacle(design_text(", timestamps: -2h")).contains("timestamps"));
  CHECK(obstacle(design_text(", key: uniform(5)", ", slow.records: { keys: [k1], process: 1s }")).contains("keys"));
  CHECK(obstacle(design_text("", "", "cluster: { config: { log.flush.interval.messages: 1 } }")).contains("flush"));
}

TEST_CASE("a scale model can run each standard fault", "[scale]") {
  const Design design = review_of(design_text()).design;
  for (const ReviewFault& fault : design.faults) CHECK(scale_obstacle_of_row(design, fault) == "");
}

TEST_CASE("a row runs at full size if the model would change a timeout or a comparison", "[scale]") {
  const auto obstacle = [](const std::string& text, const char* name) {
    const Design design = review_of(text).design;
    return scale_obstacle_of_row(design, *std::ranges::find(design.faults, name, &ReviewFault::name));
  };
  CHECK(obstacle(design_text("", ", config: { max.poll.interval.ms: 30000 }"), "slow-member").contains("slow"));
  const std::string second_producer = " }, q: { topic: out, rate: 5/s";
  CHECK(obstacle(design_text(second_producer, "", "review: { goals: { More: acked(p) > acked(q) } }"), "none") != "");
  CHECK(obstacle(design_text(second_producer, "", "review: { goals: { Kept: in_log(p) >= acked(p) } }"), "none") == "");
}

TEST_CASE("a scale model judges only counts of records and long waits", "[scale]") {
  using enum ModelJudgement;
  constexpr std::pair<const char*, ModelJudgement> kRows[] = {
      {"lost(p) == 0", exact},
      {"in_log(p) >= acked(p)", exact},
      {"under_replicated() == 0", exact},
      {"lost(p) <= 100", count_bound},
      {"peak_lag(g) < 5000", count_bound},
      {"recovery(g) < 30s", time_bound},
      {"outage(p) < 15s", time_bound},
      {"acked(p) > 1000", impossible},
      {"time_to_processed(g, p99) < 50ms", impossible},
      {"latency(p, p99) < 20ms", impossible},
      {"disk_busy(broker 1) < 50%", impossible},
  };
  for (const auto& [condition, judgement] : kRows) {
    INFO(condition);
    CHECK(model_judgement_of(shared_line(condition).get()) == judgement);
  }
}

TEST_CASE("a run in doubt needs the full size unless other runs decide its row and its goal", "[scale]") {
  using enum ModelDoubt::Kind;
  constexpr std::size_t kGoal = 0, kOtherGoal = 1;
  struct Failure {
    std::size_t fault, goal;
  };
  struct Row {
    ModelDoubt::Kind doubt;
    std::vector<Failure> clear_failures;
    bool is_repeated;
  };
  const Row rows[] = {
      {near_bound, {}, true},
      {near_bound, {{1, kGoal}}, false},
      {near_bound, {{1, kOtherGoal}, {2, kGoal}}, true},
      {rare_harm, {{2, kGoal}}, true},
      {rare_harm, {{1, kOtherGoal}}, true},
      {rare_harm, {{1, kOtherGoal}, {2, kGoal}}, false},
  };
  for (const Row& row : rows) {
    DesignReview review = review_of(design_text());
    ReviewedRun& run = review.runs[{1, 1}] = {.outcome = {}, .was_run = true, .doubts = {{row.doubt, kGoal}}};
    run.scale.set_factor(*review.design.scenario, connected_clients(*review.design.scenario).front(), 10);
    for (const Failure& failure : row.clear_failures)
      review.runs[{failure.fault, 2}].outcome.failures.push_back({.goal = failure.goal});
    CHECK(needs_full_size(review, {1, 1}) == row.is_repeated);
  }
}

}  // namespace kafkasim::sim::scale_model_test
