# The command `state`: the actual state at one time, and what each participant believes.
kafkasim_module(state
  DEPENDS files terminal
  SOURCES beliefs.cpp control_beliefs.cpp described_group.cpp described_text.cpp group_beliefs.cpp mirror_beliefs.cpp
    share_beliefs.cpp)
