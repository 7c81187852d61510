# The log of one replica: segments, leader epochs, producer state, retention and compaction.
kafkasim_module(log HOT PCH base
  DEPENDS protocol
  SOURCES cleaned_transactions.cpp cleaner.cpp epoch_cache.cpp log.cpp log_dir.cpp log_producers.cpp log_read.cpp
    log_retention.cpp producer_state.cpp producer_state_manager.cpp record_keys.cpp
  SOURCES log_damage.cpp)
