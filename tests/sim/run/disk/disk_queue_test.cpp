// The queueing delay of disk accesses.
#include "sim/run/disk/disk.hpp"
#include "tests/support/catch.hpp"

namespace disk_queue_test {

using namespace kafkasim;
using namespace kafkasim::sim;

TEST_CASE("a disk serves accesses in sequence, and a slow disk multiplies their duration") {
  DiskQueue disk;
  CHECK(disk.serve(kStart, 4ms) == kStart + 4ms);
  CHECK(disk.serve(kStart + 1ms, 4ms) == kStart + 8ms);
  disk.slower = 10;
  CHECK(disk.serve(kStart + 20ms, 4ms) == kStart + 60ms);
}

TEST_CASE("background writes are served in sequence") {
  DiskQueue disk;
  disk.write_behind(kStart, 100ms);
  disk.write_behind(kStart + 10ms, 30ms);
  CHECK(disk.writes_until == kStart + 130ms);
  disk.write_behind(kStart + 200ms, 30ms);
  CHECK(disk.writes_until == kStart + 230ms);
}

}  // namespace disk_queue_test
