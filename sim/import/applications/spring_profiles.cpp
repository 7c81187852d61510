#include "sim/import/applications/spring_profiles.hpp"

#include <algorithm>

namespace kafkasim::sim {
namespace {

constexpr std::string_view kProfileDelimiters = " \t\n!&|(),";

class ProfileExpression {
 public:
  ProfileExpression(std::string_view text, const std::vector<std::string>& active) : rest_{text}, active_{active} {}

  bool evaluate() {
    bool result = term();
    for (skip_blanks(); !rest_.empty() && (rest_[0] == '&' || rest_[0] == '|' || rest_[0] == ','); skip_blanks()) {
      const char operation = rest_[0];
      rest_.remove_prefix(1);
      const bool next = term();
      result = operation == '&' ? result && next : result || next;
    }
    return result;
  }

 private:
  static constexpr int kMaxDepth = 20;

  void skip_blanks() { rest_.remove_prefix(std::min(rest_.find_first_not_of(" \t\n"), rest_.size())); }

  bool term() {
    bool positive = true;
    for (skip_blanks(); rest_.starts_with('!'); skip_blanks()) {
      positive = !positive;
      rest_.remove_prefix(1);
    }
    if (rest_.starts_with('(') && depth_ < kMaxDepth) {
      rest_.remove_prefix(1);
      ++depth_;
      const bool inside = evaluate();
      --depth_;
      if (rest_.starts_with(')')) rest_.remove_prefix(1);
      return inside == positive;
    }
    const std::string_view name = rest_.substr(0, rest_.find_first_of(kProfileDelimiters));
    rest_.remove_prefix(name.size());
    return (std::ranges::contains(active_, name)) == positive;
  }

  std::string_view rest_;
  const std::vector<std::string>& active_;
  int depth_ = 0;
};

}  // namespace

bool profile_matches(std::string_view expression, const std::vector<std::string>& active) {
  return expression.empty() || ProfileExpression{expression, active}.evaluate();
}

std::vector<std::string> profiles_in(std::string_view expression) {
  std::vector<std::string> names;
  while (!expression.empty()) {
    const std::string_view name = expression.substr(0, expression.find_first_of(kProfileDelimiters));
    if (!name.empty()) names.emplace_back(name);
    expression.remove_prefix(std::min(name.size() + 1, expression.size()));
  }
  return names;
}

}  // namespace kafkasim::sim
