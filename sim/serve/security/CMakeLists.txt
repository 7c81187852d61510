# TLS and SASL for real clients. Nothing here reaches the journal, except the principal of a connection.
kafkasim_module(security
  DEPENDS wire schema
  USES OpenSSL::SSL
  SOURCES client_connection.cpp distinguished_name.cpp listeners.cpp password_mask.cpp sasl.cpp)
kafkasim_files_alone(security crypto.cpp)  # OpenSSL defines many macros
target_link_libraries(kafkasim_security PRIVATE OpenSSL::SSL)
