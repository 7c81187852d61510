// A few milliseconds of a run as lanes, messages and marks: the life of one batch, and what led to a turn of the story.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/protocol/notes.hpp"
#include "sim/run/kernel/event.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {
struct World;
class JsonWriter;
}  // namespace kafkasim::sim

namespace kafkasim::sim::page {

class Closeups {
 public:
  explicit Closeups(const World& world);

  /// `calm`: nothing has broken yet, a batch lives as it should.
  void executing(const World& world, std::uint64_t number, const Event& event, bool calm);
  void noted(const World& world, HostIndex who, const Note& note);

  /// The picture of what led to that event, under `key`; nothing when it would say nothing.
  void write_led(JsonWriter& json, std::string_view key, const World& world, std::uint64_t event) const;
  /// Key `closeups`: a batch of each of the first producers.
  void write(JsonWriter& json, const World& world) const;

 private:
  struct Step {
    std::uint64_t number = 0, cause = 0;
    Instant at{};
    bool message = false;  // it arrives
    HostIndex from = 0, to = 0;
    std::string_view api{}, kind{};
  };
  struct Mark {
    std::uint64_t event = 0;
    Instant at{};
    HostIndex who = 0;
    TopicPartition tp;
    PayloadId batch;
    std::int64_t to = 0;  // offset
    std::string_view what{};
    std::string more{};
  };
  struct Picture {
    struct Message {
      Instant sent{}, came{};
      HostIndex from = 0, to = 0;
      std::string what;
    };
    std::vector<Message> messages;
    std::vector<Mark> marks;
  };
  struct Watched {
    PayloadId batch;
    TopicPartition tp;
    std::uint64_t event = 0;
    Instant at = kNever;
    std::int64_t records = 0;
  };
  struct Life {
    Watched of;
    Picture picture;
  };

  const Step* find(std::uint64_t number) const;
  Picture drawn(const std::set<std::uint64_t>& events, TopicPartition tp, PayloadId batch, std::uint64_t first) const;
  Picture led_to(std::uint64_t event) const;
  Picture life_of(const World& world, const Watched& watched) const;
  void finish_watching(const World& world, Instant now);
  void mark(const World& world, HostIndex who, TopicPartition tp, std::string_view what, std::string more = {},
            PayloadId batch = {}, std::int64_t to = 0);
  static void write(JsonWriter& json, const World& world, const Picture& picture);

  std::deque<Step> steps_;  // of the last moment
  std::deque<Mark> marks_;
  bool calm_ = true;
  bool turn_ = false;  // the event under way is one that stories tell of
  std::map<std::uint64_t, Picture> led_;
  std::map<HostIndex, Watched> watched_;
  std::map<HostIndex, Life> lives_;
};

}  // namespace kafkasim::sim::page
