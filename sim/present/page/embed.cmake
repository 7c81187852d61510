# Joins the scripts and styles of the HTML report with d3, and writes them as a C++ file or as an HTML template.
#   cmake -D OUT=FILE.cpp -D D3=d3.min.js -P embed.cmake
#   cmake -D TEMPLATE=FILE.html -D D3=d3.min.js -P embed.cmake     keeps the placeholders for title, data and engine
# A page that is opened from a file cannot import modules. They therefore become one script, each in its own scope.
set(app ${CMAKE_CURRENT_LIST_DIR}/../../web/app)
# A module must be listed after the modules that it imports. File names must be unique across the folders.
set(MODULES
    common/dom common/cause_links common/shell_words
    state/address state/catalogue state/page_store state/undo_history
    model/state model/text model/search model/flow model/age model/outcome model/estimated_diagram model/steps
    model/timeline_entries model/followed_stages model/arrivals model/record_labels
    charts/frame charts/lanes charts/pauses charts/line_chart charts/log_offsets
    charts/time_charts charts/closeup charts/latency charts/picture_parts charts/order_picture charts/pause_picture
    panels/section panels/quiz panels/problems panels/chart_zoom panels/lost_records panels/why_panel
    panels/results_table panels/test_verdict
    panels/event_list panels/scenario panels/summary panels/record_boxes panels/closeups panels/drawings
    diagram/pen diagram/text_line diagram/cards diagram/scene diagram/stack diagram/plan diagram/arrows diagram/log_bar
    diagram/setting_buttons diagram/group_offsets diagram/named_records diagram/received_records
    diagram/producer_cards diagram/group_cards diagram/network_sides diagram/control_plane
    diagram/broker_rows diagram/column_grid diagram/column_links diagram/broker_columns diagram/diagram_notes
    diagram/broker_tiles diagram/stack_links diagram/spread diagram/order_example
    diagram/diagram_legend diagram/cluster_view
    screen/record_markers screen/record_tour
    screen/playback screen/step_track screen/strip screen/strip_lines screen/flow_strips screen/queue_strips
    screen/verdict screen/comparison
    screen/step_sentence screen/space_key screen/player screen/first_screen screen/svg_copy screen/slides
    live/engine
    challenge/record_history challenge/record_rows challenge/durability_measure challenge/order_measure
    challenge/rebalance_measure challenge/lag_measure challenge/challenge_player challenge/challenge_dock
    challenge/challenge_panel
    live/editor live/editor_panel live/lessons live/scenario_changes live/scenario_runs live/scenario_tools
    live/settings_table live/menu_actions live/menu_forms
    live/dock_settings live/dock live/exercise_settings live/exercise_verdict live/exercise_notes live/exercises
    live/review_table live/review
    live/course_records live/course_progress live/course live/file_chooser live/live_report live/playground main)
set(STYLES page details charts drawings diagram screen workspace
    live dock quiz course
    exercises review lessons
    record_tour record_keys challenge)

set(program "")
foreach(module ${MODULES})
  file(READ ${app}/${module}.js text)
  get_filename_component(name ${module} NAME)
  string(REGEX MATCHALL "\nexport (const|async function|function|class) [A-Za-z_]+" exports "${text}")
  list(TRANSFORM exports REPLACE "^.* " "")
  list(JOIN exports ", " exports)
  string(REGEX REPLACE "\nimport ({[^}]*}) from \"[./a-z]*/([a-z_]+)\\.js\";" "\nconst \\1 = in_\\2;" text "${text}")
  string(REGEX REPLACE "\nexport " "\n" text "${text}")
  string(APPEND program "const in_${name} = (() => {\n${text}return { ${exports} };\n})();\n")
endforeach()
if(program MATCHES "\n(import|export) ")
  message(FATAL_ERROR "embed.cmake cannot rewrite an import or export; see README.md for the supported forms")
endif()
set(style "")
foreach(sheet ${STYLES})
  file(READ ${app}/styles/${sheet}.css text)
  string(APPEND style "${text}")
endforeach()
file(READ ${app}/page.html page)
file(READ ${app}/d3.license license)
file(READ ${D3} d3)
set(library "/*\n${license}*/\n${d3}")

if(TEMPLATE)
  string(REPLACE "{{STYLE}}" "${style}" page "${page}")
  string(REPLACE "{{LIBRARY}}" "${library}" page "${page}")
  string(REPLACE "{{PROGRAM}}" "${program}" page "${page}")
  file(WRITE ${TEMPLATE} "${page}")
  return()
endif()
file(WRITE ${OUT} "#include \"sim/present/page/assets.hpp\"\n\nnamespace kafkasim::sim::page {\n"
  "using namespace std::string_view_literals;\nconst Assets kAssets{R\"page(${page})page\"sv,\n"
  "R\"page(${style})page\"sv,\nR\"page(${library})page\"sv,\nR\"page(${program})page\"sv};\n"
  "}  // namespace kafkasim::sim::page\n")
