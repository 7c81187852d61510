kafkasim_unit_tests(tidy SOURCES state_fields_test.cpp tidy_test.cpp)
if(TARGET kafkasim_tidy_tests)  # these tests spend their time in std::regex
  target_compile_options(kafkasim_tidy_tests PRIVATE $<$<CONFIG:Release>:-O2>)
endif()
