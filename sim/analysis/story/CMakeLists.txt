# Lists and orders the key events and the reactions of a run. It infers nothing.
kafkasim_module(story
  DEPENDS causes
  SOURCES story.cpp story_applications.cpp story_brokers.cpp story_clients.cpp story_controllers.cpp story_entries.cpp
    reaction_causes.cpp reactions.cpp story_repeats.cpp
    story_groups.cpp story_mirror.cpp story_operations.cpp story_outside.cpp story_partitions.cpp story_quotas.cpp
    story_restores.cpp story_security.cpp story_share_groups.cpp story_timeline.cpp)
