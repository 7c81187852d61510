// Assertions about our own code. They stay on in release builds.
#pragma once

#include <stdexcept>
#include <string>
#include <string_view>

namespace kafkasim {

/// A broken invariant of the simulator itself: never Kafka's doing, never the user's.
/// The command line turns it into exit code 3 with seed, simulated time and replay command.
class InvariantViolation : public std::logic_error {
 public:
  using std::logic_error::logic_error;
};

[[noreturn, gnu::cold]] void fail_invariant(std::string_view condition, std::string_view reason, std::string_view file,
                                            int line);
/// `what`: "line: reason (condition)". Two words are all that each of many thousand places has to prepare.
[[noreturn, gnu::cold]] void fail_invariant(const char* file, const char* what);

}  // namespace kafkasim

#define KAFKASIM_TEXT(token) #token
#define KAFKASIM_TEXT_OF(macro) KAFKASIM_TEXT(macro)

/// `INVARIANT(condition, "what is always true")`. Split `a && b` into two; write an implication as `if (a) INVARIANT(b,
/// ...)`.
#define INVARIANT(condition, reason)                                                                    \
  do {                                                                                                  \
    if (!(condition)) [[unlikely]]                                                                      \
      ::kafkasim::fail_invariant(__FILE__, KAFKASIM_TEXT_OF(__LINE__) ": " reason " (" #condition ")"); \
  } while (false)
