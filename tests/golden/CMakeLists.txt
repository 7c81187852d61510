# Recorded answers of Kafka's own classes, checked case by case: kafkasim_golden [FILE...] [--skipped].
kafkasim_test_program(kafkasim_golden
  adapters.cpp assignor_sequences.cpp assignors.cpp classic_group.cpp compaction.cpp consumer.cpp consumer_group.cpp
  consumer_group_script.cpp controller.cpp controller_cases.cpp delayed.cpp election.cpp epoch_cache.cpp
  group_script.cpp isr_hw.cpp list_offsets.cpp main.cpp member_script.cpp member_script_messages.cpp offsets.cpp
  placement.cpp producer.cpp producer_sender.cpp producer_sender_cases.cpp producer_state.cpp producer_transactions.cpp
  reconcile.cpp replicas.cpp retention.cpp server_assignors.cpp truncation.cpp txn_coordinator.cpp)
target_link_libraries(kafkasim_golden PRIVATE nlohmann_json::nlohmann_json)
