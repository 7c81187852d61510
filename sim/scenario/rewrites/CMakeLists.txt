# Finds the hint for an error. It rewrites the text at the error, and loads the result.
kafkasim_module(rewrites
  DEPENDS change text
  SOURCES error_site.cpp message_parts.cpp rewrite_table.cpp rewrite_trial.cpp)
