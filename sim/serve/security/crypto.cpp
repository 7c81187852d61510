#include "sim/serve/security/crypto.hpp"

#include <openssl/err.h>
#include <openssl/hmac.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include "sim/common/util/output_error.hpp"
#include "sim/serve/wire/bytes.hpp"

namespace kafkasim::sim::wire {
namespace {

// Owns an object of OpenSSL.
template <class Object, auto Free>
class Owned {
 public:
  explicit Owned(Object* object) : object_{object} {}
  Owned(const Owned&) = delete;
  Owned& operator=(const Owned&) = delete;
  ~Owned() { Free(object_); }
  operator Object*() const { return object_; }  // NOLINT(google-explicit-constructor): OpenSSL takes plain pointers

 private:
  Object* object_;
};
using Buffer = Owned<BIO, BIO_free>;
using Certificate = Owned<X509, X509_free>;
using PrivateKey = Owned<EVP_PKEY, EVP_PKEY_free>;

const unsigned char* bytes_in(std::string_view text) { return reinterpret_cast<const unsigned char*>(text.data()); }
unsigned char* room_in(std::string& text) { return reinterpret_cast<unsigned char*>(text.data()); }
int length_of(std::string_view text) { return static_cast<int>(text.size()); }
const EVP_MD* algorithm_of(Digest digest) { return digest == Digest::sha256 ? EVP_sha256() : EVP_sha512(); }
std::string room_for(Digest digest) {
  return std::string(static_cast<std::size_t>(EVP_MD_get_size(algorithm_of(digest))), '\0');
}

// Empties the queue of errors.
std::string openssl_reason() {
  const char* reason = ERR_reason_error_string(ERR_peek_error());
  ERR_clear_error();
  return reason == nullptr ? "unknown reason" : reason;
}

void require(bool succeeded, const char* problem = "OpenSSL has failed") {
  if (!succeeded) throw OutputError{std::string{problem} + " (" + openssl_reason() + ")"};
}

Buffer reader_of(const std::string& text) { return Buffer{BIO_new_mem_buf(text.data(), length_of(text))}; }

std::string drain(BIO* buffer) {
  std::string text(BIO_ctrl_pending(buffer), '\0');
  if (!text.empty()) BIO_read(buffer, text.data(), length_of(text));
  return text;
}

// Without this function, OpenSSL would ask on the terminal for the password of an encrypted key.
int no_password(char*, int, int, void*) { return -1; }
X509* next_certificate(BIO* pem) { return PEM_read_bio_X509(pem, nullptr, no_password, nullptr); }
EVP_PKEY* key_in(const std::string& pem) {
  return PEM_read_bio_PrivateKey(reader_of(pem), nullptr, no_password, nullptr);
}

void add_extension(X509* certificate, X509* issuer, int id, const std::string& value) {
  X509V3_CTX context{};
  X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
  const Owned<X509_EXTENSION, X509_EXTENSION_free> extension{X509V3_EXT_conf_nid(nullptr, &context, id, value.c_str())};
  require(extension != nullptr && X509_add_ext(certificate, extension, -1) == 1);
}

std::string alternative_names(const std::vector<std::string>& hosts) {
  std::string names;
  for (const std::string& host : hosts) {
    const Owned<ASN1_OCTET_STRING, ASN1_OCTET_STRING_free> address{a2i_IPADDRESS(host.c_str())};
    names.append(names.empty() ? "" : ",").append(address != nullptr ? "IP:" : "DNS:").append(host);
  }
  return names;
}

class OpenSslStream final : public TlsStream {
 public:
  OpenSslStream(SSL_CTX* context, ClientCertificate wanted) : ssl_{SSL_new(context)} {
    require(ssl_ != nullptr);
    SSL_set_bio(ssl_, BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
    const int required = wanted == ClientCertificate::required ? SSL_VERIFY_FAIL_IF_NO_PEER_CERT : 0;
    SSL_set_verify(ssl_, wanted == ClientCertificate::none ? SSL_VERIFY_NONE : SSL_VERIFY_PEER | required, nullptr);
    SSL_set_accept_state(ssl_);
  }

  bool decrypt(std::string_view bytes, std::string& plain) override {
    ERR_clear_error();
    BIO_write(SSL_get_rbio(ssl_), bytes.data(), length_of(bytes));
    char record[SSL3_RT_MAX_PLAIN_LENGTH];
    int count = 0;
    while ((count = SSL_read(ssl_, record, sizeof record)) > 0) plain.append(record, static_cast<std::size_t>(count));
    const int state = SSL_get_error(ssl_, count);
    if (state != SSL_ERROR_WANT_READ && state != SSL_ERROR_ZERO_RETURN) {
      has_failed_ = true;
      throw BadInput{openssl_reason()};
    }
    return state == SSL_ERROR_WANT_READ;
  }
  void encrypt(std::string_view plain) override {
    if (!has_failed_) SSL_write(ssl_, plain.data(), length_of(plain));
  }
  void shut_down() override {
    if (!has_failed_ && has_finished_handshake()) SSL_shutdown(ssl_);
  }
  std::string take_output() override { return drain(SSL_get_wbio(ssl_)); }
  bool has_finished_handshake() const override { return SSL_is_init_finished(ssl_) == 1; }
  std::string client_subject() const override {
    const X509* certificate = SSL_get0_peer_certificate(ssl_);
    if (certificate == nullptr) return "";
    const Buffer text{BIO_new(BIO_s_mem())};
    X509_NAME_print_ex(text, X509_get_subject_name(certificate), 0, XN_FLAG_RFC2253 & ~ASN1_STRFLGS_ESC_MSB);
    return drain(text);
  }

 private:
  Owned<SSL, SSL_free> ssl_;
  bool has_failed_ = false;
};

class OpenSslServer final : public TlsServer {
 public:
  OpenSslServer(const KeyPair& own, const std::string& authorities) {
    require(context_ != nullptr && SSL_CTX_set_min_proto_version(context_, TLS1_2_VERSION) == 1);
    // Each connection has one full handshake.
    SSL_CTX_set_options(context_, SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_TICKET);
    SSL_CTX_set_session_cache_mode(context_, SSL_SESS_CACHE_OFF);
    SSL_CTX_set_num_tickets(context_, 0);
    const Buffer chain = reader_of(own.chain);
    const Certificate first{next_certificate(chain)};
    require(first != nullptr && SSL_CTX_use_certificate(context_, first) == 1,
            "--certificate needs a file with a valid certificate in the PEM format");
    while (X509* next = next_certificate(chain)) SSL_CTX_add0_chain_cert(context_, next);
    ERR_clear_error();
    const PrivateKey key{key_in(own.key)};
    require(key != nullptr && SSL_CTX_use_PrivateKey(context_, key) == 1 && SSL_CTX_check_private_key(context_) == 1,
            "--key needs the private key of the certificate, in the PEM format and without a password");
    trust(authorities);
  }

