// What the chronicle keeps of clients: calls that stand still, batches that came back, failures in a row.
#include <algorithm>
#include <tuple>

#include "core/client/consumer.hpp"
#include "core/client/producer.hpp"
#include "sim/measure/names.hpp"
#include "sim/record/chronicle.hpp"
#include "sim/text/number_text.hpp"
#include "sim/view.hpp"
#include "sim/world.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kInARow = 10s;  // failures that are further apart are two stories
constexpr Duration kRefusedInARow = 3s;
constexpr Duration kStill = 1s;  // a call that takes less is no standstill

StandstillTurn::Call call_of(const ProducerDriver& driver) {
  using enum StandstillTurn::Call;
  if (!driver.calling) return driver.transaction.stands_until == kNever ? send : hang;
  switch (driver.calling->call) {
    case Verb::start:
      return initialize;
    case Verb::commit:
      return commit_transaction;
    case Verb::abort:
      return abort_transaction;
    case Verb::send_offsets:
      return send_offsets;
    default:
      return flush;
  }
}

}  // namespace

void Chronicle::look_at_client(const World& world, HostIndex host) {
  Client& client = clients_[host];
  if (!client.driver) return;
  if (client.history == nullptr) {
    const ProducerDriver& driver = world.producers[*client.driver];
    stands(world, host, driver.blocked, call_of(driver));
    const core::Producer* producer = world.hosts[host].producer();
    const bool given_up = driver.stopped && traffic_ && producer != nullptr &&
                          producer->transactions().state() == core::Transactions::State::fatal_error;
    if (given_up && !client.given_up) add(host, GivenUpTurn{producer->transactions().last_error()});
    client.given_up = given_up;
    return;
  }
  stands(world, host, world.consumers[*client.driver].step == ConsumerDriver::Step::committing,
         StandstillTurn::Call::commit);
  read_again(host);
  if (client.history->exceptions.empty()) return;
  const auto member = client.history->members.find(host);
  if (member == client.history->members.end()) return;
  for (const auto& [exception, count] : member->second.exceptions) {
    std::int64_t& known = client.threw[exception];
    if (count > known)
      failed(host, {.what = FailureTurn::What::calls, .exception = exception, .count = count - known, .last = at_});
    known = count;
  }
}

void Chronicle::stands(const World& world, HostIndex host, bool still, StandstillTurn::Call call) {
  Client& client = clients_[host];
  if (still == client.still) return;
  client.still = still;
  if (still) {
    client.since = at_;
    client.looked = false;
    client.turn = {.call = call};
    next_standstill_ = std::min(next_standstill_, at_ + kStill);
  } else if (at_ - client.since >= kStill && world.hosts[host].up()) {
    client.turn.until = at_;
    all_.push_back({client.since, number_, host, client.turn});
  }
}

void Chronicle::look_at_standstills(const World& world) {
  next_standstill_ = kNever;
  const auto hosts = static_cast<HostIndex>(clients_.size());
  for (HostIndex host = 0; host < hosts; ++host) {
    Client& client = clients_[host];
    if (!client.still || client.looked) continue;
    if (at_ < client.since + kStill) {
      next_standstill_ = std::min(next_standstill_, client.since + kStill);
      continue;
    }
    client.looked = true;
    if (const core::Producer* producer = world.hosts[host].producer())
      client.turn.metadata = producer->waits_for_metadata();
    if (const core::Consumer* consumer = world.hosts[host].consumer()) {
      client.turn.asked = consumer->coordinator();
      client.turn.awaited = awaited_for(View{world}, offsets_partition(View{world}, client.group));
    }
  }
}

// The batches of a connection that was given up are told behind its end, the oldest first.
void Chronicle::timed_out(const World& world, HostIndex who, const BatchError& error) {
  for (auto at = all_.rbegin(); at != all_.rend() && at->event == number_; ++at) {
    auto* broken = std::get_if<BreakTurn>(&at->what);
    if (broken == nullptr || at->who != who) continue;
    const bool known = std::any_of(broken->awaited.begin(), broken->awaited.end(),
                                   [&](const Awaited& one) { return one.partition == error.partition; });
    if (broken->lost.timed_out && !known)
      broken->awaited.push_back(awaited_for(View{world}, error.partition, broken->lost.peer, error.payload));
    return;
  }
}

void Chronicle::copied(const World& world, const LogAppended& note) {
  if (note.payload == PayloadId{}) return;  // by a follower
  const Payload* payload = world.history.payload(note.payload);
  if (payload == nullptr) return;
  const bool answered = payload->state != Payload::State::pending;
  if (copies_ && (payload->resent || answered)) late_copies_[note.payload] = {at_, number_, answered};
  if (!transactional_.empty()) in_transaction_[*world.history.producer_of(note.payload)] += payload->records;
}

