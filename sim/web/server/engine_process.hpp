// Runs each request in a worker process, so that the server can stop it at any time and survives its crash.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "core/base/time.hpp"

namespace kafkasim::sim {

struct EngineProcessOptions {
  std::string program;  // the file of kafkasim
  Duration timeout;     // of one request, including its wait for a free worker
};

/// Sends text to the client. Returns false if the client has disconnected.
using ClientWriter = std::function<bool(std::string_view)>;

/// Writes the worker's progress lines and empty lines, and then one complete response, even if the worker fails. A
/// disconnect, the timeout and Ctrl-C kill the worker. Several threads may call this function.
void answer_in_process(const EngineProcessOptions& options, std::string_view request, const ClientWriter& write);

}  // namespace kafkasim::sim
