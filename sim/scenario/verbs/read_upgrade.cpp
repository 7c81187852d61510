// Reads the parts of a rolling upgrade: the key `version` and the verb `finalize`.
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/sections/read_release.hpp"
#include "sim/scenario/verbs/timeline_parts.hpp"

namespace kafkasim::sim {

std::optional<Release> read_new_version(ActionReader& in) {
  if (!in.section.wrote("version")) return std::nullopt;
  for (const Target& target : in.entry.targets)
    if (target.kind == TargetKind::client || target.kind == TargetKind::clients)
      in.section.error("version", "'version' is for brokers and controllers, not for " + in_quotes(target.text));
  return read_server_version(in.context, in.section, "version");
}

void verbs::Finalize::read(ActionReader& in) {
  version = read_server_version(in.context, in.section, "finalize").value_or(kafkasim::Release{});
}

}  // namespace kafkasim::sim
