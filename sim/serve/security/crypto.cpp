#include "sim/serve/security/crypto.hpp"

#include <fmt/format.h>

#include <openssl/err.h>
#include <openssl/hmac.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/serve/security/distinguished_name.hpp"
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

// Empties the queue of errors.
std::string openssl_reason() {
  const char* reason = ERR_reason_error_string(ERR_peek_error());
  ERR_clear_error();
  return reason == nullptr ? "unknown reason" : reason;
}

void require(bool succeeded, const char* problem = "OpenSSL has failed") {
  if (!succeeded) throw OutputError{std::string{problem} + " (" + openssl_reason() + ")"};
}

template <class Object>
Object* not_null(Object* object) {
  require(object != nullptr);
  return object;
}

std::string room_for(Digest digest) {
  const int size = EVP_MD_get_size(algorithm_of(digest));
  require(size > 0);
  return std::string(static_cast<std::size_t>(size), '\0');
}

BIO* new_buffer() { return not_null(BIO_new(BIO_s_mem())); }
Buffer reader_of(const std::string& text) { return Buffer{not_null(BIO_new_mem_buf(text.data(), length_of(text)))}; }

std::string drain(BIO* buffer) {
  std::string text(BIO_ctrl_pending(buffer), '\0');
  require(text.empty() || BIO_read(buffer, text.data(), length_of(text)) == length_of(text));
  return text;
}

// Without this function, OpenSSL would ask on the terminal for the password of an encrypted key.
int no_password(char*, int, int, void*) { return -1; }
X509* next_certificate(BIO* pem) { return PEM_read_bio_X509(pem, nullptr, no_password, nullptr); }
EVP_PKEY* key_in(const std::string& pem) {
  return PEM_read_bio_PrivateKey(reader_of(pem), nullptr, no_password, nullptr);
}

// Calls `use(certificate, index)`, which returns whether it has succeeded, for each certificate of the option's file.
template <class Use>
void read_certificates(const std::string& option, const std::string& pem, Use use) {
  ERR_clear_error();
  const Buffer reader = reader_of(pem);
  int count = 0;
  const auto problem = [&] { return fmt::format("{}: certificate {} of the file is invalid", option, count + 1); };
  for (; const Certificate certificate{next_certificate(reader)}; ++count)
    require(use(certificate, count), problem().c_str());
  const unsigned long error = ERR_peek_last_error();
  require(ERR_GET_LIB(error) == ERR_LIB_PEM && ERR_GET_REASON(error) == PEM_R_NO_START_LINE, problem().c_str());
  require(count > 0, (option + " needs a file with certificates in the PEM format").c_str());
  // OpenSSL skips a certificate whose first line is damaged.
  for (std::size_t at = 0; (at = pem.find("\n-----END CERTIFICATE-----", at)) != std::string::npos; ++at) --count;
  require(count >= 0, (option + ": a certificate of the file lacks its BEGIN line").c_str());
  ERR_clear_error();
}

NameAttribute attribute_of(const X509_NAME_ENTRY* entry) {
  constexpr unsigned long kTextTypes = B_ASN1_PRINTABLESTRING | B_ASN1_T61STRING | B_ASN1_IA5STRING |
                                       B_ASN1_GENERALSTRING | B_ASN1_BMPSTRING | B_ASN1_UTF8STRING;
  constexpr int kLongestOid = 256;
  char oid[kLongestOid];
  const int oid_length = OBJ_obj2txt(oid, kLongestOid, X509_NAME_ENTRY_get_object(entry), 1);
  if (oid_length <= 0 || oid_length >= kLongestOid) throw BadInput{"the subject of its certificate has an invalid OID"};
  const ASN1_STRING* value = X509_NAME_ENTRY_get_data(entry);
  const bool is_text = has_keyword(oid) && (ASN1_tag2bit(ASN1_STRING_type(value)) & kTextTypes) != 0;
  unsigned char* bytes = nullptr;
  const int length = is_text ? ASN1_STRING_to_UTF8(&bytes, value) : i2d_ASN1_PRINTABLE(value, &bytes);
  if (length < 0) throw BadInput{"the subject of its certificate is invalid: " + openssl_reason()};
  NameAttribute attribute{oid, std::string(bytes, bytes + length), !is_text};
  OPENSSL_free(bytes);
  return attribute;
}

bool add_attribute(X509_NAME* name, const NameAttribute& attribute) {
  const auto add = [&](int type, const unsigned char* value, int length) {
    const int set = attribute.joins_previous ? -1 : 0;
    return X509_NAME_add_entry_by_txt(name, attribute.oid.c_str(), type, value, length, -1, set) == 1;
  };
  const unsigned char* bytes = bytes_in(attribute.value);
  if (!attribute.is_encoded) return add(MBSTRING_UTF8, bytes, length_of(attribute.value));
  const Owned<ASN1_STRING, ASN1_STRING_free> value{d2i_ASN1_PRINTABLE(nullptr, &bytes, length_of(attribute.value))};
  return value != nullptr && add(ASN1_STRING_type(value), ASN1_STRING_get0_data(value), ASN1_STRING_length(value));
}

void add_extension(X509* certificate, X509* issuer, int id, const std::string& value) {
  X509V3_CTX context{};
  X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
  const Owned<X509_EXTENSION, X509_EXTENSION_free> extension{X509V3_EXT_conf_nid(nullptr, &context, id, value.c_str())};
  require(extension != nullptr && X509_add_ext(certificate, extension, -1) == 1);
}

