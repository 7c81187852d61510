# Compiles and evaluates the expressions of `expect`, `when` and `show`.
kafkasim_module(expect WARM PCH world
  DEPENDS metrics yaml
  SOURCES compile.cpp type_check.cpp evaluate.cpp expectations.cpp time_scopes.cpp metric_uses.cpp recorder.cpp)
