// DescribeAcls, CreateAcls and DeleteAcls. They share the authorizer with the timeline.
#include <algorithm>

#include "sim/run/world/security.hpp"
#include "sim/run/world/world.hpp"
#include "sim/serve/gateway/call.hpp"

namespace kafkasim::sim::wire {
namespace {

// Kafka's numbers. 0 is unknown, and 1 matches any value.
constexpr int kAny = 1;
constexpr int kDeny = 2, kAllow = 3;
constexpr int kMatch = 2, kLiteral = 3, kPrefixed = 4;
constexpr int kTypeCodes[] = {2, 3, 5, 4, 6, 7};                                     // by AclResource::Type
constexpr int kOperationCodes[] = {3, 4, 8, 5, 2, 6, 7, 9, 10, 11, 12, 13, 14, 15};  // by AclOperation

// Returns -1 for an unknown number.
int index_of_code(std::span<const int> codes, const Data& code) {
  const auto found = std::ranges::find(codes, code.number());
  return found == codes.end() ? -1 : static_cast<int>(found - codes.begin());
}

// Kafka closes the connection of a request with such a field.
void require_known(const Data& fields) {
  const auto is_within = [&](const char* name, int last) {
    return fields[name].number() >= kAny && fields[name].number() <= last;
  };
  if (!is_within("type", 7) || !is_within("pattern", kPrefixed) || !is_within("operation", 15) ||
      !is_within("permission", kAllow))
    throw BadInput{"an ACL has an unknown type of resource, pattern, operation or permission"};
}

bool passes(const Data& filter, int code) { return filter.number() == kAny || filter.number() == code; }
bool passes(const Data& filter, std::string_view text) { return filter.null() || filter.view() == text; }

bool selects_acl(const Data& filter, const core::Acl& acl) {
  const Data& name = filter["name"];
  const bool has_pattern =
      filter["pattern"].number() == kMatch
          ? name.null() || acl.covers(name.view())
          : passes(filter["pattern"], acl.is_prefix ? kPrefixed : kLiteral) && passes(name, acl.name);
  return has_pattern && passes(filter["type"], kTypeCodes[static_cast<std::size_t>(acl.type)]) &&
         passes(filter["principal"], acl.principal) && passes(filter["host"], acl.host);
}

Data& set_resource(Data& answer, const core::Acl& acl) {
  answer.set("type", kTypeCodes[static_cast<std::size_t>(acl.type)]).set_text("name", acl.name);
  return answer.set("pattern", acl.is_prefix ? kPrefixed : kLiteral);
}

// The operations of an ACL with this permission that the filter selects.
AclOperations selected_operations(const Data& filter, const core::Acl& acl, int permission) {
  if (!selects_acl(filter, acl) || !passes(filter["permission"], permission)) return 0;
  const AclOperations operations = permission == kAllow ? acl.allowed : acl.denied;
  const int wanted = index_of_code(kOperationCodes, filter["operation"]);
  return wanted < 0 ? operations : operations & acl_bit(static_cast<AclOperation>(wanted));
}

// Kafka has one ACL for each operation.
void add_acls(Data& parent, const core::Acl& acl, int permission, AclOperations operations) {
  for (std::size_t i = 0; i < std::size(kOperationCodes); ++i) {
    if ((operations & acl_bit(static_cast<AclOperation>(i))) == 0) continue;
    Data& answer = parent.add("acls").set_text("principal", acl.principal).set_text("host", acl.host);
    answer.set("operation", kOperationCodes[i]).set("permission", permission);
    if (answer.has("name")) set_resource(answer, acl);
  }
}

void create_acl(Call& call, const Data& asked, Data& answer) {
  const int type = index_of_code(kTypeCodes, asked["type"]),
            operation = index_of_code(kOperationCodes, asked["operation"]);
  const auto invalid = [&answer](const char* why) { set_error(answer, ErrorCode::INVALID_REQUEST, why); };
  if (type < 0 || operation < 0 || asked["pattern"].number() < kLiteral || asked["permission"].number() == kAny)
    return invalid("Only a filter can have the values ANY and MATCH.");
  core::Acl acl{.id = core::kAclOfClient,
                .principal = asked["principal"].text(),
                .type = static_cast<AclResource::Type>(type),
                .name = asked["name"].text(),
                .is_prefix = asked["pattern"].number() == kPrefixed,
                .host = asked["host"].text(),
                .since = call.world().now()};
  if (acl.type == AclResource::Type::cluster && acl.name != core::kClusterResource)
    return invalid("The only valid name for the CLUSTER resource is kafka-cluster");
  if (acl.name.empty()) return invalid("Invalid empty resource name");
  if (!acl.principal.contains(':')) return invalid("The principal lacks its type, as in User:alice.");
  std::vector<core::Acl>& acls = security_state(call.world()).authorizer.acls();
  for (const core::Acl& other : acls)
    if (other.id == acl.id && selected_operations(asked, other, asked["permission"].int32()) != 0) return;
  if (std::ssize(acls) >= call.shared.journal.limits.names)
    return set_error(answer, ErrorCode::POLICY_VIOLATION, "The cluster has too many ACLs; raise --max-names.");
  (asked["permission"].number() == kAllow ? acl.allowed : acl.denied) = acl_bit(static_cast<AclOperation>(operation));
  acls.push_back(std::move(acl));
}

void delete_selected(const Data& filter, std::vector<core::Acl>& acls, Data& answer) {
  for (core::Acl& acl : acls)
    for (const int permission : {kAllow, kDeny}) {
      const AclOperations selected = selected_operations(filter, acl, permission);
      add_acls(answer, acl, permission, selected);
      (permission == kAllow ? acl.allowed : acl.denied) ^= selected;
    }
  std::erase_if(acls, [](const core::Acl& acl) { return acl.allowed == 0 && acl.denied == 0; });
}

// Handles each item of the list with the permission that the client has when the request arrives.
void change_acls(Call& call, const Data& list) {
  for (const Data& item : list) require_known(item);
  call.at_broker([&call, &list](const core::Broker&) {
    const ErrorCode error = call.authorize_on_cluster();
    for (const Data& item : list) {
      Data& answer = call.out.add("results").set("error", error);
      if (error != ErrorCode::NONE) continue;
      if (!answer.has("acls"))
        create_acl(call, item, answer);
      else if (call.world().security)
        delete_selected(item, call.world().security->authorizer.acls(), answer);
    }
  });
}

}  // namespace

std::int64_t authorized_operations(const Call& call, AclResource::Type type, std::string_view name) {
  const std::int64_t possible = type == AclResource::Type::topic   ? 0xdf8
                                : type == AclResource::Type::group ? 0xd48
                                                                   : 0x1fa0;
  if (type == AclResource::Type::cluster && !call.may_see(type, name)) return 0;
  std::int64_t allowed = 0;
  for (std::size_t i = 0; i < std::size(kOperationCodes); ++i)
    if (call.is_allowed(type, name, static_cast<AclOperation>(i))) allowed |= 1 << kOperationCodes[i];
  return allowed & possible;
}

void describe_acls(Call& call) {
  require_known(call.in);
  call.at_broker([&call](const core::Broker&) {
    if (!call.world().security) return;
    std::map<std::string, Data*> resources;
    for (const core::Acl& acl : call.world().security->authorizer.acls())
      for (const int permission : {kAllow, kDeny}) {
        const AclOperations selected = selected_operations(call.in, acl, permission);
        if (selected == 0) continue;
        Data*& resource =
            resources[std::string{static_cast<char>(acl.type), static_cast<char>(acl.is_prefix)} + acl.name];
        if (resource == nullptr) resource = &set_resource(call.out.add("resources"), acl);
        add_acls(*resource, acl, permission, selected);
      }
  });
}

void create_acls(Call& call) { change_acls(call, call.in["acls"]); }

void delete_acls(Call& call) { change_acls(call, call.in["filters"]); }

}  // namespace kafkasim::sim::wire
