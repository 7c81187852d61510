// A variant of many large alternatives whose copy, move and destruction are compiled once, not in every source file
// that uses it.
#pragma once

#include <concepts>
#include <variant>

#include "core/base/special_members.hpp"

// NOLINTBEGIN(bugprone-macro-parentheses): NAME is a type.
/// Declares the members inside `struct NAME : std::variant<...>`. CLOSED_VARIANT_MEMBERS(NAME) defines them in one
/// file.
/// std::visit, std::get and std::get_if work as on any variant; `NAME::variant` is the base class.
/// Only tests compare such variants, so the comparison is a template that the program never instantiates.
#define CLOSED_VARIANT(NAME)                                   \
  using variant::variant;                                      \
  NAME() noexcept;                                             \
  template <std::same_as<NAME> Same>                           \
  friend bool operator==(const Same& a, const Same& b) {       \
    return static_cast<const typename Same::variant&>(a) == b; \
  }                                                            \
  SPECIAL_MEMBERS(NAME)

#define CLOSED_VARIANT_MEMBERS(NAME) \
  NAME::NAME() noexcept = default;   \
  DEFINE_SPECIAL_MEMBERS(NAME)
// NOLINTEND(bugprone-macro-parentheses)
