# The data that processes exchange: requests, responses, record batches, settings, effects and notes.
kafkasim_module(protocol HOT PCH effects
  DEPENDS base
  SOURCES batch.cpp broker_settings.cpp client_defaults.cpp decision.cpp effects.cpp message.cpp metadata_records.cpp
    codecs/compression.cpp quorum_notes.cpp share_notes.cpp topic_settings.cpp
    zookeeper_notes.cpp)
