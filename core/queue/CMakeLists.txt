# The systems that lessons compare Kafka with: RabbitMQ, SQS, Redis streams and direct calls.
kafkasim_module(queue
  DEPENDS base
  HOT service.cpp
  SOURCES direct_call.cpp rabbit_queue.cpp redis_server.cpp redis_stream.cpp sqs_queue.cpp)
