// Lines about ACLs, credentials and certificates, and about the first rejection that each of them causes for a client.
#include <iterator>
#include <set>
#include <tuple>

#include "sim/analysis/causes/operations/security.hpp"
#include "sim/analysis/story/narration.hpp"
#include "sim/run/world/security.hpp"
#include "sim/scenario/model/security_verbs.hpp"

namespace kafkasim::sim {
namespace {

MessageArgument acl_operations_argument(const char* name, AclOperations operations) {
  std::vector<std::string> names;
  for (std::size_t i = 0; i < std::size(kAclOperationNames); ++i)
    if ((operations & acl_bit(static_cast<AclOperation>(i))) != 0) names.emplace_back(kAclOperationNames[i]);
  return present_if(operations != 0, {name, names});
}

}  // namespace

Message security_message(const Entry& entry, bool ends) {
  if (const auto* expiry = entry.get_if<verbs::Expire>()) {
    if (expiry->certificate) return {ends ? "story.certificate-renewed" : "story.certificate-expires"};
    return {ends ? "story.credential-restored" : "story.credential-revoked"};
  }
  const verbs::Acl& acl = entry.get<verbs::Acl>();
  if (ends) return {"story.acl-deleted", {{"resource", acl.resource_text()}}};
  return {"story.acl",
          {{"resource", acl.resource_text()},
           present_if(acl.principal != "*", {"principal", acl.principal}),
           acl_operations_argument("denied", acl.denied),
           acl_operations_argument("allowed", acl.allowed)}};
}

void narrate_access_failures(Narration& story) {
  const FactIndex& index = story.index;
  if (index.view.security() == nullptr) return;
  std::set<std::tuple<HostIndex, std::size_t, Instant>> told;
  for (const AccessFailure& failure : index.view.security()->failures) {
    if (!told.emplace(failure.client, failure.entry, failure.since).second) continue;
    const char* id = failure.without_response   ? "story.write-denied-silently"
                     : failure.denial           ? "story.request-denied"
                     : failure.reauthentication ? "story.reauthentication-fails"
                                                : "story.authentication-fails";
    story.add({failure.first, failure.event}, StoryKind::bad, {failure.client},
              {id,
               {{"client", index.name(failure.client)},
                {"broker", index.name(failure.server)},
                {"error", name(failure.error)}}},
              access_failure_reason(index, failure));
  }
}

}  // namespace kafkasim::sim
