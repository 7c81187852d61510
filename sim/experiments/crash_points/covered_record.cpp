#include "sim/experiments/crash_points/covered_record.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <map>

#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/observer.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"

namespace kafkasim::sim {
namespace {

constexpr int kComparedCommits = 4;
// The held record ends this long after the commit, which the longer processing can move a little.
constexpr Duration kHoldMargin = 2ms;

bool has_unfinished_record_below(const View& view, HostIndex member, TopicPartition tp, Offset offset) {
  const ConsumerDriver& driver = *view.consumer_driver(member);
  if (const auto open = driver.work.open.find(tp); open != driver.work.open.end())
    return !open->second.offsets.empty() && open->second.done() < offset.value();
  std::int64_t done = driver.done_of_front + done_before(view.host(member), driver, view.now() + 2ns, std::nullopt);
  for (const PolledRecords& range : driver.to_process) {
    if (done < range.count && range.partition == tp && range.first + done < offset) return true;
    done = std::max<std::int64_t>(0, done - range.count);
  }
  return false;
}

class CommitObserver final : public EventObserver {
 public:
  CommitObserver(HostIndex member, Instant from) : member_{member}, from_{from} {}

  bool watches(std::size_t kind) const override { return kind == kNoteKind<OffsetsCommitted>; }
  void executing(const World& /*world*/, std::uint64_t /*number*/, const Event& /*event*/) override {}

  void poll_returned(const World& world, HostIndex who, const PollReturned& returned) override {
    if (who != member_ || world.now() <= from_) return;
    for (const PolledRecords& range : returned.records) polls_[range.partition][range.first] = world.now();
  }

  void noted(const World& world, HostIndex who, const Note& note) override {
    const auto* committed = get_if<OffsetsCommitted>(&note);
    if (committed == nullptr || who != member_) return;
    bool has_new_records = false;
    for (const auto& [tp, offset] : committed->offsets) {
      std::map<Offset, Instant>& polls = polls_[tp];
      const auto end = polls.lower_bound(offset);
      if (end == polls.begin()) continue;
      has_new_records = true;
      if (has_unfinished_record_below(View{world}, member_, tp, offset)) covered_at_ = world.now();
      const Instant polled = std::prev(end)->second;
      const HeldRecord held{polled - 1ns, (world.now() - polled + kHoldMargin) / 1ms * 1ms};
      if (!shortest_ || held.process < shortest_->process) shortest_ = held;
      polls.erase(polls.begin(), end);
    }
    commits_ += has_new_records ? 1 : 0;
  }

  void run(const std::shared_ptr<const Scenario>& scenario) {
    Simulation simulation{scenario};
    simulation.leave_out_latency_parts();
    simulation.observe(this);
    // No fault can fire after the traffic has ended.
    while (!covered_at_ && commits_ < kComparedCommits && simulation.world().phase == Phase::traffic &&
           simulation.step()) {
    }
  }

  std::optional<Instant> covered_at() const { return covered_at_; }
  /// The last record before a commit that came the soonest after it.
  std::optional<HeldRecord> shortest() const { return shortest_; }

 private:
  HostIndex member_;
  Instant from_;
  std::map<TopicPartition, std::map<Offset, Instant>> polls_;  // by the first offset of the uncommitted records
  int commits_ = 0;
  std::optional<Instant> covered_at_;
  std::optional<HeldRecord> shortest_;
};

}  // namespace

Node HeldRecord::entry(const std::string& member) const {
  Node slow;
  set_field(slow, "at", seconds_node(begin - kStart));
  set_field(slow, "slow", scalar_node(member));
  set_field(slow, "process", seconds_node(process));
  set_field(slow, "for", seconds_node(process));
  return slow;
}

// Java's classic consumer commits only inside poll(), when the poll loop has processed all records.
bool commits_in_background(const MemberSpec& member) {
  const ConsumerConfig& config = member.config;
  return member.commit == CommitMode::automatic && config.enable_auto_commit && !member.share &&
         (config.client.is_librdkafka() || config.group_protocol == GroupProtocol::consumer ||
          config.heartbeats_between_records || member.workers.threads > 0);
}

std::optional<CoveredRecord> find_covered_record(const std::shared_ptr<const Scenario>& scenario, HostIndex member,
                                                 Instant from, const WithHeldRecord& with_held) {
  CommitObserver unchanged{member, from};
  unchanged.run(scenario);
  if (const std::optional<Instant> at = unchanged.covered_at()) return CoveredRecord{*at + 1ns};
  const std::optional<HeldRecord> held = unchanged.shortest();
  if (!held) return std::nullopt;
  CommitObserver slowed{member, held->begin};
  slowed.run(with_held(*held));
  const std::optional<Instant> at = slowed.covered_at();
  return at ? std::optional{CoveredRecord{*at + 1ns, held}} : std::nullopt;
}

}  // namespace kafkasim::sim
