// One key of a scenario with its new value.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/change/key_path.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

class Change {
 public:
  Change() = default;
  /// `yaml` is the value as a scenario writes it. The value "null" removes the key.
  Change(KeyPath path, std::string yaml);
  Change(KeyPath path, Node value);
  /// Reads PATH=VALUE, the argument of --set. Any text is accepted, and errors() then says what is wrong with it.
  static Change parse(std::string_view argument);
  /// A change of a top-level key, such as "duration".
  static Change of_scenario(std::string_view key, std::string yaml) { return {{{}, key}, std::move(yaml)}; }
  static Change removal(KeyPath path) { return {std::move(path), "null"}; }

  const KeyPath& path() const { return path_; }
  const Node& value() const { return value_; }
  /// The value as it was written.
  const std::string& yaml() const { return yaml_; }
  /// The value, if it is a whole number without a sign or a unit.
  std::optional<std::int64_t> count() const;
  /// The errors in the form of the change. The reader reports them.
  const std::vector<std::string>& errors() const { return errors_; }

  /// The same value at another path.
  Change moved_to(KeyPath path) const;

  /// The argument of --set. parse() returns an equal change for it.
  std::string text() const { return yaml_.empty() ? path_.text() : path_.text() + "=" + yaml_; }
  /// The same without the values of unmodelled settings. If the whole value is private, it is only the path.
  std::string redacted_text() const;

  friend bool operator==(const Change& a, const Change& b) { return a.path_ == b.path_ && a.yaml_ == b.yaml_; }
  friend auto operator<=>(const Change& a, const Change& b) {
    return a.path_ != b.path_ ? a.path_ <=> b.path_ : a.yaml_ <=> b.yaml_;
  }

 private:
  KeyPath path_;
  std::string yaml_;
  Node value_;
  std::vector<std::string> errors_;
};

/// For the edges of the program, which read or write lists of arguments.
std::vector<Change> parse_changes(const std::vector<std::string>& arguments);
std::vector<std::string> change_texts(const std::vector<Change>& changes);

}  // namespace kafkasim::sim
