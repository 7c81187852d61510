# The bytes of Kafka's protocol: messages, record batches and codecs, and the format of a journal. It does no I/O.
kafkasim_module(wire
  DEPENDS text protocol
  USES ZLIB::ZLIB PkgConfig::ZSTD PkgConfig::LZ4 kafkasim_snappy
  SOURCES apis.cpp bytes.cpp data.cpp decompress.cpp journal.cpp record_batch.cpp)
