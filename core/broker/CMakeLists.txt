kafkasim_module(broker HOT PCH effects
  DEPENDS network replication group transaction
  SOURCES alter_partition_manager.cpp broker.cpp broker_metadata.cpp broker_sender.cpp broker_transactions.cpp
    controller_channel.cpp coordinator_host.cpp fetcher_manager.cpp fetcher_responses.cpp fetcher_thread.cpp
    forwarder.cpp life_cycle.cpp marker_sender.cpp metadata_observer.cpp partition_table.cpp producer_id_manager.cpp
    replica_cleaning.cpp replica_delete.cpp replica_dirs.cpp replica_fetch.cpp replica_flush.cpp replica_follow.cpp
    replica_manager.cpp replica_markers.cpp replica_produce.cpp replica_retention.cpp replica_selector.cpp
    transaction_verifier.cpp)
