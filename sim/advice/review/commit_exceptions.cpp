#include "sim/advice/review/commit_exceptions.hpp"

#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

constexpr const char* kCommitErrorKey = "on.commit.error";

bool calls_commit_sync(const MemberSpec& member) {
  if (member.share || member.pipeline.on()) return false;
  const CommitMode mode = member.commit;
  const bool commits_synchronously =
      mode == CommitMode::sync || mode == CommitMode::sync_record || mode == CommitMode::before;
  return commits_synchronously || member.on_revoked.commits;
}

// The name of the entry under `consumers` that describes the member. A group can consist of several such entries.
std::string entry_of_member(const GroupSpec& group, const MemberSpec& member) {
  for (const GroupApplication& application : group.applications)
    if (member.number >= application.first && member.number < application.first + application.members)
      return application.name;
  return group.name;
}

}  // namespace

CommitExceptions::CommitExceptions(const Design& design) {
  const Node* consumers = design.tree.find("consumers");
  if (consumers == nullptr) return;
  for (const GroupSpec& group : design.scenario->consumers)
    for (const MemberSpec& member : group.members) {
      if (!calls_commit_sync(member)) continue;
      const std::string entry_name = entry_of_member(group, member);
      const Node* entry = consumers->find(entry_name);
      if (entry == nullptr || entry->find(kCommitErrorKey) != nullptr) continue;
      const std::string member_name = group.name + "/" + std::to_string(member.number);
      unset_key_of_member_[member_name] = {KeyOwner::group(entry_name), kCommitErrorKey};
    }
}

void CommitExceptions::call_returned(const World& world, HostIndex who, const CallReturned& returned) {
  if (returned.error == ErrorCode::NONE) return;
  const View view{world};
  const std::string& member_name = view.host(who).name;
  if (!unset_key_of_member_.contains(member_name)) return;
  // Only a call that the application waits for throws. An asynchronous commit passes its error to a callback.
  const bool is_synchronous = returned.call == view.consumer_driver(who)->awaited_call;
  if (is_synchronous) keys_with_exception_.insert(unset_key_of_member_.at(member_name));
}

}  // namespace kafkasim::sim
