# Compiles and evaluates the expressions of `expect`, `when` and `show`.
kafkasim_module(expect
  DEPENDS metrics yaml
  HOT recorder.cpp
  SOURCES compile.cpp evaluate.cpp expectations.cpp metric_uses.cpp time_scopes.cpp type_check.cpp)
