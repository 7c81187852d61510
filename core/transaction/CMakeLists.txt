# The transaction coordinator: the state of each transactional id, its log records and its markers.
kafkasim_module(transaction WARM PCH effects
  DEPENDS protocol coordinator
  SOURCES coordinator.cpp coordinator_requests.cpp coordinator_writes.cpp record_size.cpp transaction_metadata.cpp)
