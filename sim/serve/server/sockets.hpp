// The sockets of `kafkasim serve`, on one thread. Only sockets.cpp includes Boost.Asio.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace kafkasim::sim::wire {

enum class AddressKind : std::uint8_t { invalid, loopback, any, other };
/// Of a numeric IPv4 or IPv6 address.
AddressKind kind_of_address(const std::string& address);

/// While it exists, it catches SIGINT, SIGTERM, SIGHUP and SIGPIPE. No child process inherits a listening socket.
class Sockets {
 public:
  struct Accepted {
    std::int32_t connection = 0;  // numbered from 1
    std::size_t listener = 0;     // in the order in which they were added
  };

  Sockets();
  ~Sockets();

  /// Returns the port. The system chooses it if `port` is 0. The address must be valid. Throws OutputError.
  std::int32_t listen_on_port(const std::string& address, std::int32_t port);
  /// Listens on a Unix socket. Throws OutputError.
  void listen_on_path(const std::string& path);
  /// A port that does not listen stays bound, and refuses connections.
  void set_listening(std::size_t index, bool listening);

  /// Returns when a socket has something new, or after `longest`.
  void wait(std::chrono::nanoseconds longest);
  std::vector<Accepted> take_accepted();
  /// A number for a connection without a socket. Call take_accepted() first, because the numbers must ascend.
  std::int32_t reserve_connection();
  /// The number of signals so far.
  int signals() const;

  /// Appends some of the bytes that have arrived. Returns false at the end of the stream, or after a reset.
  bool read(std::int32_t connection, std::string& buffer);
  /// Whether the peer has closed the connection, even if bytes are still unread.
  bool has_hung_up(std::int32_t connection) const;
  void write(std::int32_t connection, std::string&& bytes);
  std::size_t unwritten(std::int32_t connection) const;
  /// `orderly`: after all bytes are written, with the end of the stream. Otherwise at once, with a reset.
  void close(std::int32_t connection, bool orderly);
  /// Includes those that are closing.
  std::size_t connections() const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace kafkasim::sim::wire
