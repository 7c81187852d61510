#include "sim/common/text/message.hpp"

#include <algorithm>
#include <optional>
#include <set>

#include <fmt/format.h>

#include "core/base/invariant.hpp"
#include "core/base/lookup.hpp"
#include "sim/common/text/catalogue.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"

namespace kafkasim::sim {
namespace {

using ArgumentType = MessageArgument::Type;

constexpr std::string_view kFormatCharacters = ":#?;*}";

// Times are shown in tenths of a second, so times that differ by less than 50 ms count as equal.
bool nearly_equal(const MessageArgument& a, const MessageArgument& b) {
  const bool times = a.type == ArgumentType::time && b.type == ArgumentType::time;
  return a == b || (times && std::chrono::abs(Duration{a.number - b.number}) < 50ms);
}

std::vector<std::string> texts_of(const MessageArgument& argument) {
  std::vector<std::string> texts = argument.names;
  for (const Message& part : argument.messages) texts.push_back(part.text());
  return texts;
}

std::string plain_text(const MessageArgument& argument) {
  switch (argument.type) {
    case ArgumentType::count:
      return grouped(argument.number);
    case ArgumentType::duration:
      return short_duration(Duration{argument.number});
    case ArgumentType::time:
      return instant_text(at_nanoseconds(argument.number));
    case ArgumentType::bytes:
      return size_text(argument.number);
    case ArgumentType::rate:
      return rate_text(Rate{argument.number});
    default:
      return joined(texts_of(argument));
  }
}

std::string formatted(const MessageArgument& argument, std::string_view format) {
  constexpr std::int64_t kMaxNames = 3;
  if (format.empty()) return plain_text(argument);
  const std::int64_t count = argument.type == ArgumentType::count
                                 ? argument.number
                                 : std::ssize(argument.names) + std::ssize(argument.messages);
  const std::string word{format.substr(1)};
  if (format[0] == '?') return count == 1 ? word.substr(0, word.find('|')) : word.substr(word.find('|') + 1);
  if (format[0] == '*') return count == 2 ? "both" : "all " + grouped(count);
  if (format[0] == ';') return joined(texts_of(argument), "; ");
  if (argument.type == ArgumentType::rate) {
    std::string text = plain_text(argument);
    return text.insert(text.find('/'), " " + word + (text.starts_with("1/") ? "" : "s"));
  }
  if (format[0] == '#' && count <= kMaxNames) return plain_text(argument);
  return grouped(count) + " " + word + (count == 1 ? "" : "s");
}

// Renders `text` up to its end or the bracket that closes it. Returns nothing if an argument is absent.
std::optional<std::string> render_template(std::string_view& text, const Message& message) {
  std::string out;
  bool complete = true;
  while (!text.empty()) {
    const char next = text.front();
    text.remove_prefix(1);
    if (next == ']') break;
    if (next == '[') {
      out += render_template(text, message).value_or("");
    } else if (next == '{') {
      const std::size_t format = text.find_first_of(kFormatCharacters), close = text.find('}');
      const MessageArgument* argument = message.find(text.substr(0, format));
      if (argument != nullptr) out += formatted(*argument, text.substr(format, close - format));
      complete = complete && argument != nullptr;
      text.remove_prefix(close + 1);
    } else if (next == '\\') {
      out += text.front();
      text.remove_prefix(1);
    } else {
      out += next;
    }
  }
  return complete ? std::optional{out} : std::nullopt;
}

}  // namespace

MessageArgument::MessageArgument(std::string_view key, Type kind, std::int64_t value)
    : name{key}, type{kind}, number{value} {}
MessageArgument::MessageArgument(std::string_view key, Duration span)
    : MessageArgument{key, Type::duration, span.count()} {}
MessageArgument::MessageArgument(std::string_view key, Instant at)
    : MessageArgument{key, at == kNever ? Type::absent : Type::time, nanoseconds(at)} {}
MessageArgument::MessageArgument(std::string_view key, Bytes bytes) : MessageArgument{key, Type::bytes, bytes.count} {}
MessageArgument::MessageArgument(std::string_view key, Rate rate) : MessageArgument{key, Type::rate, rate.per_1000s} {}
MessageArgument::MessageArgument(std::string_view key, const char* text) : MessageArgument{key, std::string{text}} {}
MessageArgument::MessageArgument(std::string_view key, std::string_view text)
    : MessageArgument{key, std::string{text}} {}
MessageArgument::MessageArgument(std::string_view key, const std::string& text)
    : MessageArgument{key, text.empty() ? std::vector<std::string>{} : std::vector<std::string>{text}} {}
MessageArgument::MessageArgument(std::string_view key, std::vector<std::string> texts)
    : name{key}, type{texts.empty() ? Type::absent : Type::names}, names{std::move(texts)} {}
MessageArgument::MessageArgument(std::string_view key, const Message& message)
    : MessageArgument{key, std::vector<Message>{message}} {}
MessageArgument::MessageArgument(std::string_view key, std::vector<Message> parts)
    : name{key}, messages{std::move(parts)} {
  std::erase_if(messages, [](const Message& part) { return !part; });
  if (!messages.empty()) type = Type::messages;
}
MessageArgument::MessageArgument(const MessageArgument& other) = default;
MessageArgument::MessageArgument(MessageArgument&& other) noexcept = default;
MessageArgument& MessageArgument::operator=(const MessageArgument& other) = default;
MessageArgument& MessageArgument::operator=(MessageArgument&& other) noexcept = default;
MessageArgument::~MessageArgument() = default;
bool MessageArgument::operator==(const MessageArgument& other) const = default;

Message::Message(std::string_view id, std::initializer_list<MessageArgument> arguments) : template_{find_template(id)} {
  if (template_ == nullptr) throw InvariantViolation{"the message catalogue lacks " + std::string{id}};
  for (const MessageArgument& argument : arguments) set(argument);
}

bool Message::operator==(const Message& other) const = default;

std::string_view Message::id() const { return template_ == nullptr ? "" : template_->id; }

bool Message::lists(std::string_view name) const { return template_ != nullptr && template_->lists(name); }

const MessageArgument* Message::find(std::string_view name) const {
  return find_element(arguments_, [&](const MessageArgument& argument) { return argument.name == name; });
}

std::vector<Message> Message::parts() const {
  return id() == "clauses" ? find("parts")->messages : std::vector<Message>(*this ? 1 : 0, *this);
}

Message Message::with_template(std::string_view id) const {
  Message other{id};
  for (const MessageArgument& argument : arguments_) other.set(argument);
  return other;
}

Message Message::reworded(std::string_view context, std::string_view variant) const {
  const std::string other = variant_id(std::string{context} + "." + std::string{id()}, variant);
  return find_template(other) == nullptr ? Message{} : with_template(other);
}

Message& Message::set(MessageArgument argument) {
  INVARIANT(template_ != nullptr, "only a message with an id has arguments");
  if (template_->parameters != nullptr && !template_->lists(argument.name)) return *this;
  std::erase_if(arguments_, [&](const MessageArgument& known) { return known.name == argument.name; });
  if (argument.type != ArgumentType::absent) arguments_.push_back(std::move(argument));
  return *this;
}

bool Message::absorb(const Message& other) {
  if (!has_template_of(other) || arguments_.size() != other.arguments_.size()) return false;
  MessageArgument* differing = nullptr;
  for (MessageArgument& argument : arguments_) {
    const MessageArgument* counterpart = other.find(argument.name);
    if (counterpart != nullptr && nearly_equal(*counterpart, argument)) continue;
    if (differing != nullptr || counterpart == nullptr || argument.type != ArgumentType::names) return false;
    differing = &argument;
  }
  if (differing == nullptr) return true;
  std::vector<std::string>& names = differing->names;
  const auto precedes = [](const std::string& a, const std::string& b) {
    return a.size() != b.size() ? a.size() < b.size() : a < b;
  };
  if (!std::ranges::is_sorted(names, precedes)) std::ranges::sort(names, precedes);
  for (const std::string& name : other.find(differing->name)->names) {
    const auto place = std::ranges::lower_bound(names, name, precedes);
    if (place == names.end() || *place != name) names.insert(place, name);
  }
  return true;
}

std::string Message::key() const {
  std::string key = std::string{id()} + "(";
  for (const MessageArgument& argument : arguments_) {
    for (const std::string& name : argument.names) key += name + ",";
    for (const Message& part : argument.messages) key += part.key();
  }
  return key + ")";
}

std::string Message::full_key() const {
  std::set<std::string> values;  // the order of the arguments has no meaning
  for (const MessageArgument& argument : arguments_) {
    const bool is_singular = argument.type == ArgumentType::count && argument.number == 1;
    if (template_->is_detail(argument.name) && !is_singular) continue;
    std::string value{argument.name};
    value += '=';
    if (argument.messages.empty()) value += plain_text(argument);
    for (const Message& part : argument.messages) value += part.full_key();
    values.insert(std::move(value));
  }
  std::string key{id()};
  for (const std::string& value : values) key.append(1, '(').append(value).append(1, ')');
  return key;
}

std::string Message::text() const {
  if (template_ == nullptr) return "";
  std::string_view rest = template_->text;
  std::optional<std::string> text = render_template(rest, *this);
  if (!text) throw InvariantViolation{"the message " + std::string{id()} + " lacks an argument"};
  return std::move(*text);
}

std::string Message::sentence() const {
  std::string out = text();
  if (out.empty()) return out;
  const bool identifier = out.substr(0, out.find(' ')).find_first_of(".=(_/0123456789") != std::string::npos;
  if (!identifier && out[0] >= 'a' && out[0] <= 'z') out[0] = static_cast<char>(out[0] - 'a' + 'A');
  return out.back() == '.' ? out : out + ".";
}

std::string say(std::string_view id, std::initializer_list<MessageArgument> arguments) {
  return Message{id, arguments}.text();
}

Message clauses(const std::vector<Message>& parts) {
  std::vector<Message> flat;
  for (const Message& part : parts)
    for (Message& inner : part.parts()) flat.push_back(std::move(inner));
  if (flat.size() <= 1) return flat.empty() ? Message{} : flat.front();
  return {"clauses", {{"parts", std::move(flat)}}};
}

std::string rate_text(Rate rate) {
  const std::int64_t value = rate.per_1000s;
  if (value >= 100'000 || value % 1000 == 0) return grouped((value + 500) / 1000) + "/s";
  if (value >= 1000) return fmt::format("{}.{}/s", value / 1000, value / 100 % 10);
  return std::to_string((value * 60 + 500) / 1000) + "/min";
}

std::string instant_text(Instant at) {
  if (at - kStart >= 1h) return clock_text(at);
  const std::int64_t tenths = (nanoseconds(at) + 50'000'000) / 100'000'000;
  return std::to_string(tenths / 10) + (tenths % 10 == 0 ? "" : "." + std::to_string(tenths % 10)) + " s";
}

}  // namespace kafkasim::sim
