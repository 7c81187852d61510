// Reads JSON files that a user may have edited. A value of an unexpected type counts as absent, so no call throws.
// The interface hides nlohmann/json, which takes seconds to compile in every file that includes it.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

class JsonValue {
 public:
  /// An absent value.
  JsonValue() = default;
  /// The result is absent if `text` is not valid JSON.
  static JsonValue parse(std::string_view text);
  /// Parses only one member of a large object without white space. The result has all members if it lacks that one.
  static JsonValue parse_with_only(std::string_view text, const std::string& key);

  explicit operator bool() const { return node_ != nullptr; }
  bool is_object() const;

  /// The member of an object.
  JsonValue operator[](const std::string& key) const;
  /// The keys of an object, in the order of the file.
  std::vector<std::string> keys() const;
  /// The elements of an array.
  std::vector<JsonValue> elements() const;

  /// The content of a string; empty for every other type.
  std::string string() const;
  /// The elements of an array that are strings.
  std::vector<std::string> strings() const;
  std::optional<std::uint64_t> unsigned_integer() const;
  std::optional<double> number() const;
  /// A string's content, or any other value as compact JSON. Empty if the value is absent.
  std::string text() const;

 private:
  std::shared_ptr<const void> node_;  // points at the value and owns the whole document
};

}  // namespace kafkasim::sim
