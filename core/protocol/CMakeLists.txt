# The data that processes exchange: requests, responses, record batches, settings, effects and notes.
kafkasim_module(protocol
  DEPENDS base
  HOT batch.cpp broker_settings.cpp effects.cpp message.cpp metadata_records.cpp topic_settings.cpp
    codecs/compression.cpp
  SOURCES client_defaults.cpp decision.cpp quorum_notes.cpp share_notes.cpp zookeeper_notes.cpp
    settings/broker_rows.cpp settings/client_rows.cpp settings/other_rows.cpp settings/topic_rows.cpp)
