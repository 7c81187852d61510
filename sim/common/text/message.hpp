// A message is an id and typed arguments. Its text is made last, from the template in the catalogue (catalogue.hpp).
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "core/base/time.hpp"

namespace kafkasim::sim {

class Message;

struct Bytes {
  std::int64_t count = 0;
};

struct Rate {
  std::int64_t per_1000s = 0;
};

/// A named argument. An empty name, an empty message or list, and kNever make it absent.
struct MessageArgument {
  enum class Type : std::uint8_t { absent, count, duration, time, bytes, rate, names, messages };

  template <class Integer, std::enable_if_t<std::is_integral_v<Integer>, int> = 0>
  MessageArgument(std::string_view key, Integer count)
      : MessageArgument{key, Type::count, static_cast<std::int64_t>(count)} {}
  MessageArgument(std::string_view key, Duration span);
  MessageArgument(std::string_view key, Instant at);
  MessageArgument(std::string_view key, Bytes bytes);
  MessageArgument(std::string_view key, Rate rate);
  MessageArgument(std::string_view key, const char* text);
  MessageArgument(std::string_view key, std::string_view text);
  MessageArgument(std::string_view key, const std::string& text);
  MessageArgument(std::string_view key, std::vector<std::string> texts);
  MessageArgument(std::string_view key, const Message& message);
  MessageArgument(std::string_view key, std::vector<Message> parts);
  MessageArgument(std::string_view key, Type kind, std::int64_t value);
  MessageArgument(const MessageArgument& other);
  MessageArgument(MessageArgument&& other) noexcept;
  MessageArgument& operator=(const MessageArgument& other);
  MessageArgument& operator=(MessageArgument&& other) noexcept;
  ~MessageArgument();

  bool operator==(const MessageArgument& other) const;

  std::string_view name;  // a literal
  Type type = Type::absent;
  std::int64_t number = 0;  // nanoseconds for a duration or a time
  std::vector<std::string> names;
  std::vector<Message> messages;
};

class Message {
 public:
  Message() = default;
  /// The catalogue must have `id`.
  Message(std::string_view id, std::initializer_list<MessageArgument> arguments = {});

  explicit operator bool() const { return !id_.empty(); }
  bool operator==(const Message& other) const;

  std::string_view id() const { return id_; }
  /// Only those that the template uses and that are present.
  const std::vector<MessageArgument>& arguments() const { return arguments_; }
  /// Null if it is absent.
  const MessageArgument* find(std::string_view name) const;
  /// Adds or replaces an argument.
  Message& set(MessageArgument argument);

  /// Takes in a message that is equal, or differs only in the names of one argument. Returns false otherwise.
  bool absorb(const Message& other);
  /// Equal for messages that differ only in their numbers.
  std::string key() const;

  std::string text() const;
  /// With a capital letter, unless it starts with an identifier such as acks=1 or t-0, and with a full stop.
  std::string sentence() const;

 private:
  std::string_view id_;
  std::vector<MessageArgument> arguments_;
};

/// The text of a message, for output that keeps no ids.
std::string say(std::string_view id, std::initializer_list<MessageArgument> arguments = {});

/// Clauses that are shown one after the other. Empty ones are left out, and one clause stands for itself.
Message clauses(std::vector<Message> parts);

/// "2,000/s", "1.5/s", "20/min".
std::string rate_text(Rate rate);
/// A time inside a sentence: "10 s", "18.9 s".
std::string instant_text(Instant at);

}  // namespace kafkasim::sim
