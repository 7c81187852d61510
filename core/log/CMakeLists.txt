# The log of one replica: segments, leader epochs, producer state, retention and compaction.
kafkasim_module(log
  DEPENDS protocol
  HOT cleaner.cpp epoch_cache.cpp log.cpp log_dir.cpp log_producers.cpp log_read.cpp producer_state.cpp
    producer_state_manager.cpp
  SOURCES cleaned_transactions.cpp log_damage.cpp log_retention.cpp record_keys.cpp)
