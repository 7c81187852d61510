// What Spring's listener container and the Kafka binder of Spring Cloud Stream do unless the code replaces it.
#pragma once

#include <string>

#include "sim/import/imported_config.hpp"

namespace kafkasim::sim {

/// How a binding handles an exception of its function. The initial values are Spring's defaults.
struct BindingRetries {
  int attempts = 3;
  int first_backoff_ms = 1'000, longest_backoff_ms = 10'000;
  bool takes_batches = false;
  std::string dead_letter_topic;  // empty if the binding has none
};

/// Sets `on.failure` as DefaultErrorHandler behaves. A batch listener gets all records of a poll.
void add_default_error_handler(ImportedClient& consumer, bool takes_batches, ImportedConfig& imported);

/// Sets `on.failure` as KafkaMessageChannelBinder behaves.
void add_binding_retries(ImportedClient& consumer, const BindingRetries& retries, ImportedConfig& imported);

/// A container without automatic commits commits its start positions if auto.offset.reset is `latest`.
void add_start_commit(ImportedClient& consumer);

}  // namespace kafkasim::sim
