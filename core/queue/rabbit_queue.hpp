// A RabbitMQ queue, classic or quorum: pushes to its consumers, deletes what they acknowledge (RQ-6..RQ-14, RQ-19).
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/time.hpp"
#include "core/queue/message.hpp"

namespace kafkasim::queue {

struct RabbitSettings {
  bool quorum = false;
  bool single_active_consumer = false;
  std::int32_t delivery_limit = 20;   // quorum; -1 = none (RQ-12)
  Duration consumer_timeout = 30min;  // quorum (RQ-14)
  friend bool operator==(const RabbitSettings&, const RabbitSettings&) = default;
  FIELDS(quorum, single_active_consumer, delivery_limit, consumer_timeout)
};

class RabbitQueue {
 public:
  explicit RabbitQueue(const RabbitSettings& settings = {}) : settings_{settings} {}

  void publish(const Message& message, Instant now);

  /// basic.consume. `prefetch`: most unacknowledged messages at a time, 0 = no limit (RQ-6).
  void consume(WorkerId worker, std::int32_t prefetch);
  /// basic.cancel: the consumer gets no new messages and may acknowledge those it has. As a single active consumer
  /// it is replaced when it has none left.
  void cancel(WorkerId worker);
  /// Its channel or connection is closed: what it had not acknowledged returns at once (RQ-13).
  void close(WorkerId worker);

  /// Hands out what may leave: in queue order, one each in turn among the consumers with room (RQ-8).
  std::vector<Delivery> deliver(Instant now);

  /// basic.ack: the message is gone for everybody (RQ-7). False: this worker does not hold it, and its channel closes.
  bool ack(WorkerId worker, std::int64_t tag);
  /// basic.reject or basic.nack with requeue: it comes next again. Only a reject is counted (RQ-9, RQ-12).
  bool reject(WorkerId worker, std::int64_t tag);
  bool nack(WorkerId worker, std::int64_t tag);
  /// Either without requeue: dead-lettered (RQ-10).
  bool discard(WorkerId worker, std::int64_t tag);

  /// When the next delivery is overdue; kNever when none can be.
  Instant next_timeout() const;
  /// Returns what is overdue, uncounted, and says whose consumer is cancelled for it (RQ-14).
  std::vector<WorkerId> time_out(Instant now);

  /// Its node is gone, and all consumers with it. A quorum queue has its messages on other machines. A classic one
  /// loses what came at `written_until` or later, which is what the system had not written back when the power failed;
  /// kNever: only the process died (RQ-3, RQ-4).
  std::vector<Message> fall(Instant written_until);

  std::int64_t ready() const { return static_cast<std::int64_t>(ready_.size() + returned_.size()); }
  std::int64_t unacknowledged() const;
  const std::vector<Message>& dead_letters() const { return dead_letters_; }

  friend bool operator==(const RabbitQueue&, const RabbitQueue&) = default;
  FIELDS(settings_, next_tag_, ready_, returned_, consumers_, turns_, dead_letters_)

 private:
  struct Stored {
    std::int64_t tag = -1;  // its place in the queue, too
    Message message;
    Instant came{};
    std::int32_t times = 0;    // handed out
    std::int32_t returns = 0;  // that count against the limit
    friend bool operator==(const Stored&, const Stored&) = default;
    FIELDS(tag, message, came, times, returns)
  };
  struct Held {
    Stored stored;
    Instant since{};
    friend bool operator==(const Held&, const Held&) = default;
    FIELDS(stored, since)
  };
  struct Consumer {
    WorkerId worker;
    std::int32_t prefetch = 0;
    bool cancelled = false;  // it may still acknowledge what it has
    bool stopping = false;   // it has sent basic.cancel itself
    std::deque<Held> hands;  // in order of delivery
    bool has_room() const {
      return !cancelled && !stopping && (prefetch == 0 || hands.size() < static_cast<std::size_t>(prefetch));
    }
    friend bool operator==(const Consumer&, const Consumer&) = default;
    FIELDS(worker, prefetch, cancelled, stopping, hands)
  };

  std::vector<Consumer>::iterator find(WorkerId worker);
  std::vector<Consumer>::iterator next_consumer();
  void to_the_back(WorkerId worker);
  /// Out of the worker's hands.
  std::optional<Stored> take_from(WorkerId worker, std::int64_t tag);
  Stored take_next();
  void give_back(Stored stored, bool counted);

  RabbitSettings settings_;
  std::int64_t next_tag_ = 0;
  std::map<std::int64_t, Stored> ready_;  // by place
  std::deque<Stored> returned_;           // quorum: served before all others, in order of return
  std::vector<Consumer> consumers_;       // in the order in which they came
  std::vector<WorkerId> turns_;           // whose turn is next comes first
  std::vector<Message> dead_letters_;
};

}  // namespace kafkasim::queue
