# Turns the recorded facts into findings. Each rule is one file.
kafkasim_module(causes
  DEPENDS result
  HOT analyzer.cpp waits/chain_facts.cpp waits/latency_samples.cpp
    waits/cause_choice.cpp waits/cause_sentences.cpp waits/cause_shares.cpp
    waits/wait_graph.cpp waits/wait_rules.cpp waits/wait_steps.cpp
  SOURCES lag.cpp latency.cpp throughput.cpp usual_waits.cpp
    analysis.cpp cleanup.cpp consumer_order.cpp control_plane.cpp duplicates.cpp fact_index.cpp fact_messages.cpp
    failures.cpp group_id_mistakes.cpp loss.cpp older_replication.cpp outage_windows.cpp partitioners.cpp
    pipeline_outputs.cpp positions.cpp prefetch_order.cpp processing.cpp queues.cpp real_failures.cpp reassignments.cpp
    real_groups.cpp share_groups.cpp slow_records.cpp stalls.cpp step_order.cpp operations/compression.cpp operations/failover_causes.cpp
    operations/failover_delays.cpp operations/load.cpp operations/quotas.cpp operations/schemas.cpp operations/security.cpp
    operations/store_counts.cpp waits/state_details.cpp waits/companion_causes.cpp waits/request_causes.cpp
    waits/listed_causes.cpp waits/short_causes.cpp waits/slow_members.cpp waits/wait_completion.cpp)
