// Replaces crypto.cpp in a build without OpenSSL.
#include "sim/common/util/output_error.hpp"
#include "sim/serve/security/crypto.hpp"

namespace kafkasim::sim::wire {
namespace {

[[noreturn]] void report_missing() {
  throw OutputError{
      "SASL and TLS need OpenSSL 3, and this kafkasim was built without it; install its headers (Debian: libssl-dev), "
      "and build again"};
}

}  // namespace

void require_openssl() { report_missing(); }
std::string random_bytes(std::size_t) { report_missing(); }
std::string digest_of(Digest, std::string_view) { report_missing(); }
std::string hmac_of(Digest, std::string_view, std::string_view) { report_missing(); }
std::string salted_password(Digest, std::string_view, std::string_view, int) { report_missing(); }
bool secrets_are_equal(std::string_view, std::string_view) { report_missing(); }
std::string to_base64(std::string_view) { report_missing(); }
std::optional<std::string> from_base64(std::string_view) { report_missing(); }
KeyPair issue_certificate(const std::string&, const std::vector<std::string>&, const KeyPair*) { report_missing(); }
std::unique_ptr<TlsServer> make_tls_server(const KeyPair&, const std::string&) { report_missing(); }

}  // namespace kafkasim::sim::wire
