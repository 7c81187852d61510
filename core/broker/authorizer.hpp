// Access control lists, and the permissions that each request of a client needs (StandardAuthorizer, KafkaApis).
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/fields.hpp"
#include "core/protocol/acl.hpp"
#include "core/protocol/message.hpp"
#include "core/protocol/metadata_records.hpp"

namespace kafkasim::core {

/// The allowed and denied operations of one principal on one resource.
struct Acl {
  std::size_t id = 0;     // chosen by the owner of the authorizer
  std::string principal;  // "*" matches every principal
  AclResource resource;
  AclOperations allowed = 0, denied = 0;
  friend bool operator==(const Acl&, const Acl&) = default;
  FIELDS(id, principal, resource, allowed, denied)
};

/// The reason why an operation is not authorized.
struct AclDenial {
  std::size_t acl = 0;  // Acl::id
  AclResource resource;
  AclOperation operation = AclOperation::read;
  bool by_default = false;  // the ACL does not deny the operation, but it ends allow.everyone.if.no.acl.found
  friend bool operator==(const AclDenial&, const AclDenial&) = default;
  FIELDS(acl, resource, operation, by_default)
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

  /// Deny wins over allow, and the permission to read or write includes describe.
  std::optional<AclDenial> denial(const std::string& principal, AclResource resource, AclOperation operation) const;
  /// Checks a client's request, and removes its denied topics if Kafka processes the others.
  Authorization authorize(const std::string& principal, Request& request, const MetadataImage& image,
                          bool creates_topics) const;

  friend bool operator==(const Authorizer&, const Authorizer&) = default;
  FIELDS(open_only_without_acls_, acls_)

 private:
  bool open_only_without_acls_ = false;
  std::vector<Acl> acls_;
};

/// Adds TOPIC_AUTHORIZATION_FAILED for Authorization::removed to the response to the rest of the request.
void add_denied(Response& response, const std::vector<TopicPartition>& removed);

}  // namespace kafkasim::core