std::string alternative_names(const std::vector<std::string>& hosts) {
  std::vector<std::string> names;
  for (const std::string& host : hosts) {
    const Owned<ASN1_OCTET_STRING, ASN1_OCTET_STRING_free> address{a2i_IPADDRESS(host.c_str())};
    names.push_back((address != nullptr ? "IP:" : "DNS:") + host);
  }
  return joined(names, ",");
}

class OpenSslStream final : public TlsStream {
 public:
  OpenSslStream(SSL_CTX* context, ClientCertificate wanted) : ssl_{SSL_new(context)} {
    require(ssl_ != nullptr);
    SSL_set0_rbio(ssl_, new_buffer());
    SSL_set0_wbio(ssl_, new_buffer());
    const int required = wanted == ClientCertificate::required ? SSL_VERIFY_FAIL_IF_NO_PEER_CERT : 0;
    SSL_set_verify(ssl_, wanted == ClientCertificate::none ? SSL_VERIFY_NONE : SSL_VERIFY_PEER | required, nullptr);
    SSL_set_accept_state(ssl_);
  }

  bool decrypt(std::string_view bytes, std::string& plain) override {
    ERR_clear_error();
    require(BIO_write(SSL_get_rbio(ssl_), bytes.data(), length_of(bytes)) == length_of(bytes));
    char record[SSL3_RT_MAX_PLAIN_LENGTH];
    int count = 0;
    while ((count = SSL_read(ssl_, record, sizeof record)) > 0) plain.append(record, static_cast<std::size_t>(count));
    const int state = SSL_get_error(ssl_, count);
    if (state != SSL_ERROR_WANT_READ && state != SSL_ERROR_ZERO_RETURN) {
      failure_ = openssl_reason();
      throw BadInput{failure_};
    }
    return state == SSL_ERROR_WANT_READ;
  }
  void encrypt(std::string_view plain) override {
    if (failure_.empty() && SSL_write(ssl_, plain.data(), length_of(plain)) != length_of(plain))
      failure_ = openssl_reason();
  }
  void shut_down() override {
    if (failure_.empty() && has_finished_handshake() && SSL_shutdown(ssl_) < 0) failure_ = openssl_reason();
  }
  const std::string& failure() const override { return failure_; }
  std::string take_output() override { return drain(SSL_get_wbio(ssl_)); }
  bool has_finished_handshake() const override { return SSL_is_init_finished(ssl_) == 1; }
  std::string client_subject() const override {
    const X509* certificate = SSL_get0_peer_certificate(ssl_);
    if (certificate == nullptr) return "";
    const X509_NAME* subject = X509_get_subject_name(certificate);
    DistinguishedName name;
    int previous_set = -1;
    for (int i = 0; i < X509_NAME_entry_count(subject); ++i) {
      const X509_NAME_ENTRY* entry = not_null(X509_NAME_get_entry(subject, i));
      name.push_back(attribute_of(entry));
      name.back().joins_previous = X509_NAME_ENTRY_set(entry) == previous_set;
      previous_set = X509_NAME_ENTRY_set(entry);
    }
    return principal_of(name);
  }

 private:
  Owned<SSL, SSL_free> ssl_;
  std::string failure_;
};

class OpenSslServer final : public TlsServer {
 public:
  OpenSslServer(const KeyPair& own, const std::string& authorities) {
    require(context_ != nullptr && SSL_CTX_set_min_proto_version(context_, TLS1_2_VERSION) == 1);
    // Each connection has one full handshake.
    SSL_CTX_set_options(context_, SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_TICKET);
    SSL_CTX_set_session_cache_mode(context_, SSL_SESS_CACHE_OFF);
    require(SSL_CTX_set_num_tickets(context_, 0) == 1);
    read_certificates("--certificate", own.chain, [this](X509* certificate, int index) {
      if (index == 0) return SSL_CTX_use_certificate(context_, certificate) == 1;
      return SSL_CTX_add1_chain_cert(context_, certificate) == 1;
    });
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
    X509_STORE* store = not_null(SSL_CTX_get_cert_store(context_));
    require(X509_STORE_set_flags(store, X509_V_FLAG_PARTIAL_CHAIN) == 1);
    read_certificates("--truststore", authorities, [&](X509* authority, int) {
      return X509_STORE_add_cert(store, authority) == 1 && SSL_CTX_add_client_CA(context_, authority) == 1;
    });
  }

  Owned<SSL_CTX, SSL_CTX_free> context_{SSL_CTX_new(TLS_server_method())};
};

}  // namespace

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
  require(authority == nullptr || (authority_key != nullptr && authority_certificate != nullptr));
  X509* const issuer = authority != nullptr ? authority_certificate : certificate;
  const auto serial = static_cast<std::uint64_t>(ByteReader{random_bytes(8)}.integer(8)) >> 1;
  for (const NameAttribute& attribute : subject_for(name))
    require(add_attribute(X509_get_subject_name(certificate), attribute),
            "a certificate cannot have this 'principal'; a name has 1 to 64 characters, and a country has 2");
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
  const Buffer chain_text{new_buffer()}, key_text{new_buffer()};
  require(X509_sign(certificate, authority != nullptr ? authority_key : key, EVP_sha256()) > 0 &&
          PEM_write_bio_X509(chain_text, certificate) == 1 &&
          PEM_write_bio_PrivateKey(key_text, key, nullptr, nullptr, 0, nullptr, nullptr) == 1);
  return {drain(chain_text), drain(key_text)};
}

std::unique_ptr<TlsServer> make_tls_server(const KeyPair& own, const std::string& authorities) {
  return std::unique_ptr<TlsServer>{new OpenSslServer{own, authorities}};
}

}  // namespace kafkasim::sim::wire
