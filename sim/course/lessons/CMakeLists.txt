# The shipped lessons, answers and exercises, the order of the course, and a student's progress.
kafkasim_module(lessons
  DEPENDS search stored terminal
  SOURCES answers.cpp course.cpp definitions.cpp installed_files.cpp lessons.cpp repeat_schedule.cpp
    shipped_exercises.cpp student_progress.cpp)
