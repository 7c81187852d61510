#include "sim/scenario/literals/topic_pattern.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <map>
#include <optional>
#include <utility>

#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/model/limits.hpp"

namespace kafkasim::sim {

namespace {

using PatternSteps = std::vector<PatternStep>;
using CharacterSet = std::bitset<256>;

/// `ranges` holds pairs of a first and a last character: "azAZ".
CharacterSet characters_in(std::string_view ranges) {
  CharacterSet set;
  for (std::size_t i = 0; i + 1 < ranges.size(); i += 2)
    for (std::size_t c = static_cast<unsigned char>(ranges[i]); c <= static_cast<unsigned char>(ranges[i + 1]); ++c)
      set.set(c);
  return set;
}

constexpr std::string_view kWordRanges = "azAZ09__";

struct BadPattern {
  std::string problem;
};

// Replaces each \Q...\E, which Java's Pattern.quote() writes, by escaped characters.
std::string without_quotations(std::string_view text) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::string result;
  bool is_quoted = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto code = static_cast<unsigned char>(text[i]);
    if (text.substr(i, 2) == (is_quoted ? "\\E" : "\\Q")) {
      is_quoted = !is_quoted;
      ++i;
    } else if (is_quoted) {
      result += {'\\', 'x', kDigits[code / 16], kDigits[code % 16]};
    } else {
      result += text[i];
      if (text[i] == '\\' && i + 1 < text.size()) result += text[++i];
    }
  }
  return result;
}

class PatternCompiler {
 public:
  explicit PatternCompiler(std::string_view text) : written_{text}, unquoted_{without_quotations(text)} {}

  PatternSteps compile() {
    require_at_most(InputLimit::pattern_length, std::ssize(written_));
    PatternSteps steps = alternatives(0);
    if (at_ < text_.size()) invalid();
    steps.push_back({Kind::accept, 0, {}});
    return steps;
  }

 private:
  using Kind = PatternStep::Kind;

  struct Flags {
    bool ignores_case = false, dot_is_any = false;
  };

  /// One character, or a class such as \d, which cannot be the end of a range.
  struct Item {
    CharacterSet set{};
    int code = -1;
  };

  [[noreturn]] void invalid() const {
    throw BadPattern{
        in_quotes(written_) +
        " is not a valid regular expression; check for an unclosed bracket, or a *, + or ? with nothing before it"};
  }
  static void require_at_most(InputLimit limit, std::int64_t amount) {
    if (amount > limit_of(limit)) throw BadPattern{limit_problem(limit)};
  }
  bool next_is(std::string_view start) const { return text_.substr(at_).starts_with(start); }
  bool accept(std::string_view start) {
    if (!next_is(start)) return false;
    at_ += start.size();
    return true;
  }
  char take() {
    if (at_ == text_.size()) invalid();
    return text_[at_++];
  }
  static int length(const PatternSteps& steps) { return static_cast<int>(steps.size()); }
  void append(PatternSteps& steps, const PatternSteps& more) {
    require_at_most(InputLimit::pattern_size, std::ssize(steps) + std::ssize(more));
    // Parts that {0} discards, or that many quantifiers copy, cost time without adding to the size.
    copied_ += std::ssize(more) + 1;
    require_at_most(InputLimit::pattern_size, copied_ / kCopiesPerStep);
    steps.insert(steps.end(), more.begin(), more.end());
  }

  PatternSteps alternatives(int depth) {
    require_at_most(InputLimit::pattern_depth, depth);
    PatternSteps steps;
    std::vector<std::size_t> jumps;
    for (;;) {
      PatternSteps branch;
      while (at_ < text_.size() && !next_is("|") && !next_is(")")) append(branch, term(depth));
      const bool more = accept("|");
      if (more) steps.push_back({Kind::fork, length(branch) + 2, {}});
      append(steps, branch);
      if (!more) break;
      jumps.push_back(steps.size());
      steps.push_back({Kind::jump, 0, {}});
    }
    for (const std::size_t jump : jumps) steps[jump].offset = static_cast<int>(steps.size() - jump);
    return steps;
  }

