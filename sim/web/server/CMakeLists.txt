# The HTTP server of `kafkasim report --serve`, and the processes that answer its requests.
kafkasim_module(report_server
  DEPENDS engine
  USES kafkasim_httplib
  SOURCES engine_process.cpp engine_worker.cpp)
kafkasim_files_alone(report_server http_server.cpp)
target_link_libraries(kafkasim_report_server PRIVATE kafkasim_httplib)
if(KAFKASIM_SANITIZE OR KAFKASIM_SANITIZE_THREADS OR KAFKASIM_FUZZ)
  get_property(unit GLOBAL PROPERTY KAFKASIM_SOURCES_UNIT_OF_report_server)
  target_compile_definitions(${unit} PRIVATE KAFKASIM_SANITIZED)
endif()
