# Answers the requests of a live report and the playground, both in WebAssembly and for `kafkasim report --serve`.
kafkasim_module(engine
  DEPENDS page search exercise challenge documents advice_output
  SOURCES comparison_json.cpp request_handler.cpp review_response.cpp)
