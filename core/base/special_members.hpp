// Compiles the copy, move and destruction of a large class once. If these members are implicit, every source file that
// uses one instantiates it for all containers inside the class, which costs seconds of build time each.
#pragma once

#include <memory>
#include <utility>

// NOLINTBEGIN(bugprone-macro-parentheses): NAME is a type.
/// Declares the members in the public part of a class.
#define SPECIAL_MEMBERS(NAME)       \
  NAME(const NAME&);                \
  NAME(NAME&&) noexcept;            \
  NAME& operator=(const NAME&);     \
  NAME& operator=(NAME&&) noexcept; \
  ~NAME()

/// Defines them in one source file. The assignments reuse the constructors, so they need no code of the containers.
/// The source of a move assignment must not be owned by its target, and no class may derive from NAME.
#define DEFINE_SPECIAL_MEMBERS(NAME)                                       \
  NAME::NAME(const NAME&) = default;                                       \
  NAME::NAME(NAME&&) noexcept = default;                                   \
  NAME::~NAME() = default;                                                 \
  NAME& NAME::operator=(const NAME& other) { return *this = NAME{other}; } \
  NAME& NAME::operator=(NAME&& other) noexcept {                           \
    if (this == &other) return *this;                                      \
    std::destroy_at(this);                                                 \
    std::construct_at(this, std::move(other));                             \
    return *this;                                                          \
  }
// NOLINTEND(bugprone-macro-parentheses)
