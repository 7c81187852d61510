// An SQS queue, standard or FIFO. Consumers poll it. A received message is hidden until it is deleted or its visibility
// timeout expires (SQ-2, SQ-4, SQ-6..SQ-9, SQ-11). Connections are not modelled here.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/time.hpp"
#include "core/queue/message.hpp"

namespace kafkasim::queue {

struct SqsSettings {
  bool fifo = false;
  Duration visibility_timeout = 30s;
  Duration retention = 96h;
  std::optional<std::int32_t> max_receive_count{};  // none: no redrive policy
  friend bool operator==(const SqsSettings&, const SqsSettings&) = default;
  FIELDS(fifo, visibility_timeout, retention, max_receive_count)
};

/// The quota of one API action on a FIFO queue: 300 calls a second, which may all come at once (SQ-11).
class SqsQuota {
 public:
  /// The earliest time at which the next call is within the quota.
  Instant next() const { return used_until_ - 1s + kPerCall; }
  /// A call above the quota moves next() further into the future.
  void use(Instant now) { used_until_ = std::max(used_until_, now) + kPerCall; }

  friend bool operator==(const SqsQuota&, const SqsQuota&) = default;
  FIELDS(used_until_)

 private:
  static constexpr Duration kPerCall{1'000'000'000 / 300};
  Instant used_until_{};
};

class SqsQueue {
 public:
  /// The maximum number of messages that ReceiveMessage returns (SQ-1).
  static constexpr std::int32_t kMaxMessagesPerCall = 10;

  explicit SqsQueue(const SqsSettings& settings = {}) : settings_{settings} {}

  /// SendMessage. A FIFO queue accepts and drops a duplicate of a message from the last five minutes (SQ-9).
  /// Returns false if the call is throttled; the message is then not stored (SQ-11).
  bool send(const Message& message, Instant now);

  /// ReceiveMessage. The deliveries' tags are receipt handles. A FIFO queue fills the response from one message group
  /// before it takes the next (SQ-8). It returns nothing while receives or deletes are above their quota (SQ-11).
  std::vector<Delivery> receive(WorkerId worker, std::int32_t max_count, Instant now);
  /// When the next hidden message becomes visible; kNever when nothing is hidden.
  Instant next_visible() const { return deadlines_.empty() ? kNever : deadlines_.begin()->first; }
  /// After a receive that returned nothing: when to try again if no other call comes.
  Instant next_receive() const;
  /// Counts one DeleteMessage call against the quota. The delete takes effect at once, and later receives wait for it.
  void count_delete(Instant now) { deletes_.use(now); }

  /// DeleteMessage. Returns false and keeps the message if it was received again, or if its visibility timeout on a
  /// FIFO queue has expired (SQ-4). The caller counts the call with count_delete().
  bool remove(std::int64_t handle, Instant now);
  /// ChangeMessageVisibility. `timeout` counts from now, and 0 makes the message visible at once. The message is hidden
  /// for at most 12 h after the receive (SQ-3). Returns false if the handle is stale or the message is visible again.
  bool change_visibility(std::int64_t handle, Duration timeout, Instant now);

  /// The number of visible and hidden messages that are neither deleted nor past the retention period.
  std::int64_t stored(Instant now) const;
  /// The number of messages whose visibility timeout has not expired yet.
  std::int64_t hidden(Instant now) const {
    return std::ranges::count_if(in_flight_, [now](const auto& entry) { return entry.second.visible > now; });
  }
  const std::vector<Message>& dead_letters() const { return dead_letters_; }

  friend bool operator==(const SqsQueue&, const SqsQueue&) = default;
  FIELDS(settings_, next_position_, next_handle_, visible_, in_flight_, deadlines_, lapsed_, groups_, heads_, sent_ids_,
         ids_swept_, dead_letters_, sends_, receives_, deletes_)

 private:
  struct Stored {
    std::int64_t position = -1;  // in the order of sending
    Message message;
    Instant sent{};
    Instant received{};  // the latest receive
    Instant visible{};   // the end of the visibility timeout
    std::int32_t receives = 0;
    std::int64_t handle = -1;  // of the latest receive
    friend bool operator==(const Stored&, const Stored&) = default;
    FIELDS(position, message, sent, received, visible, receives, handle)
  };
  /// A message group of a FIFO queue.
  struct Group {
    std::set<std::int64_t> positions;  // of its visible messages
    std::int32_t in_flight = 0;
    friend bool operator==(const Group&, const Group&) = default;
    FIELDS(positions, in_flight)
  };

  /// These four are the only functions that add to or remove from `visible_` and `in_flight_`; they keep the indexes.
  void put_visible(const Stored& stored);
  Stored take_visible(std::int64_t position);
  void put_in_flight(const Stored& stored);
  Stored take_in_flight(std::int64_t handle);
  /// Applies `change` to the message's group and updates `heads_`. Does nothing on a standard queue.
  template <class Change>
  void change_group(const Stored& stored, Change change);
  Instant unthrottled_at() const { return std::max(receives_.next(), deletes_.next()); }

  /// Makes messages visible again, or dead-letters them, when their visibility timeout has expired. Deletes messages
  /// that are past the retention period (SQ-7).
  void catch_up(Instant now);
  bool too_old(const Stored& stored, Instant now) const { return later(stored.sent, settings_.retention) <= now; }
  bool is_duplicate(const Message& message, Instant now);

  SqsSettings settings_;
  std::int64_t next_position_ = 0;
  std::int64_t next_handle_ = 0;
  std::map<std::int64_t, Stored> visible_;                // by position
  std::map<std::int64_t, Stored> in_flight_;              // by latest receipt handle
  std::set<std::pair<Instant, std::int64_t>> deadlines_;  // of `in_flight_`: end of the visibility timeout, handle
  std::map<std::int64_t, std::int64_t> lapsed_;           // visible again: from the latest handle to the position
  std::map<std::int64_t, Group> groups_;                  // FIFO: by Message::group
  std::set<std::int64_t> heads_;                          // FIFO: first position of each group with nothing in flight
  std::map<std::pair<std::int32_t, std::int64_t>, Instant> sent_ids_;  // FIFO: MessageDeduplicationId
  Instant ids_swept_{};  // when the expired entries of `sent_ids_` were last removed
  std::vector<Message> dead_letters_;
  SqsQuota sends_, receives_, deletes_;  // only a FIFO queue enforces them
};

}  // namespace kafkasim::queue