  static PatternSteps single_step(Kind kind, const CharacterSet& set = {}) { return {PatternStep{kind, 0, set}}; }

  PatternSteps group(int depth) {
    const Flags outer = flags_;
    PatternSteps steps = alternatives(depth + 1);
    if (!accept(")")) invalid();
    flags_ = outer;
    return steps;
  }

  /// What follows "(?": the name of a group, flags for the rest of this group, or flags for a new group.
  PatternSteps extension(int depth) {
    if (accept("P<") || accept("<")) {
      const std::size_t name = at_;
      while (characters_in(kWordRanges)[static_cast<unsigned char>(take())]) continue;
      if (text_[at_ - 1] != '>' || at_ == name + 1) invalid();
      return group(depth);
    }
    const Flags outer = flags_;
    for (bool value = true; !next_is(":") && !next_is(")");) {
      const char flag = take();
      if (flag == 'i') flags_.ignores_case = value;
      if (flag == 's') flags_.dot_is_any = value;
      if (std::string_view{value ? "ismU-" : "ismU"}.find(flag) == std::string_view::npos) invalid();
      value = value && flag != '-';
    }
    if (text_[at_ - 1] == '-' || (next_is(")") && text_[at_ - 1] == '?')) invalid();
    if (take() == ')') return {};
    PatternSteps steps = group(depth);
    flags_ = outer;
    return steps;
  }

  CharacterSet with_both_cases(CharacterSet set) const {
    for (std::size_t lower = 'a', upper = 'A'; flags_.ignores_case && lower <= 'z'; ++lower, ++upper)
      if (set[lower] || set[upper]) set.set(lower).set(upper);
    return set;
  }

  PatternSteps lookahead(Kind kind, int depth) {
    const PatternSteps body = group(depth);
    PatternSteps steps{PatternStep{kind, length(body) + 2, {}}};
    append(steps, body);
    steps.push_back({Kind::accept, 0, {}});
    return steps;
  }

  PatternSteps term(int depth) {
    if (accept("^") || accept("\\A")) return single_step(Kind::begin);
    if (accept("$") || accept("\\z")) return single_step(Kind::end);
    if (accept("\\b")) return single_step(Kind::boundary);
    if (accept("\\B")) return single_step(Kind::no_boundary);
    if (accept("(?=")) return lookahead(Kind::ahead, depth);
    if (accept("(?!")) return lookahead(Kind::not_ahead, depth);
    PatternSteps steps = atom(depth);
    while (quantify(steps)) accept("?");  // a lazy quantifier matches the same names
    return steps;
  }

  PatternSteps atom(int depth) {
    if (accept("(?")) return extension(depth);
    if (accept("(")) return group(depth);
    if (accept("[")) return single_step(Kind::character, bracket());
    if (accept(".")) return single_step(Kind::character, ~characters_in(flags_.dot_is_any ? "" : "\n\n\r\r"));
    if (next_is("*") || next_is("+") || next_is("?") || next_is("{")) invalid();
    return single_step(Kind::character, with_both_cases(item().set));
  }

  /// Applies the next quantifier, if there is one.
  bool quantify(PatternSteps& steps) {
    std::int64_t min_count = 0;
    std::optional<std::int64_t> max_count;
    if (accept("+")) {
      min_count = 1;
    } else if (accept("?")) {
      max_count = 1;
    } else if (accept("{")) {
      min_count = count();
      if (!accept(","))
        max_count = min_count;
      else if (!next_is("}"))
        max_count = count();
      if (!accept("}") || max_count.value_or(min_count) < min_count) invalid();
    } else if (!accept("*")) {
      return false;
    }
    const PatternSteps body = std::exchange(steps, {});
    for (std::int64_t i = 0; i < min_count; ++i) append(steps, body);
    if (!max_count && min_count > 0) {
      steps.push_back({Kind::fork, -length(body), {}});
    } else if (!max_count) {
      steps.push_back({Kind::fork, length(body) + 2, {}});
      append(steps, body);
      steps.push_back({Kind::jump, -length(body) - 1, {}});
    }
    for (std::int64_t left = max_count.value_or(min_count) - min_count; left > 0; --left) {
      require_at_most(InputLimit::pattern_size, left * (length(body) + 1));
      steps.push_back({Kind::fork, static_cast<int>(left) * (length(body) + 1), {}});
      append(steps, body);
    }
    return true;
  }

