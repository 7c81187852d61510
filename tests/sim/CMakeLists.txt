kafkasim_unit_tests(sim
  advice/fixes/fix_table_test.cpp advice/reruns/prefix_snapshot_test.cpp advice/review/fix_search_test.cpp
  advice/review/scale_model_test.cpp
  advice/why/answer_test.cpp advice/why/remedy_search_test.cpp analysis/causes/causes_test.cpp
  analysis/causes/steps_test.cpp analysis/claims/checker_test.cpp analysis/claims/claim_corpus.cpp
  analysis/claims/false_sentences_test.cpp analysis/problems/problems_test.cpp
  analysis/problems/short_histories_test.cpp analysis/problems/wait_causes_test.cpp analysis/story/reactions_test.cpp
  analysis/story/story_test.cpp apptest/bugs_test.cpp cli/command_line_test.cpp cli/compare_command_test.cpp
  cli/drill_command_test.cpp cli/explore_command_test.cpp cli/help_and_hints_test.cpp cli/learn_command_test.cpp
  cli/output_errors_test.cpp cli/run_limits_test.cpp cli/state_command_test.cpp common/text/catalogue_test.cpp
  common/text/message_test.cpp common/text/number_format_test.cpp common/util/json_value_test.cpp
  common/util/json_writer_test.cpp common/util/parallel_test.cpp common/util/strings_test.cpp
  common/util/subprocess_test.cpp common/util/trace_file_test.cpp course/search/search_test.cpp
  experiments/explore/exploration_test.cpp experiments/shrink/shrink_test.cpp experiments/sweep/statistics_test.cpp
  experiments/sweep/sweep_command_test.cpp experiments/sweepplot/sweep_pictures_test.cpp import/import_test.cpp
  present/files/artefacts_test.cpp present/files/result_directory_test.cpp present/files/stored_figures_test.cpp
  present/page/followed_test.cpp present/page/page_test.cpp present/plot/axis_test.cpp present/plot/chart_test.cpp
  present/plot/columns_test.cpp present/plot/default_picture_test.cpp present/plot/drawn_numbers_test.cpp
  present/plot/flow_test.cpp present/plot/pictures_test.cpp present/plot/plots_test.cpp present/plot/slide_test.cpp
  present/plot/visible_outages_test.cpp present/terminal/progress_test.cpp present/terminal/summary_text_test.cpp
  record/recorder/fact_lines.cpp record/recorder/facts_test.cpp record/recorder/lag_test.cpp
  record/recorder/series_test.cpp record/recorder/waits_test.cpp record/result/result_test.cpp
  record/trace/trace_compare_test.cpp scenario/change/change_test.cpp scenario/change/shell_text_test.cpp
  scenario/expression/parser_test.cpp scenario/expression/value_test.cpp scenario/literals/iso_duration_test.cpp
  scenario/literals/pattern_test.cpp scenario/literals/properties_test.cpp scenario/literals/text_file_test.cpp
  scenario/literals/values_test.cpp scenario/reader/bad_input_test.cpp scenario/reader/damaged_files_test.cpp
  scenario/reader/differences_test.cpp scenario/reader/load.cpp scenario/reader/overrides_test.cpp
  scenario/reader/reader_test.cpp scenario/reader/rejected_files_test.cpp scenario/schema/releases_test.cpp
  scenario/schema/schema_test.cpp scenario/schema/settings_test.cpp scenario/verbs/verbs_test.cpp
  scenario/yaml/private_values_test.cpp serve/gateway/access_test.cpp serve/gateway/readers_test.cpp
  serve/gateway/real_groups_test.cpp serve/gateway/responses_test.cpp serve/gateway/settings_test.cpp
  serve/gateway/verdict_test.cpp serve/security/connection_test.cpp serve/server/feed_pace_test.cpp
  serve/wire/wire_test.cpp state/described_group_test.cpp)
kafkasim_unit_tests(run
  run/check/burrow_test.cpp run/check/compaction_test.cpp run/check/counts_test.cpp run/check/delivery_test.cpp
  run/disk/disk_queue_test.cpp run/figures/figures_test.cpp run/progress/progress_test.cpp
  run/expect/compile_test.cpp run/expect/entry_scopes_test.cpp run/expect/time_scopes_test.cpp
  run/history/histogram_test.cpp run/history/interval_set_test.cpp run/history/latency_split_test.cpp
  run/history/pause_parts_test.cpp run/history/payload_table_test.cpp run/history/run_meter_test.cpp
  run/host/processes_test.cpp run/kernel/chooser_test.cpp run/kernel/default_tables_test.cpp
  run/kernel/distribution_test.cpp run/kernel/event_queue_test.cpp run/kernel/fingerprint_test.cpp
  run/kernel/random_streams_test.cpp run/kernel/random_test.cpp run/kernel/scheduler_test.cpp run/kernel/slab_test.cpp
  run/kernel/state_test.cpp run/metrics/accepted_names_test.cpp run/metrics/known_values_test.cpp
  run/metrics/name_conflicts_test.cpp run/net/network_test.cpp run/net/topology_test.cpp run/queues/queues_test.cpp
  run/simulation/history_gc_test.cpp run/simulation/idle_skip_test.cpp run/simulation/observer_independence_test.cpp
  run/simulation/recovery_test.cpp run/simulation/state_coverage_test.cpp run/simulation/warm_start_test.cpp
  run/timeline/alter_brokers_test.cpp run/timeline/alter_retention_test.cpp
  run/timeline/machine_faults_test.cpp run/timeline/network_faults_test.cpp run/timeline/new_partitions_test.cpp
  run/timeline/overlapping_entries_test.cpp
  run/timeline/timeline_test.cpp run/workload/client_calls_test.cpp run/workload/consumers_test.cpp
  run/workload/keys_and_partitions_test.cpp run/workload/pipelines_test.cpp run/workload/record_processing_test.cpp
  run/world/invariants_test.cpp run/world/observers_test.cpp run/world/quorum_invariants_test.cpp
  run/world/traffic_test.cpp)
