# Formats the answers of `why` and `review` for the terminal, JSON, CSV, Markdown, the picture and the HTML report.
kafkasim_module(advice_output
  DEPENDS review terminal page_data plot
  SOURCES alert_cells.cpp answer_json.cpp answer_text.cpp boundary_text.cpp comparison_text.cpp design_text.cpp
    fix_report.cpp markdown_parts.cpp no_answer.cpp page_causes.cpp page_remedies.cpp remedy_text.cpp review_cells.cpp
    review_json.cpp review_markdown.cpp review_picture.cpp review_text.cpp text_grid.cpp)
