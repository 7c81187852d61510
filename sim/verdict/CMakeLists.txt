kafkasim_module(verdict WARM PCH world
  DEPENDS workload
  SOURCES burrow.cpp open_transactions.cpp positions.cpp rule_delivery.cpp rule_effects.cpp
    rule_keys.cpp rule_lost.cpp rule_stored.cpp stored_records.cpp verdict.cpp)
