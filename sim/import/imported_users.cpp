#include "sim/import/imported_users.hpp"

#include <algorithm>
#include <set>

namespace kafkasim::sim {

bool user_may(const ImportedUser& user, std::string_view operation, std::string_view resource, std::string_view name) {
  bool allowed = std::ranges::none_of(user.acls, [](const ImportedAcl& acl) { return acl.allows; });
  for (const ImportedAcl& acl : user.acls) {
    const bool covers = std::ranges::any_of(
        acl.operations, [&](const std::string& listed) { return listed == operation || listed == "all"; });
    const bool matches = acl.is_prefix ? name.starts_with(acl.name) : acl.name == "*" || acl.name == name;
    if (acl.resource != resource || !covers || !matches) continue;
    if (!acl.allows) return false;
    allowed = true;
  }
  return allowed;
}

std::vector<std::vector<std::pair<std::string, std::string>>> user_entries(const std::vector<NeededPermission>& needed,
                                                                           ImportedConfig& imported) {
  std::vector<std::vector<std::pair<std::string, std::string>>> entries;
  std::set<std::string> denied;
  imported.place.clear();
  for (const ImportedUser& user : imported.users) {
    bool is_used = false;
    for (const NeededPermission& need : needed) {
      if (need.principal != user.principal) continue;
      is_used = true;
      const std::string target = need.resource + " " + need.name;
      if (!user_may(user, need.operation, need.resource, need.real_name) &&
          denied.insert(user.principal + " " + need.operation + " " + target).second)
        entries.push_back({{"at", "0s"}, {"acl", target}, {"principal", user.principal}, {"deny", need.operation}});
    }
    if (!is_used)
      imported.omit("user " + user.principal, "no client has this principal, so its ACLs and quotas do not apply");
    if (!is_used || user.quotas.empty()) continue;
    entries.push_back({{"at", "0s"}, {"quota", "user " + user.principal}});
    entries.back().append_range(user.quotas);
  }
  return entries;
}

}  // namespace kafkasim::sim
