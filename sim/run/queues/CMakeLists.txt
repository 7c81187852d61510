# Runs RabbitMQ, SQS, Redis Streams and direct calls with their clients, for comparison with Kafka.
kafkasim_module(queues
  DEPENDS host
  HOT queue_runtime.cpp queue_sender.cpp queue_server.cpp queue_worker.cpp)
