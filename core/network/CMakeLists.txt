# The client side of connections: requests in flight, timeouts and reconnect backoff (Kafka's NetworkClient).
kafkasim_module(network HOT PCH effects
  DEPENDS protocol
  SOURCES deadlines.cpp exponential_backoff.cpp least_loaded.cpp network_client.cpp)
