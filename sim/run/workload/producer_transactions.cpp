// The loop of a transactional producer application: begin, send, commit or abort, and the handling of errors.
#include <limits>

#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/pipeline_loop.hpp"
#include "sim/run/workload/producer_steps.hpp"

namespace kafkasim::sim {
namespace {

// These make the random aborts and hangs independent of the record sizes and of each other.
constexpr std::uint64_t kAbortSalt = 0xd1b5'4a32'd192'ed03;
constexpr std::uint64_t kHangSalt = 0x8cb9'2ba7'2f3d'8dd7;

const std::optional<TransactionSpec>& transaction_spec(const World& world, const ProducerDriver& driver) {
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

// Decides whether the current transaction belongs to the random share.
bool is_chosen(const ProducerDriver& driver, std::uint64_t salt, const Ratio& share) {
  const std::uint64_t drawn = index_word(driver.value_seed ^ salt, driver.transaction.number);
  return drawn % static_cast<std::uint64_t>(share.denominator) < static_cast<std::uint64_t>(share.numerator);
}

// Blocks the application for so long that the coordinator aborts the transaction.
void hang(World& world, ProducerDriver& driver) {
  driver.transaction.hung = true;
  driver.transaction.stands_until =
      later(world.now(), 2 * world.scenario().producers[driver.spec].config.transaction_timeout);
  driver.blocked = true;
  driver.blocked_since = world.now();
  wake_producer(world, driver, driver.transaction.stands_until);
}

// Ends the loop after a fatal error. The application can only call close().
void abandon_loop(ProducerDriver& driver) {
  driver.transaction.open = false;
  end_loop(driver);
}

}  // namespace

void initialize(World& world, ProducerDriver& driver) {
  driver.initialized = true;
  call_producer(world, driver, {ProducerMethod::init_transactions, std::nullopt});
}

std::int64_t records_left_in_transaction(World& world, ProducerDriver& driver, Instant next) {
  const auto& loop = transaction_spec(world, driver);
  if (!loop) return std::numeric_limits<std::int64_t>::max();
  if (!driver.transaction.open) {
    call_producer(world, driver, {ProducerMethod::begin_transaction, std::nullopt});
    return 0;
  }
  if (is_due(world, driver, *loop, next)) {
    end_transaction_if_due(world, driver);
    return 0;
  }
  return loop->records > 0 ? loop->records - driver.transaction.records : std::numeric_limits<std::int64_t>::max();
}

void end_transaction_if_due(World& world, ProducerDriver& driver) {
  const auto& loop = transaction_spec(world, driver);
  if (!loop || !is_due(world, driver, *loop, world.now())) return;
  const bool failed = state_of(world, driver).has_error();
  const bool hung = driver.transaction.hung;
  if (!hung && !failed && !driver.stopped && is_chosen(driver, kHangSalt, loop->hung)) return hang(world, driver);
  const bool abort = failed || hung || is_chosen(driver, kAbortSalt, loop->aborted);
  call_producer(world, driver,
                {abort ? ProducerMethod::abort_transaction : ProducerMethod::commit_transaction, std::nullopt});
}

Instant end_of_hang(const World& world, const ProducerDriver& driver) {
  const Instant planned = driver.transaction.stands_until;
  if (planned == kNever || world.phase == Phase::traffic) return planned;
  const core::Producer* producer = world.hosts[driver.host].producer();
  return producer != nullptr && producer->quiescent() ? world.now() : planned;
}

void resume_after_hang(World& world, ProducerDriver& driver) {
  if (end_of_hang(world, driver) > world.now()) return;
  driver.transaction.stands_until = kNever;
  driver.blocked = false;
  driver.able_from = world.now();
  loop_goes_on(world, driver);
}

Instant end_of_transaction(const World& world, const ProducerDriver& driver) {
  const auto& loop = transaction_spec(world, driver);
  return loop && driver.transaction.open && loop->records == 0 ? driver.transaction.since + loop->span : kNever;
}

void loop_call_returned(World& world, ProducerDriver& driver, ProducerMethod call, ErrorCode error) {
  if (driver.member) return producer_returned(world, driver, call, error);
  LoopTransaction& current = driver.transaction;
  if (call == ProducerMethod::begin_transaction && error == ErrorCode::NONE) {
    current = {.open = true, .number = current.number + 1, .records = 0, .since = world.now()};
    return;
  }
  if (call == ProducerMethod::begin_transaction || call == ProducerMethod::init_transactions) {
    if (error != ErrorCode::NONE) abandon_loop(driver);
    return;
  }
  if (error == ErrorCode::NONE) {
    current.open = false;
    return;
  }
  if (is_call_timeout(error)) return;  // the loop repeats the call
  // After a failed commit the loop aborts the transaction, unless the error is fatal.
  const bool abortable = state_of(world, driver).state() == core::TransactionManager::State::abortable_error;
  if (call == ProducerMethod::abort_transaction || !abortable) abandon_loop(driver);
}

}  // namespace kafkasim::sim
