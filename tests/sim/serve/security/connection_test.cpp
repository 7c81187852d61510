// SASL on one connection, and the secrets that must not reach the journal. tests/serve/test_security.py has TLS and
// real clients.
#include <fmt/format.h>

#include "sim/serve/security/client_connection.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::wire::connection_test {
namespace {

using namespace std::string_literals;

std::string request_with(int key, int version, const std::function<void(Data&)>& fill) {
  Data request{find_api(key)->request};
  fill(request);
  return request_frame(*find_api(key), version, 7, "test", request);
}

const Users& known_users() {
  static const Users kUsers = [] {
    Users users;
    users.add("alice", "pencil");
    users.add("bob", "paper");
    return users;
  }();
  return kUsers;
}

struct Client {
  ClientConnection connection{{.users = &known_users(), .session_lifetime = 60s, .failure_delay = 100ms}, kStart};
  Instant now = kStart;
  std::string response{};

  std::optional<Input> wait(Duration time, bool is_idle = true) {
    std::optional<Input> input = connection.next(now += time, is_idle);
    response = connection.take_output();
    return input;
  }
  std::optional<Input> send(const std::string& frame, bool is_idle = true) {
    put_integer(connection.received(), std::ssize(frame), 4);
    connection.received() += frame;
    return wait({}, is_idle);
  }
  void handshake(const char* mechanism, int version = 1) {
    send(request_with(17, version, [&](Data& request) { request.set_text("mechanism", mechanism); }));
  }
  std::optional<Input> token(const std::string& bytes) {
    return send(request_with(36, 1, [&](Data& request) { request.set_text("token", bytes); }));
  }
  Data answer(int key = 36) const {
    ByteReader reader{std::string_view{response}.substr(8)};
    return Data::read(find_api(key)->response, reader, {1});
  }
};

// The client's side of RFC 5802. `before` has the messages that the proof signs.
std::string scram_proof(const std::string& password, const std::string& salt, const std::string& before) {
  const std::string key =
      hmac_of(Digest::sha256, salted_password(Digest::sha256, password, *from_base64(salt), 4096), "Client Key");
  std::string proof = hmac_of(Digest::sha256, digest_of(Digest::sha256, key), before);
  for (std::size_t i = 0; i < proof.size(); ++i) proof[i] = static_cast<char>(proof[i] ^ key[i]);
  return to_base64(proof);
}

const std::string& metadata_request() {
  static const std::string kFrame = request_with(3, 1, [](Data&) {});
  return kFrame;
}

bool is(const std::optional<Input>& input, Input::Kind kind) { return input && input->kind == kind; }

}  // namespace

TEST_CASE("the proof of the test's SCRAM client is that of RFC 7677", "[serve]") {
  const std::string nonce = "r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0", salt = "W22ZaJ0SNY7soEsUEjb6gQ==";
  CHECK(scram_proof("pencil", salt,
                    fmt::format("n=user,r=rOprNGfwEbeRWgbNEkqO,{},s={},i=4096,c=biws,{}", nonce, salt, nonce)) ==
        "dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=");
}

TEST_CASE("SCRAM needs the password and the server's nonce", "[serve]") {
  for (const auto& [password, changes_nonce] : {std::pair{"pencil", false}, {"paper", false}, {"pencil", true}}) {
    Client client;
    client.handshake("SCRAM-SHA-256");
    client.token("n,,n=alice,r=abc");
    const std::string challenge = client.answer()["token"].text();
    const std::size_t salt = challenge.find(",s="), end = challenge.find(",i=");
    const std::string last = "c=biws," + challenge.substr(0, salt) + (changes_nonce ? "x" : "");
    const std::optional<Input> input = client.token(
        last + ",p=" +
        scram_proof(password, challenge.substr(salt + 3, end - salt - 3), "n=alice,r=abc," + challenge + "," + last));
    CHECK(is(input, Input::Kind::authenticated) == (password == "pencil"s && !changes_nonce));
  }
}

