#include "sim/scenario/expression/expression.hpp"

#include <utility>

namespace kafkasim::sim {
namespace {

void add_expressions(const Comparison& comparison, std::vector<const Expression*>& expressions);

void add_expressions(const Expression& expression, std::vector<const Expression*>& expressions) {
  expressions.push_back(&expression);
  for (const Expression& child : expression.children) add_expressions(child, expressions);
  for (const Comparison& inner : expression.condition) add_expressions(inner, expressions);
}

void add_expressions(const Comparison& comparison, std::vector<const Expression*>& expressions) {
  for (const Expression* side : {&comparison.left, &comparison.right, &comparison.upper})
    add_expressions(*side, expressions);
}

}  // namespace

std::shared_ptr<const Line> shared_line(const std::string& text) {
  ParseError ignored;
  std::optional<Line> line = parse_line(text, ignored);
  return line ? std::make_shared<const Line>(std::move(*line)) : nullptr;
}

std::vector<const Expression*> expressions_in(const Line& line) {
  std::vector<const Expression*> expressions;
  add_expressions(line.comparison, expressions);
  return expressions;
}

}  // namespace kafkasim::sim
