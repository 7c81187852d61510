#include "sim/advice/review/commit_exceptions.hpp"

#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

constexpr const char* kCommitErrorKey = "on.commit.error";

bool calls_commit_sync(const MemberSpec& member) {
  const CommitMode mode = member.commit;
  return !member.share && !member.pipeline.on() &&
         (mode == CommitMode::sync || mode == CommitMode::sync_record || mode == CommitMode::before ||
          member.on_revoked.commits);
}

// The entry of `consumers` that describes the member.
std::string entry_of_member(const GroupSpec& group, const MemberSpec& member) {
  for (const GroupApplication& application : group.applications)
    if (member.number >= application.first && member.number < application.first + application.members)
      return application.name;
  return group.name;
}

}  // namespace

CommitExceptions::CommitExceptions(const Design& design) {
  const Node* consumers = design.tree.find("consumers");
  for (const GroupSpec& group : design.scenario->consumers)
    for (const MemberSpec& member : group.members) {
      const std::string name = entry_of_member(group, member);
      const Node* written = consumers == nullptr ? nullptr : consumers->find(name);
      if (calls_commit_sync(member) && written != nullptr && written->find(kCommitErrorKey) == nullptr)
        open_keys_[group.name + "/" + std::to_string(member.number)] = {KeyOwner::group(name), kCommitErrorKey};
    }
}

void CommitExceptions::call_returned(const World& world, HostIndex who, const CallReturned& returned) {
  if (returned.error == ErrorCode::NONE) return;
  const View view{world};
  const auto key = open_keys_.find(view.host(who).name);
  if (key != open_keys_.end() && returned.call == view.consumer_driver(who)->awaited_call) thrown_.insert(key->second);
}

}  // namespace kafkasim::sim
