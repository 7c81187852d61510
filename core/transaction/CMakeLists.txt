# The transaction coordinator: the state of each transactional id, its log records and its markers.
kafkasim_module(transaction
  DEPENDS protocol coordinator
  HOT coordinator_writes.cpp record_size.cpp
  SOURCES coordinator.cpp coordinator_requests.cpp transaction_metadata.cpp)
