// The functions that the WebAssembly module exports. sim/web/engine/request_handler.hpp describes the requests.
#include <emscripten.h>

#include "sim/web/engine/request_handler.hpp"

// Reports the simulated time in seconds. The page shows it while it waits.
EM_JS(void, report_progress, (double seconds), {
  if (Module.progress) Module.progress(seconds);
});

namespace {

kafkasim::sim::EngineResponse last_response;

}  // namespace

extern "C" {

/// Handles one request. Returns the exit status that `kafkasim` would have. The three functions below return the
/// output.
EMSCRIPTEN_KEEPALIVE int kafkasim_obey(const char* request) {
  last_response = kafkasim::sim::handle_engine_request(
      request, [](kafkasim::Instant now) { report_progress(static_cast<double>(kafkasim::nanoseconds(now)) / 1e9); });
  return last_response.status;
}

EMSCRIPTEN_KEEPALIVE const char* kafkasim_findings() { return last_response.diagnostics.c_str(); }
EMSCRIPTEN_KEEPALIVE const char* kafkasim_document() { return last_response.document.c_str(); }
EMSCRIPTEN_KEEPALIVE const char* kafkasim_page() { return last_response.page.c_str(); }
}
