# The client side of connections: requests in flight, timeouts and reconnect backoff (Kafka's NetworkClient).
kafkasim_module(network
  DEPENDS protocol
  HOT deadlines.cpp exponential_backoff.cpp least_loaded.cpp network_client.cpp)
