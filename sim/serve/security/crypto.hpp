// The functions of OpenSSL that `serve` uses.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim::wire {

enum class Digest : std::uint8_t { sha256, sha512 };

std::string random_bytes(std::size_t count);
std::string digest_of(Digest digest, std::string_view bytes);
std::string hmac_of(Digest digest, std::string_view key, std::string_view bytes);
/// PBKDF2, which SCRAM calls Hi().
std::string salted_password(Digest digest, std::string_view password, std::string_view salt, int iterations);
/// Its time does not depend on the position of a difference.
bool secrets_are_equal(std::string_view a, std::string_view b);
std::string to_base64(std::string_view bytes);
std::optional<std::string> from_base64(std::string_view text);

/// Both are in the PEM format. `chain` begins with the certificate of the key.
struct KeyPair {
  std::string chain, key;
};

/// Makes a key and a certificate with the subject_for() this name, which is valid for a year. `hosts` are names or IP
/// addresses. Without an authority, the result is a new one.
KeyPair issue_certificate(const std::string& name, const std::vector<std::string>& hosts, const KeyPair* authority);

enum class ClientCertificate : std::uint8_t { none, requested, required };

/// The server's end of one TLS connection, on bytes in memory.
class TlsStream {
 public:
  virtual ~TlsStream() = default;

  /// Appends the client's data to `plain`. Returns false if the client has closed the stream, and throws BadInput if
  /// the handshake or a record fails.
  virtual bool decrypt(std::string_view bytes, std::string& plain) = 0;
  virtual void encrypt(std::string_view plain) = 0;
  virtual void shut_down() = 0;
  /// Why the stream has failed, or "". It then sends no more data.
  virtual const std::string& failure() const = 0;
  /// The bytes for the client, including those of the handshake and of alerts.
  virtual std::string take_output() = 0;
  virtual bool has_finished_handshake() const = 0;
  /// The subject of the client's certificate, such as "CN=shop", or "".
  virtual std::string client_subject() const = 0;
};

class TlsServer {
 public:
  virtual ~TlsServer() = default;
  virtual std::unique_ptr<TlsStream> accept(ClientCertificate wanted) const = 0;
};

/// `authorities` has the certificates that those of clients may descend from. Throws OutputError.
std::unique_ptr<TlsServer> make_tls_server(const KeyPair& own, const std::string& authorities);

}  // namespace kafkasim::sim::wire
