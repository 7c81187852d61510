// An application that stops waiting for the result of a record, and sends the record again (`resend.after`).
#include <optional>

#include "sim/run/workload/producer_steps.hpp"

namespace kafkasim::sim {

void await_result(const World& world, ProducerDriver& driver, const HandOver& record) {
  const Instant deadline = later(world.now(), *world.scenario().producers[driver.spec].resend_after);
  HandOver copy{.first = record.first, .due = deadline, .again = true};
  if (record.manual)
    copy.manual = {.index = record.first, .topic = record.manual->topic, .partition = record.manual->partition};
  driver.awaited.latest = copy.first;
  driver.awaited.records[copy.first] = copy;
  driver.awaited.deadlines.push_back({deadline, copy.first});
}

void restart_wait(const World& world, ProducerDriver& driver) {
  if (const auto record = driver.awaited.records.find(driver.awaited.latest); record != driver.awaited.records.end())
    await_result(world, driver, record->second);
}

Instant next_resend(ProducerDriver& driver) {
  AwaitedResults& awaited = driver.awaited;
  for (; !awaited.deadlines.empty(); awaited.deadlines.pop_front()) {
    const auto [deadline, index] = awaited.deadlines.front();
    if (const auto record = awaited.records.find(index);
        record != awaited.records.end() && record->second.due == deadline)
      return deadline;
  }
  return kNever;
}

std::optional<HandOver> take_overdue(World& world, ProducerDriver& driver) {
  if (next_resend(driver) > world.now()) return std::nullopt;
  HandOver record = driver.awaited.records.at(driver.awaited.deadlines.front().second);
  driver.awaited.deadlines.pop_front();
  record.due = world.now();
  world.history.sent_while_pending(driver.host, record.first);
  return record;
}

}  // namespace kafkasim::sim
