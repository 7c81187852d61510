# The KRaft controller: the metadata log, broker registration and fencing, leader elections and admin requests.
kafkasim_module(controller WARM PCH effects
  DEPENDS raft
  SOURCES admin_requests.cpp alter_partition.cpp broker_registry.cpp controller.cpp controller_quorum.cpp
    controller_requests.cpp election.cpp metadata_log.cpp partition_changes.cpp placement.cpp
    reassignment.cpp removals.cpp metadata_version.cpp)
