# The changes that may prevent a problem, with their conditions and their risks.
kafkasim_module(fixes
  DEPENDS symptoms
  SOURCES conflicting_keys.cpp design_facts.cpp fix_subject.cpp fix_table.cpp key_translation.cpp known_risks.cpp
    non_default_settings.cpp proposals.cpp table/administration.cpp table/availability.cpp table/broker_logs.cpp
    table/compaction_and_polling.cpp table/conditions.cpp table/consumers.cpp table/mirrors.cpp table/outages.cpp
    table/owners.cpp table/producers.cpp table/rebalances.cpp table/replication.cpp table/retention.cpp
    table/share_groups.cpp table/throughput.cpp table/values.cpp value_comparison.cpp)
