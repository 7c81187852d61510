# Writes page.json, the data of the HTML report, from the result of the analysis and the recorded replay.
kafkasim_module(page_data
  DEPENDS files replay result
  SOURCES page_data.cpp)
