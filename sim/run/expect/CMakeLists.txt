# Compiles and evaluates the expressions of `expect`, `when` and `show`.
kafkasim_module(expect WARM PCH world
  DEPENDS metrics yaml
  SOURCES compile.cpp dimensions.cpp evaluate.cpp expectations.cpp moment.cpp questions.cpp recorder.cpp)
