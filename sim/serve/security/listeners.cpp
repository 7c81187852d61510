#include "sim/serve/security/listeners.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/common/util/utf8.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/literals/text_file.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"

namespace kafkasim::sim::wire {
namespace {

constexpr std::size_t kMostUsers = 1000;  // each takes some milliseconds

// Returns "" without a file.
std::string read_option_file(const char* option, const std::string& file) {
  if (file.empty()) return "";
  const TextFile content = std::filesystem::is_regular_file(file) ? read_text_file(file) : TextFile{};
  if (content.problem) throw OutputError{std::string{option} + ": " + problem_text(file, *content.problem)};
  if (!content.text || content.text->empty())
    throw OutputError{std::string{option} + ": '" + printable_line(file) +
                      "' is not a readable file of 1 byte to 1 MiB"};
  return *content.text;
}

void read_users(const std::string& file, Users& users) {
  for (const auto& [name, password] : read_passwords(file)) users.add(name, password);
}

KeyPair read_own_certificate(const SecurityOptions& options) {
  if (options.certificate.empty() && !options.key.empty()) throw OutputError{"--key needs --certificate FILE"};
  const std::string chain = read_option_file("--certificate", options.certificate);
  return {chain, options.key.empty() ? chain : read_option_file("--key", options.key)};
}

// The file of a certificate may also have its key, which the clients must not get.
std::string certificates_in(const std::string& pem) {
  constexpr std::string_view kBegin = "-----BEGIN CERTIFICATE-----", kEnd = "-----END CERTIFICATE-----";
  std::string certificates;
  for (std::size_t begin = 0, end = 0; (end = pem.find(kEnd, begin = pem.find(kBegin, end))) != std::string::npos;)
    certificates += pem.substr(begin, end + kEnd.size() - begin) + "\n";
  return certificates;
}

std::string random_password() {
  std::string password = to_base64(random_bytes(24));
  std::erase_if(password, [](char letter) { return letter == '+' || letter == '/'; });
  return password;
}

const std::string& user_of(const ApplicationSpec& application) {
  return application.principal.empty() ? application.name : application.principal;
}

// Java reads a properties file as ISO 8859-1, so the other characters of UTF-8 become escapes of UTF-16.
std::string with_java_escapes(std::string_view text) {
  std::string result;
  const auto add_unit = [&result](unsigned unit) {
    result += "\\u";
    for (int shift = 12; shift >= 0; shift -= 4) result += "0123456789abcdef"[(unit >> shift) % 16];
  };
  for (const char32_t code : code_points(text)) {
    if (code > 0xffff) add_unit(0xd7c0 + (code >> 10));
    if (code < 0x80)
      result += static_cast<char>(code);
    else
      add_unit(code > 0xffff ? 0xdc00 + code % 1024 : code);
  }
  return result;
}

// For a string inside the value of sasl.jaas.config, in a properties file.
std::string jaas_string(const std::string& text) {
  std::string quoted = "\"";
  for (const char letter : text) quoted += letter == '\\' ? R"(\\\\)" : letter == '"' ? R"(\\")" : std::string{letter};
  return quoted + "\"";
}

}  // namespace

// An error names only the line, because its text may be a password.
std::map<std::string, std::string> read_passwords(const std::string& file) {
  std::map<std::string, std::string> passwords;
  const std::string content = read_option_file("--users", file);
  int number = 0;
  for (const std::string_view line : text_lines(content)) {
    const std::string place = fmt::format("{}:{}: ", printable_line(file), ++number);
    const std::string_view text = trimmed(line);
    if (text.empty() || text.starts_with('#')) continue;
    const std::size_t equals = std::min(text.find('='), text.size() - 1);
    const std::string name{trimmed(text.substr(0, equals))}, password{trimmed(text.substr(equals + 1))};
    if (name.empty() || password.empty() || std::ranges::any_of(text, [](unsigned char c) { return c < ' '; }))
      throw OutputError{place + "write NAME=PASSWORD in each line, without control characters"};
    if (passwords.contains(name)) throw OutputError{place + "an earlier line has the same user; remove one"};
    if (passwords.size() == kMostUsers) throw OutputError{place + "the file can have at most 1,000 users"};
    passwords[name] = password;
  }
  return passwords;
}

void check_security_options(const SecurityOptions& options) {
  Users users;
  read_users(options.users, users);
  const KeyPair own = read_own_certificate(options);
  const std::string trusted = read_option_file("--truststore", options.truststore);
  if (own.chain.empty() && trusted.empty()) return;
  const KeyPair stand_in = issue_certificate("kafkasim", {}, nullptr);
  make_tls_server(own.chain.empty() ? stand_in : own, trusted.empty() ? stand_in.chain : trusted);
}

