kafkasim_unit_tests(sim
  SOURCES commands/cli/asking_test.cpp run/check/burrow_test.cpp run/check/compaction_test.cpp
    run/check/delivery_test.cpp run/history/histogram_test.cpp run/history/interval_set_test.cpp
    run/history/latency_split_test.cpp run/history/pause_parts_test.cpp run/history/payload_table_test.cpp
    run/history/run_meter_test.cpp run/host/processes_test.cpp run/kernel/random_test.cpp run/queues/queues_test.cpp
    run/simulation/history_gc_test.cpp run/timeline/alter_brokers_test.cpp run/timeline/alter_retention_test.cpp
    run/timeline/growth_test.cpp run/timeline/machine_faults_test.cpp run/timeline/network_faults_test.cpp
    run/timeline/timeline_test.cpp run/workload/calls_test.cpp run/workload/consumers_test.cpp
    run/workload/keys_and_partitions_test.cpp run/workload/pipelines_test.cpp run/workload/record_work_test.cpp
    run/world/invariants_test.cpp run/world/traffic_test.cpp
  SOURCES commands/cli/command_line_test.cpp commands/cli/compare_test.cpp commands/cli/drill_test.cpp
    commands/cli/explore_test.cpp commands/cli/output_errors_test.cpp present/terminal/progress_test.cpp
    commands/cli/state_test.cpp commands/cli/stopping_test.cpp commands/cli/usability_test.cpp
    commands/explore/exploration_test.cpp commands/search/search_test.cpp commands/state/described_group_test.cpp
    commands/whatif/prefix_snapshot_test.cpp common/util/parallel_test.cpp present/plot/axis_test.cpp
    present/plot/columns_test.cpp scenario/import/import_test.cpp
  SOURCES common/util/trace_file_test.cpp run/disk/disk_queue_test.cpp run/kernel/chooser_test.cpp
    run/kernel/default_tables_test.cpp run/kernel/distribution_test.cpp run/kernel/event_queue_test.cpp
    run/kernel/fingerprint_test.cpp run/kernel/luck_test.cpp run/kernel/scheduler_test.cpp run/kernel/slab_test.cpp
    run/kernel/state_test.cpp run/net/network_test.cpp run/net/topology_test.cpp
  SOURCES common/text/number_format_test.cpp common/util/json_writer_test.cpp present/files/artefacts_test.cpp
    present/files/result_directory_test.cpp present/page/page_test.cpp present/terminal/summary_text_test.cpp
    record/recorder/lag_test.cpp record/recorder/series_test.cpp record/result/result_test.cpp
    record/trace/trace_compare_test.cpp run/expect/compile_test.cpp run/expect/instants_test.cpp
    run/expect/when_test.cpp run/metrics/contract_test.cpp run/metrics/own_names_test.cpp run/metrics/truths_test.cpp
    run/world/observers_test.cpp scenario/expression/parser_test.cpp scenario/expression/value_test.cpp
  SOURCES common/util/json_value_test.cpp scenario/literals/iso_duration_test.cpp scenario/literals/properties_test.cpp
    scenario/literals/values_test.cpp scenario/reader/bad_input_test.cpp scenario/reader/load.cpp
    scenario/reader/mangled_test.cpp scenario/reader/overrides_test.cpp scenario/reader/reader_test.cpp
    scenario/reader/differences_test.cpp scenario/schema/schema_test.cpp scenario/schema/settings_test.cpp
    scenario/verbs/verbs_test.cpp scenario/yaml/private_values_test.cpp
  SOURCES analysis/story/story_test.cpp record/recorder/fact_lines.cpp record/recorder/facts_test.cpp
    record/recorder/waits_test.cpp
  SOURCES analysis/causes/causes_test.cpp analysis/causes/json_patterns.cpp commands/why/asked_test.cpp
    common/text/catalogue_test.cpp common/text/message_test.cpp
  SOURCES run/simulation/state_whole_test.cpp)
