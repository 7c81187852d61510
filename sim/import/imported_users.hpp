// Converts the ACLs and quotas of imported users to timeline entries.
#pragma once

#include "sim/import/imported_config.hpp"

namespace kafkasim::sim {

/// Whether the ACLs of a user allow an operation. A user without any allowing ACL is restricted only by denying ones.
bool user_may(const ImportedUser& user, std::string_view operation, std::string_view resource, std::string_view name);

/// A permission that a client of the scenario needs.
struct NeededPermission {
  std::string principal, operation, resource;
  std::string real_name, name;  // of the resource, in the files and in the scenario
};

/// Returns the keys of the entries that set the quotas and deny what the ACLs do not allow. It lists unused users.
std::vector<std::vector<std::pair<std::string, std::string>>> user_entries(const std::vector<NeededPermission>& needed,
                                                                           ImportedConfig& imported);

}  // namespace kafkasim::sim
