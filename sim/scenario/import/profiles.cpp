#include "sim/scenario/import/profiles.hpp"

#include <algorithm>

namespace kafkasim::sim {
namespace {

constexpr std::string_view kSigns = " \t\n!&|(),";

class ProfileExpression {
 public:
  ProfileExpression(std::string_view text, std::string_view active) : rest_{text}, active_{active} {}

  bool holds() {
    bool all = term();
    for (skip(); !rest_.empty() && (rest_[0] == '&' || rest_[0] == '|' || rest_[0] == ','); skip()) {
      const char sign = rest_[0];
      rest_.remove_prefix(1);
      const bool next = term();
      all = sign == '&' ? all && next : all || next;
    }
    return all;
  }

 private:
  static constexpr int kMostDepth = 20;

  void skip() { rest_.remove_prefix(std::min(rest_.find_first_not_of(" \t\n"), rest_.size())); }

  bool term() {
    bool yes = true;
    for (skip(); rest_.starts_with('!'); skip()) {
      yes = !yes;
      rest_.remove_prefix(1);
    }
    if (rest_.starts_with('(') && depth_ < kMostDepth) {
      rest_.remove_prefix(1);
      ++depth_;
      const bool inside = holds();
      --depth_;
      if (rest_.starts_with(')')) rest_.remove_prefix(1);
      return inside == yes;
    }
    const std::string_view name = rest_.substr(0, rest_.find_first_of(kSigns));
    rest_.remove_prefix(name.size());
    return (name == active_) == yes;
  }

  std::string_view rest_, active_;
  int depth_ = 0;
};

}  // namespace

bool profile_holds(std::string_view expression, std::string_view active) {
  return expression.empty() || ProfileExpression{expression, active}.holds();
}

std::vector<std::string> profiles_in(std::string_view expression) {
  std::vector<std::string> names;
  while (!expression.empty()) {
    const std::string_view name = expression.substr(0, expression.find_first_of(kSigns));
    if (!name.empty()) names.emplace_back(name);
    expression.remove_prefix(std::min(name.size() + 1, expression.size()));
  }
  return names;
}

}  // namespace kafkasim::sim
