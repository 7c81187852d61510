#include "sim/advice/review/work_observer.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "sim/run/history/history.hpp"
#include "sim/run/progress/lag_sum.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kWaitingSampleInterval = 250ms;
constexpr Duration kMomentDistance = 50ms;  // nearer moments add nothing

// The mean of equally spaced quantiles.
Duration mean_duration(const Distribution& distribution) {
  constexpr std::uint64_t kQuantiles = 256, kStep = UINT64_MAX / kQuantiles;
  Duration sum{};
  for (std::uint64_t i = 0; i < kQuantiles; ++i) sum += distribution.draw_duration(i * kStep + kStep / 2);
  return sum / static_cast<std::int64_t>(kQuantiles);
}

int application_of(const GroupSpec& group, const MemberSpec& member) {
  const auto behaviour = [](const MemberSpec& spec) {
    return std::tie(spec.topics, spec.commit, spec.workers, spec.failure, spec.deduplicate, spec.pipeline,
                    spec.config.client.kind, spec.config.enable_auto_commit,
                    spec.config.librdkafka.enable_auto_offset_store);
  };
  for (const MemberSpec& other : group.members)
    if (behaviour(other) == behaviour(member)) return other.number;
  return member.number;
}

}  // namespace

std::optional<Instant> ObservedWork::first_moment(Instant from) const {
  const auto found = std::ranges::lower_bound(moments, from);
  return found == moments.end() ? std::nullopt : std::optional{*found};
}

bool WorkObserver::watches(std::size_t note_kind) const {
  return note_kind == kNoteKind<LogAppended> || note_kind == kNoteKind<BatchSent>;
}

void WorkObserver::executing(const World& world, std::uint64_t /*number*/, const Event& /*event*/) {
  if (run_.machines.empty()) list_machines(world);
  if (world.now() < next_sample_ || world.now() > end_) return;
  next_sample_ = world.now() + kWaitingSampleInterval;
  sample(world);
}

void WorkObserver::list_machines(const World& world) {
  for (const Host& host : View{world}.hosts()) {
    const bool is_voter = host.voter || host.role == Role::zookeeper;
    if (is_voter || host.role == Role::broker || host.role == Role::consumer)
      run_.machines.push_back({host.name, host.rack, is_voter});
    const std::string group = without_instance(host.name);
    if (host.role == Role::consumer && !std::ranges::contains(run_.groups, group)) run_.groups.push_back(group);
  }
}

void WorkObserver::sample(const World& world) {
  const View view{world};
  std::map<std::string, std::int64_t> records;
  for (const GroupSpec& group : view.scenario().consumers)
    records[group.name] = lag_sum(view, view.group(group.name), LagKind::unprocessed).value_or(0);
  for (const auto& [host, producer] : view.history().producers())
    records[without_instance(view.host(host).name)] +=
        producer.counts.sent - producer.counts.acked - producer.counts.failed;
  const Duration third = (end_ - begin_) / 3;
  for (const auto& [client, count] : records) {
    Waiting& waiting = waiting_[client];
    if (view.now() < begin_ + third) waiting.early_peak = std::max(waiting.early_peak, count);
    if (view.now() > end_ - third) waiting.late_low = std::min(waiting.late_low, count);
  }
}

// A fault at the same nanosecond could come before the event, so the moment is the next whole microsecond.
void WorkObserver::add_moment(ObservedWork& work, Instant at, std::int64_t records) const {
  work.records += records;
  const Instant moment = kStart + ((at - kStart) / 1us + 1) * 1us;
  if (moment < end_ && (work.moments.empty() || moment >= work.moments.back() + kMomentDistance))
    work.moments.push_back(moment);
}

void WorkObserver::noted(const World& world, HostIndex who, const Note& note) {
  const View view{world};
  const Host& host = view.host(who);
  if (const auto* appended = get_if<LogAppended>(&note)) {
    const PartitionRegistration* partition = view.served_partition(appended->partition);
    if (partition == nullptr || view.broker_host(partition->leader) != &host) return;
    ObservedWork& work = partitions_[appended->partition];
    if (work.name.empty()) {
      work = {view.names().name(appended->partition), view.names().topic(appended->partition.topic)};
      work.broker = host.name;
      work.rack = host.rack;
      for (const BrokerId replica : partition->replicas) work.replicas.insert(view.broker_host(replica)->name);
    }
    add_moment(work, view.now(), appended->to.value() - appended->from.value());
  } else {
    ObservedWork& work = producers_[who];
    if (work.name.empty()) work = {host.name, without_instance(host.name)};
    add_moment(work, view.now(), 1);
  }
}

// The moment is late in the work of the poll, so that a commit before the work is complete.
void WorkObserver::poll_returned(const World& world, HostIndex who, const PollReturned& returned) {
  const View view{world};
  const ConsumerDriver* driver = view.consumer_driver(who);
  if (returned.records.empty() || driver == nullptr) return;
  ObservedWork& work = members_[who];
  if (work.name.empty()) {
    work = {view.host(who).name, without_instance(view.host(who).name)};
    work.process = mean_duration(driver->process);
    work.application = application_of(view.scenario().consumers[driver->group], driver->member);
  }
  std::int64_t records = 0;
  for (const PolledRecords& range : returned.records) records += range.count;
  const std::int64_t rounds = std::max<std::int64_t>(1, records / std::max(1, driver->member.workers.threads));
  add_moment(work, view.now() + work.process * rounds * 3 / 4, records);
}

ObservedRun WorkObserver::take() {
  for (auto& [partition, work] : partitions_) run_.partitions.push_back(std::move(work));
  for (auto& [host, work] : members_) run_.members.push_back(std::move(work));
  for (auto& [host, work] : producers_) run_.producers.push_back(std::move(work));
  for (const auto& [client, waiting] : waiting_)
    if (waiting.late_low != INT64_MAX && waiting.late_low > waiting.early_peak) run_.overloaded.push_back(client);
  return std::move(run_);
}

}  // namespace kafkasim::sim
