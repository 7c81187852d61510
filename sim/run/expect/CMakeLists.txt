# Compiles and evaluates the expressions of `expect`, `when` and `show`.
kafkasim_module(expect
  DEPENDS metrics yaml
  HOT evaluate.cpp recorder.cpp
  SOURCES compile.cpp expectations.cpp metric_uses.cpp time_scopes.cpp type_check.cpp)
