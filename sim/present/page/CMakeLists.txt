# Writes the HTML report. sim/web/app has the scripts and styles that the program embeds.
kafkasim_module(page
  DEPENDS plot
  SOURCES page_charts.cpp page_figures.cpp page_file.cpp)

if(EMSCRIPTEN)  # the playground is the HTML report already
  return()
endif()

set(app ${PROJECT_SOURCE_DIR}/sim/web/app)
file(GLOB_RECURSE page_files CONFIGURE_DEPENDS ${app}/*.js ${app}/*.css ${app}/*.html ${app}/d3.license)
set(embed ${CMAKE_CURRENT_SOURCE_DIR}/embed.cmake)
set(assets ${CMAKE_CURRENT_BINARY_DIR}/page_assets.cpp)
add_custom_command(OUTPUT ${assets} DEPENDS ${page_files} ${D3_JS} ${embed} VERBATIM
                   COMMAND ${CMAKE_COMMAND} -D OUT=${assets} -D D3=${D3_JS} -P ${embed})
kafkasim_files_alone(page ${assets})
set_source_files_properties(${assets} PROPERTIES COMPILE_OPTIONS -Wno-overlength-strings)
