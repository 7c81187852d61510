# Formats the summary of a run for the terminal.
kafkasim_module(terminal PCH facts
  DEPENDS result
  SOURCES shell_text.cpp command_text.cpp figure_rows.cpp shown_rows.cpp verdict_owners.cpp verdict_story.cpp verdict_table.cpp
    verdict_text.cpp)
