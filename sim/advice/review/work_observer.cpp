#include "sim/advice/review/work_observer.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "sim/run/history/history.hpp"
#include "sim/run/progress/lag_sum.hpp"
#include "sim/run/world/load.hpp"
#include "sim/run/world/traffic.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// The number of the group's first member that behaves like `member`.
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
  constexpr Duration kWaitingSampleInterval = 250ms;
  if (run_.machines.empty()) list_machines_and_groups(world);
  if (world.now() < next_sample_ || world.now() > end_) return;
  next_sample_ = world.now() + kWaitingSampleInterval;
  sample_waiting_records(world);
  sample_broker_load(world);
}

// The meters count from the start of the run, so each sample replaces the previous one.
void WorkObserver::sample_broker_load(const World& world) {
  const View view{world};
  const Instant now = view.now();
  const auto raise = [&](double& share, Duration busy, std::size_t threads) {
    const Duration available = std::max<Duration>(now - kStart, 1ns) * static_cast<std::int64_t>(threads);
    share = std::max(share, static_cast<double>(busy.count()) / static_cast<double>(available.count()));
  };
  BrokerLoad& load = run_.busiest_broker = {};
  for (const Host& host : view.hosts()) {
    if (host.role != Role::broker || host.network_threads.empty()) continue;
    raise(load.network_threads, network_threads_busy(host, now), host.network_threads.size());
    raise(load.io_threads, io_threads_busy(host, now), host.io_threads.free_at.size());
    raise(load.disk, disk_busy(host, now), 1);
    raise(load.link, link_busy(view, host.index), 1);
  }
}

void WorkObserver::list_machines_and_groups(const World& world) {
  for (const Host& host : View{world}.hosts()) {
    const bool is_voter = host.voter || host.role == Role::zookeeper;
    if (is_voter || host.role == Role::broker || host.role == Role::consumer)
      run_.machines.push_back({.name = host.name, .rack = host.rack, .is_voter = is_voter});
    const std::string group = without_instance(host.name);
    if (host.role == Role::consumer && !std::ranges::contains(run_.groups, group)) run_.groups.push_back(group);
  }
}

void WorkObserver::sample_waiting_records(const World& world) {
  const View view{world};
  std::map<std::string, std::int64_t> records;
  for (const GroupSpec& group : view.scenario().consumers)
    records[group.name] = lag_sum(view, view.group(group.name), LagKind::unprocessed).value_or(0);
  for (const auto& [host, producer] : view.history().producers())
    records[without_instance(view.host(host).name)] +=
        producer.counts.sent - producer.counts.acked - producer.counts.failed;
  const Duration third = (end_ - begin_) / 3;
  for (const auto& [client, count] : records) {
    WaitingRecords& waiting = waiting_[client];
    if (view.now() < begin_ + third) waiting.most_in_first_third = std::max(waiting.most_in_first_third, count);
    if (view.now() > end_ - third)
      waiting.fewest_in_last_third = std::min(waiting.fewest_in_last_third.value_or(count), count);
  }
}

// Adds a moment just after `at`, unless the previous moment is close or the steady traffic has ended.
void WorkObserver::add_moment(ObservedWork& work, Instant at) const {
  constexpr Duration kLeastMomentDistance = 50ms;
  // A fault at the same nanosecond could come before the event, so the moment is the next whole microsecond.
  const Instant moment = kStart + ((at - kStart) / 1us + 1) * 1us;
  const bool is_close_to_previous = !work.moments.empty() && moment < work.moments.back() + kLeastMomentDistance;
  if (moment < end_ && !is_close_to_previous) work.moments.push_back(moment);
}

void WorkObserver::noted(const World& world, HostIndex who, const Note& note) {
  if (const auto* appended = get_if<LogAppended>(&note))
    note_append(world, who, *appended);
  else
    note_sent_batch(world, who);  // BatchSent is the only other note that watches() accepts
}

// Only the appends of a partition's leader count.
void WorkObserver::note_append(const World& world, HostIndex broker, const LogAppended& appended) {
  const View view{world};
  const Host& host = view.host(broker);
  const PartitionRegistration* partition = view.served_partition(appended.partition);
  if (partition == nullptr || view.broker_host(partition->leader) != &host) return;
  ObservedWork& work = partitions_[appended.partition];
  if (work.name.empty()) {
    work = {.name = view.names().name(appended.partition),
            .owner = view.names().topic(appended.partition.topic),
            .leader = host.name,
            .leader_rack = host.rack};
    for (const BrokerId replica : partition->replicas) work.replicas.insert(view.broker_host(replica)->name);
  }
  work.records_or_batches += appended.to.value() - appended.from.value();
  add_moment(work, view.now());
}

void WorkObserver::note_sent_batch(const World& world, HostIndex producer) {
  const View view{world};
  const std::string& name = view.host(producer).name;
  ObservedWork& work = producers_[producer];
  if (work.name.empty()) work = {.name = name, .owner = without_instance(name)};
  ++work.records_or_batches;  // a producer's work is counted in batches
  add_moment(work, view.now());
}

void WorkObserver::poll_returned(const World& world, HostIndex who, const PollReturned& returned) {
  const View view{world};
  const ConsumerDriver* driver = view.consumer_driver(who);
  if (returned.records.empty() || driver == nullptr) return;
  ObservedWork& work = members_[who];
  if (work.name.empty()) {
    work = {.name = view.host(who).name,
            .owner = without_instance(view.host(who).name),
            .mean_processing_time = Duration{mean_of_distribution(driver->process)},
            .application = application_of(view.scenario().consumers[driver->group], driver->member)};
  }
  std::int64_t records = 0;
  for (const PolledRecords& range : returned.records) records += range.count;
  work.records_or_batches += records;
  const int threads = std::max(1, driver->member.workers.threads);
  const std::int64_t records_per_thread = std::max<std::int64_t>(1, records / threads);
  const Duration time_to_process = work.mean_processing_time * records_per_thread;
  // The moment is after three quarters of the processing. A commit that precedes the processing is complete by then.
  add_moment(work, view.now() + time_to_process * 3 / 4);
}

ObservedRun WorkObserver::take() {
  for (auto& [partition, work] : partitions_) run_.partitions.push_back(std::move(work));
  for (auto& [host, work] : members_) run_.members.push_back(std::move(work));
  for (auto& [host, work] : producers_) run_.producers.push_back(std::move(work));
  for (const auto& [client, waiting] : waiting_)
    if (waiting.fewest_in_last_third && *waiting.fewest_in_last_third > waiting.most_in_first_third)
      run_.overloaded.push_back(client);
  return std::move(run_);
}

}  // namespace kafkasim::sim
