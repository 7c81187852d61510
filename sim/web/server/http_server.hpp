// Serves one page on the loopback interface. `GET /TOKEN/` returns the page, and `POST /TOKEN/engine` answers a request
// of its engine. No address names a file.
#pragma once

#include <iosfwd>
#include <string>

#include "sim/web/server/engine_process.hpp"

namespace kafkasim::sim {

/// What a served page has in place of the WebAssembly module.
inline constexpr const char* kServedEngine = R"({"url":"engine"})";

/// Prints the page's address to `out`, and serves until Ctrl-C. With port 0 the system chooses a port. Throws
/// OutputError if the port is not available.
void serve_page(const std::string& html, int port, const EngineProcessOptions& engine, std::ostream& out,
                std::ostream& err);

}  // namespace kafkasim::sim
