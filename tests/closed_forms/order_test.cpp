// Closed forms for order and placement: how many batches can be reordered (Q16), how evenly keys spread over
// partitions, and which replicas the loss of a rack affects (Q18).
#include <algorithm>
#include <cmath>

#include "core/client/producer/murmur2.hpp"
#include "tests/closed_forms/measured_run.hpp"

namespace kafkasim::sim::closed_forms {
namespace {

// The leader rejects five batches of one record each until the ISR has recovered.
const char* const kRejectedBatches = R"(
name: refused side by side
duration: 45s
topics: { t: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } } }
producers:
  p: { topic: t, config: { acks: all, linger.ms: 0, enable.idempotence: false, max.in.flight.requests.per.connection: IN_FLIGHT } }
timeline:
  - { at: 1s..3s, crash: followers of t-0, for: 20s }
  - { wait: "isr(t-0) == [1]" }
  - { send: p, values: [a, b, c, d, e], wait: false }
)";

// The largest number of reordered records over several seeds.
double most_reordered(const std::string& in_flight) {
  Moments moved;
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    const Run run{with(kRejectedBatches, "IN_FLIGHT", in_flight),
                  {"reordered(p) >= 0", "acked(p) == 5", "errors(p, NOT_ENOUGH_REPLICAS) > 0", "duplicated(p) == 0"},
                  seed};
    INFO("seed " << seed << ", in flight " << in_flight);
    CHECK(run.holds());
    moved.add(std::stod(run.outcomes().at(0).value));
  }
  return moved.greatest();
}

}  // namespace

TEST_CASE("Q16: only batches that are in flight together are reordered", "[closed-forms]") {
  CHECK(most_reordered("1") == 0);
  const double five = most_reordered("5");
  CHECK(five > 0);
  CHECK(five <= 4);  // no later batch can overtake the last one
}

TEST_CASE("Q18: keys spread over partitions like independent random draws", "[closed-forms]") {
  // With n keys and P partitions each count is binomial. The largest is about n / P (1 + sqrt(2 P ln P / n)).
  constexpr std::int32_t kPartitions = 50;
  for (const int keys : {10'000, 100'000}) {
    std::vector<double> counts(kPartitions);
    for (int i = 0; i < keys; ++i)
      ++counts.at(
          static_cast<std::size_t>(core::partition_for_hash(core::murmur2("k" + std::to_string(i)), kPartitions)));
    const double mean = static_cast<double>(keys) / kPartitions;
    const double most = *std::ranges::max_element(counts) / mean;
    const double skew = std::sqrt(2 * kPartitions * std::log(static_cast<double>(kPartitions)) / keys);
    INFO(keys << " keys: " << most);
    CHECK(most > 1 + skew * 0.4);
    CHECK(most < 1 + skew * 1.6);
  }
}

TEST_CASE("Q18: the loss of a rack affects one replica of each partition and a third of the leaders",
          "[closed-forms]") {
  const char* const text = R"(
name: a rack is lost
duration: 40s
settle: 0s
cluster: { brokers: 9, racks: [a, b, c] }
topics: { t: { partitions: 30, config: { min.insync.replicas: 2 } } }
timeline:
  - { id: lost, at: 10s, power_loss: rack a }
)";
  for (std::uint64_t seed = 1; seed <= 3; ++seed)
    CHECK(testing::broken(
              text,
              {"under_min_isr() == 0", "offline() == 0", "under_replicated() == 30", "elections(t) between 9 and 11"},
              seed) == "");
}

}  // namespace kafkasim::sim::closed_forms
