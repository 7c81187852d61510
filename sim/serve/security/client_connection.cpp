#include "sim/serve/security/client_connection.hpp"

#include <algorithm>
#include <utility>

namespace kafkasim::sim::wire {
namespace {

constexpr std::int64_t kMaxFrame = 100 << 20;  // the default of socket.request.max.bytes
constexpr int kMostVersionsRequests = 3;       // a client repeats it with an older version
constexpr ErrorCode kUnsupportedMechanism{33};

Input input_of_kind(Input::Kind kind, std::string bytes = "") { return {.kind = kind, .bytes = std::move(bytes)}; }

std::int64_t key_of_frame(std::string_view frame) { return frame.size() < 2 ? -1 : ByteReader{frame}.integer(2); }

std::string with_length(const std::string& token) {
  std::string frame;
  put_integer(frame, std::ssize(token), 4);
  return frame + token;
}

// The message of a failure must not repeat the frame, which may be a password.
DecodedRequest read_sasl_request(std::string_view frame, int key) {
  try {
    if (key_of_frame(frame) == key) return read_request(frame, kJournalVersion);
  } catch (const BadInput&) {
    throw BadInput{"its " + std::string{find_api(key)->name} + " request is invalid"};
  }
  throw BadInput{key == kSaslHandshakeKey
                     ? "it sent a request before the SASL handshake; set security.protocol to that of the port"
                     : "it sent another request during the SASL authentication"};
}

}  // namespace

ClientConnection::ClientConnection(ListenerRules rules, Instant now)
    : rules_{std::move(rules)},
      tls_{rules_.tls != nullptr ? rules_.tls->accept(rules_.certificate) : nullptr},
      state_{tls_                      ? State::tls_handshake
             : rules_.users != nullptr ? State::sasl_handshake
                                       : State::open},
      deadline_{state_ == State::open ? kNever : now + kAuthenticationTime},
      last_turn_{now} {}

std::optional<Input> ClientConnection::next(Instant now, bool is_idle) {
  std::optional<Input> input;
  try {
    if (state_ != State::failed && state_ != State::ended) input = advance(now, is_idle);
  } catch (const BadInput& bad) {
    input = input_of_kind(Input::Kind::reject, bad.what());
  }
  if (state_ == State::failed && now >= deadline_) {
    if (!last_response_.empty()) send(std::move(last_response_));
    input = input_of_kind(Input::Kind::reject, failure_);
  }
  if (input && (input->kind == Input::Kind::reject || input->kind == Input::Kind::close)) state_ = State::ended;
  return input;
}

std::optional<Input> ClientConnection::advance(Instant now, bool is_idle) {
  if (decrypt()) {
    state_ = rules_.users != nullptr ? State::sasl_handshake : State::open;
    if (state_ == State::open) deadline_ = kNever;
    if (std::string subject = tls_->client_subject(); state_ == State::open && !subject.empty())
      return input_of_kind(Input::Kind::authenticated, std::move(subject));
  }
  if (state_ != State::open && state_ != State::tls_handshake && !is_idle) deadline_ += now - last_turn_;
  last_turn_ = now;
  if (state_ != State::open && now >= deadline_)
    throw BadInput{"it has not authenticated within " + std::to_string(kAuthenticationTime / 1s) + " s"};
  while (const std::optional<std::string_view> frame = state_ == State::failed ? std::nullopt : next_frame()) {
    const bool is_of_sasl =
        rules_.users != nullptr &&
        (state_ != State::open || (deadline_ != kNever && key_of_frame(*frame) == kSaslHandshakeKey));
    waits_ = (is_of_sasl || now >= deadline_) && !is_idle;
    if (waits_) return std::nullopt;
    used_ += frame->size() + 4;
    if (is_of_sasl) {
      if (std::optional<Input> input = authenticate(*frame, now)) return input;
      continue;
    }
    if (now >= deadline_)
      throw BadInput{"its session has expired, and it did not re-authenticate (connections.max.reauth.ms)"};
    Input request = input_of_kind(Input::Kind::frame, std::string{*frame});
    for (ScramCredential& credential : take_secrets(request.bytes)) offered_.push_back(std::move(credential));
    return request;
  }
  plain_.erase(0, std::exchange(used_, 0));
  return has_ended_tls_ && state_ != State::failed ? std::optional{input_of_kind(Input::Kind::close)} : std::nullopt;
}

// Returns whether the handshake has just ended.
bool ClientConnection::decrypt() {
  if (tls_ && !tls_->failure().empty()) throw BadInput{"TLS has failed: " + tls_->failure()};
  if (encrypted_.empty()) return false;
  const bool in_handshake = state_ == State::tls_handshake;
  if (in_handshake && handshake_bytes_ == 0 && encrypted_.front() == '\0')
    throw BadInput{"it does not use TLS; set security.protocol to that of the port"};
  if (in_handshake && (handshake_bytes_ += std::ssize(encrypted_)) > kMaxAuthenticationBytes)
    throw BadInput{"its TLS handshake is too long"};
  try {
    has_ended_tls_ = !tls_->decrypt(std::exchange(encrypted_, {}), plain_);
  } catch (const BadInput& bad) {
    throw BadInput{std::string{in_handshake ? "the TLS handshake has failed: " : "TLS has failed: "} + bad.what()};
  }
  // A later message of TLS that is incomplete also counts as a handshake, but data can only follow the first one.
  return in_handshake && (tls_->has_finished_handshake() || !plain_.empty());
}

std::optional<std::string_view> ClientConnection::next_frame() const {
  const std::string_view unread = std::string_view{plain_}.substr(used_);
  if (unread.size() < 4) return std::nullopt;
  if (!tls_ && unread.starts_with("\x16\x03"))
    throw BadInput{"it uses TLS on a port without it; add --security SSL or --security SASL_SSL"};
  const std::int64_t size = ByteReader{unread}.integer(4);
  if (state_ != State::open && (size < 0 || size > kMaxAuthenticationBytes))
    throw BadInput{"it announces a request above 512 KiB before its authentication"};
  if (size < 0 || size > kMaxFrame)
    throw BadInput{"a request of " + std::to_string(size) + " bytes is announced, so this is not a Kafka client"};
  if (std::ssize(unread) < size + 4) return std::nullopt;
  return unread.substr(4, static_cast<std::size_t>(size));
}

std::optional<Input> ClientConnection::authenticate(std::string_view frame, Instant now) {
  if (state_ == State::sasl_tokens) return take_token(frame, now);
  if (key_of_frame(frame) == kApiVersionsKey && ++versions_requests_ <= kMostVersionsRequests)
    return input_of_kind(Input::Kind::frame, std::string{frame});
  choose_mechanism(read_sasl_request(frame, kSaslHandshakeKey), now);
  return std::nullopt;
}

void ClientConnection::choose_mechanism(const DecodedRequest& request, Instant now) {
  Data response{request.api.response};
  int chosen = -1;
  for (int i = 0; i < std::ssize(kSaslMechanisms); ++i) {
    if (!rules_.mechanism.empty() && rules_.mechanism != kSaslMechanisms[i]) continue;
    response.push_text("mechanisms", std::string{kSaslMechanisms[i]});
    if (request.content["mechanism"].view() == kSaslMechanisms[i]) chosen = i;
  }
  if (chosen < 0) response.set("error", kUnsupportedMechanism);
  std::string frame = response_frame(request.api, *request.version, request.correlation, response);
  if (chosen < 0) return fail("the port does not accept its sasl.mechanism", std::move(frame), now);
  send(std::move(frame));
  if (exchange_ && exchange_->mechanism() != chosen) return fail("it re-authenticates with another mechanism", "", now);
  exchange_.emplace(*rules_.users, chosen, !user_.empty());
  has_bare_tokens_ = request.version == 0;
  state_ = State::sasl_tokens;
  if (!user_.empty()) deadline_ = now + kAuthenticationTime;
}

std::optional<Input> ClientConnection::take_token(std::string_view frame, Instant now) {
  const std::optional<DecodedRequest> request =
      has_bare_tokens_ ? std::nullopt : std::optional{read_sasl_request(frame, kSaslAuthenticateKey)};
  Data response{find_api(kSaslAuthenticateKey)->response};
  const auto encoded = [&] { return response_frame(request->api, *request->version, request->correlation, response); };
  try {
    response.set_text("token", exchange_->evaluate(request ? request->content["token"].view() : frame));
    if (!user_.empty() && !exchange_->user().empty() && exchange_->user() != user_)
      throw SaslFailure{"Cannot change principals during re-authentication"};
  } catch (const SaslFailure& failure) {
    response.set("error", ErrorCode::SASL_AUTHENTICATION_FAILED)
        .set_text("message", failure.message)
        .set_text("token", "");
    fail(failure.message + failure.hint, request ? encoded() : "", now);
    return std::nullopt;
  }
  const bool is_done = !exchange_->user().empty();
  if (is_done) response.set("lifetime", rules_.session_lifetime / 1ms);
  send(request ? encoded() : with_length(response["token"].text()));
  if (!is_done) return std::nullopt;
  state_ = State::open;
  deadline_ = rules_.session_lifetime > Duration{} ? later(now, rules_.session_lifetime) : kNever;
  if (!user_.empty()) return std::nullopt;
  return input_of_kind(Input::Kind::authenticated, user_ = exchange_->user());
}

void ClientConnection::fail(std::string reason, std::string response, Instant now) {
  state_ = State::failed;
  failure_ = std::move(reason);
  last_response_ = std::move(response);
  deadline_ = later(now, rules_.failure_delay);
}

void ClientConnection::send(std::string&& response) {
  while (!offered_.empty() &&
         offered_.front().correlation == ByteReader{std::string_view{response}.substr(4)}.integer(4))
    offered_.erase(offered_.begin());
  if (tls_)
    tls_->encrypt(response);
  else if (output_.empty())
    output_ = std::move(response);
  else
    output_ += response;
}

void ClientConnection::shut_down() {
  if (tls_) tls_->shut_down();
}

std::string ClientConnection::take_output() { return tls_ ? tls_->take_output() : std::exchange(output_, {}); }

ScramCredential ClientConnection::with_secrets(const ScramCredential& credential) const {
  if (credential.iterations == 0) return credential;
  const auto found = std::ranges::find_if(offered_, [&](const ScramCredential& offer) {
    return offer.correlation == credential.correlation && offer.user == credential.user;
  });
  return found == offered_.end() ? ScramCredential{credential.user, credential.mechanism} : *found;
}

}  // namespace kafkasim::sim::wire
