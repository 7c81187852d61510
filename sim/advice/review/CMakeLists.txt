# Tries the standard faults on a design, judges the goals, and searches for changes that meet them.
kafkasim_module(review
  DEPENDS judge crash_points
  SOURCES baseline.cpp chosen_fault.cpp commit_exceptions.cpp design/design.cpp design/figure_values.cpp
    design/goal_conditions.cpp design/load_profile.cpp design/peak_load.cpp design/producer_rates.cpp
    design/record_flow.cpp design/record_harms.cpp design/review_faults.cpp design/review_goals.cpp
    design/steady_traffic.cpp fault_plan.cpp fault_timing.cpp fix/change_choice.cpp fix/design_check.cpp
    fix/design_trials.cpp fix/failure_list.cpp fix/fix_candidates.cpp fix/fix_search.cpp goal_failures.cpp
    leader_choice.cpp own_timeline.cpp plan_runner.cpp questions/design_comparison.cpp questions/review_boundary.cpp
    review.cpp review_runs.cpp review_table.cpp reviewed_run.cpp row_runner.cpp scale/backlog_controls.cpp
    scale/control_run.cpp scale/full_size_repeats.cpp scale/model_results.cpp scale/scalable_keys.cpp
    scale/scale_choice.cpp scale/scale_limits.cpp scale/scale_model.cpp scale/scaled_alerts.cpp step_crashes.cpp
    target_choice.cpp usual_harms.cpp work_observer.cpp zone_outage.cpp)

# The playground has no files, so the standard faults are a part of the program.
set(faults ${PROJECT_SOURCE_DIR}/scenarios/standard-faults.yml)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${faults})
file(READ ${faults} faults_text)
file(CONFIGURE OUTPUT standard_faults.cpp @ONLY CONTENT
  "namespace kafkasim::sim {\nconst char* standard_faults_text() { return R\"yaml(@faults_text@)yaml\"; }\n}\n")
kafkasim_files_alone(review ${CMAKE_CURRENT_BINARY_DIR}/standard_faults.cpp)
