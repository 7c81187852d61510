#include "sim/serve/server/sockets.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/resource.h>

#include <utility>
// Boost 1.74 needs <utility> first.
#include <fmt/format.h>
#include <boost/asio/basic_socket_acceptor.hpp>
#include <boost/asio/generic/stream_protocol.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <csignal>
#include <cstring>
#include <deque>
#include <map>

#include "sim/common/util/output_error.hpp"

namespace kafkasim::sim::wire {
namespace {

namespace asio = boost::asio;
using Protocol = asio::generic::stream_protocol;
using Error = boost::system::error_code;

struct Listener {
  asio::basic_socket_acceptor<Protocol> acceptor;
  Protocol::endpoint endpoint;
  bool listening = false;
  bool waiting = false;  // for a connection
};

struct Peer {
  Protocol::socket socket;
  std::deque<std::string> output{};
  std::size_t written = 0;  // of output.front()
  std::size_t unwritten = 0;
  bool awaits_input = false, awaits_room = false;
  bool closing = false;
};

Error bind_listener(Listener& listener) {
  Error error;
  listener.acceptor.open(listener.endpoint.protocol(), error);
  if (error) return error;
  ::fcntl(listener.acceptor.native_handle(), F_SETFD, FD_CLOEXEC);
  listener.acceptor.set_option(asio::socket_base::reuse_address{true}, error);
  listener.acceptor.non_blocking(true, error);
  listener.acceptor.bind(listener.endpoint, error);
  return error;
}

}  // namespace

struct Sockets::State {
  asio::io_context io{1};
  asio::steady_timer timer{io};
  asio::signal_set signal_set{io, SIGINT, SIGTERM};
  std::deque<Listener> listeners;
  std::map<std::int32_t, Peer> peers;
  std::vector<Accepted> accepted;
  std::int32_t last_connection = 0;
  int signals = 0;
  bool woken = false;

  void await_signal() {
    signal_set.async_wait([this](const Error& error, int) {
      if (error) return;
      ++signals;
      woken = true;
      await_signal();
    });
  }

  Listener& add_listener(const Protocol::endpoint& endpoint, const std::string& name) {
    Listener& listener = listeners.emplace_back(Listener{asio::basic_socket_acceptor<Protocol>{io}, endpoint});
    Error error = bind_listener(listener);
    if (!error) listener.acceptor.listen(asio::socket_base::max_listen_connections, error);
    if (error) throw OutputError{"cannot listen on " + name + ": " + error.message()};
    listener.endpoint = listener.acceptor.local_endpoint();
    listener.listening = true;
    return listener;
  }

  // After an error, such as too many open files, the next wait() tries again.
  void accept(std::size_t index) {
    Listener& listener = listeners[index];
    if (!listener.listening || std::exchange(listener.waiting, true)) return;
    listener.acceptor.async_accept([this, index](const Error& failure, Protocol::socket socket) {
      listeners[index].waiting = false;
      if (failure) return;
      Error ignored;
      ::fcntl(socket.native_handle(), F_SETFD, FD_CLOEXEC);
      socket.non_blocking(true, ignored);
      socket.set_option(asio::ip::tcp::no_delay{true}, ignored);
      peers.emplace(++last_connection, Peer{std::move(socket)});
      accepted.push_back({last_connection, index});
      woken = true;
    });
  }

  void await(std::int32_t connection, Protocol::socket::wait_type what) {
    const bool room = what == Protocol::socket::wait_write;
    Peer& peer = peers.at(connection);
    if (std::exchange(room ? peer.awaits_room : peer.awaits_input, true)) return;
    peer.socket.async_wait(what, [this, connection, room](const Error&) {
      const auto found = peers.find(connection);
      if (found == peers.end()) return;
      (room ? found->second.awaits_room : found->second.awaits_input) = false;
      woken = true;
      if (room) flush(connection);
    });
  }

