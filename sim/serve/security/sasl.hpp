// The server's side of the SASL mechanisms PLAIN (RFC 4616) and SCRAM (RFC 5802), with Kafka's messages.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/serve/wire/secrets.hpp"

namespace kafkasim::sim::wire {

/// The index of a SCRAM mechanism is its number in Kafka's protocol.
inline constexpr std::string_view kSaslMechanisms[] = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"};

struct Users {
  std::map<std::string, std::string> passwords;  // for PLAIN
  std::vector<ScramCredential> credentials;      // for SCRAM; clients can change them
  bool tolerates_repeated_nonce = false;         // of librdkafka before 2.6.1, as Kafka does before 4.0

  /// Adds the user for all mechanisms.
  void add(const std::string& name, const std::string& password);
};

/// An authentication has failed. The client gets this message, which has nothing that the client has sent.
struct SaslFailure {
  std::string message;
  std::string hint{};  // for the user of kafkasim
};

/// One authentication.
class SaslExchange {
 public:
  /// `mechanism` is an index into kSaslMechanisms.
  SaslExchange(const Users& users, int mechanism, bool is_repeated)
      : users_{&users}, mechanism_{mechanism}, is_repeated_{is_repeated} {}

  /// Returns the answer to the client's next token. Throws SaslFailure.
  std::string evaluate(std::string_view token);
  /// Empty until the client is authenticated.
  const std::string& user() const { return user_; }
  int mechanism() const { return mechanism_; }

 private:
  void check_plain(std::string_view token);
  std::string challenge(std::string_view token);
  std::string verify(std::string_view token);
  [[noreturn]] void fail_scram(const char* hint = "") const;

  const Users* users_;
  int mechanism_;
  bool is_repeated_;
  std::string user_;
  // Of SCRAM, after the first token:
  ScramCredential credential_;
  std::string nonce_, first_messages_;
};

}  // namespace kafkasim::sim::wire
