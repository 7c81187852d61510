// The place of one key in a scenario, such as "producers.checkout.config.acks".
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/protocol/settings/kafka_setting.hpp"
#include "sim/scenario/model/option.hpp"

namespace kafkasim::sim {

/// The part of a scenario that has a key.
struct KeyOwner {
  /// `scenario` has the top-level keys. It also has a short key, whose real owner only the reader can find.
  enum class Kind : std::uint8_t {
    scenario,
    cluster,
    registry,
    mirror,
    topic,
    producer,
    group,
    pipeline,
    queue,
    entry
  };

  Kind kind = Kind::scenario;
  std::string name{};  // of a topic, a client, a queue or a timeline entry

  static KeyOwner cluster() { return {Kind::cluster}; }
  static KeyOwner topic(std::string name) { return {Kind::topic, std::move(name)}; }
  static KeyOwner producer(std::string name) { return {Kind::producer, std::move(name)}; }
  static KeyOwner group(std::string name) { return {Kind::group, std::move(name)}; }
  static KeyOwner pipeline(std::string name) { return {Kind::pipeline, std::move(name)}; }
  static KeyOwner entry(std::string id) { return {Kind::entry, std::move(id)}; }

  friend bool operator==(const KeyOwner&, const KeyOwner&) = default;
};

class KeyPath {
 public:
  KeyPath() = default;
  /// `key` is the rest of the path, such as "config.acks". It is empty for the owner as a whole.
  KeyPath(KeyOwner owner, std::string_view key);
  /// Accepts any text, and text() returns the same. The reader reports a path that the scenario does not have.
  static KeyPath parse(std::string_view text);

  const std::string& text() const { return text_; }
  const KeyOwner& owner() const { return owner_; }
  const std::string& key() const { return key_; }
  /// The row of the key in the option table. It is null for a Kafka setting, a short key and an unknown key.
  const Option* option() const;

  /// The name of the Kafka setting, such as "acks". It is empty for any other key.
  const std::string& setting() const { return setting_; }
  /// The section of that setting if the clients use Java.
  Section section() const { return section_; }
  /// Whether the path names a setting in the owner's own `config`, and not in that of a member, for example.
  bool is_own_setting() const { return !setting_.empty() && is_below("config"); }

  /// Whether the key is inside this map of the owner, as "slow.records.process" is inside "slow.records".
  bool is_below(std::string_view map) const;
  /// Whether these are the last words of the path. "consumer.session.timeout.ms" ends with "session.timeout.ms".
  bool ends_with_words(std::string_view words) const;

  friend bool operator==(const KeyPath& a, const KeyPath& b) { return a.text_ == b.text_; }
  friend auto operator<=>(const KeyPath& a, const KeyPath& b) { return a.text_ <=> b.text_; }

 private:
  KeyOwner owner_;
  std::string key_, text_, setting_;
  Section section_ = Section::broker;
};

/// The path of a Kafka setting in the owner's `config`.
KeyPath path_of_setting(KeyOwner owner, std::string_view setting);

}  // namespace kafkasim::sim
