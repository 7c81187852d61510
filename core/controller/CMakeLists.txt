# The KRaft controller: the metadata log, broker registration and fencing, leader elections and admin requests.
kafkasim_module(controller
  DEPENDS raft
  HOT broker_registry.cpp controller.cpp controller_quorum.cpp controller_requests.cpp election.cpp metadata_log.cpp
    placement.cpp
  SOURCES admin_requests.cpp alter_partition.cpp metadata_version.cpp partition_changes.cpp reassignment.cpp
    removals.cpp special_members.cpp)
