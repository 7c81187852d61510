// Adds optional features, such as compression or quotas, to a chaos scenario that is already drawn.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "tests/chaos/faults.hpp"

namespace kafkasim::chaos {

/// The text of a scenario. An owner is `cluster`, or the name of a topic or client. Each owner is one line.
class Draft {
 public:
  Draft(std::string scenario, Cast cast, int duration_s);

  const std::string& scenario() const { return scenario_; }
  const Cast& cast() const { return cast_; }
  /// A time within the run, in milliseconds.
  int draw_time(Draws& draws) const { return draws.between(500, duration_s_ * 1000 - 500); }
  bool contains(const std::string& part) const { return scenario_.contains(part); }
  bool has_owner(const std::string& owner) const { return contains("\n  " + owner + ": { "); }
  int release() const { return cast_.release; }
  int duration_ms() const { return duration_s_ * 1000; }
  /// Whether the owner's line contains the text.
  bool has(const std::string& owner, const std::string& part) const;

  void add_key_at_top(const std::string& key_and_value) { scenario_.insert(0, key_and_value + "\n"); }
  void add_key(const std::string& owner, const std::string& key_and_value);
  /// Adds to a map such as `config`. It creates a missing map.
  void add_to_map(const std::string& owner, const std::string& map, const std::string& key_and_value);
  /// Does nothing if another feature has already set it.
  void configure(const std::string& owner, const std::string& setting, const std::string& value);
  /// Adds a line to a top-level section, such as `consumers`. It creates a missing section.
  void add_line(const std::string& section, const std::string& line);
  /// Adds an entry such as "crash: broker 2, for: 3s" to the timeline.
  void add_entry(int at_ms, const std::string& entry) { add_script(at_ms, {entry}); }
  /// Adds entries that run one after the other.
  void add_script(int at_ms, const std::vector<std::string>& steps);
  /// Removes the expectations that contain the text, because Kafka does not guarantee them with a feature.
  void drop_expectations(const std::string& part);

 private:
  std::size_t keys_of(const std::string& owner) const;

  std::string scenario_;
  Cast cast_;
  int duration_s_;
};

struct Feature {
  std::string_view name;  // it seeds the feature's own random stream
  int one_in;             // of the scenarios
  int since;              // the first release, as in Cast
  void (*add)(Draft& draft, Draws& draws);
};

/// The features that change the clients and the cluster of a scenario.
std::span<const Feature> optional_features();
/// The features that add their own clients or scripts.
std::span<const Feature> applications();

/// Adds each feature to some of the scenarios.
void add_features(Draft& draft, std::span<const Feature> features, std::uint64_t seed);

}  // namespace kafkasim::chaos
