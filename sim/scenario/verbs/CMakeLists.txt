# Reads and checks the timeline: its triggers, and the parameters of each verb.
kafkasim_module(verbs
  DEPENDS sections
  SOURCES check_timeline.cpp read_actions.cpp read_calls.cpp read_machine_faults.cpp read_mirror.cpp
    read_network_faults.cpp read_operations.cpp read_operator.cpp read_outside.cpp read_reject.cpp read_quota.cpp read_security.cpp
    read_timeline.cpp read_upgrade.cpp read_when.cpp timeline_lint.cpp verbs.cpp)
