// The resources and operations that an access control list names.
#pragma once

#include <cstdint>
#include <string_view>

#include "core/base/error_code.hpp"
#include "core/base/fields.hpp"

namespace kafkasim {

/// A scenario can name those up to `all`.
enum class AclOperation : std::uint8_t {
  read,
  write,
  describe,
  create,
  all,
  remove,
  alter,
  cluster_action,
  describe_configs,
  alter_configs,
  idempotent_write,
  create_tokens,
  describe_tokens,
  two_phase_commit
};
inline constexpr std::string_view kAclOperationNames[] = {"read", "write", "describe", "create", "all"};

/// A set of operations, with one bit for each.
using AclOperations = std::uint16_t;
constexpr AclOperations acl_bit(AclOperation operation) {
  return static_cast<AclOperations>(1 << static_cast<int>(operation));
}
constexpr bool includes(AclOperations operations, AclOperation operation) {
  return (operations & (acl_bit(operation) | acl_bit(AclOperation::all))) != 0;
}

struct AclResource {
  /// A scenario can name the first three.
  enum class Type : std::uint8_t { topic, group, transactional_id, cluster, delegation_token, user };
  static constexpr std::string_view kTypeNames[] = {"topic", "group", "transactional.id"};

  Type type = Type::topic;
  std::int32_t id = 0;  // the value of its TopicId, GroupId or TransactionalId

  /// The error of a request that is denied because of this resource.
  ErrorCode error() const {
    return type == Type::cluster ? ErrorCode::CLUSTER_AUTHORIZATION_FAILED
           : type == Type::topic ? ErrorCode::TOPIC_AUTHORIZATION_FAILED
           : type == Type::group ? ErrorCode::GROUP_AUTHORIZATION_FAILED
                                 : ErrorCode::TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
  }
  friend bool operator==(const AclResource&, const AclResource&) = default;
  FIELDS(type, id)
};

}  // namespace kafkasim
