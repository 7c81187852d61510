// The way from callers to the instances of a service. It keeps nothing but who works on whose call, as connections do
// (DC-1, DC-2).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "core/base/fields.hpp"
#include "core/queue/message.hpp"

namespace kafkasim::queue {

class Service {
 public:
  void join(WorkerId instance) { instances_.push_back(instance); }
  /// The instance gets no new calls until it joins again. It may still answer its open calls.
  void suspend(WorkerId instance) { std::erase(instances_, instance); }
  /// Its connections are gone: the calls that it had, of which nobody knows what became of them.
  std::vector<Message> leave(WorkerId instance);

  /// The instances take turns. None: nobody is there, and the call is refused.
  std::optional<Delivery> call(const Message& message);
  /// The call has its answer. None: its instance was given up before.
  std::optional<Message> answer(std::int64_t tag);

  friend bool operator==(const Service&, const Service&) = default;
  FIELDS(instances_, open_, next_tag_)

 private:
  struct Call {
    WorkerId instance;
    Message message;
    friend bool operator==(const Call&, const Call&) = default;
    FIELDS(instance, message)
  };

  std::vector<WorkerId> instances_;  // whose turn is next comes first
  std::map<std::int64_t, Call> open_;
  std::int64_t next_tag_ = 0;
};

}  // namespace kafkasim::queue
