#include "sim/advice/review/steady_traffic.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstddef>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "sim/advice/review/peak_load.hpp"
#include "sim/advice/review/record_flow.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

struct RateUnit {
  const char* suffix;
  double seconds;
};
constexpr RateUnit kRateUnits[] = {{"/s", 1}, {"/min", 60}, {"/h", 3600}};
constexpr double kLowestStepRate = 0.001;  // a scenario has no rate of 0

double load_seconds(Duration time) { return std::chrono::duration<double>{time}.count(); }
Duration load_time(double seconds) { return std::llround(seconds * 1000) * 1ms; }

// It keeps three digits of a low rate.
std::string rate_in_unit(double per_second, RateUnit unit) {
  const double rate = std::max(per_second, kLowestStepRate) * unit.seconds;
  const double scale = rate >= 100 ? 1 : rate >= 10 ? 10 : rate >= 1 ? 100 : 1000;
  const std::string number = seconds_node(load_time(std::round(rate * scale) / scale)).text;
  return number.substr(0, number.size() - 1) + unit.suffix;
}

RateUnit unit_of_steps(const Node* steps) {
  for (const Node& step : steps == nullptr ? std::vector<Node>{} : steps->items)
    for (const RateUnit unit : kRateUnits)
      if (const Node* rate = step.find("rate"); rate != nullptr && rate->text.ends_with(unit.suffix)) return unit;
  return kRateUnits[0];
}

LoadProfile profile_of(const ProducerSpec& producer) {
  LoadProfile profile;
  double time = load_seconds(producer.start.low);
  for (const RateStep& step : producer.rate.steps) {
    const double begin = time;
    time += load_seconds(step.length > Duration{} ? step.length : 24h);
    profile.push_back(
        {begin, time, static_cast<double>(step.from_milli) / 1000, static_cast<double>(step.to_milli) / 1000});
  }
  return profile;
}

Node rate_entry(double at, const std::string& producer, Node rate) {
  Node entry;
  set_field(entry, "at", seconds_node(load_time(at)));
  set_field(entry, "rate", scalar_node(producer));
  set_field(entry, "to", std::move(rate));
  return entry;
}

// The step outlasts its time a little, because a producer stops after its last step.
Node step_as_rate(const LoadStep& step, RateUnit unit) {
  Node steps;
  steps.kind = Node::Kind::list;
  const std::string from = rate_in_unit(step.from, unit), to = rate_in_unit(step.to, unit);
  for (const auto& [length, rate] :
       {std::pair{step.end - step.begin, from == to ? to : from + ".." + to}, std::pair{1.0, to}}) {
    Node& added = steps.items.emplace_back();
    set_field(added, "for", seconds_node(load_time(length)));
    set_field(added, "rate", scalar_node(rate));
  }
  return steps;
}

class TrafficWriter {
 public:
  TrafficWriter(const Scenario& scenario, const Node& tree) : scenario_{scenario}, tree_{tree} {
    traffic_.producers = scenario.producers;
    traffic_.bursts.kind = Node::Kind::list;
  }

  SteadyTraffic take() {
    for (std::vector<std::size_t> producers : connected_producers(scenario_)) {
      for (const std::size_t producer : producers) remove_ends(traffic_.producers[producer]);
      std::erase_if(producers,
                    [&](std::size_t i) { return scenario_.producers[i].rate.kind != RateSpec::Kind::steps; });
      if (!producers.empty()) use_peak(producers);
    }
    if (const Node* consumers = tree_.find("consumers"))
      for (const Field& group : consumers->fields) keep_members_running(group);
    return std::move(traffic_);
  }

 private:
  const Node* written(const std::string& producer, const char* key) const {
    const Node* producers = tree_.find("producers");
    const Node* section = producers == nullptr ? nullptr : producers->find(producer);
    return section == nullptr ? nullptr : section->find(key);
  }

  // The instances of a producer share their keys.
  void add_change(const Change& change, const std::string& assumption) {
    if (std::ranges::contains(traffic_.changes, change)) return;
    traffic_.changes.push_back(change);
    traffic_.assumptions.push_back(assumption);
  }

  void remove_ends(ProducerSpec& producer) {
    const std::string name = without_instance(producer.name);
    for (const char* key : {"count", "stop"})
      if (written(name, key) != nullptr)
        add_change(Change::removal({KeyOwner::producer(name), key}),
                   "Producer " + name + " keeps sending in spite of its key " + key + ".");
    RateSpec& rate = producer.rate;
    if (rate.kind != RateSpec::Kind::on_off || rate.on < kLeastPeakLength) return;
    rate.kind = RateSpec::Kind::even;
    rate.on = rate.off = {};
    add_change({{KeyOwner::producer(name), "rate"}, rate_text(rate, 1)},
               "Producer " + name + " sends " + rate_text(rate, 1) + " without its pauses.");
  }

