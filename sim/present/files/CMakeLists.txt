# Writes result.json and the result directory.
kafkasim_module(files
  DEPENDS result
  USES PkgConfig::XXHASH
  SOURCES file_list.cpp hgrm.cpp legacy_files.cpp message_json.cpp result_directory.cpp result_json.cpp run_folders.cpp)
