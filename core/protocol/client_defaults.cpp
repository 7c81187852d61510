// The defaults and error names in which librdkafka differs from the Java client (L-1), and the settings that
// follow from the rules of an older client.
#include <algorithm>

#include "core/protocol/config.hpp"

namespace kafkasim {
namespace {

ClientConfig librdkafka_defaults() {
  ClientConfig config;
  config.kind = ClientKind::librdkafka;
  config.request_timeout = 60s;
  config.reconnect_backoff = 100ms;
  config.reconnect_backoff_max = 10s;
  config.socket_connection_setup_timeout = config.socket_connection_setup_timeout_max = 30s;
  config.connections_max_idle = kNever.time_since_epoch();
  config.send_buffer = -1;
  return config;
}

void follow_client_rules(ClientConfig& config) {
  if (!config.rules.exponential_retry_backoff) config.retry_backoff_max = config.retry_backoff;
  if (!config.rules.exponential_reconnect_backoff) config.reconnect_backoff_max = config.reconnect_backoff;
}

}  // namespace

void follow_rules(ProducerConfig& config) {
  follow_client_rules(config.client);
  if (!config.client.rules.delivery_timeout) config.delivery_timeout = kNever.time_since_epoch();
  if (!config.refusals_use_retries) return;
  // sarama connects once for each retry, after a constant backoff. It keeps its metadata while it reaches no broker.
  ClientConfig& client = config.client;
  client.retry_backoff_max = client.retry_backoff;
  client.reconnect_backoff = client.reconnect_backoff_max = std::max<Duration>(client.retry_backoff, 1ms);
  client.rebootstrap = false;
}

void follow_rules(ConsumerConfig& config) {
  follow_client_rules(config.client);
  if (!config.client.rules.heartbeat_thread && config.group_protocol == GroupProtocol::classic)
    config.max_poll_interval = config.session_timeout;  // which is also the rebalance timeout
}

std::string_view reported_name(ClientKind kind, ErrorCode error) {
  return kind == ClientKind::java ? exception_name(error) : librdkafka_name(error);
}

ProducerConfig default_producer_config(ClientKind kind) {
  ProducerConfig config;
  if (kind == ClientKind::java) return config;
  config.client = librdkafka_defaults();
  config.enable_idempotence = false;
  config.delivery_timeout = 300s;
  config.batch_size = 1'000'000;
  config.max_request_size = 1'000'000;
  config.max_in_flight = 1'000'000;
  return config;
}

ConsumerConfig default_consumer_config(ClientKind kind) {
  ConsumerConfig config;
  if (kind == ClientKind::java) return config;
  config.client = librdkafka_defaults();
  config.client.allow_auto_create_topics = false;
  config.partition_assignment_strategy = {"range", "roundrobin"};
  config.read_committed = true;
  config.max_poll_records = 1;  // poll() returns one record, and consume(n) up to n (L-26)
  return config;
}

}  // namespace kafkasim
