# Opens what any release has stored, and returns today's data. older/ has the conversions.
kafkasim_module(stored
  DEPENDS files reader
  USES nlohmann_json::nlohmann_json
  SOURCES stored_documents.cpp stored_run.cpp stored_scenario.cpp
    older/figures.cpp older/json_edits.cpp older/metric_names.cpp older/names.cpp older/pictures.cpp
    older/problems.cpp older/renamed.cpp older/scenario_text.cpp)
