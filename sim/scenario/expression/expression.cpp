#include "sim/scenario/expression/expression.hpp"

#include <utility>

namespace kafkasim::sim {
namespace {

void add_expressions(const Comparison& comparison, std::vector<const Expression*>& all);

void add_expressions(const Expression& expression, std::vector<const Expression*>& all) {
  all.push_back(&expression);
  for (const Expression& child : expression.children) add_expressions(child, all);
  for (const Comparison& inner : expression.condition) add_expressions(inner, all);
}

void add_expressions(const Comparison& comparison, std::vector<const Expression*>& all) {
  for (const Expression* side : {&comparison.left, &comparison.right, &comparison.upper}) add_expressions(*side, all);
}

}  // namespace

std::shared_ptr<const Line> shared_line(const std::string& text) {
  ParseError ignored;
  std::optional<Line> line = parse_line(text, ignored);
  return line ? std::make_shared<const Line>(std::move(*line)) : nullptr;
}

std::vector<const Expression*> expressions_in(const Line& line) {
  std::vector<const Expression*> all;
  add_expressions(line.comparison, all);
  return all;
}

}  // namespace kafkasim::sim