TEST_CASE("a failed authentication gets its error after the delay, and ends the connection", "[serve]") {
  for (const std::string& token :
       {"\0alice\0paper"s, "\0eve\0pencil"s, "bob\0alice\0pencil"s, "\0alice\0"s, "pencil"s}) {
    Client client;
    client.handshake("PLAIN");
    CHECK_FALSE(client.token(token));
    CHECK(client.response.empty());
    CHECK_FALSE(client.send(metadata_request()));
    const std::optional<Input> end = client.wait(100ms);
    REQUIRE(is(end, Input::Kind::reject));
    CHECK(!end->bytes.contains("pencil"));
    CHECK(client.answer()["error"].number() == 58);
    CHECK_FALSE(client.wait(1s));
  }
  Client client;
  client.handshake("GSSAPI");
  CHECK(is(client.wait(100ms), Input::Kind::reject));
  CHECK(client.answer(17)["error"].number() == 33);
}

TEST_CASE("only ApiVersions is served before the authentication, which has limits", "[serve]") {
  for (const Api& api : apis()) {
    const std::optional<Input> input = Client{}.send(request_with(api.key, api.first, [](Data&) {}));
    CHECK(is(input, Input::Kind::frame) == (api.key == kApiVersionsKey));
  }
  Client between;
  between.handshake("PLAIN");
  CHECK(is(between.send(metadata_request()), Input::Kind::reject));

  Client large;
  put_integer(large.connection.received(), kMaxAuthenticationBytes + 1, 4);
  CHECK(is(large.wait({}), Input::Kind::reject));

  Client slow;
  CHECK_FALSE(slow.wait(1min, false));  // the wait for the broker does not count
  CHECK_FALSE(slow.wait(kAuthenticationTime - 1ms));
  CHECK(is(slow.wait(1ms), Input::Kind::reject));
}

TEST_CASE("a session expires unless the same user authenticates again", "[serve]") {
  for (const std::string& again : {""s, "\0alice\0pencil"s, "\0bob\0paper"s}) {
    Client client;
    client.handshake("PLAIN");
    CHECK(client.token("\0alice\0pencil"s)->bytes == "alice");
    CHECK(client.answer()["lifetime"].number() == 60'000);
    client.wait(50s);
    CHECK(is(client.send(metadata_request()), Input::Kind::frame));
    if (!again.empty()) {
      client.handshake("PLAIN");
      CHECK_FALSE(client.token(again));
    }
    client.wait(20s);
    CHECK(is(client.send(metadata_request()), Input::Kind::frame) == again.ends_with("pencil"));
  }
}

TEST_CASE("after SaslHandshake version 0, tokens have no header", "[serve]") {
  Client client;
  client.handshake("PLAIN", 0);
  CHECK(is(client.send("\0alice\0pencil"s), Input::Kind::authenticated));
  CHECK(client.response == "\0\0\0\0"s);
}

TEST_CASE("no request carries a secret into the journal", "[serve]") {
  const auto setting = [](Data& request) {
    request.add("resources").add("configs").set_text("name", "ssl.key.password").set_text("value", "pencil");
  };
  const std::string credential = request_with(51, 0, [](Data& request) {
    request.add("upsertions")
        .set_text("user", "u")
        .set("iterations", 4096)
        .set_text("salt", "pencil")
        .set_text("password", "pencil");
  });
  for (const std::string& frame :
       {credential, credential.substr(0, credential.size() - 1), request_with(33, 0, setting),
        request_with(44, 1, setting), request_with(36, 2, [](Data& request) { request.set_text("token", "pencil"); }),
        "\0alice\0pencil"s}) {
    Client client{ClientConnection{{}, kStart}};
    const std::optional<Input> input = client.send(frame);
    REQUIRE(is(input, Input::Kind::frame));
    CHECK(!input->bytes.contains("pencil"));
    if (frame == credential) CHECK(client.connection.with_secrets({"u", 0, 4096, 7}).salted_password == "pencil");
  }
}

}  // namespace kafkasim::sim::wire::connection_test
