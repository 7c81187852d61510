// Regular expressions for subscriptions by pattern. std::regex is not used: its stack depth and its matching time are
// unbounded, and its behaviour differs between standard libraries.
#pragma once

#include <bitset>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

/// One instruction of a nondeterministic automaton. By default, execution continues with the next instruction.
struct PatternStep {
  enum class Kind : std::uint8_t {
    character,  // consumes one of `characters`
    fork,       // also continues at `offset`
    jump,       // continues only at `offset`
    begin,
    end,
    boundary,  // \b
    no_boundary,
    ahead,  // continues at `offset` if the instructions before that match here
    not_ahead,
    accept,
  };
  Kind kind = Kind::accept;
  int offset = 0;  // relative to this instruction
  std::bitset<256> characters{};
};

/// A compiled pattern in the syntax that Java and RE2 share, with lookaheads.
class TopicPattern {
 public:
  explicit TopicPattern(std::string_view text);

  /// Why the text is no valid pattern, or which limit it exceeds. Empty for a valid pattern.
  const std::string& problem() const { return problem_; }

  /// Brokers use RE2, which has no lookaheads.
  bool is_valid_on_broker() const;

  /// Whether the whole name matches. Each step lowers `budget`. If that becomes negative, the result means nothing.
  bool matches(std::string_view name, std::int64_t& budget) const;

  /// The number of instructions.
  std::int64_t size() const { return static_cast<std::int64_t>(steps_.size()); }

 private:
  std::vector<PatternStep> steps_;
  std::string problem_;
};

}  // namespace kafkasim::sim
