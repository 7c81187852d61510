// An application whose loop sends in transactions: begin, records, commit or abort, and what it does when one fails.
#include <limits>

#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/pipeline_steps.hpp"
#include "sim/run/workload/producer_steps.hpp"

namespace kafkasim::sim {
namespace {

// Sets the draws of ends apart from those of sizes, and from each other.
constexpr std::uint64_t kEnds = 0xd1b5'4a32'd192'ed03;
constexpr std::uint64_t kHangs = 0x8cb9'2ba7'2f3d'8dd7;

const std::optional<TransactionSpec>& loop_of(const World& world, const ProducerDriver& driver) {
  return world.scenario().producers[driver.spec].transaction;
}

const core::TransactionManager& state_of(const World& world, const ProducerDriver& driver) {
  const core::Producer* producer = world.hosts[driver.host].producer();
  INVARIANT(producer != nullptr, "only a running process makes calls");
  return producer->transactions();
}

bool is_due(const World& world, const ProducerDriver& driver, const TransactionSpec& loop, Instant at) {
  const LoopTransaction& current = driver.transaction;
  if (!current.open) return false;
  const bool full = loop.records > 0 ? current.records >= loop.records : at >= current.since + loop.span;
  return full || driver.stopped || state_of(world, driver).has_error();
}

bool falls_to(const ProducerDriver& driver, std::uint64_t what, const Ratio& share) {
  const std::uint64_t drawn = index_word(driver.value_seed ^ what, driver.transaction.number);
  return drawn % static_cast<std::uint64_t>(share.denominator) < static_cast<std::uint64_t>(share.numerator);
}

// Long enough for the coordinator to give the transaction up.
void hang(World& world, ProducerDriver& driver) {
  driver.transaction.hung = true;
  driver.transaction.stands_until =
      later(world.now(), 2 * world.scenario().producers[driver.spec].config.transaction_timeout);
  driver.blocked = true;
  driver.blocked_since = world.now();
  wake_producer(world, driver, driver.transaction.stands_until);
}

// There is nothing left but close(), and the loop ends.
void give_up(ProducerDriver& driver) {
  driver.transaction.open = false;
  end_loop(driver);
}

}  // namespace

void initialize(World& world, ProducerDriver& driver) {
  driver.initialized = true;
  call_producer(world, driver, {Verb::start, std::nullopt});
}

std::int64_t room_in_transaction(World& world, ProducerDriver& driver, Instant next) {
  const auto& loop = loop_of(world, driver);
  if (!loop) return std::numeric_limits<std::int64_t>::max();
  if (!driver.transaction.open) {
    call_producer(world, driver, {Verb::begin, std::nullopt});
    return 0;
  }
  if (is_due(world, driver, *loop, next)) {
    end_transaction_if_due(world, driver);
    return 0;
  }
  return loop->records > 0 ? loop->records - driver.transaction.records : std::numeric_limits<std::int64_t>::max();
}

void end_transaction_if_due(World& world, ProducerDriver& driver) {
  const auto& loop = loop_of(world, driver);
  if (!loop || !is_due(world, driver, *loop, world.now())) return;
  const bool failed = state_of(world, driver).has_error();
  const bool hung = driver.transaction.hung;
  if (!hung && !failed && !driver.stopped && falls_to(driver, kHangs, loop->hung)) return hang(world, driver);
  const bool abort = failed || hung || falls_to(driver, kEnds, loop->aborted);
  call_producer(world, driver, {abort ? Verb::abort : Verb::commit, std::nullopt});
}

void go_on_after_a_hang(World& world, ProducerDriver& driver) {
  if (driver.transaction.stands_until > world.now()) return;
  driver.transaction.stands_until = kNever;
  driver.blocked = false;
  driver.able_from = world.now();
  loop_goes_on(world, driver);
}

Instant end_of_transaction(const World& world, const ProducerDriver& driver) {
  const auto& loop = loop_of(world, driver);
  return loop && driver.transaction.open && loop->records == 0 ? driver.transaction.since + loop->span : kNever;
}

void loop_call_returned(World& world, ProducerDriver& driver, Verb call, ErrorCode error) {
  if (driver.member) return producer_returned(world, driver, call, error);
  LoopTransaction& current = driver.transaction;
  if (call == Verb::begin && error == ErrorCode::NONE) {
    current = {.open = true, .number = current.number + 1, .records = 0, .since = world.now()};
    return;
  }
  if (call == Verb::begin || call == Verb::start) {
    if (error != ErrorCode::NONE) give_up(driver);
    return;
  }
  if (error == ErrorCode::NONE) {
    current.open = false;
    return;
  }
  if (error == ErrorCode::REQUEST_TIMED_OUT) return;  // the same call again
  // After a commit that failed the transaction can be aborted, unless nothing helps any more.
  const bool abortable = state_of(world, driver).state() == core::TransactionManager::State::abortable_error;
  if (call == Verb::abort || !abortable) give_up(driver);
}

}  // namespace kafkasim::sim
