// The only file that includes cpp-httplib.
#include "sim/web/server/http_server.hpp"

#include <httplib.h>
#include <sys/random.h>
#include <unistd.h>

#include <atomic>
#include <csignal>
#include <ostream>

#include "sim/common/util/output_error.hpp"
#include "sim/common/util/run_limits.hpp"
#include "sim/common/util/thread.hpp"

namespace kafkasim::sim {
namespace {

using Routing = httplib::Server::HandlerResponse;

constexpr const char* kLoopback = "127.0.0.1";
constexpr std::size_t kTokenBytes = 16;
constexpr std::size_t kMaxRequestBytes = std::size_t{8} << 20U;
constexpr time_t kIdleSeconds = 1;  // an idle connection delays the end after Ctrl-C by this time
constexpr useconds_t kInterruptPollMicroseconds = 50'000;
constexpr int kBadRequest = 400, kForbidden = 403;

std::string random_token() {
  constexpr std::string_view kDigits = "0123456789abcdef";
  unsigned char bytes[kTokenBytes];
  if (getentropy(bytes, sizeof bytes) != 0) throw OutputError{"the system provides no random numbers for the token"};
  std::string token;
  for (const unsigned char byte : bytes) token += {kDigits[byte / kDigits.size()], kDigits[byte % kDigits.size()]};
  return token;
}

// The time of this comparison does not reveal how much of the secret is right.
bool starts_with_secret(const std::string& text, const std::string& secret) {
  if (text.size() < secret.size()) return false;
  int difference = 0;
  for (std::size_t i = 0; i < secret.size(); ++i) difference |= text[i] ^ secret[i];
  return difference == 0;
}

// This check prevents DNS rebinding. It accepts any port, because an SSH tunnel may change the port.
bool has_loopback_host(const httplib::Request& request) {
  const std::string host = request.get_header_value("Host");
  const std::string name = host.substr(0, host.find(':'));
  return request.get_header_value_count("Host") == 1 && (name == kLoopback || name == "localhost");
}

// Older versions of the library do not limit a body that is chunked, compressed or without a length.
bool has_known_size(const httplib::Request& request) {
  return !request.has_header("Transfer-Encoding") && !request.has_header("Content-Encoding") &&
         (request.method == "GET" || request.has_header("Content-Length"));
}

Routing reject(httplib::Response& response, int status, const std::string& reason) {
  response.status = status;
  response.set_content(reason + "\n", "text/plain");
  return Routing::Handled;
}

// Runs before the library reads the body.
Routing check_request(const httplib::Request& request, httplib::Response& response, const std::string& root) {
  if (!has_loopback_host(request) || !starts_with_secret(request.path, root))
    return reject(response, kForbidden, "Open the address that `kafkasim report --serve` has printed.");
  if (!has_known_size(request))
    return reject(response, kBadRequest, "The request must have a Content-Length and no encoding.");
  return Routing::Unhandled;
}

void configure(httplib::Server& server) {
  // The library's default is SO_REUSEPORT, with which a second server could share the port.
  server.set_socket_options([](int socket) {
    const int enabled = 1;
    setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &enabled, sizeof enabled);
  });
  server.set_tcp_nodelay(true);
  server.set_payload_max_length(kMaxRequestBytes);
  // One request for each connection: the unread body of a rejected request must not count as the next request.
  server.set_keep_alive_max_count(1);
  server.set_keep_alive_timeout(kIdleSeconds);
  server.set_read_timeout(kIdleSeconds);
  server.set_default_headers({{"Cache-Control", "no-store"},
                              {"Referrer-Policy", "no-referrer"},
                              {"X-Content-Type-Options", "nosniff"},
                              {"X-Frame-Options", "DENY"}});
}

// The library would compress a body from set_content(), which takes seconds.
void send_page(const std::string& html, httplib::Response& response) {
  response.set_content_provider("text/html; charset=utf-8", [&html](std::size_t, httplib::DataSink& sink) {
    sink.write(html.data(), html.size());
    sink.done();
    return true;
  });
}

void send_answer(const EngineProcessOptions& engine, const std::string& body, httplib::Response& response) {
  response.set_content_provider("application/octet-stream", [&engine, body](std::size_t, httplib::DataSink& sink) {
    answer_in_process(engine, body, [&sink](std::string_view text) { return sink.write(text.data(), text.size()); });
    sink.done();
    return true;
  });
}

int bind_loopback(httplib::Server& server, int port) {
  const int bound = port == 0 ? server.bind_to_any_port(kLoopback) : port;
  if (bound < 0 || (port != 0 && !server.bind_to_port(kLoopback, port)))
    throw OutputError{"cannot listen on port " + std::to_string(port) + "; choose another one with --port"};
  return bound;
}

void listen_until_interrupt(httplib::Server& server) {
  std::atomic<bool> has_ended{false};
  const Thread listener{[&] {
    server.listen_after_bind();
    has_ended = true;
  }};
  // stop() has no effect before the server runs.
  while (!has_ended && (run_limits.requested == StopReason::none || !server.is_running()))
    usleep(kInterruptPollMicroseconds);
  if (has_ended) throw OutputError{"the server cannot accept connections"};
  server.stop();
}

}  // namespace

void serve_page(const std::string& html, int port, const EngineProcessOptions& engine, std::ostream& out,
                std::ostream& err) {
  std::signal(SIGPIPE, SIG_IGN);  // a client or a worker can disconnect at any time
  std::signal(SIGCHLD, SIG_DFL);  // an inherited SIG_IGN would discard the workers' exit statuses
  const std::string root = "/" + random_token() + "/";
  httplib::Server server;
  configure(server);
  server.set_pre_routing_handler([&](const httplib::Request& request, httplib::Response& response) {
    return check_request(request, response, root);
  });
  server.Get(root, [&](const httplib::Request&, httplib::Response& response) { send_page(html, response); });
  server.Post(root + "engine", [&](const httplib::Request& request, httplib::Response& response) {
    send_answer(engine, request.body, response);
  });
  const int bound = bind_loopback(server, port);
  out << "http://" << kLoopback << ':' << bound << root << '\n' << std::flush;
  err << "Open this address in a browser. Ctrl-C stops the server.\n";
  listen_until_interrupt(server);
}

}  // namespace kafkasim::sim
