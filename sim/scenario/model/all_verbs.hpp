// The list of all timeline verbs. The option table, the reader and the timeline runner build their tables from it.
// A new verb is added to the list of its family and needs no change here.
#pragma once

#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/control_verbs.hpp"
#include "sim/scenario/model/machine_verbs.hpp"
#include "sim/scenario/model/mirror_verbs.hpp"
#include "sim/scenario/model/network_verbs.hpp"
#include "sim/scenario/model/outside_verbs.hpp"
#include "sim/scenario/model/process_verbs.hpp"
#include "sim/scenario/model/quota_verbs.hpp"
#include "sim/scenario/model/security_verbs.hpp"

namespace kafkasim::sim {

/// If two verbs are equally close to a misspelled key, the hint names the one that comes first here.
inline constexpr auto kAllVerbs = verbs::kLifeCycleVerbs + verbs::kFreezeVerbs + verbs::kNetworkVerbs +
                                  verbs::kMachineVerbs + verbs::kClientVerbs + verbs::kAdminVerbs + verbs::kQuotaVerbs +
                                  verbs::kSecurityVerbs + verbs::kMirrorVerbs + verbs::kControlVerbs +
                                  verbs::kOutsideVerbs;

/// The same verbs in the order of the documentation and of the JSON Schema.
inline constexpr auto kDocumentedVerbs = verbs::kLifeCycleVerbs + verbs::kAdminVerbs + verbs::kFreezeVerbs +
                                         verbs::kNetworkVerbs + verbs::kMachineVerbs + verbs::kClientVerbs +
                                         verbs::kQuotaVerbs + verbs::kSecurityVerbs + verbs::kMirrorVerbs +
                                         verbs::kControlVerbs + verbs::kOutsideVerbs;

}  // namespace kafkasim::sim
