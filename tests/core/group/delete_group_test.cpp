// Admin operations that need an empty group: deleting the group and setting its offsets.
#include "tests/core/group/group_bench.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core {
namespace {

std::string delete_group(GroupBench& bench) {
  constexpr std::uint32_t kTicket = 9999;
  bench.turn([](GroupCoordinator& it, Turn& t) { it.on_delete_group({kTicket, 0}, {GroupBench::kGroup}, t); });
  return bench.error<DeleteGroupsResponse>(kTicket);
}

}  // namespace

TEST_CASE("a group is deleted with its offsets when it is empty", "[group][delete]") {
  GroupBench bench;
  CHECK(delete_group(bench) == "GROUP_ID_NOT_FOUND");
  bench.form({"a"});
  bench.commit(bench.id("a"), 1, 42);
  CHECK(delete_group(bench) == "NON_EMPTY_GROUP");
  CHECK(bench.committed() == 42);
  bench.leave("a");
  CHECK(delete_group(bench) == "NONE");
  CHECK(bench.committed() == -1);
  CHECK(bench.coordinator_.group(GroupBench::kGroup) == nullptr);
  CHECK(delete_group(bench) == "GROUP_ID_NOT_FOUND");
}

TEST_CASE("DeleteGroups responds once its record is committed", "[group][delete]") {
  GroupBench bench;
  bench.form({"a"});
  bench.leave("a");
  bench.log_commits_at_once = false;
  CHECK(delete_group(bench).empty());
  bench.write_done(ErrorCode::NONE);
  CHECK(bench.coordinator_.group(GroupBench::kGroup) == nullptr);
}

TEST_CASE("an admin client can set the offsets only of an empty group", "[group][delete]") {
  GroupBench bench;
  bench.form({"a"});
  CHECK(bench.error<OffsetCommitResponse>(bench.commit("", -1, 7)) == "UNKNOWN_MEMBER_ID");
  bench.leave("a");
  CHECK(bench.error<OffsetCommitResponse>(bench.commit("", -1, 7)) == "NONE");
  CHECK(bench.committed() == 7);
}

}  // namespace kafkasim::core
