// The traffic of a review differs from that of the scenario in these ways:
// - Producers and members lose the keys that end them, and an `on_off` rate with long active phases loses its pauses.
// - A rate with steps becomes constant. The producer keeps the rate that it has at the highest lasting load, which is
//   the highest load that lasts for kLeastPeakLength (5 min).
// - The shorter peaks of such a rate, the bursts, become timeline entries. The row `burst` of the review replays them.
#include "sim/advice/review/design/steady_traffic.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstddef>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "sim/advice/review/design/peak_load.hpp"
#include "sim/advice/review/design/producer_rates.hpp"
#include "sim/advice/review/design/record_flow.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

double fractional_seconds(Duration time) { return std::chrono::duration<double>{time}.count(); }
Duration rounded_to_millis(double seconds) { return std::llround(seconds * 1000) * 1ms; }

LoadProfile profile_of(const ProducerSpec& producer) {
  constexpr Duration kLengthOfEndlessStep = 24h;
  const auto per_second = [](std::int64_t per_1000s) { return static_cast<double>(per_1000s) / 1000; };
  LoadProfile profile;
  double begin = fractional_seconds(producer.start.low);
  for (const RateStep& step : producer.rate.steps) {
    const double end = begin + fractional_seconds(step.length > Duration{} ? step.length : kLengthOfEndlessStep);
    profile.push_back(
        {.begin = begin, .end = end, .begin_rate = per_second(step.from_milli), .end_rate = per_second(step.to_milli)});
    begin = end;
  }
  return profile;
}

// The timeline entry {at: TIME, rate: PRODUCER, to: RATE}.
Node rate_entry(double at_seconds, const std::string& producer, Node rate) {
  Node entry;
  set_field(entry, "at", seconds_node(rounded_to_millis(at_seconds)));
  set_field(entry, "rate", scalar_node(producer));
  set_field(entry, "to", std::move(rate));
  return entry;
}

// The step {for: LENGTH, rate: RATE}.
Node rate_step_node(Duration length, const std::string& rate) {
  Node step;
  set_field(step, "for", seconds_node(length));
  set_field(step, "rate", scalar_node(rate));
  return step;
}

// A producer stops after its last step. A short second step keeps it sending until the next timeline entry.
Node step_as_rate(const LoadStep& step, RateUnit unit) {
  constexpr Duration kLengthOfSecondStep = 1s;
  const std::string from = rate_in_unit(step.begin_rate, unit);
  const std::string to = rate_in_unit(step.end_rate, unit);
  Node steps;
  steps.kind = Node::Kind::list;
  steps.items.push_back(rate_step_node(rounded_to_millis(step.length()), from == to ? to : from + ".." + to));
  steps.items.push_back(rate_step_node(kLengthOfSecondStep, to));
  return steps;
}

// The lasting rate and the bursts that replace the steps of one producer.
struct ProducerPeak {
  double lasting_rate = 0;            // per second
  std::vector<LoadProfile> bursts{};  // the producer's load during each burst
};

// Returns one peak for each of the producers. Their rates must have steps.
std::vector<ProducerPeak> peaks_of_producers(const Scenario& scenario, const std::vector<ProducerSpec*>& producers) {
  std::vector<LoadProfile> profiles;
  profiles.reserve(producers.size());
  for (const ProducerSpec* producer : producers) profiles.push_back(profile_of(*producer));

  std::set<ProducersOfGroup> groups;
  for (const GroupSpec& group : scenario.consumers) {
    ProducersOfGroup inputs;
    for (std::size_t i = 0; i < producers.size(); ++i)
      if (reaches_group(scenario, *producers[i], group)) inputs.insert(i);
    groups.insert(std::move(inputs));
  }

  const PeakLoad load = peak_load(profiles, groups);
  std::vector<ProducerPeak> peaks(producers.size());
  for (std::size_t i = 0; i < producers.size(); ++i) {
    peaks[i].lasting_rate = std::max(load.rates[i], kLowestStepRate);
    for (const LoadBurst& burst : load.bursts) peaks[i].bursts.push_back(burst[i]);
  }
  return peaks;
}

// Collects the changes, the assumptions and the bursts of a SteadyTraffic. An object can write the traffic only once.
class TrafficWriter {
 public:
  TrafficWriter(const Scenario& scenario, const Node& tree) : scenario_{scenario}, tree_{tree} {
    traffic_.producers = scenario.producers;
    traffic_.bursts.kind = Node::Kind::list;
  }

  SteadyTraffic write() {
    for (const std::vector<std::size_t>& connected : connected_producers(scenario_)) {
      std::vector<ProducerSpec*> with_steps;
      for (const std::size_t index : connected) {
        ProducerSpec& producer = traffic_.producers[index];
        keep_producer_running(producer);
        remove_pauses(producer);
        if (producer.rate.kind == RateSpec::Kind::steps) with_steps.push_back(&producer);
      }
      if (!with_steps.empty()) replace_steps(with_steps);
    }
    if (const Node* consumers = tree_.find("consumers"))
      for (const Field& group : consumers->fields) keep_members_running(group);
    return std::move(traffic_);
  }

