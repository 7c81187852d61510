# Reads an exercise, and judges a student's settings under each of its faults.
kafkasim_module(exercise
  DEPENDS judge terminal
  SOURCES attempt.cpp exercise.cpp exercise_json.cpp exercise_judge.cpp setting_notes.cpp value_spelling.cpp)
