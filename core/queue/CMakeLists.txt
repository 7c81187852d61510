# The systems that lessons compare Kafka with: RabbitMQ, SQS, Redis streams and direct calls.
kafkasim_module(queue
  DEPENDS base
  HOT direct_call.cpp rabbit_queue.cpp redis_server.cpp redis_stream.cpp service.cpp sqs_queue.cpp)
