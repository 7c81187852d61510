# Translates between the requests of real clients and those of the simulated brokers, and records what they show. It
# does no I/O, so a journal is replayed without sockets.
kafkasim_module(gateway
  DEPENDS wire simulation
  SOURCES api_cluster.cpp api_configs.cpp api_consumer_protocol.cpp api_fetch.cpp api_groups.cpp api_offsets.cpp
    api_produce.cpp api_topics.cpp api_transactions.cpp call.cpp fetched_records.cpp gateway.cpp group_ledger.cpp
    names.cpp record_ledger.cpp replay.cpp)
