// One row of the table of fixes. A row reads like this:
//
//   Fix{{static_member_away},
//       lower(of::group, "config.session.timeout.ms", "10000").only_if(when::uses_classic_protocol)}
//       .with(kUsualHeartbeat)
//
// This row is for the cause `static_member_away`. It lowers the session timeout of the group to 10 s if the group uses
// the classic protocol, and it lowers the heartbeat interval in the same rerun. table/owners.hpp, table/conditions.hpp
// and table/values.hpp have the names under `of`, `when` and `to`.
//
// To add a row:
// - The rows for causes are in table/. fix_table.cpp has further rows, which are chosen by the kind of symptom.
// - The position of a row matters. Rows of the same ChangePriority are tried in the order of the table.
// - Give a setting its Java name. key_translation.hpp adapts that name to the client's library.
// - A row needs no condition for a setting that older releases lack. The row is skipped if the scenario's release or
//   the client's library lacks the setting.
// - known_risks.cpp gives a change its risk and its priority, by the last words of its key. Use risks() or weakens()
//   for a change that has no fitting row there.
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

/// Finds the owner of a key: the part of the scenario that has the key, such as a topic or a group. It returns nothing
/// if the scenario has no such part.
using FixOwner = std::optional<KeyOwner> (*)(const FixSubject&);
/// Decides whether a change applies. A condition is called only if the owner of the change exists.
using FixCondition = bool (*)(const FixSubject&);

/// The new value of a key as YAML: either a fixed text, or a function that computes the text. The function is called
/// only if the owner exists and the conditions hold.
struct FixValue {
  using Function = std::string (*)(const FixSubject&);
  // NOLINTBEGIN(google-explicit-constructor): a row names either form
  constexpr FixValue(const char* yaml) : fixed{yaml} {}
  constexpr FixValue(Function function) : computed{function} {}
  // NOLINTEND(google-explicit-constructor)

  std::string yaml_for(const FixSubject& subject) const {
    return computed != nullptr ? computed(subject) : std::string{fixed};
  }

  std::string_view fixed;  // is used if `computed` is null
  Function computed = nullptr;
};

/// How a change moves a number.
enum class Direction : std::uint8_t { none, lower, higher };

/// Orders the reruns, and the changes that help equally. A change with `first` corrects the design, and a change with
/// `last` works around the cause.
enum class ChangePriority : std::uint8_t { first, usual, last };

/// The change of one key. Rows create it with set(), lower() or raise().
struct FixChange {
  FixOwner owner = nullptr;
  std::string_view key;  // the path below the owner, such as "config.acks"; empty for the owner as a whole
  FixValue value = "";
  Direction direction = Direction::none;     // unless it is `none`, the change must move the key in this direction
  std::array<FixCondition, 2> conditions{};  // all must hold; the unused elements are null

  /// Replaces the conditions, so a row passes both of its conditions in one call.
  constexpr FixChange only_if(FixCondition first, FixCondition second = nullptr) const {
    return {.owner = owner, .key = key, .value = value, .direction = direction, .conditions = {first, second}};
  }
};

struct Fix {
  std::array<Cause, 10> causes{};  // the row is for any of these; the unused elements are Cause::unknown
  FixChange change;

  // The functions below set these members.
  std::optional<FixChange> prerequisite{};
  std::string_view weakened_guarantee{};            // the id of a message
  std::string_view risk{};                          // the id of a message
  ChangePriority priority = ChangePriority::usual;  // is used only if `risk` is set
  bool needs_fault = false;

  bool names_a_cause() const { return causes.front() != Cause::unknown; }
  bool is_for(Cause cause) const { return cause != Cause::unknown && std::ranges::contains(causes, cause); }

  /// Adds a prerequisite: a second change that allows `change`, or makes `change` effective. If the prerequisite does
  /// not apply to a scenario, `change` is tried alone.
  constexpr Fix with(FixChange second) const {
    Fix fix = *this;
    fix.prerequisite = second;
    return fix;
  }
  /// Marks a change that gives up a guarantee, such as acks=1. `guarantee` is the id of a message "cost.*".
  constexpr Fix weakens(std::string_view guarantee) const {
    Fix fix = *this;
    fix.weakened_guarantee = guarantee;
    return fix;
  }
  /// Replaces the risk and the priority that known_risks.cpp has for `change`. `message` is an id "risk.*".
  constexpr Fix risks(std::string_view message, ChangePriority rank = ChangePriority::usual) const {
    Fix fix = *this;
    fix.risk = message;
    fix.priority = rank;
    return fix;
  }
  /// Limits the row to findings that blame a fault. A shorter failure timeout, for example, has no use without one.
  constexpr Fix after_a_fault() const {
    Fix fix = *this;
    fix.needs_fault = true;
    return fix;
  }
};

namespace fixes {

constexpr FixChange set(FixOwner owner, std::string_view key, FixValue value) {
  return {.owner = owner, .key = key, .value = value};
}
/// Like set(), but the change does not apply if the key is at or below the value already.
constexpr FixChange lower(FixOwner owner, std::string_view key, FixValue value) {
  return {.owner = owner, .key = key, .value = value, .direction = Direction::lower};
}
/// Like set(), but the change does not apply if the key is at or above the value already.
constexpr FixChange raise(FixOwner owner, std::string_view key, FixValue value) {
  return {.owner = owner, .key = key, .value = value, .direction = Direction::higher};
}

}  // namespace fixes
}  // namespace kafkasim::sim
