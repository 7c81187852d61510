// All that a command changes in a scenario file: the options --set, --vary and --fault.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/change/change.hpp"

namespace kafkasim::sim {

/// One --vary. Each value becomes a variant.
struct VariedKey {
  KeyPath path;
  std::vector<std::string> values;  // as YAML; none is a range

  /// The argument of --vary, such as "acks=0,1,all".
  std::string text() const;
};

/// One run of a row of `review`.
struct InjectedFault {
  std::string name;
  /// For each variant. They follow from a run without the fault, so there are none until the review has chosen them.
  std::map<std::string, std::vector<Change>> changes{};
};

/// A variant gets its own settings first, then its varied values, and then the members from `changes` on.
struct Overrides {
  std::vector<Change> changes{};
  std::vector<VariedKey> varied{};
  std::optional<InjectedFault> fault{};
  std::vector<Change> changes_after_fault{};

  bool empty() const { return changes.empty() && varied.empty() && !fault; }
  /// Adds a change that is applied after all others.
  void add(Change change) { (fault ? changes_after_fault : changes).push_back(std::move(change)); }
  /// Adds the options of a command that repeats a stored run. Its fault replaces the stored one.
  void append(const Overrides& later);
  Overrides without_fault() const;
  /// The changes of this variant in their order, with those of the fault and without the varied values.
  std::vector<Change> changes_of(const std::string& variant) const;
};

/// Splits at the commas that are outside of brackets and quotes.
std::vector<std::string> split_values(std::string_view text);

/// The list of strings in which run.json, a report and a request of the playground store the overrides. A string is an
/// argument of --set, or "--vary " and its argument, or "--fault ", the name, and its changes as JSON in a second line.
std::vector<std::string> stored_overrides(const Overrides& overrides);
Overrides read_stored_overrides(const std::vector<std::string>& stored);

inline constexpr std::string_view kVaryPrefix = "--vary ";

}  // namespace kafkasim::sim
