// Requests that wait for something, found again by partition or by deadline (R6.3).
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/invariant.hpp"
#include "core/base/ring_buffer.hpp"
#include "core/broker/replica/fetched_partitions.hpp"
#include "core/protocol/effects.hpp"

namespace kafkasim::core {

/// Of a few partitions: each has a `partition`.
template <class Partitions>
PartitionMask mask_of_all(const Partitions& partitions) {
  PartitionMask mask;
  for (const auto& part : partitions) mask.add(part.partition);
  return mask;
}
template <class Partitions>
bool names(const Partitions& partitions, TopicPartition tp) {
  for (const auto& part : partitions)
    if (part.partition == tp) return true;
  return false;
}
inline PartitionMask mask_of_all(const FetchedPartitions& partitions) { return partitions.mask(); }
inline bool names(const FetchedPartitions& partitions, TopicPartition tp) { return partitions.find(tp) != nullptr; }

/// Parked operations of one kind. An Operation has `token` (RequestToken), `deadline` and `partitions`, whose elements
/// have a `partition`. It sets its timer lazily: the timer may ring with nothing due, never too late.
template <class Operation>
class Purgatory {
 public:
  using Number = std::uint64_t;

  Purgatory() = default;
  explicit Purgatory(TimerKind timer) : timer_{timer, 0} {}

  void park(Operation&& operation, Turn& turn) {
    arm(operation.deadline, turn);
    by_deadline_ = parked_.empty() || (by_deadline_ && parked_.back().operation.deadline <= operation.deadline);
    const PartitionMask mask = mask_of_all(operation.partitions);
    parked_.emplace_back(next_++, mask, std::move(operation));
  }

  /// Of the next operation that is parked.
  Number next_number() const { return next_; }

  /// answered(operation) for those that wait for this partition, in order of arrival; true: it waits no more.
  template <class Answered>
  void check(TopicPartition tp, Answered&& answered) {
    for (std::size_t at = 0; at < parked_.size();) {
      Parked& parked = parked_[at];
      if (parked.mask.may_have(tp) && names(parked.operation.partitions, tp) && answered(parked.operation))
        parked_.erase(at);
      else
        ++at;
    }
  }

  /// Null when it is gone already.
  Operation* find(Number number) {
    const auto at = locate(number);
    return at == parked_.end() ? nullptr : &at->operation;
  }

  Operation take(Number number) {
    const auto at = locate(number);
    INVARIANT(at != parked_.end(), "only a parked operation is taken");
    Operation operation = std::move(at->operation);
    parked_.erase(at.index());
    return operation;
  }

  /// The timer rang: those whose time is over, oldest deadline first. Arms the timer again.
  std::vector<Operation> expire(Turn& turn) {
    std::vector<Operation> expired;
    const Instant next = by_deadline_ ? take_due_from_front(turn.now, expired) : take_due(turn.now, expired);
    armed_ = kNever;
    arm(next, turn);
    return expired;
  }

  /// The peer is gone: nobody waits for the answers.
  void forget(std::uint32_t connection) {
    parked_.erase_if([connection](const Parked& parked) { return parked.operation.token.connection == connection; });
  }

  std::size_t size() const { return parked_.size(); }
  /// visit(operation), in order of arrival.
  template <class Visit>
  void each(Visit&& visit) const {
    for (const Parked& parked : parked_) visit(parked.operation);
  }

  friend bool operator==(const Purgatory&, const Purgatory&) = default;
  FIELDS(timer_, parked_, next_, armed_, by_deadline_)

 private:
  struct Parked {
    Parked(Number its, PartitionMask bits, Operation&& what) : number{its}, mask{bits}, operation{std::move(what)} {}
    Number number = 0;
    PartitionMask mask;  // of its partitions: most of the others need not be compared
    Operation operation;
    friend bool operator==(const Parked&, const Parked&) = default;
    FIELDS(number, operation)
    NOT_STATE(mask)  // of the operation
  };

  auto locate(Number number) {
    const auto at = std::lower_bound(parked_.begin(), parked_.end(), number,
                                     [](const Parked& parked, Number wanted) { return parked.number < wanted; });
    return at != parked_.end() && at->number == number ? at : parked_.end();
  }

  // These move the due operations to `expired`, and return the next deadline.
  Instant take_due_from_front(Instant now, std::vector<Operation>& expired) {
    for (; !parked_.empty() && parked_.front().operation.deadline <= now; parked_.pop_front())
      expired.push_back(std::move(parked_.front().operation));
    return parked_.empty() ? kNever : parked_.front().operation.deadline;
  }
  Instant take_due(Instant now, std::vector<Operation>& expired) {
    Instant next = kNever, previous = Instant::min();
    by_deadline_ = true;
    for (Parked& parked : parked_) {
      const Instant deadline = parked.operation.deadline;
      if (deadline <= now) {
        expired.push_back(std::move(parked.operation));  // its deadline stays
        continue;
      }
      next = std::min(next, deadline);
      by_deadline_ = by_deadline_ && previous <= deadline;
      previous = deadline;
    }
    parked_.erase_if([now](const Parked& parked) { return parked.operation.deadline <= now; });
    if (expired.size() > 1)
      std::stable_sort(expired.begin(), expired.end(),
                       [](const Operation& a, const Operation& b) { return a.deadline < b.deadline; });
    return next;
  }

  void arm(Instant at, Turn& turn) {
    if (at < armed_) turn.out.timer(timer_, armed_ = at);
  }

  TimerKey timer_;
  RingBuffer<Parked> parked_;  // by number
  Number next_ = 0;
  Instant armed_ = kNever;   // no deadline lies before
  bool by_deadline_ = true;  // `parked_` is also ordered by deadline, as it is when all clients wait equally long
};

}  // namespace kafkasim::core