Listeners::Listeners(const SecurityOptions& options, const std::vector<ApplicationSpec>& applications,
                     const std::string& host)
    : applications_{applications} {
  check_security_options({.certificate = options.certificate, .key = options.key, .truststore = options.truststore});
  read_users(options.users, users);
  bool has_tls = false, has_sasl = false;
  for (const ApplicationSpec& application : applications) {
    const SecurityProtocol protocol = application.protocol.value_or(security_protocol_of(options.protocol));
    protocols_.push_back(protocol);
    has_tls = has_tls || uses_tls(protocol);
    has_sasl = has_sasl || uses_sasl(protocol);
    if ((!application.mechanism.empty() && !uses_sasl(protocol)) ||
        (!application.client_auth.empty() && !uses_tls(protocol)))
      throw OutputError{fmt::format(
          "{}:{}: the protocol of '{}' lacks the SASL or TLS that its settings are for; set 'security.protocol'",
          application.place.file, application.place.line, application.name)};
    if (uses_sasl(protocol) && !users.passwords.contains(user_of(application)))
      users.add(user_of(application), random_password());
  }
  if (!has_sasl && !options.users.empty())
    throw OutputError{"--users needs SASL; add --security SASL_PLAINTEXT or SASL_SSL"};
  if (!has_tls && !(options.certificate + options.truststore).empty())
    throw OutputError{"--certificate and --truststore need TLS; add --security SSL or SASL_SSL"};
  if (has_tls || has_sasl) folder_.emplace("kafkasim-keys");
  if (!has_tls) return;
  authority_ = issue_certificate("kafkasim temporary authority", {}, nullptr);
  KeyPair own = read_own_certificate(options);
  const std::string others = certificates_in(read_option_file("--truststore", options.truststore));
  trusted_ = authority_.chain + others + certificates_in(own.chain);
  if (own.chain.empty())
    own = issue_certificate("kafkasim broker", {host, "localhost", "127.0.0.1", "::1"}, &authority_);
  tls_ = make_tls_server(own, authority_.chain + others);
}

ListenerRules Listeners::rules(std::size_t application, const BrokerConfig& broker) const {
  const std::string& wanted = applications_[application].client_auth;
  return {.tls = uses_tls(protocols_[application]) ? tls_.get() : nullptr,
          .certificate = wanted == "required"    ? ClientCertificate::required
                         : wanted == "requested" ? ClientCertificate::requested
                                                 : ClientCertificate::none,
          .users = uses_sasl(protocols_[application]) ? &users : nullptr,
          .mechanism = applications_[application].mechanism,
          .session_lifetime = std::max(broker.connections_max_reauth, Duration{}),
          .failure_delay = broker.failed_authentication_delay};
}

std::string Listeners::write_private(const std::string& name, const std::string& text) const {
  const std::filesystem::path file = folder_->path() / name;
  write_file(file, text);
  std::filesystem::permissions(file, std::filesystem::perms::owner_read | std::filesystem::perms::owner_write);
  return file.string();
}

std::map<std::string, std::string> Listeners::publish(std::size_t application, const std::string& addresses) const {
  const SecurityProtocol protocol = protocols_[application];
  if (protocol == SecurityProtocol::plaintext) return {};
  const ApplicationSpec& spec = applications_[application];
  std::map<std::string, std::string> variables;
  std::string java = "bootstrap.servers=" + addresses + "\n", librdkafka = java;
  // A variable has the name of librdkafka's setting.
  const auto add = [&](const std::string& setting, const std::string& value) {
    std::string name = "KAFKA_";
    for (const char letter : setting) name += letter == '.' ? '_' : static_cast<char>(letter - 'a' + 'A');
    variables[name] = value;
    librdkafka += setting + "=" + value + "\n";
    return value;
  };
  java += "security.protocol=" +
          add("security.protocol", std::string{kSecurityProtocols[static_cast<std::size_t>(protocol)]}) + "\n";
  if (uses_sasl(protocol)) {
    const std::string mechanism = add("sasl.mechanism", spec.mechanism.empty() ? "PLAIN" : spec.mechanism);
    java += "sasl.mechanism=" + mechanism + "\nsasl.jaas.config=org.apache.kafka.common.security.";
    java += mechanism == "PLAIN" ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
    java += " required username=" + jaas_string(add("sasl.username", user_of(spec)));
    java += " password=" + jaas_string(add("sasl.password", users.passwords.at(user_of(spec)))) + ";\n";
  }
  if (uses_tls(protocol))
    java += "ssl.truststore.type=PEM\nssl.truststore.location=" +
            add("ssl.ca.location", write_private("ca.pem", trusted_)) + "\n";
  if (rules(application, {}).certificate != ClientCertificate::none) {
    const KeyPair client = issue_certificate(user_of(spec), {}, &authority_);
    const std::string file = write_private(spec.name + ".client.pem", client.key + client.chain);
    add("ssl.certificate.location", file);
    java += "ssl.keystore.type=PEM\nssl.keystore.location=" + add("ssl.key.location", file) + "\n";
  }
  variables[kJavaConfigVariable] = write_private(spec.name + ".java.properties", with_java_escapes(java));
  variables[kLibrdkafkaConfigVariable] = write_private(spec.name + ".librdkafka.properties", librdkafka);
  return variables;
}

}  // namespace kafkasim::sim::wire