  // After a failed write, the next read reports the end of the connection.
  void flush(std::int32_t connection) {
    Peer& peer = peers.at(connection);
    for (Error error; !peer.output.empty();) {
      const std::size_t count = peer.socket.write_some(asio::buffer(peer.output.front()) + peer.written, error);
      if (error == asio::error::would_block) return await(connection, Protocol::socket::wait_write);
      const std::size_t done = error ? peer.output.front().size() - peer.written : count;
      peer.unwritten -= done;
      if ((peer.written += done) < peer.output.front().size()) continue;
      peer.output.pop_front();
      peer.written = 0;
    }
    if (peer.closing) peers.erase(connection);
  }
};

Sockets::Sockets() : state_{std::make_unique<State>()} {
  if (rlimit files{}; ::getrlimit(RLIMIT_NOFILE, &files) == 0) {
    files.rlim_cur = std::max(files.rlim_cur, std::min<rlim_t>(files.rlim_max, 8192));
    ::setrlimit(RLIMIT_NOFILE, &files);
  }
  state_->signal_set.add(SIGPIPE);
  if (std::signal(SIGHUP, SIG_IGN) != SIG_IGN) state_->signal_set.add(SIGHUP);  // nohup ignores it
  state_->await_signal();
}

Sockets::~Sockets() = default;

AddressKind kind_of_address(const std::string& address) {
  Error error;
  const asio::ip::address parsed = asio::ip::make_address(address, error);
  if (error) return AddressKind::invalid;
  return parsed.is_loopback() ? AddressKind::loopback : parsed.is_unspecified() ? AddressKind::any : AddressKind::other;
}

std::int32_t Sockets::listen_on_port(const std::string& address, std::int32_t port) {
  asio::ip::tcp::endpoint endpoint{asio::ip::make_address(address), static_cast<std::uint16_t>(port)};
  const Listener& listener = state_->add_listener(endpoint, fmt::format("port {} of {}", port, address));
  std::memcpy(endpoint.data(), listener.endpoint.data(), listener.endpoint.size());
  return endpoint.port();
}

void Sockets::listen_on_path(const std::string& path) {
  state_->add_listener(asio::local::stream_protocol::endpoint{path}, path);
}

void Sockets::set_listening(std::size_t index, bool listening) {
  Listener& listener = state_->listeners.at(index);
  if (listener.listening == listening) return;
  Error error;
  if (!listening) listener.acceptor.close(error);
  if (!listener.acceptor.is_open() && (error = bind_listener(listener))) listener.acceptor.close(error);
  if (listening) listener.acceptor.listen(asio::socket_base::max_listen_connections, error);
  listener.listening = listening && !error;
}

void Sockets::wait(std::chrono::nanoseconds longest) {
  State& state = *state_;
  for (std::size_t i = 0; i < state.listeners.size(); ++i) state.accept(i);
  state.woken = false;
  state.io.poll();
  if (state.woken || longest <= longest.zero()) return;
  state.timer.expires_after(longest);
  state.timer.async_wait([&state](const Error& error) { state.woken = state.woken || !error; });
  while (!state.woken) state.io.run_one();
  state.timer.cancel();
  state.io.poll();
}

std::vector<Sockets::Accepted> Sockets::take_accepted() { return std::exchange(state_->accepted, {}); }

std::int32_t Sockets::reserve_connection() { return ++state_->last_connection; }

int Sockets::signals() const { return state_->signals; }

bool Sockets::read(std::int32_t connection, std::string& buffer) {
  Peer& peer = state_->peers.at(connection);
  if (peer.awaits_input) return true;
  char chunk[64 << 10];
  Error error;
  buffer.append(chunk, peer.socket.read_some(asio::buffer(chunk), error));
  if (error && error != asio::error::would_block) return false;
  state_->await(connection, Protocol::socket::wait_read);
  return true;
}

bool Sockets::has_hung_up(std::int32_t connection) const {
#ifdef POLLRDHUP
  constexpr short kEvents = POLLRDHUP;
#else
  constexpr short kEvents = POLLHUP;
#endif
  pollfd watched{state_->peers.at(connection).socket.native_handle(), kEvents, 0};
  return ::poll(&watched, 1, 0) > 0;
}

void Sockets::write(std::int32_t connection, std::string&& bytes) {
  Peer& peer = state_->peers.at(connection);
  peer.unwritten += bytes.size();
  peer.output.push_back(std::move(bytes));
  if (!peer.awaits_room) state_->flush(connection);
}

std::size_t Sockets::unwritten(std::int32_t connection) const { return state_->peers.at(connection).unwritten; }

void Sockets::close(std::int32_t connection, bool orderly) {
  Peer& peer = state_->peers.at(connection);
  Error ignored;
  if (!orderly) peer.socket.set_option(asio::socket_base::linger{true, 0}, ignored);
  peer.closing = true;
  if (!orderly || peer.output.empty()) state_->peers.erase(connection);
}

std::size_t Sockets::connections() const { return state_->peers.size(); }

}  // namespace kafkasim::sim::wire
