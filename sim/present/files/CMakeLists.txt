# Writes result.json and the result directory, and decides which files a command may replace.
kafkasim_module(files
  DEPENDS recording result yaml
  USES PkgConfig::XXHASH
  SOURCES figure_lines.cpp file_list.cpp file_protection.cpp flow_json.cpp hgrm.cpp
    message_json.cpp order_json.cpp pictures_json.cpp problem_json.cpp result_directory.cpp result_json.cpp
    run_files.cpp run_folders.cpp series_csv.cpp stored_figures.cpp test_verdict.cpp)
