# Writes the result directory of one run, and the data of its HTML report.
kafkasim_module(documents
  DEPENDS api page_data
  SOURCES run_documents.cpp)
