# The syntax and the values of the expression language of `expect`, `when` and `show`.
kafkasim_module(expression
  DEPENDS literals text
  SOURCES expression.cpp expression_hints.cpp lexer.cpp parser.cpp value.cpp)
