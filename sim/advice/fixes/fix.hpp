// One row of the table of fixes. A row reads like this:
//
//   Fix{{static_member_away},
//       lower(of::group, "config.session.timeout.ms", "10000").only_if(when::uses_classic_protocol)}
//       .with(kUsualHeartbeat)
//
// table/owners.hpp, table/conditions.hpp and table/values.hpp have the names under `of`, `when` and `to`. A setting has
// its Java name, and key_translation.hpp adapts it to the client.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/record/result/cause.hpp"
#include "sim/scenario/change/key_path.hpp"

namespace kafkasim::sim {

struct FixSubject;

/// Finds the part of the scenario that a fix changes. It returns nothing if the scenario has no such part.
using FixOwner = std::optional<KeyOwner> (*)(const FixSubject&);
/// It is asked only if the owner exists.
using FixCondition = bool (*)(const FixSubject&);

/// A value as YAML. A function computes it only if the owner exists and the conditions hold.
struct FixValue {
  using Function = std::string (*)(const FixSubject&);
  // NOLINTBEGIN(google-explicit-constructor): a row names either form
  constexpr FixValue(const char* yaml) : fixed{yaml} {}
  constexpr FixValue(Function function) : computed{function} {}
  // NOLINTEND(google-explicit-constructor)

  std::string_view fixed;
  Function computed = nullptr;
};

/// How a change moves a number.
enum class Direction : std::uint8_t { none, lower, higher };

/// Orders the changes that help equally. `first` corrects the design, and `last` works around the cause.
enum class ChangePriority : std::uint8_t { first, usual, last };

struct FixChange {
  FixOwner owner = nullptr;
  std::string_view key;  // below the owner
  FixValue value = "";
  Direction direction = Direction::none;  // if there is one, the change applies only if it moves the key that way
  std::array<FixCondition, 2> conditions{};

  constexpr FixChange only_if(FixCondition first, FixCondition second = nullptr) const {
    return {owner, key, value, direction, {first, second}};
  }
};

struct Fix {
  std::array<Cause, 10> causes{};  // the unused elements are Cause::unknown
  FixChange change;
  std::optional<FixChange> prerequisite{};
  std::string_view weakened_guarantee{};  // the id of a message
  std::string_view risk{};                // the id of a message; by default, known_risks.cpp gives it for the key
  ChangePriority priority = ChangePriority::usual;  // only with `risk`
  bool needs_fault = false;

  bool is_for(Cause cause) const { return cause != Cause::unknown && std::ranges::contains(causes, cause); }

  /// Adds a change that allows the first one, or makes it effective. It is left out where it does not apply.
  constexpr Fix with(FixChange second) const {
    Fix fix = *this;
    fix.prerequisite = second;
    return fix;
  }
  constexpr Fix weakens(std::string_view guarantee) const {
    Fix fix = *this;
    fix.weakened_guarantee = guarantee;
    return fix;
  }
  constexpr Fix risks(std::string_view message, ChangePriority rank = ChangePriority::usual) const {
    Fix fix = *this;
    fix.risk = message;
    fix.priority = rank;
    return fix;
  }
  /// For a change of a failure timeout, which matters only if something has failed.
  constexpr Fix after_a_fault() const {
    Fix fix = *this;
    fix.needs_fault = true;
    return fix;
  }
};

namespace fixes {

constexpr FixChange set(FixOwner owner, std::string_view key, FixValue value) { return {owner, key, value}; }
/// It does not apply if the key is at or below the value already.
constexpr FixChange lower(FixOwner owner, std::string_view key, FixValue value) {
  return {owner, key, value, Direction::lower};
}
/// It does not apply if the key is at or above the value already.
constexpr FixChange raise(FixOwner owner, std::string_view key, FixValue value) {
  return {owner, key, value, Direction::higher};
}

}  // namespace fixes
}  // namespace kafkasim::sim
