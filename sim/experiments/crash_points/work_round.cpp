#include "sim/experiments/crash_points/work_round.hpp"

#include <algorithm>
#include <map>
#include <vector>

#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/producer_driver.hpp"

namespace kafkasim::sim {
namespace {

using Step = ConsumerDriver::Step;

constexpr std::size_t kCandidateRounds = 10;  // the number of rounds to choose from

/// Detects the rounds of one application instance from its state after each event.
class RoundDetector {
 public:
  /// `one_by_one` is true if the application processes single records, as a pipeline does, and not whole batches.
  RoundDetector(HostIndex member, HostIndex sender, bool one_by_one)
      : member_{member}, sender_{sender}, one_by_one_{one_by_one} {}

  void update(const View& view, std::uint64_t event, std::vector<WorkRound>& rounds) {
    const ConsumerDriver& driver = *view.consumer_driver(member_);
    if (driver.member.pipeline.transactional())
      update_by_transaction(driver, *view.producer_driver(sender_), event, rounds);
    else if (one_by_one_)
      update_by_record(driver, event, rounds);
    else
      update_by_batch(driver, event, rounds);
  }

 private:
  void end(std::uint64_t event, std::vector<WorkRound>& rounds) {
    if (!round_) return;
    round_->over = event;
    rounds.push_back(std::move(*round_));
    round_.reset();
  }

  // A round lasts from one poll() that returns records to the next.
  void update_by_record(const ConsumerDriver& driver, std::uint64_t event, std::vector<WorkRound>& rounds) {
    WorkRound fresh{.member = member_, .sender = sender_, .inputs = {}, .begins = event};
    for (const auto& [tp, records] : driver.work.open) {
      const auto [known, first] = read_.try_emplace(tp, records.committed);
      if (records.end > known->second) fresh.inputs[tp] = {known->second, records.end};
      known->second = records.end;
    }
    const bool waits =
        driver.work.unprocessed == 0 && driver.step != Step::processing && driver.step != Step::committing;
    if (!fresh.inputs.empty() || waits) end(fresh.inputs.empty() ? event + 1 : event, rounds);
    if (!fresh.inputs.empty()) round_ = std::move(fresh);
  }

  // Like update_by_record(), for an application that processes whole batches.
  void update_by_batch(const ConsumerDriver& driver, std::uint64_t event, std::vector<WorkRound>& rounds) {
    WorkRound fresh{.member = member_, .sender = sender_, .inputs = {}, .begins = event};
    for (const PolledRecords& polled : driver.to_process) {
      const std::int64_t first = polled.first.value(), last = first + polled.count;
      std::int64_t& known = read_.try_emplace(polled.partition, first).first->second;
      if (last <= known) continue;
      const auto range = fresh.inputs.try_emplace(polled.partition, std::max(first, known), last).first;
      range->second.second = known = last;
    }
    const bool waits = driver.to_process.empty() && driver.step != Step::processing && driver.step != Step::committing;
    if (!fresh.inputs.empty() || waits) end(fresh.inputs.empty() ? event + 1 : event, rounds);
    if (!fresh.inputs.empty()) round_ = std::move(fresh);
  }

  // A round is one transaction. Several transactions may follow one poll(), and one may span several.
  void update_by_transaction(const ConsumerDriver& driver, const ProducerDriver& sender, std::uint64_t event,
                             std::vector<WorkRound>& rounds) {
    const bool open = driver.work.pipeline.open;
    if (!open_ && unprocessed_ == 0 && driver.work.unprocessed > 0) ready_ = event;
    if (!open_ && open) round_ = WorkRound{.member = member_, .sender = sender_, .inputs = {}, .begins = ready_};
    if (!open_ && open) first_output_ = outputs_;
    if (open_ && !open && round_) {
      for (auto it = sender.sent_on.lower_bound(first_output_); it != sender.sent_on.end(); ++it) {
        const std::int64_t offset = it->second.offset.value();
        const auto [range, fresh] = round_->inputs.try_emplace(it->second.partition, offset, offset + 1);
        range->second = {std::min(range->second.first, offset), std::max(range->second.second, offset + 1)};
      }
      end(event, rounds);
      ready_ = event;
    }
    open_ = open;
    unprocessed_ = driver.work.unprocessed;
    outputs_ = sender.next_index;
  }

  HostIndex member_;
  HostIndex sender_;
  bool one_by_one_;
  std::optional<WorkRound> round_;
  std::map<TopicPartition, std::int64_t> read_;  // the offset after the last record that poll() has returned
  // The state after the previous event.
  bool open_ = false;
  std::int64_t unprocessed_ = 0;
  std::int64_t outputs_ = 0;

  std::uint64_t ready_ = 0;        // the event since which unprocessed records are available
  std::int64_t first_output_ = 0;  // the index of the first output record of the open transaction
};

}  // namespace

std::int64_t WorkRound::records() const {
  std::int64_t total = 0;
  for (const auto& [tp, range] : inputs) total += range.second - range.first;
  return total;
}

std::optional<WorkRound> typical_round(const std::shared_ptr<const Scenario>& scenario, const RoundChoice& choice) {
  Simulation simulation{scenario};
  simulation.leave_out_latency_parts();
  std::vector<RoundDetector> instances;
  for (const ConsumerDriver& driver : simulation.world().consumers) {
    const GroupSpec& group = scenario->consumers[driver.group];
    const bool pipeline = driver.member.pipeline.on();
    if (!choice.member.empty() && simulation.view().host(driver.host).name != choice.member) continue;
    if (pipeline ? driver.member.pipeline.name == choice.worker && driver.sender : group.name == choice.worker)
      instances.emplace_back(driver.host, driver.sender.value_or(driver.host), group.one_by_one());
  }
  std::vector<WorkRound> rounds;
  std::uint64_t early_events = 0, traffic_events = 0;
  while (rounds.size() < kCandidateRounds && simulation.step()) {
    if (simulation.world().phase == Phase::traffic) traffic_events = simulation.events();
    if (simulation.now() < choice.from) early_events = simulation.events();
    for (RoundDetector& instance : instances) instance.update(simulation.view(), simulation.events(), rounds);
    std::erase_if(rounds, [&](const WorkRound& round) { return early_events > 0 && round.begins <= early_events; });
  }
  // No fault can fire after the traffic has ended.
  std::erase_if(rounds, [&](const WorkRound& round) { return round.begins > traffic_events; });
  if (rounds.empty()) return std::nullopt;
  const auto first = rounds.begin() + (rounds.size() > 1 ? 1 : 0);
  return *std::max_element(first, rounds.end(),
                           [](const WorkRound& a, const WorkRound& b) { return a.records() < b.records(); });
}

}  // namespace kafkasim::sim
