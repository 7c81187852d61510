# The command `state`: the actual state at one time, and what each participant believes.
kafkasim_module(state PCH world
  DEPENDS files terminal
  SOURCES mirror_beliefs.cpp
  SOURCES beliefs.cpp described_group.cpp described_text.cpp group_beliefs.cpp
  SOURCES control_beliefs.cpp share_beliefs.cpp)
