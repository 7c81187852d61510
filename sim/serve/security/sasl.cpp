#include "sim/serve/security/sasl.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/serve/security/crypto.hpp"

namespace kafkasim::sim::wire {
namespace {

constexpr const char* kOtherAuthorizationId =
    "Authentication failed: Client requested an authorization id that is different from username";

Digest digest_for(int mechanism) { return mechanism == kScramSha256 ? Digest::sha256 : Digest::sha512; }

// Removes the text up to the first separator from `rest`, and returns it.
std::string_view take_field(std::string_view& rest, char separator) {
  const std::string_view field = rest.substr(0, rest.find(separator));
  rest.remove_prefix(std::min(rest.size(), field.size() + 1));
  return field;
}

// The value of the next field of a SCRAM message, such as "n=alice". It is empty if the field has another name.
std::string_view take_attribute(std::string_view& rest, char name) {
  const std::string_view field = take_field(rest, ',');
  return field.size() > 2 && field[0] == name && field[1] == '=' ? field.substr(2) : std::string_view{};
}

// Returns "" for an invalid escape.
std::string unescaped_name(std::string_view name) {
  std::string text;
  while (!name.empty()) {
    const bool is_escape = name.starts_with("=2C") || name.starts_with("=3D");
    if (name.front() == '=' && !is_escape) return "";
    text += name.starts_with("=2C") ? ',' : name.front();
    name.remove_prefix(is_escape ? 3 : 1);
  }
  return text;
}

}  // namespace

void Users::add(const std::string& name, const std::string& password) {
  passwords[name] = password;
  for (const int mechanism : {kScramSha256, kScramSha512}) {
    const std::string salt = random_bytes(24);
    store_credential(credentials, {name, mechanism, kLeastIterations, 0, salt,
                                   salted_password(digest_for(mechanism), password, salt, kLeastIterations)});
  }
}

std::string SaslExchange::evaluate(std::string_view token) {
  if (mechanism_ == 0) return check_plain(token), "";
  return nonce_.empty() ? challenge(token) : verify(token);
}

void SaslExchange::check_plain(std::string_view token) {
  if (const auto fields = std::ranges::count(token, '\0') + 1; fields != 3)
    throw SaslFailure{"Invalid SASL/PLAIN response: expected 3 tokens, got " +
                      std::to_string(std::min<long>(fields, 4))};
  const std::string_view authorization_id = take_field(token, '\0');
  const std::string name{take_field(token, '\0')};
  if (name.empty()) throw SaslFailure{"Authentication failed: username not specified"};
  if (token.empty()) throw SaslFailure{"Authentication failed: password not specified"};
  const auto known = users_->passwords.find(name);
  if (known == users_->passwords.end() || !secrets_are_equal(known->second, token))
    throw SaslFailure{"Authentication failed: Invalid username or password"};
  if (!authorization_id.empty() && authorization_id != name) throw SaslFailure{kOtherAuthorizationId};
  user_ = name;
}

void SaslExchange::fail_scram(const char* hint) const {
  throw SaslFailure{std::string{"Authentication failed during "} + (is_repeated_ ? "re-" : "") +
                        "authentication due to invalid credentials with SASL mechanism " +
                        std::string{kSaslMechanisms[mechanism_]},
                    hint};
}

// The token is "n,[a=ID],n=USER,r=NONCE[,EXTENSIONS]".
std::string SaslExchange::challenge(std::string_view token) {
  if (take_field(token, ',') != "n") fail_scram();
  const bool has_id = !token.starts_with(',');
  const std::string authorization_id = unescaped_name(take_attribute(token, 'a'));
  const std::string_view without_header = token;
  const std::string name = unescaped_name(take_attribute(token, 'n'));
  const std::string_view client_nonce = take_attribute(token, 'r');
  const ScramCredential* credential = find_credential(users_->credentials, name, mechanism_);
  if (credential == nullptr || client_nonce.empty() || token.contains("tokenauth=true")) fail_scram();
  if (has_id && authorization_id != name) throw SaslFailure{kOtherAuthorizationId};
  credential_ = *credential;
  nonce_ = std::string{client_nonce} + to_base64(random_bytes(18));
  std::string answer = fmt::format("r={},s={},i={}", nonce_, to_base64(credential_.salt), credential_.iterations);
  first_messages_ = std::string{without_header} + "," + answer;
  return answer;
}

// The token is "c=HEADER,r=NONCE[,EXTENSIONS],p=PROOF".
std::string SaslExchange::verify(std::string_view token) {
  const std::size_t end = token.rfind(",p=");
  if (end == std::string_view::npos) fail_scram();
  const std::string signed_text = first_messages_ + "," + std::string{token.substr(0, end)};
  const std::optional<std::string> proof = from_base64(token.substr(end + 3));
  const bool has_header = !take_attribute(token, 'c').empty();
  const std::string_view nonce = take_attribute(token, 'r');
  if (!has_header || !nonce.ends_with(nonce_) || !proof) fail_scram();
  if (nonce != nonce_ && !users_->tolerates_repeated_nonce)
    fail_scram(
        "; the client repeats its nonce, like librdkafka before 2.6.1, and Kafka 4 rejects that; update the client, or "
        "add --set kafka=3.9");
  const Digest digest = digest_for(mechanism_);
  const std::string client_key = hmac_of(digest, credential_.salted_password, "Client Key");
  std::string expected = hmac_of(digest, digest_of(digest, client_key), signed_text);
  for (std::size_t i = 0; i < expected.size(); ++i) expected[i] = static_cast<char>(expected[i] ^ client_key[i]);
  if (!secrets_are_equal(expected, *proof)) fail_scram();
  user_ = credential_.user;
  return "v=" + to_base64(hmac_of(digest, hmac_of(digest, credential_.salted_password, "Server Key"), signed_text));
}

}  // namespace kafkasim::sim::wire
