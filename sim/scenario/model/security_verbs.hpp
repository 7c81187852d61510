// The verbs that take a permission, a credential or a certificate away. verb_definition.hpp explains their parts.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "core/protocol/acl.hpp"
#include "sim/scenario/model/verb_definition.hpp"

namespace kafkasim::sim::verbs {

struct Acl final : Action {
  static constexpr Verb kVerb{.name = "acl", .weight = 92, .fault = true, .undoable = true, .ok_when_done = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/acl", ValueKind::text, "",
       "Adds an ACL for `topic NAME`, `group NAME` or `transactional.id NAME`. Brokers check it on every request. The "
       "entry needs `deny` or `allow`.",
       "{ at: 10s, acl: topic orders, principal: checkout, deny: [write], for: 20s }"},
      {"timeline/*/acl/principal", ValueKind::text, "",
       "The principal that the ACL applies to. By default it applies to every principal.", "checkout"},
      {"timeline/*/acl/deny", ValueKind::names, "",
       "The denied operations: `read`, `write`, `describe`, `create` or `all`.", "[write]"},
      {"timeline/*/acl/allow", ValueKind::names, "",
       "The allowed operations. They matter only with `allow.everyone.if.no.acl.found: true`, where the first ACL on a "
       "resource denies everything that no ACL allows.",
       "[read]"},
      {"timeline/*/acl/for", ValueKind::draw, "", "Deletes the ACL after this time.", "20s"},
      {"timeline/*/acl/gets", ValueKind::text, "", kNoResult, "ok"},
  };

  AclResource::Type type = AclResource::Type::topic;
  std::string resource;
  std::string principal;  // "*": every principal
  AclOperations allowed = 0, denied = 0;

  /// The resource as the scenario writes it: "topic orders".
  std::string resource_text() const {
    return std::string{AclResource::kTypeNames[static_cast<std::size_t>(type)]} + " " + resource;
  }
  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
  static void revert(World& world, std::size_t index, const std::vector<FaultOn>& ended);
};

/// Its state is EntryState::in_force, which brokers read when they authenticate a connection.
struct Expire final : Action {
  static constexpr Verb kVerb{.name = "expire", .weight = 92, .fault = true, .undoable = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/expire", ValueKind::text, "",
       "Revokes the SASL `credential of CLIENT`, or lets the TLS `certificate of CLIENT` or `certificate of BROKER` "
       "expire. New connections fail their authentication, and open connections keep working.",
       "{ at: 10s, expire: certificate of broker 2, for: 30s }"},
      {"timeline/*/expire/for", ValueKind::draw, "",
       "Restores the credential or renews the certificate after this time.", "30s"},
  };

  bool certificate = false;  // else the credential

  void read(ActionReader& in);
  static bool apply(World& world, std::size_t index);
  static void revert(World& world, std::size_t index, const std::vector<FaultOn>& ended);
};

inline constexpr VerbList<Acl, Expire> kSecurityVerbs;

}  // namespace kafkasim::sim::verbs