void Chronicle::recognized(const World& world, HostIndex broker, const BatchKnown& note) {
  const Payload* payload = world.history.payload(note.payload);
  if (payload == nullptr) return;
  KnownCopies& known = known_copies_.try_emplace(*world.history.producer_of(note.payload)).first->second;
  if (known.records == 0) known = {broker, at_, at_, number_};
  known.last = at_;
  known.records += payload->records;
  known.answered = known.answered || payload->state != Payload::State::pending;
}

void Chronicle::came_back(HostIndex who, ErrorCode error) {
  const auto [known, fresh] = last_retried_.try_emplace({who, error}, retried_.size());
  if (!fresh && at_ - retried_[known->second].last < kStill) {
    retried_[known->second].last = at_;
    return;
  }
  known->second = retried_.size();
  retried_.push_back({who, error, at_, at_});
}

void Chronicle::failed(HostIndex who, FailureTurn failure) {
  failure.partitions[failure.partition] = {at_, at_};
  const auto key = std::tuple{who, failure.what, failure.exception, failure.answer};
  if (const auto found = failures_.find(key); found != failures_.end()) {
    FailureTurn& known = std::get<FailureTurn>(all_[found->second].what);
    // send() throws once in max.block.ms at most; what is refused comes again after retry.backoff.max.ms.
    const Duration in_a_row = failure.what == FailureTurn::What::sends      ? 2min
                              : failure.what == FailureTurn::What::refusals ? kRefusedInARow
                                                                            : kInARow;
    if (at_ - known.last < in_a_row) {
      known.count += failure.count;
      known.last = at_;
      known.partitions.try_emplace(failure.partition, at_, at_).first->second.second = at_;
      return;
    }
  }
  failures_[key] = all_.size();
  add(who, std::move(failure));
}

// "a, b and c"; of many the offsets.
std::string Chronicle::answer_to_poll(const World& world, std::size_t entry) {
  constexpr std::int64_t kFew = 6;
  const EntryState& state = world.timeline.entries[entry];
  struct Range {
    TopicPartition partition;
    std::int64_t first = 0, end = 0;
  };
  std::vector<Range> in_a_row;
  std::vector<std::string> values, ranges;
  std::int64_t records = 0;
  for (const HostIndex host : state.hosts) {
    const GroupHistory* history = clients_[host].history;
    if (history == nullptr) continue;
    // A poll that begins when the one before returns has an answer of its own.
    for (std::size_t& next = answered_[host]; next < history->deliveries.size(); ++next) {
      const Delivery& one = history->deliveries[next];
      if (one.member != host || one.at < state.struck) continue;
      records += one.count;
      const std::int64_t first = one.first.value();
      if (in_a_row.empty() || in_a_row.back().partition != one.partition || in_a_row.back().end != first)
        in_a_row.push_back({one.partition, first, first});
      in_a_row.back().end = first + one.count;
      const Payload* payload = world.history.payload(one.payload);
      const auto producer = world.history.producer_of(one.payload);
      for (std::int32_t i = 0; payload != nullptr && producer && i < one.count && std::ssize(values) <= kFew; ++i)
        values.push_back(to_text(value_of(View{world}, *producer, History::record(*payload, one.skip + i).first)));
    }
  }
  for (const Range& one : in_a_row)
    ranges.push_back(world.plan->names->name(one.partition) + " from " + grouped(one.first) + " to " +
                     grouped(one.end - 1));
  if (records == 0) return "nothing";
  if (records <= kFew && std::ssize(values) == records) return joined(values);
  return grouped(records) + (records == 1 ? " record: " : " records: ") +
         (ranges.size() <= 3 ? joined(ranges) : std::to_string(ranges.size()) + " ranges of offsets");
}

void Chronicle::finish(const World& world) {
  look(world);
  client_.reset();
  for (std::size_t host = 0; host < clients_.size(); ++host)
    if (const Client& client = clients_[host]; client.still && at_ - client.since >= kStill)
      all_.push_back({client.since, number_, static_cast<HostIndex>(host), client.turn});
  for (const auto& [name, group] : groups_) still_missing(world, name, group);
  for (const auto& [tp, transactions] : open_)
    for (const auto& [first, one] : transactions) long_open_.push_back(one.first);
  for (const auto& [id, open] : open_transactions_) transactions_.push_back(open);
}

}  // namespace kafkasim::sim
