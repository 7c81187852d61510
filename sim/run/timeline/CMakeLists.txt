# Runs the timeline: triggers, targets, faults, admin requests and client calls.
kafkasim_module(timeline WARM PCH world
  DEPENDS expect verbs
  SOURCES security_actions.cpp
  SOURCES fail_over.cpp
  SOURCES admin_actions.cpp client_actions.cpp entry_lifecycle.cpp lose_data.cpp machine_actions.cpp machine_faults.cpp
    network_faults.cpp restart.cpp targets.cpp quota_actions.cpp
    throttle_requests.cpp timeline_runner.cpp verb_actions.cpp
  SOURCES damage.cpp)
