# The command `test`: it runs a real application under `serve` with one schedule after another, and judges the results.
kafkasim_module(apptest
  DEPENDS server shrink
  SOURCES application_test.cpp baseline.cpp bugs.cpp command_words.cpp cure_choice.cpp cures.cpp observed.cpp outputs.cpp run_log.cpp
    schedule_files.cpp schedules.cpp served_processes.cpp test_folder.cpp test_report.cpp verdict.cpp)
