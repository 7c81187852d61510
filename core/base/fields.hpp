// One list of members per state struct serves hashing, printing and comparing (the simulation is a value).
#pragma once

#define KAFKASIM_PARENS ()
#define KAFKASIM_EXPAND(...)                                                                             \
  KAFKASIM_EXPAND3(KAFKASIM_EXPAND3(KAFKASIM_EXPAND3(KAFKASIM_EXPAND3(KAFKASIM_EXPAND3(KAFKASIM_EXPAND3( \
      KAFKASIM_EXPAND3(KAFKASIM_EXPAND3(KAFKASIM_EXPAND3(KAFKASIM_EXPAND3(__VA_ARGS__))))))))))  // up to 130 members
#define KAFKASIM_EXPAND3(...) KAFKASIM_EXPAND2(KAFKASIM_EXPAND2(KAFKASIM_EXPAND2(__VA_ARGS__)))
#define KAFKASIM_EXPAND2(...) KAFKASIM_EXPAND1(KAFKASIM_EXPAND1(KAFKASIM_EXPAND1(__VA_ARGS__)))
#define KAFKASIM_EXPAND1(...) __VA_ARGS__
#define KAFKASIM_EACH(member, ...) \
  visit(#member, member);          \
  __VA_OPT__(KAFKASIM_AGAIN KAFKASIM_PARENS(__VA_ARGS__))
#define KAFKASIM_AGAIN() KAFKASIM_EACH

/// `FIELDS(a, b, c)` inside a struct: every member that is state, in order. What is not listed is neither hashed nor
/// printed, so a test wants each member here or in NOT_STATE. Equality comes from `friend bool operator==(..) =
/// default`: it must not see what is not state, unless that follows from the rest.
#define FIELDS(...)                                         \
  template <class Visitor>                                  \
  void each_field([[maybe_unused]] Visitor&& visit) const { \
    __VA_OPT__(KAFKASIM_EXPAND(KAFKASIM_EACH(__VA_ARGS__))) \
  }

/// The other members: what follows from the state, what never changes and means nothing by itself (names), what only
/// looks on. Say which, unless it is plain.
#define NOT_STATE(...)
