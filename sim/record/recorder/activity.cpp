#include "sim/record/recorder/activity.hpp"

#include "sim/run/world/registry_state.hpp"
#include "sim/run/world/traffic.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/client_verbs.hpp"

namespace kafkasim::sim {
namespace {

// With worker threads, a failing record does not hold up the poll loop.
bool retries_a_record(const ConsumerDriver& driver) {
  if (driver.work.threads.empty() || driver.member.workers.threads > 0) return false;
  const WorkerThread& thread = driver.work.threads.front();
  const bool attempts = thread.state == WorkerThread::State::processing ||
                        thread.state == WorkerThread::State::backing_off ||
                        thread.state == WorkerThread::State::send_failed;
  return attempts && thread.queue.front().failures > 0;
}

// The distribution of the latest `slow` that is in force, or else the member's own.
const DistributionSpec& processing_of(const World& world, const ConsumerDriver& driver) {
  const DistributionSpec* spec = &driver.member.process;
  Instant since = kStart;
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i) {
    const Entry& entry = world.scenario().timeline[i];
    for (const FaultOn& fault : world.timeline.entries[i].in_force) {
      if (!entry.is<verbs::Slow>() || fault.host != driver.host || fault.since < since) continue;
      spec = &entry.get<verbs::Slow>().process;
      since = fault.since;
    }
  }
  return *spec;
}

}  // namespace

std::optional<std::pair<Wait, Instant>> schema_lookup_of(const World& world, HostIndex client) {
  if (!world.registry || !world.registry->clients[client].process.lookup) return std::nullopt;
  return std::pair{Wait{.kind = WaitKind::schema_lookup, .host = client, .peer = world.registry->host},
                   world.registry->clients[client].process.lookup->since};
}

std::optional<Wait> unreadable_record_of(const World& world, HostIndex member) {
  if (!world.registry || !world.registry->clients[member].process.stuck) return std::nullopt;
  const SchemaEvent& record = *world.registry->clients[member].process.stuck;
  return Wait{.kind = WaitKind::unreadable_record,
              .host = member,
              .partition = record.partition,
              .limit = record.offset.value(),
              .observed = record.version};
}

std::optional<std::pair<Wait, Instant>> activity_of(const World& world, const ConsumerDriver& driver) {
  using Step = ConsumerDriver::Step;
  const core::Consumer* consumer = world.hosts[driver.host].consumer();
  if (consumer == nullptr) return std::nullopt;
  const auto state = [&](WaitKind kind, Instant since, Duration limit = {}) {
    return std::pair{Wait{.kind = kind, .host = driver.host, .limit = limit.count()}, std::max(since, kStart)};
  };
  if (const auto lookup = schema_lookup_of(world, driver.host); lookup && driver.step == Step::waiting) return lookup;
  if (driver.step == Step::listening) return state(WaitKind::listener, driver.poll_began);
  if (consumer->call().kind == core::consumer::ApplicationCall::Kind::commit_sync)
    return state(WaitKind::committing, consumer->call().deadline - consumer->config().default_api_timeout);
  if (driver.step == Step::processing || driver.step == Step::idle || driver.planned_commit) {
    const bool retries = retries_a_record(driver);
    auto busy = state(retries ? WaitKind::retrying_record : WaitKind::processing,
                      std::max(driver.processing_began, driver.poll_began));
    if (retries && driver.work.threads.front().state == WorkerThread::State::send_failed)
      busy.first.peer = driver.sender.value();
    return busy;
  }
  if (driver.step != Step::waiting) return std::nullopt;
  // A pipeline does not poll while its producer is inside a call.
  if (driver.member.pipeline.on() && View{world}.producer_driver(driver.sender.value())->blocked) {
    auto blocked = state(WaitKind::processing, driver.poll_began);
    blocked.first.peer = driver.sender.value();
    return blocked;
  }
  return state(WaitKind::between_polls, driver.poll_began,
               driver.member.manual ? Duration{} : driver.member.poll_every);
}

std::optional<std::pair<Wait, Instant>> activity_of(const World& world, HostIndex member) {
  const ConsumerDriver* driver = View{world}.consumer_driver(member);
  if (driver == nullptr || world.hosts[member].frozen) return std::nullopt;
  auto activity = activity_of(world, *driver);
  if (activity && activity->first.kind == WaitKind::processing) {
    const Duration planned = planned_record_time(*driver, world.now());
    activity->first.limit = (planned > Duration{} ? planned : mean_time(processing_of(world, *driver))).count();
    activity->first.observed = mean_time(driver->member.process_poll).count();
  }
  return activity;
}

Duration planned_record_time(const ConsumerDriver& driver, Instant now) {
  if (driver.member.one_by_one()) return {};
  return now < driver.kept_until ? driver.kept_time : driver.per_record;
}

Duration mean_time(const DistributionSpec& spec) {
  using Kind = DistributionSpec::Kind;
  if (spec.kind == Kind::constant || spec.kind == Kind::exponential) return Duration{spec.first};
  if (spec.kind == Kind::uniform) return Duration{spec.first + (spec.second - spec.first) / 2};
  constexpr std::int64_t kPoints = 500;
  const Distribution distribution = distribution_of(spec);
  std::int64_t mean = 0;
  for (std::int64_t i = 0; i < kPoints; ++i) mean += distribution.quantile(2 * i + 1, 2 * kPoints) / kPoints;
  return Duration{mean};
}

std::optional<BlockingCall> blocking_call(ProducerMethod method) {
  switch (method) {
    case ProducerMethod::flush:
      return BlockingCall::flush;
    case ProducerMethod::init_transactions:
      return BlockingCall::init_transactions;
    case ProducerMethod::commit_transaction:
      return BlockingCall::commit_transaction;
    case ProducerMethod::abort_transaction:
      return BlockingCall::abort_transaction;
    case ProducerMethod::send_offsets:
      return BlockingCall::send_offsets;
    default:
      return std::nullopt;
  }
}

}  // namespace kafkasim::sim
