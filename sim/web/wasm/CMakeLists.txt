# Builds the simulator as a WebAssembly module, and the playground. Only the preset `web` reads this file.
find_package(Python3 3.15 REQUIRED COMPONENTS Interpreter)
set(live ${CMAKE_BINARY_DIR}/live)

kafkasim_module(web
  DEPENDS engine
  SOURCES engine.cpp stubs.cpp)
kafkasim_files_alone(web xxhash.cpp)

kafkasim_executable(kafkasim)
# Above -O1, the link runs Binaryen, whose version in conda-forge's Emscripten is too old for its clang. A newer one
# needs minutes to save 5 % of the compressed size.
target_link_options(kafkasim PRIVATE -O1 --no-entry -sMODULARIZE=1 -sEXPORT_NAME=Kafkasim -sENVIRONMENT=worker,node
  -sALLOW_MEMORY_GROWTH=1 -sMAXIMUM_MEMORY=2GB -sSTACK_SIZE=4MB -sEXPORTED_FUNCTIONS=_malloc,_free
  -sEXPORTED_RUNTIME_METHODS=UTF8ToString,stringToUTF8,lengthBytesUTF8)

# The engine that `kafkasim report --live` embeds in an HTML report, and the playground with all lessons.
set(app ${CMAKE_SOURCE_DIR}/sim/web/app)
file(GLOB_RECURSE PAGE_SOURCES CONFIGURE_DEPENDS ${app}/*.js ${app}/*.css ${app}/*.html)
file(GLOB_RECURSE LESSONS CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/scenarios/*.yaml ${CMAKE_SOURCE_DIR}/scenarios/*.txt)
set(embed ${CMAKE_SOURCE_DIR}/sim/present/page/embed.cmake)
set(template ${CMAKE_BINARY_DIR}/template.html)
add_custom_command(OUTPUT ${template} DEPENDS ${PAGE_SOURCES} ${embed} ${D3_JS} VERBATIM
                   COMMAND ${CMAKE_COMMAND} -D TEMPLATE=${template} -D D3=${D3_JS} -P ${embed})
add_custom_command(OUTPUT ${live}/kafkasim-engine.json ${live}/kafkasim-playground.html VERBATIM
                   DEPENDS kafkasim ${template} ${LESSONS} pack.py
                   COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_LIST_DIR}/pack.py $<TARGET_FILE:kafkasim> ${PROJECT_VERSION}
                           ${template} ${CMAKE_SOURCE_DIR}/scenarios ${live})
add_custom_target(live ALL DEPENDS ${live}/kafkasim-engine.json)
