// Turns the bytes of one client into inputs for the journal: it decrypts them, authenticates the client, and finds the
// requests. It has no socket and no clock.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/serve/security/crypto.hpp"
#include "sim/serve/security/sasl.hpp"
#include "sim/serve/wire/apis.hpp"
#include "sim/serve/wire/journal.hpp"

namespace kafkasim::sim::wire {

/// What the ports of one application require.
struct ListenerRules {
  const TlsServer* tls = nullptr;
  ClientCertificate certificate = ClientCertificate::none;
  const Users* users = nullptr;  // null without SASL
  std::string mechanism{};       // empty: all
  Duration session_lifetime{};   // connections.max.reauth.ms; 0: unlimited
  Duration failure_delay{};      // connection.failed.authentication.delay.ms
};

/// A client that has not authenticated gets so much time, not counting its waits for the broker.
inline constexpr Duration kAuthenticationTime = 30s;
/// The default of sasl.server.max.receive.size. It also limits the handshake of TLS.
inline constexpr std::int64_t kMaxAuthenticationBytes = 512 << 10;

class ClientConnection {
 public:
  /// What the rules point to must outlive the connection.
  ClientConnection(ListenerRules rules, Instant now);

  /// Append the bytes of the socket here, but only after next() has returned nothing and while wants_bytes().
  std::string& received() { return tls_ ? encrypted_ : plain_; }
  bool wants_bytes() const { return state_ != State::failed && state_ != State::ended && !waits_; }
  /// A request waits for the responses to earlier ones.
  bool waits() const { return waits_; }
  /// Returns the next input, with only its kind and its bytes. No input follows `reject` or `close`. `is_idle`: the
  /// broker is reachable and has answered all earlier requests, so that the responses of SASL stay in order.
  std::optional<Input> next(Instant now, bool is_idle);

  /// Takes a response with its length.
  void send(std::string&& response);
  void shut_down();
  /// The bytes for the socket.
  std::string take_output();

  /// Adds the salt and the password that a request without a response has offered.
  ScramCredential with_secrets(const ScramCredential& credential) const;

 private:
  enum class State : std::uint8_t { tls_handshake, sasl_handshake, sasl_tokens, open, failed, ended };

  std::optional<Input> advance(Instant now, bool is_idle);
  bool decrypt();
  std::optional<std::string_view> next_frame() const;
  std::optional<Input> authenticate(std::string_view frame, Instant now);
  void choose_mechanism(const DecodedRequest& request, Instant now);
  std::optional<Input> take_token(std::string_view frame, Instant now);
  void fail(std::string reason, std::string response, Instant now);

  ListenerRules rules_;
  std::unique_ptr<TlsStream> tls_;
  State state_;
  std::string encrypted_, plain_, output_;
  std::size_t used_ = 0;  // of `plain_`
  bool waits_ = false;    // a request of SASL waits for earlier responses
  bool has_ended_tls_ = false;
  Instant deadline_;  // of the authentication, of the session, or of the delay after a failure
  Instant last_turn_;
  std::int64_t handshake_bytes_ = 0;
  int versions_requests_ = 0;
  std::optional<SaslExchange> exchange_;
  bool has_bare_tokens_ = false;  // after SaslHandshake version 0, they have no header
  std::string user_;
  std::string failure_, last_response_;
  std::vector<ScramCredential> offered_;
};

}  // namespace kafkasim::sim::wire