  std::int64_t count() {
    const std::size_t from = at_;
    std::int64_t value = 0;
    while (at_ < text_.size() && text_[at_] >= '0' && text_[at_] <= '9') {
      value = value * 10 + (take() - '0');
      require_at_most(InputLimit::pattern_size, value);
    }
    if (at_ == from) invalid();
    return value;
  }

  CharacterSet bracket() {
    const bool negated = accept("^");
    CharacterSet set;
    while (!accept("]")) {
      const Item first = accept("[:") ? named_class() : item();
      set |= first.set;
      if (next_is("-]") || !accept("-")) continue;
      const Item last = item();
      if (first.code < 0 || last.code < first.code) invalid();
      for (int c = first.code; c <= std::min(last.code, 255); ++c) set.set(static_cast<std::size_t>(c));
    }
    return negated ? ~with_both_cases(set) : with_both_cases(set);
  }

  Item named_class() {
    static constexpr std::pair<std::string_view, std::string_view> kClasses[] = {
        {"alpha:]", "azAZ"},   {"digit:]", "09"},     {"alnum:]", "azAZ09"},  {"lower:]", "az"},
        {"upper:]", "AZ"},     {"space:]", "\t\r  "}, {"xdigit:]", "09afAF"}, {"punct:]", "!/:@[`{~"},
        {"blank:]", "\t\t  "}, {"graph:]", "!~"},     {"print:]", " ~"},      {"cntrl:]", "\x01\x1f"}};
    for (const auto& [name, ranges] : kClasses)
      if (accept(name)) return {characters_in(ranges), -1};
    invalid();
  }

  /// The categories of Unicode, for the characters of ASCII.
  Item category(bool negated) {
    static constexpr std::pair<std::string_view, std::string_view> kCategories[] = {
        {"L", "azAZ"}, {"{L}", "azAZ"}, {"{Ll}", "az"}, {"{Lu}", "AZ"}, {"N", "09"}, {"{N}", "09"}, {"{Nd}", "09"}};
    for (const auto& [name, ranges] : kCategories)
      if (accept(name)) return {negated ? ~characters_in(ranges) : characters_in(ranges), -1};
    invalid();
  }

  static Item single(int code) {
    Item result{{}, code};
    if (code < 256) result.set.set(static_cast<std::size_t>(code));
    return result;
  }

  Item hexadecimal(int digits) {
    int code = 0;
    for (int i = 0; i < digits; ++i) {
      const std::size_t found = std::string_view{"0123456789abcdefABCDEF"}.find(take());
      if (found == std::string_view::npos) invalid();
      code = code * 16 + static_cast<int>(found < 16 ? found : found - 6);
    }
    return single(code);
  }

  Item item() {
    if (!accept("\\")) return single(static_cast<unsigned char>(take()));
    const char c = take();
    if (c == 'd' || c == 'D') return {c == 'd' ? characters_in("09") : ~characters_in("09"), -1};
    if (c == 'w' || c == 'W') return {c == 'w' ? characters_in(kWordRanges) : ~characters_in(kWordRanges), -1};
    if (c == 's' || c == 'S') return {c == 's' ? characters_in("\t\r  ") : ~characters_in("\t\r  "), -1};
    if (c == 'p' || c == 'P') return category(c == 'P');
    if (c == 'x' || c == 'u') return hexadecimal(c == 'x' ? 2 : 4);
    if (c == 'c') return single(static_cast<unsigned char>(take()) % 32);
    if (c == '0') return single(0);
    if (c >= '1' && c <= '9') throw BadPattern{"back references such as \\1 are not supported in a pattern"};
    const std::size_t control = std::string_view{"btnvfr"}.find(c);  // the codes 8 to 13
    return single(control == std::string_view::npos ? static_cast<unsigned char>(c) : 8 + static_cast<int>(control));
  }

