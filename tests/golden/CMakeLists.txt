# Recorded answers of Kafka's own classes, checked case by case: kafkasim_golden [FILE...] [--skipped].
kafkasim_executable(kafkasim_golden)
target_link_libraries(kafkasim_golden PRIVATE nlohmann_json::nlohmann_json)
kafkasim_sources(kafkasim_golden PCH world
  SOURCES adapters.cpp assignor_sequences.cpp assignors.cpp compaction.cpp consumer.cpp controller.cpp
    controller_cases.cpp delayed.cpp election.cpp epoch_cache.cpp group_script.cpp isr_hw.cpp list_offsets.cpp main.cpp
    member_script_messages.cpp placement.cpp producer_sender_cases.cpp replicas.cpp truncation.cpp
  SOURCES classic_group.cpp member_script.cpp offsets.cpp producer_sender.cpp producer_state.cpp retention.cpp
  SOURCES consumer_group.cpp consumer_group_script.cpp reconcile.cpp server_assignors.cpp
  SOURCES producer.cpp
  SOURCES producer_transactions.cpp
  SOURCES txn_coordinator.cpp)
add_test(NAME kafkasim_golden COMMAND kafkasim_golden)
