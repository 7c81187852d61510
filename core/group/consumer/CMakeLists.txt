# A group of the consumer protocol (KIP-848) at its coordinator: epochs, reconciliation and the server-side assignors.
kafkasim_module(consumer_group
  DEPENDS protocol coordinator
  SOURCES classic_members.cpp commits.cpp consumer_group.cpp heartbeat.cpp patterns.cpp reconciliation.cpp
    server_assignor.cpp target_assignment.cpp topic_metadata.cpp uniform_heterogeneous.cpp)
