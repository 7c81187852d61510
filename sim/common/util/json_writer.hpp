// Writes a JSON document front to back: keys in the order given, numbers digit by digit as given.
#pragma once

#include <concepts>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.hpp"

namespace kafkasim::sim {

/// `"text"` with everything escaped that JSON wants escaped.
std::string json_string(std::string_view text);

/// A number as its digits, or other text that is JSON already.
struct JsonText {
  std::string text;
};

/// A value for JsonWriter. It only refers to a string, so it must not outlive the expression in which it is made.
class JsonScalar {
 public:
  // NOLINTBEGIN(google-explicit-constructor): the elements of a list convert implicitly
  JsonScalar(std::nullptr_t) {}
  JsonScalar(bool value) : text_{value ? "true" : "false"} {}
  template <std::integral Integer>
  JsonScalar(Integer value) : kind_{Kind::integer}, number_{static_cast<std::int64_t>(value)} {}
  JsonScalar(const std::optional<std::int64_t>& value)
      : kind_{value ? Kind::integer : Kind::raw}, number_{value.value_or(0)} {}
  JsonScalar(const char* text) : kind_{Kind::string}, text_{text} {}
  JsonScalar(std::string_view text) : kind_{Kind::string}, text_{text} {}
  JsonScalar(const std::string& text) : kind_{Kind::string}, text_{text} {}
  JsonScalar(const JsonText& json) : text_{json.text} {}
  /// An array of strings, on one line.
  JsonScalar(const std::vector<std::string>& texts) : kind_{Kind::strings}, texts_{&texts} {}
  // NOLINTEND(google-explicit-constructor)
  /// An empty text is null.
  static JsonScalar or_null(std::string_view text) { return text.empty() ? JsonScalar{nullptr} : JsonScalar{text}; }

 private:
  friend class JsonWriter;
  enum class Kind : std::uint8_t { raw, integer, string, strings };
  Kind kind_ = Kind::raw;
  std::int64_t number_ = 0;
  std::string_view text_ = "null";
  const std::vector<std::string>* texts_ = nullptr;
};

struct JsonField {
  std::string_view key;
  JsonScalar value;
};

class JsonWriter {
 public:
  enum class Style : std::uint8_t { indented, one_line };
  explicit JsonWriter(Style style = Style::indented) : style_{style} {}

  /// Before a value inside an object.
  JsonWriter& key(std::string_view name);
  /// `flat`: on one line even in an indented document.
  void begin_object(bool flat = false) { begin('{', flat); }
  void end_object() { end('}'); }
  void begin_array(bool flat = false) { begin('[', flat); }
  void end_array() { end(']'); }

  void string(std::string_view text);
  void integer(std::int64_t value);
  void boolean(bool value) { raw(value ? "true" : "false"); }
  void null() { raw("null"); }
  /// A number as its digits.
  void raw(std::string_view text);

  void value(const JsonScalar& scalar);
  void field(std::string_view name, const JsonScalar& scalar) { key(name).value(scalar); }
  /// Adds fields to the open object.
  void fields(std::initializer_list<JsonField> all);
  /// A whole object, and a whole array on one line.
  void record(std::initializer_list<JsonField> all, bool flat = true);
  void row(std::initializer_list<JsonScalar> all);
  /// An array. write(item) writes each element.
  template <class Items, class Write>
  void list(const Items& items, Write&& write, bool flat = false) {
    begin_array(flat);
    for (const auto& item : items) write(item);
    end_array();
  }
  /// An object with a key for each pair of a name and an item. write(item) writes each value.
  template <class Items, class Write>
  void named(const Items& items, Write&& write, bool flat = false) {
    begin_object(flat);
    for (const auto& [name, item] : items) {
      key(name);
      write(item);
    }
    end_object();
  }

  std::string text() const { return std::string{view()}; }
  /// The text so far. It is valid until the next change.
  std::string_view view() const { return {buffer_.data(), size_}; }
  std::string take();
  /// Discards a complete document, and keeps the memory for the next one.
  void clear();

 private:
  struct Level {
    bool flat = false;
    bool empty = true;
  };
  void begin(char bracket, bool flat);
  void end(char bracket);
  void separate();
  void new_line();
  char* reserve(std::size_t bytes);
  void put(char c);
  void put(std::string_view text);
  void put_quoted(std::string_view text);

  Style style_;
  // The text is the first `size_` bytes. A trace has millions of tokens, and std::string::append is too slow for them.
  std::string buffer_;
  std::size_t size_ = 0;
  std::vector<Level> levels_;
  bool after_key_ = false;
};

}  // namespace kafkasim::sim
