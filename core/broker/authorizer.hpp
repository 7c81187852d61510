// Access control lists, and the permissions that each request of a client needs (StandardAuthorizer, KafkaApis).
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/fields.hpp"
#include "core/protocol/acl.hpp"
#include "core/protocol/catalogue.hpp"
#include "core/protocol/message.hpp"
#include "core/protocol/metadata_records.hpp"

namespace kafkasim::core {

/// The id of all ACLs that real clients have created.
inline constexpr std::size_t kAclOfClient = ~std::size_t{0};
inline constexpr std::string_view kClusterResource = "kafka-cluster";
/// Host ACLs see all clients at this address.
inline constexpr std::string_view kClientAddress = "127.0.0.1";

/// The allowed and denied operations of one principal on the resources of one pattern.
struct Acl {
  std::size_t id = 0;     // chosen by the owner of the authorizer
  std::string principal;  // with its type; "User:*" matches every principal
  AclResource::Type type = AclResource::Type::topic;
  std::string name;  // "*" matches every resource, unless it is a prefix
  AclOperations allowed = 0, denied = 0;
  bool is_prefix = false;
  std::string host = "*";
  Instant since{};

  bool covers(std::string_view resource) const {
    return is_prefix ? resource.starts_with(name) : name == resource || name == "*";
  }
  friend bool operator==(const Acl&, const Acl&) = default;
  FIELDS(id, principal, type, name, allowed, denied, is_prefix, host, since)
};

/// The reason why an operation is not authorized.
struct AclDenial {
  std::size_t acl = 0;  // Acl::id
  AclResource resource;
  AclOperation operation = AclOperation::read;
  bool by_default = false;  // the ACL does not deny the operation, but it ends allow.everyone.if.no.acl.found
  Instant since{};          // Acl::since
  friend bool operator==(const AclDenial&, const AclDenial&) = default;
  FIELDS(acl, resource, operation, by_default, since)
};

struct Authorization {
  std::vector<AclDenial> denials;       // empty: the request is authorized and unchanged
  std::optional<Response> rejection;    // the response, if the broker must not process the request
  std::vector<TopicPartition> removed;  // the parts that were taken out of the request; see add_denied()
};

class Authorizer {
 public:
  Authorizer() = default;
  /// Without `open_only_without_acls`, every principal is assumed to have an ACL that allows everything.
  explicit Authorizer(bool open_only_without_acls) : open_only_without_acls_{open_only_without_acls} {}

  /// Replaces an ACL with the same id.
  void add(Acl acl);
  void remove(std::size_t id);
  bool empty() const { return acls_.empty(); }
  std::vector<Acl>& acls() { return acls_; }

  /// Deny wins over allow, and the permission to use or change a resource includes describe. `principal` has no type.
  std::optional<AclDenial> denial(const std::string& principal, AclResource resource, std::string_view name,
                                  AclOperation operation) const;
  /// Whether a permission on the cluster spares the principal that on each topic, as for `create`. Principals that are
  /// only assumed to have the ACLs that they need do not have it.
  bool allows_on_cluster(const std::string& principal, AclOperation operation) const;
  /// Checks a client's request, and removes its denied topics if Kafka processes the others.
  Authorization authorize(const std::string& principal, Request& request, const MetadataImage& image,
                          const Catalogue& names, bool creates_topics) const;

  friend bool operator==(const Authorizer&, const Authorizer&) = default;
  FIELDS(open_only_without_acls_, acls_)

 private:
  bool open_only_without_acls_ = false;
  std::vector<Acl> acls_;
};

/// The name of a topic, a group or a transactional id.
const std::string& name_of(const Catalogue& names, AclResource resource);

/// Adds TOPIC_AUTHORIZATION_FAILED for Authorization::removed to the response to the rest of the request.
void add_denied(Response& response, const std::vector<TopicPartition>& removed);

}  // namespace kafkasim::core
