#include "sim/run/host/member_work.hpp"

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

Instant last_work(const View& view, const GroupHistory& group, TopicPartition tp) {
  const auto owner = group.last_owner.find(tp);
  const ConsumerDriver* driver = owner == group.last_owner.end() ? nullptr : view.consumer_driver(owner->second);
  if (driver == nullptr || !view.host(driver->host).up() || view.host(driver->host).frozen) return kEarliest;
  for (const WorkerThread& thread : driver->work.threads)
    if (thread.state == WorkerThread::State::processing && thread.queue.front().partition == tp) return view.now();
  if (driver->step != ConsumerDriver::Step::processing || driver->finish.empty()) return kEarliest;
  Instant last = kEarliest;
  auto range = driver->to_process.begin();
  std::int64_t done = driver->done_of_front;  // of `range`
  driver->each_done(view.now() + 1ns, [&](std::int64_t count, Instant at) {
    for (done += count; range != driver->to_process.end(); ++range) {
      if (range->partition == tp && done > 0) last = at;
      if (done < range->count) break;
      done -= range->count;
    }
  });
  const bool is_current = range != driver->to_process.end() && range->partition == tp;
  return is_current && driver->record_began <= view.now() ? view.now() : last;
}

void report_last_work(World& world, HostIndex member, const std::vector<TopicPartition>& partitions) {
  const View view{world};
  const ConsumerDriver* driver = view.consumer_driver(member);
  if (driver == nullptr) return;
  const GroupHistory& group = world.history.group(GroupId{static_cast<std::int32_t>(driver->group)});
  for (const TopicPartition tp : partitions) world.history.worked_on(member, tp, last_work(view, group, tp));
}

}  // namespace kafkasim::sim