  static constexpr std::int64_t kCopiesPerStep = 200;

  std::string_view written_;
  std::string unquoted_;
  std::string_view text_{unquoted_};
  Flags flags_;
  std::size_t at_ = 0;
  std::int64_t copied_ = 0;
};

/// Follows all paths of the automaton at once, so it never backtracks.
class PatternMatcher {
 public:
  PatternMatcher(const PatternSteps& steps, std::string_view name, std::int64_t& budget)
      : steps_{steps}, name_{name}, budget_{budget} {}

  /// Runs the instructions [first, last) from position `at`. `whole`: they must consume the rest of the name.
  bool run(int first, int last, std::size_t at, bool whole) {
    budget_ -= 1 + (last - first) / 16;
    // The last position at which each state was visited.
    std::vector<std::size_t> seen(static_cast<std::size_t>(last - first), std::string_view::npos);
    std::vector<int> current{first}, next;
    for (; !current.empty(); ++at, current.swap(next)) {
      while (!current.empty()) {
        const int index = current.back();
        current.pop_back();
        if (--budget_ < 0) return false;
        if (std::exchange(seen[static_cast<std::size_t>(index - first)], at) == at) continue;
        const PatternStep& step = steps_[static_cast<std::size_t>(index)];
        if (step.kind == Kind::accept) {
          if (!whole || at == name_.size()) return true;
        } else if (step.kind == Kind::character) {
          if (at < name_.size() && step.characters[static_cast<unsigned char>(name_[at])]) next.push_back(index + 1);
        } else if (passes(step, index, at)) {
          if (step.kind == Kind::fork) current.push_back(index + 1);
          current.push_back(index + (step.offset == 0 && step.kind != Kind::fork ? 1 : step.offset));
        }
      }
    }
    return false;
  }

 private:
  using Kind = PatternStep::Kind;

  bool word_at(std::size_t at) const {
    static const CharacterSet kWord = characters_in(kWordRanges);
    return at < name_.size() && kWord[static_cast<unsigned char>(name_[at])];
  }

  bool passes(const PatternStep& step, int index, std::size_t at) {
    if (step.kind == Kind::begin) return at == 0;
    if (step.kind == Kind::end) return at == name_.size();
    if (step.kind == Kind::boundary || step.kind == Kind::no_boundary)
      return ((at > 0 && word_at(at - 1)) != word_at(at)) == (step.kind == Kind::boundary);
    if (step.kind != Kind::ahead && step.kind != Kind::not_ahead) return true;
    budget_ -= kLookaheadSteps;
    const std::pair<int, std::size_t> key{index, at};
    auto found = lookaheads_.find(key);
    if (found == lookaheads_.end())
      found = lookaheads_.emplace(key, run(index + 1, index + step.offset, at, false)).first;
    return found->second == (step.kind == Kind::ahead);
  }

  static constexpr std::int64_t kLookaheadSteps = 50;  // the cost of a lookahead's allocations, in steps

  const PatternSteps& steps_;
  std::string_view name_;
  std::int64_t& budget_;
  std::map<std::pair<int, std::size_t>, bool> lookaheads_;  // cached, so that nested lookaheads take polynomial time
};

}  // namespace

TopicPattern::TopicPattern(std::string_view text) {
  try {
    steps_ = PatternCompiler{text}.compile();
  } catch (const BadPattern& bad) {
    problem_ = bad.problem;
  }
}

bool TopicPattern::is_valid_on_broker() const {
  for (const PatternStep& step : steps_)
    if (step.kind == PatternStep::Kind::ahead || step.kind == PatternStep::Kind::not_ahead) return false;
  return problem_.empty();
}

bool TopicPattern::matches(std::string_view name, std::int64_t& budget) const {
  return !steps_.empty() && PatternMatcher{steps_, name, budget}.run(0, static_cast<int>(steps_.size()), 0, true);
}

}  // namespace kafkasim::sim