  std::unique_ptr<TlsStream> accept(ClientCertificate wanted) const override {
    return std::unique_ptr<TlsStream>{new OpenSslStream{context_, wanted}};
  }

 private:
  // As in Java, an authority need not be a root.
  void trust(const std::string& authorities) {
    X509_STORE_set_flags(SSL_CTX_get_cert_store(context_), X509_V_FLAG_PARTIAL_CHAIN);
    const Buffer list = reader_of(authorities);
    for (int count = 0;; ++count) {
      const Certificate authority{next_certificate(list)};
      require(authority != nullptr || count > 0, "--truststore needs a file with certificates in the PEM format");
      if (authority == nullptr) return ERR_clear_error();
      require(X509_STORE_add_cert(SSL_CTX_get_cert_store(context_), authority) == 1 &&
              SSL_CTX_add_client_CA(context_, authority) == 1);
    }
  }

  Owned<SSL_CTX, SSL_CTX_free> context_{SSL_CTX_new(TLS_server_method())};
};

}  // namespace

void require_openssl() {}

std::string random_bytes(std::size_t count) {
  std::string bytes(count, '\0');
  require(RAND_bytes(room_in(bytes), length_of(bytes)) == 1);
  return bytes;
}

std::string digest_of(Digest digest, std::string_view bytes) {
  std::string result = room_for(digest);
  require(EVP_Digest(bytes.data(), bytes.size(), room_in(result), nullptr, algorithm_of(digest), nullptr) == 1);
  return result;
}

std::string hmac_of(Digest digest, std::string_view key, std::string_view bytes) {
  std::string result = room_for(digest);
  require(HMAC(algorithm_of(digest), key.data(), length_of(key), bytes_in(bytes), bytes.size(), room_in(result),
               nullptr) != nullptr);
  return result;
}

std::string salted_password(Digest digest, std::string_view password, std::string_view salt, int iterations) {
  std::string result = room_for(digest);
  require(PKCS5_PBKDF2_HMAC(password.data(), length_of(password), bytes_in(salt), length_of(salt), iterations,
                            algorithm_of(digest), length_of(result), room_in(result)) == 1);
  return result;
}

bool secrets_are_equal(std::string_view a, std::string_view b) {
  const std::string first = digest_of(Digest::sha256, a), second = digest_of(Digest::sha256, b);
  return CRYPTO_memcmp(first.data(), second.data(), first.size()) == 0;
}

std::string to_base64(std::string_view bytes) {
  std::string text((bytes.size() + 2) / 3 * 4 + 1, '\0');
  text.resize(static_cast<std::size_t>(EVP_EncodeBlock(room_in(text), bytes_in(bytes), length_of(bytes))));
  return text;
}

std::optional<std::string> from_base64(std::string_view text) {
  const std::size_t padding = text.ends_with("==") ? 2 : text.ends_with('=') ? 1 : 0;
  std::string bytes(text.size(), '\0');
  const int count = EVP_DecodeBlock(room_in(bytes), bytes_in(text), length_of(text));
  if (count < static_cast<int>(padding)) return std::nullopt;
  bytes.resize(static_cast<std::size_t>(count) - padding);
  return bytes;
}

KeyPair issue_certificate(const std::string& name, const std::vector<std::string>& hosts, const KeyPair* authority) {
  constexpr long kDay = 24L * 3600;  // the clock of a container may be behind
  const PrivateKey key{EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "prime256v1")};
  const Certificate certificate{X509_new()};
  require(key != nullptr && certificate != nullptr);
  const PrivateKey authority_key{authority != nullptr ? key_in(authority->key) : nullptr};
  const Certificate authority_certificate{authority != nullptr ? next_certificate(reader_of(authority->chain))
                                                               : nullptr};
  X509* const issuer = authority != nullptr ? authority_certificate : certificate;
  const auto serial = static_cast<std::uint64_t>(ByteReader{random_bytes(8)}.integer(8)) >> 1;
  require(X509_NAME_add_entry_by_NID(X509_get_subject_name(certificate), NID_commonName, MBSTRING_UTF8, bytes_in(name),
                                     length_of(name), -1, 0) == 1,
          "the name in a certificate can have at most 64 characters; choose a shorter 'principal'");
  require(X509_set_version(certificate, X509_VERSION_3) == 1 &&
          ASN1_INTEGER_set_uint64(X509_get_serialNumber(certificate), serial) == 1 &&
          X509_gmtime_adj(X509_getm_notBefore(certificate), -kDay) != nullptr &&
          X509_gmtime_adj(X509_getm_notAfter(certificate), 366 * kDay) != nullptr &&
          X509_set_issuer_name(certificate, X509_get_subject_name(issuer)) == 1 &&
          X509_set_pubkey(certificate, key) == 1);
  add_extension(certificate, issuer, NID_basic_constraints, authority == nullptr ? "critical,CA:TRUE" : "CA:FALSE");
  add_extension(certificate, issuer, NID_key_usage, authority == nullptr ? "critical,keyCertSign" : "digitalSignature");
  add_extension(certificate, issuer, NID_subject_key_identifier, "hash");
  add_extension(certificate, issuer, NID_authority_key_identifier, "keyid");
  if (authority != nullptr)
    add_extension(certificate, issuer, NID_ext_key_usage, hosts.empty() ? "clientAuth" : "serverAuth");
  if (!hosts.empty()) add_extension(certificate, issuer, NID_subject_alt_name, alternative_names(hosts));
  const Buffer chain_text{BIO_new(BIO_s_mem())}, key_text{BIO_new(BIO_s_mem())};
  require(X509_sign(certificate, authority != nullptr ? authority_key : key, EVP_sha256()) > 0 &&
          PEM_write_bio_X509(chain_text, certificate) == 1 &&
          PEM_write_bio_PrivateKey(key_text, key, nullptr, nullptr, 0, nullptr, nullptr) == 1);
  return {drain(chain_text), drain(key_text)};
}

std::unique_ptr<TlsServer> make_tls_server(const KeyPair& own, const std::string& authorities) {
  return std::unique_ptr<TlsServer>{new OpenSslServer{own, authorities}};
}

}  // namespace kafkasim::sim::wire