 private:
  // The value of a producer's key in the file, or null.
  const Node* written_value(const std::string& producer, const char* key) const {
    const Node* producers = tree_.find("producers");
    const Node* section = producers == nullptr ? nullptr : producers->find(producer);
    return section == nullptr ? nullptr : section->find(key);
  }

  // The instances of a producer share their keys, so the same change can be requested several times.
  void add_change(const Change& change, const std::string& assumption) {
    if (std::ranges::contains(traffic_.changes, change)) return;
    traffic_.changes.push_back(change);
    traffic_.assumptions.push_back(assumption);
  }

  void keep_producer_running(const ProducerSpec& producer) {
    const std::string name = without_instance(producer.name);
    for (const char* key : {"count", "stop"})
      if (written_value(name, key) != nullptr)
        add_change(Change::removal({KeyOwner::producer(name), key}),
                   "Producer " + name + " keeps sending in spite of its key " + key + ".");
  }

  // An `on_off` rate becomes an even rate if its active phase is long enough to be a lasting load.
  void remove_pauses(ProducerSpec& producer) {
    RateSpec& rate = producer.rate;
    if (rate.kind != RateSpec::Kind::on_off || rate.on < kLeastPeakLength) return;
    rate.kind = RateSpec::Kind::even;
    rate.on = rate.off = {};
    const std::string name = without_instance(producer.name);
    const std::string even_rate = scenario_rate_text(rate, /*factor=*/1);
    add_change({{KeyOwner::producer(name), "rate"}, even_rate},
               "Producer " + name + " sends " + even_rate + " without its pauses.");
  }

  void keep_members_running(const Field& group) {
    const std::string assumption = "The members of group " + group.key + " keep running in spite of the key stop.";
    if (group.value.find("stop") != nullptr)
      add_change(Change::removal({KeyOwner::group(group.key), "stop"}), assumption);
    const Node* members = group.value.find("members");
    if (members == nullptr) return;
    for (const Field& member : members->fields)
      if (member.value.find("stop") != nullptr)
        add_change(Change::removal({KeyOwner::group(group.key), "members." + member.key + ".stop"}),
                   "Member " + group.key + "/" + member.key + " keeps running in spite of its key stop.");
  }

  // The records of these producers meet, so the peak of their sum decides the rate of each producer.
  void replace_steps(const std::vector<ProducerSpec*>& producers) {
    const std::vector<ProducerPeak> peaks = peaks_of_producers(scenario_, producers);
    std::set<std::string> changed_names;
    for (std::size_t i = 0; i < producers.size(); ++i) {
      const Ratio per_second{.numerator = std::llround(peaks[i].lasting_rate * 1000), .denominator = 1000};
      producers[i]->rate = {.kind = RateSpec::Kind::even, .per_second = per_second, .steps = {}};

      // The instances of a producer share the key `rate`, so the first instance decides its value.
      const std::string name = without_instance(producers[i]->name);
      if (changed_names.contains(name)) continue;
      changed_names.insert(name);
      const RateUnit unit = unit_of_steps(written_value(name, "rate"));
      add_rate_change(name, peaks[i], unit);
      add_burst_entries(name, peaks[i], unit);
    }
  }

  void add_rate_change(const std::string& producer, const ProducerPeak& peak, RateUnit unit) {
    const std::string rate = rate_in_unit(peak.lasting_rate, unit);
    add_change({{KeyOwner::producer(producer), "rate"}, rate},
               fmt::format("Producer {} sends {}. Its steps are reviewed at the highest load that lasts{}", producer,
                           rate, peak.bursts.empty() ? "." : ", and the row burst has the other peaks."));
  }

  // The entries replay the bursts one after another. The lasting rate follows each burst for kLeastPeakLength.
  void add_burst_entries(const std::string& producer, const ProducerPeak& peak, RateUnit unit) {
    const std::string lasting_rate = rate_in_unit(peak.lasting_rate, unit);
    std::vector<Node>& entries = traffic_.bursts.items;
    double burst_begin = 0;
    for (const LoadProfile& burst : peak.bursts) {
      for (const LoadStep& step : burst)
        entries.push_back(rate_entry(burst_begin + step.begin, producer, step_as_rate(step, unit)));
      const double burst_end = burst.empty() ? burst_begin : burst_begin + burst.back().end;
      entries.push_back(rate_entry(burst_end, producer, scalar_node(lasting_rate)));
      burst_begin = burst_end + fractional_seconds(kLeastPeakLength);
    }
  }

  const Scenario& scenario_;
  const Node& tree_;
  SteadyTraffic traffic_;
};

}  // namespace

SteadyTraffic steady_traffic(const Scenario& scenario, const Node& tree) {
  return TrafficWriter{scenario, tree}.write();
}

}  // namespace kafkasim::sim
