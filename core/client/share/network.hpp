// What the components of a share consumer use from their client during one turn.
#pragma once

#include "core/client/client_metadata.hpp"
#include "core/client/consumer/transport.hpp"
#include "core/network/exponential_backoff.hpp"

namespace kafkasim::core::share {

struct Network {
  const ConsumerConfig& config;
  consumer::Transport& transport;
  ClientMetadata& metadata;
  Turn& turn;

  void send(consumer::Link link, NodeId node, Request request) const {
    transport.send(link, node, std::move(request), config.client.request_timeout, {}, turn);
  }
  /// When a request may be sent again; `attempt` 0 is the first failure.
  Instant retry_time(std::int32_t attempt) const {
    const ExponentialBackoff backoff{config.client.retry_backoff, config.client.retry_backoff_max};
    return later(turn.now, backoff.draw(attempt, turn));
  }
};

/// The response of a request, or a response with the error that the transport has reported instead.
template <class Reply>
Reply response_of(consumer::Outcome& outcome) {
  if (auto* response = get_if<Response>(&outcome.result)) return get<Reply>(std::move(*response));
  Reply failed;
  failed.error = get<ErrorCode>(outcome.result);
  return failed;
}

}  // namespace kafkasim::core::share
