# Formats the summary of a run, and the suggested commands, for the terminal.
kafkasim_module(terminal PCH facts
  DEPENDS result
  SOURCES command_text.cpp metric_rows.cpp shell_text.cpp shown_rows.cpp summary_assignment.cpp summary_story.cpp
    summary_table.cpp summary_text.cpp)
