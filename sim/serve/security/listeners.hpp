// The users and the certificates of a served run, and the files and variables that tell its clients about them.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/common/util/temporary_folder.hpp"
#include "sim/scenario/model/outside_spec.hpp"
#include "sim/serve/security/client_connection.hpp"
#include "sim/serve/security/security_options.hpp"

namespace kafkasim::sim::wire {

inline constexpr const char* kJavaConfigVariable = "KAFKASIM_JAVA_CONFIG";
inline constexpr const char* kLibrdkafkaConfigVariable = "KAFKASIM_LIBRDKAFKA_CONFIG";

/// Throws OutputError if an option is invalid.
void check_security_options(const SecurityOptions& options);

/// The passwords in the file of `--users`, by user. Empty without a file. Throws OutputError.
std::map<std::string, std::string> read_passwords(const std::string& file);

class Listeners {
 public:
  /// `host` is the name or address that the brokers advertise. Throws OutputError.
  Listeners(const SecurityOptions& options, const std::vector<ApplicationSpec>& applications, const std::string& host);

  /// By application.
  const std::vector<SecurityProtocol>& protocols() const { return protocols_; }
  /// The result refers to this object.
  ListenerRules rules(std::size_t application, const BrokerConfig& broker) const;
  /// Writes the files for the application's clients, and returns the variables for them. Empty for plaintext.
  std::map<std::string, std::string> publish(std::size_t application, const std::string& addresses) const;
  void remove_files() { folder_.reset(); }

  Users users;

 private:
  std::string write_private(const std::string& name, const std::string& text) const;

  const std::vector<ApplicationSpec>& applications_;
  std::vector<SecurityProtocol> protocols_;
  std::optional<TemporaryFolder> folder_;
  KeyPair authority_;
  std::string trusted_;  // by the clients
  std::unique_ptr<TlsServer> tls_;
};

}  // namespace kafkasim::sim::wire
