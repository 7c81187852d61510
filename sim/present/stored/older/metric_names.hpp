// Gives the metrics in a text of release 0.8.0 or earlier today's names.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "sim/present/stored/older/renamed.hpp"

namespace kafkasim::sim::older {

/// Some old names have several successors, and the client in the first argument selects one.
struct MetricNames {
  std::map<std::string, std::string> roles{};  // by client, as in result.json
  bool is_served = false;                      // the other clients are real applications and their groups
  std::optional<bool> has_consumer_protocol{};

  /// Renames each call such as `lag(billing)`, also within a sentence.
  std::string in_text(const std::string& text) const { return renamed_calls(text, false); }
  /// Also renames `lag (billing)`, which in a sentence is no call.
  std::string in_scenario(const std::string& text) const { return renamed_calls(text, true); }
  /// The successor of the name of a metric or a figure, or else that name.
  std::string of(NameKind kind, const std::string& name, const std::string& client) const;

 private:
  std::string renamed_calls(const std::string& text, bool allows_space) const;
  std::string successor_of_protocol(std::string_view rest) const;
};

/// The successor of a name with this role, or else that name.
std::string new_name(NameKind kind, const std::string& name, std::string_view role = {});

}  // namespace kafkasim::sim::older