  void keep_members_running(const Field& group) {
    const std::string assumption = "The members of group " + group.key + " keep running in spite of the key stop.";
    if (group.value.find("stop") != nullptr)
      add_change(Change::removal({KeyOwner::group(group.key), "stop"}), assumption);
    const Node* members = group.value.find("members");
    for (const Field& member : members == nullptr ? std::vector<Field>{} : members->fields)
      if (member.value.find("stop") != nullptr)
        add_change(Change::removal({KeyOwner::group(group.key), "members." + member.key + ".stop"}),
                   "Member " + group.key + "/" + member.key + " keeps running in spite of its key stop.");
  }

  void use_peak(const std::vector<std::size_t>& producers) {
    std::vector<LoadProfile> profiles;
    profiles.reserve(producers.size());
    for (const std::size_t producer : producers) profiles.push_back(profile_of(scenario_.producers[producer]));
    std::set<std::set<std::size_t>> readers;
    for (const GroupSpec& group : scenario_.consumers) {
      std::set<std::size_t> inputs;
      for (std::size_t i = 0; i < producers.size(); ++i)
        if (reaches_group(scenario_, scenario_.producers[producers[i]], group)) inputs.insert(i);
      readers.insert(std::move(inputs));
    }
    const PeakLoad peak = peak_load(profiles, readers);
    std::set<std::string> done;
    for (std::size_t i = 0; i < producers.size(); ++i) {
      ProducerSpec& producer = traffic_.producers[producers[i]];
      const std::string name = without_instance(producer.name);
      const RateUnit unit = unit_of_steps(written(name, "rate"));
      const double per_second = std::max(peak.rates[i], kLowestStepRate);
      const std::string rate = rate_in_unit(per_second, unit);
      producer.rate = {
          .kind = RateSpec::Kind::even, .per_second = {std::llround(per_second * 1000), 1000}, .steps = {}};
      if (!done.insert(name).second) continue;
      add_change({{KeyOwner::producer(name), "rate"}, rate},
                 fmt::format("Producer {} sends {}. Its steps are reviewed at the highest load that lasts{}", name,
                             rate, peak.bursts.empty() ? "." : ", and the row burst has the other peaks."));
      double begin = 0;
      for (const std::vector<LoadProfile>& burst : peak.bursts) {
        for (const LoadStep& step : burst[i])
          traffic_.bursts.items.push_back(rate_entry(begin + step.begin, name, step_as_rate(step, unit)));
        begin += burst[i].empty() ? 0 : burst[i].back().end;
        traffic_.bursts.items.push_back(rate_entry(begin, name, scalar_node(rate)));
        begin += load_seconds(kLeastPeakLength);
      }
    }
  }

  const Scenario& scenario_;
  const Node& tree_;
  SteadyTraffic traffic_;
};

}  // namespace

SteadyTraffic steady_traffic(const Scenario& scenario, const Node& tree) {
  return TrafficWriter{scenario, tree}.take();
}

Duration send_interval(const ProducerSpec& producer) {
  const Ratio rate = producer.rate.per_second;
  if (rate_text(producer.rate, 1).empty()) return {};
  const double seconds = static_cast<double>(producer.burst * rate.denominator) / static_cast<double>(rate.numerator);
  return Duration{std::llround(std::min(seconds, 1e6) * 1e9)} + producer.rate.off;
}

std::string rate_text(const RateSpec& rate, std::int64_t factor) {
  using enum RateSpec::Kind;
  if (rate.kind == none || rate.kind == max || rate.kind == await || rate.kind == steps) return "";
  const Ratio ratio = rate.per_second;
  const double per_second = static_cast<double>(ratio.numerator * factor) / static_cast<double>(ratio.denominator);
  const bool is_whole = per_second == std::floor(per_second) || per_second >= 100;
  const std::string number = is_whole ? std::to_string(std::llround(per_second)) + "/s"
                                      : std::to_string(std::max(1LL, std::llround(per_second * 3600))) + "/h";
  if (rate.kind == on_off)
    return fmt::format("on_off({}, {}, {})", number, seconds_node(rate.on).text, seconds_node(rate.off).text);
  return rate.kind == poisson ? "poisson(" + number + ")" : number;
}

}  // namespace kafkasim::sim
