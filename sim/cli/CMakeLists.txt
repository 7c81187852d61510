# The command line: options, help texts, and one file for each command.
kafkasim_module(cli
  DEPENDS import page plot lessons exercise advice_output state explore shrink sweep sweepplot server apptest report_server
  USES CLI11::CLI11
  SOURCES arguments/argument_errors.cpp arguments/command_arguments.cpp assign_command.cpp check_command.cpp
    command_help.cpp command_line.cpp compare_command.cpp cost_meter.cpp drill_command.cpp explore_command.cpp
    import/import_command.cpp import/import_trial.cpp inspected_runs.cpp interrupt.cpp learn/exercise_command.cpp
    learn/exercise_text.cpp learn/explain_command.cpp learn/learn_command.cpp learn/pager.cpp learn/playground.cpp
    learn/prompt.cpp learn/rehearsal.cpp list_command.cpp new_command.cpp output/output_file.cpp output/table_output.cpp
    page_output.cpp plot/picture_command.cpp plot/picture_file.cpp plot/plot_command.cpp report_command.cpp
    reported_load.cpp review/boundary_command.cpp review/comparison_command.cpp review/review_command.cpp
    review/review_loading.cpp review/review_output.cpp rules_command.cpp run_command.cpp run_output.cpp saved_run.cpp
    serve/serve_command.cpp serve/served_run.cpp serve/test_command.cpp shrink_command.cpp start_date.cpp
    state_command.cpp sweep_command.cpp temporary_result.cpp why_command.cpp)

# The program looks for scenarios and plot scripts relative to itself first, and then in these two folders.
include(GNUInstallDirs)
get_property(unit GLOBAL PROPERTY KAFKASIM_SOURCES_UNIT_OF_cli)
target_compile_definitions(${unit} PRIVATE KAFKASIM_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
                           KAFKASIM_DATA_DIR="${CMAKE_INSTALL_FULL_DATADIR}/kafkasim")
kafkasim_executable(kafkasim)
target_sources(kafkasim PRIVATE main.cpp)
if(KAFKASIM_USES_TCMALLOC)
  target_sources(kafkasim PRIVATE huge_pages.cpp)
  target_include_directories(kafkasim SYSTEM PRIVATE ${TCMALLOC_HEADERS})
endif()
kafkasim_compile_as_unit(kafkasim PCH world)
