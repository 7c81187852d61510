# The checkers. They compare the history with the logs to find loss, duplicates, reordering and outages.
kafkasim_module(check
  DEPENDS progress
  HOT copy_fates.cpp failover.cpp final_logs.cpp ledger.cpp outages.cpp rule_keys.cpp rule_lost.cpp rule_stored.cpp
    sent_records.cpp stored_records.cpp
  SOURCES burrow.cpp dead_letters.cpp divergence.cpp open_transactions.cpp outside.cpp pauses.cpp rule_delivery.cpp
    rule_pipelines.cpp share_groups.cpp stuck_records.cpp verdict.cpp)
