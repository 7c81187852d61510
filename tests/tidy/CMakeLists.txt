kafkasim_unit_tests(tidy
  state_fields_test.cpp tidy_test.cpp)
