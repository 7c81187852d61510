# Checks a challenge of the playground, and judges its variants.
kafkasim_module(challenge
  DEPENDS api
  SOURCES challenge_check.cpp challenge_json.cpp)
