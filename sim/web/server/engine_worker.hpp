// The process that answers one request of `kafkasim report --serve`.
#pragma once

#include <string>
#include <string_view>

#include "sim/web/engine/request_handler.hpp"

namespace kafkasim::sim {

/// The internal command `kafkasim --engine-worker MAX-EVENTS` starts a worker.
inline constexpr std::string_view kEngineWorkerOption = "--engine-worker";

/// Limits this process, and reads a request from standard input. Writes lines with the simulated time in nanoseconds to
/// standard output, and then engine_response_json(). Returns the exit status, which is 0 if the response is complete.
int run_engine_worker(std::string_view max_events);

/// {"status", "diagnostics", "page"}
std::string engine_response_json(const EngineResponse& response);

}  // namespace kafkasim::sim
