# Writes the page's sources and d3 into one C++ file.
#   cmake -D OUT=FILE.cpp -D D3=d3.min.js -P embed.cmake
#   cmake -D TEMPLATE=FILE.html -D D3=d3.min.js -P embed.cmake     the page as HTML, with marks for title, data and engine
# The modules become one script, each in a scope of its own: a page that is opened from a file cannot import others.
set(here ${CMAKE_CURRENT_LIST_DIR}/app)
# A module stands behind those that it imports.
set(MODULES dom ask bet reading words findings frame lanes pauses ropes series tracks machines promises stage closeup player legend answer why verdict latency story find scenario poster card address engine
    switches draft bar lessons again main)
set(STYLES page stage pictures again bet)

set(program "")
foreach(module ${MODULES})
  file(READ ${here}/${module}.js text)
  string(REGEX MATCHALL "\nexport (const|async function|function|class) [A-Za-z_]+" exports "${text}")
  list(TRANSFORM exports REPLACE "^.* " "")
  list(JOIN exports ", " exports)
  string(REGEX REPLACE "\nimport ({[^}]*}) from \"\\./([a-z_]+)\\.js\";" "\nconst \\1 = in_\\2;" text "${text}")
  string(REGEX REPLACE "\nexport " "\n" text "${text}")
  string(APPEND program "const in_${module} = (() => {\n${text}return { ${exports} };\n})();\n")
endforeach()
if(program MATCHES "\n(import|export) ")
  message(FATAL_ERROR "an import or export of the page is written in a way that embed.cmake does not know")
endif()
set(style "")
foreach(sheet ${STYLES})
  file(READ ${here}/${sheet}.css text)
  string(APPEND style "${text}")
endforeach()
file(READ ${here}/page.html page)
file(READ ${here}/d3.license license)
if(D3)
  file(READ ${D3} d3)
  set(library "/*\n${license}*/\n${d3}")
endif()

if(TEMPLATE)
  string(REPLACE "{{STYLE}}" "${style}" page "${page}")
  string(REPLACE "{{LIBRARY}}" "${library}" page "${page}")
  string(REPLACE "{{PROGRAM}}" "${program}" page "${page}")
  file(WRITE ${TEMPLATE} "${page}")
  return()
endif()
file(WRITE ${OUT} "#include \"sim/present/page/assets.hpp\"\n\nnamespace kafkasim::sim::page {\nconst Assets kAssets{\n"
  "R\"page(${page})page\",\nR\"page(${style})page\",\nR\"page(${library})page\",\nR\"page(${program})page\"};\n"
  "}  // namespace kafkasim::sim::page\n")
