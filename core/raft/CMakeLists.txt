# One voter of the controller quorum: elections, log replication and the high watermark (Kafka's KafkaRaftClient).
kafkasim_module(raft
  DEPENDS network
  SOURCES elections.cpp replicated_log.cpp replication.cpp voter.cpp)
