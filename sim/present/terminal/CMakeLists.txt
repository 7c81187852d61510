# Formats output for the terminal: the summary of a run, suggested commands, drill questions and the progress line.
kafkasim_module(terminal
  DEPENDS reader replay result
  SOURCES coverage_text.cpp summary_result.cpp
    result_entries.cpp
    command_text.cpp drill_setup.cpp drill_text.cpp expectation_rows.cpp progress.cpp
    seeds_text.cpp summary_alerts.cpp summary_assignment.cpp
    anki_cards.cpp record_boxes.cpp summary_story.cpp
    summary_text.cpp table_cells.cpp table_export.cpp table_lines.cpp table_layout.cpp warnings_text.cpp)
