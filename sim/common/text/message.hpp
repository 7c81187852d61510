// A message is an id and typed arguments. Its text is made last, from the template in the catalogue (catalogue.hpp).
// Only text(), sentence() and say() read the words of that template.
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
struct Template;

/// An argument that is formatted as a size.
struct Bytes {
  std::int64_t count = 0;
};

/// An argument that is formatted as a rate.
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

  std::string_view name;  // must refer to a string literal
  Type type = Type::absent;
  std::int64_t number = 0;  // nanoseconds for a duration or a time
  std::vector<std::string> names;
  std::vector<Message> messages;
};

/// One clause or sentence of output. A default-constructed message is empty and converts to false.
class Message {
 public:
  Message() = default;
  /// The catalogue must have `id`.
  Message(std::string_view id, std::initializer_list<MessageArgument> arguments = {});

  explicit operator bool() const { return template_ != nullptr; }
  bool operator==(const Message& other) const;

  /// Only for output. Code that must recognize a message reads the typed data that it was made from.
  std::string_view id() const;
  /// Whether both make the same kind of statement. It serves to group messages, and not to recognize a certain one.
  bool has_template_of(const Message& other) const { return template_ == other.template_; }
  /// The clauses that clauses() has joined, or else the message itself. There are none if it is empty.
  std::vector<Message> parts() const;
  /// The same arguments in another template.
  Message with_template(std::string_view id) const;
  /// The same arguments in the template "CONTEXT.ID" or "CONTEXT.ID.VARIANT". Empty without such a template.
  Message reworded(std::string_view context, std::string_view variant = {}) const;
  /// The arguments that are present.
  const std::vector<MessageArgument>& arguments() const { return arguments_; }
  /// Returns null if the argument is absent.
  const MessageArgument* find(std::string_view name) const;
  /// Whether its entry in the catalogue has a list of parameters with this name.
  bool lists(std::string_view name) const;
  /// Adds or replaces an argument. It ignores one that the list of parameters in the catalogue lacks.
  Message& set(MessageArgument argument);

  /// Merges `other` into this message if the two are equal or differ only in the names of one argument. Returns false
  /// otherwise.
  bool absorb(const Message& other);
  /// A key for grouping. It is equal for messages that differ only in their numbers.
  std::string key() const;
  /// A key for comparing. It is equal for messages with the same id, names and numbers, at the printed precision.
  std::string full_key() const;

  std::string text() const;
  /// The text with a full stop and a capital first letter. A leading identifier such as acks=1 or t-0 keeps its case.
  std::string sentence() const;

 private:
  const Template* template_ = nullptr;
  std::vector<MessageArgument> arguments_;
};

/// The text of a message, for output that keeps no ids.
std::string say(std::string_view id, std::initializer_list<MessageArgument> arguments = {});

/// Joins clauses into one message. Empty clauses are omitted, and a single clause is returned unchanged.
Message clauses(const std::vector<Message>& parts);

/// "2,000/s", "1.5/s", "20/min".
std::string rate_text(Rate rate);
/// A time inside a sentence: "10 s", "18.9 s".
std::string instant_text(Instant at);

}  // namespace kafkasim::sim
