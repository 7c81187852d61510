#include "sim/serve/server/feed.hpp"

#include <algorithm>
#include <chrono>
#include <limits>
#include <set>
#include <utility>

#include "core/client/producer/murmur2.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/literals/text_file.hpp"
#include "sim/serve/gateway/call.hpp"

namespace kafkasim::sim::wire {
namespace {

constexpr int kFeedProduceVersion = 7;

std::vector<FeedRecord> generated_records(const std::string& topic) {
  constexpr int kRecords = 200, kKeys = 20;
  std::vector<FeedRecord> records;
  for (int id = 1; id <= kRecords; ++id)
    records.push_back({topic, "key-" + std::to_string(id % kKeys), "{\"id\": " + std::to_string(id) + "}"});
  return records;
}

std::vector<FeedRecord> records_of_file(const std::string& topic, const std::string& file) {
  if (!std::filesystem::is_regular_file(file))
    throw OutputError{"--feed: '" + printable_line(file) + "' is not a file; give one with a record in each line"};
  const TextFile content = read_text_file(file, TextEncoding::utf8, std::numeric_limits<std::size_t>::max());
  if (content.problem) throw OutputError{"--feed: " + problem_text(file, *content.problem)};
  if (!content.text) throw OutputError{"--feed: cannot read '" + printable_line(file) + "'"};
  std::vector<FeedRecord> records;
  for (const std::string_view written : text_lines(*content.text)) {
    const std::string line{written};
    if (const std::size_t tab = line.find('\t'); tab != std::string::npos)
      records.push_back({topic, line.substr(0, tab), line.substr(tab + 1)});
    else if (!line.empty())
      records.push_back({topic, std::nullopt, line});
  }
  if (records.empty())
    throw OutputError{"--feed: '" + printable_line(file) + "' is empty; write a record in each line"};
  return records;
}

void add_fault_times(const View& view, FeedProgress& progress) {
  const std::vector<Entry>& entries = view.scenario().timeline;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const Instant applied = view.timeline().entries[i].applied_at;
    if (applied == kNever) continue;
    progress.fault_begins = std::min(progress.fault_begins, applied);
    progress.fault_ends = std::max(progress.fault_ends, applied + entries[i].lasts.value_or(DurationRange{}).high);
  }
}

}  // namespace

std::string feed_topic(const std::string& option) {
  std::string topic = option.substr(0, option.find('='));
  if (!is_legal_topic_name(topic))
    throw OutputError{"--feed: '" + printable_line(topic) + "' is not the name of a topic; write TOPIC or TOPIC=FILE"};
  return topic;
}

std::vector<FeedRecord> read_feeds(const std::vector<std::string>& options) {
  std::multimap<double, FeedRecord> by_share;
  for (const std::string& option : options) {
    const std::string topic = feed_topic(option);
    std::vector<FeedRecord> records =
        topic == option ? generated_records(topic) : records_of_file(topic, option.substr(topic.size() + 1));
    for (std::size_t i = 0; i < records.size(); ++i)
      by_share.emplace(static_cast<double>(i) / static_cast<double>(records.size()), std::move(records[i]));
  }
  std::vector<FeedRecord> records;
  for (auto& [share, record] : by_share) records.push_back(std::move(record));
  return records;
}

Feed::Feed(std::vector<FeedRecord> records, FeedMode mode, bool aims_at_commit, FeedLink& link)
    : records_{std::move(records)}, pace_{records_.size(), mode, aims_at_commit}, link_{link} {
  for (const FeedRecord& record : records_) without_key_[record.topic];
}

bool Feed::is_fetched_by(const View& view, HostIndex worker) const {
  const auto& positions = view.outside()->applications.at(worker).positions;
  for (const auto& [topic, count] : without_key_)
    for (const TopicPartition tp : view.partitions(view.topic(topic)))
      if (!positions.contains({tp, view.metadata().incarnations.of(tp.topic)})) return false;
  return true;
}

// The coordinator has neither rejected commits nor those of open or aborted transactions.
std::int64_t Feed::committed_by(const View& view, HostIndex worker) const {
  std::int64_t sum = 0;
  for (const GroupId group : view.outside()->applications.at(worker).groups) {
    const GroupProgress offsets{view, group};
    for (const auto& [where, part] : parts_)
      sum += std::max<std::int64_t>(offsets.committed({view.topic(where.first), where.second}).value(), 0);
  }
  return sum;
}

void Feed::follow(const View& view, HostIndex worker, bool has_recovered, UsualCommits commits) {
  constexpr Duration kForAllPartitions = 2s;  // a worker may take up its partitions one by one
  const OutsideApplication& requests = view.outside()->applications.at(worker);
  if (has_ended() || requests.positions.empty()) return;
  first_fetch_ = std::min(first_fetch_, view.now());
  if (!has_begun() && view.now() < first_fetch_ + kForAllPartitions && !is_fetched_by(view, worker)) return;
  FeedProgress progress{.now = view.now(),
                        .committed = committed_by(view, worker),
                        .has_recovered = has_recovered,
                        .commits = commits != UsualCommits::none,
                        .last_fetch = requests.last_fetch};
  for (const GroupId id : requests.groups)
    if (const OutsideGroup& group = view.outside()->groups.at(id);
        !group.rebalances.empty() && (group.members == 0 || group.rebalances.back().end >= requests.last_fetch))
      progress.last_fetch = kStart;
  add_fault_times(view, progress);
  release(view, pace_.records_due(progress));
  send(view);
}

// A key chooses the partition as in the Java producer.
void Feed::release(const View& view, std::size_t count) {
  for (; released_ < count; ++released_) {
    const FeedRecord& record = records_[released_];
    const auto partitions = static_cast<std::size_t>(view.metadata().partition_count(view.topic(record.topic)));
    if (partitions == 0) return void(failure_ = error_name(ErrorCode::UNKNOWN_TOPIC_OR_PARTITION));
    const std::size_t choice =
        record.key ? static_cast<std::size_t>(core::murmur2(*record.key) & 0x7fff'ffff) : without_key_[record.topic]++;
    parts_[{record.topic, static_cast<std::int32_t>(choice % partitions)}].waiting.push_back(released_);
  }
}

void Feed::close_batch(Part& part) const {
  constexpr std::size_t kMostBytes = 16 << 10;       // the default of batch.size
  constexpr std::int64_t kProducerId = 999'999'999;  // the controller allocates far fewer
  const std::int64_t now = std::chrono::system_clock::now().time_since_epoch() / 1ms;
  std::deque<std::string> contents;
  std::vector<Record> records;
  std::size_t bytes = 0;
  for (const std::size_t index : part.waiting) {
    bytes += contents.emplace_back(record_content(records_[index].key, records_[index].value)).size();
    if (bytes > kMostBytes && !records.empty()) break;
    records.push_back({static_cast<std::int32_t>(records.size()), now, contents.back(), std::nullopt});
  }
  part.count = records.size();
  write_batch(part.batch,
              {.last_offset_delta = records.back().offset_delta,
               .max_timestamp = now,
               .producer_id = kProducerId,
               .producer_epoch = 0,
               .base_sequence = part.sequence},
              records);
}

// Each broker has at most one request of the feed.
void Feed::send(const View& view) {
  const Api& api = *find_api(kProduceKey);
  std::set<std::int32_t> busy;
  for (const auto& [where, part] : parts_) busy.insert(part.connection);
  std::map<std::int32_t, Data> requests;
  for (auto& [where, part] : parts_) {
    const PartitionRegistration* registration = view.metadata().partition({view.topic(where.first), where.second});
    if (part.connection != 0 || part.waiting.empty() || registration == nullptr || !registration->leader.known())
      continue;
    if (!connections_.contains(registration->leader))
      connections_[registration->leader] = link_.open_feed(registration->leader);
    const std::int32_t connection = connections_.at(registration->leader);
    if (busy.contains(connection)) continue;
    if (part.batch.empty()) close_batch(part);
    part.connection = connection;
    Data& request = requests.try_emplace(connection, api.request).first->second.set("acks", -1).set("timeout", 30'000);
    Data& topic = request.add("topics").set_text("name", where.first);
    topic.add("partitions").set("index", where.second).set_text("records", part.batch);
  }
  for (const auto& [connection, request] : requests)
    link_.send_feed(connection, request_frame(api, kFeedProduceVersion, 0, "kafkasim-feed", request));
}

void Feed::on_response(std::int32_t connection, std::string_view frame) {
  constexpr std::size_t kLengthAndCorrelation = 8;
  if (std::ranges::none_of(connections_, [connection](const auto& known) { return known.second == connection; }))
    return;
  ByteReader reader{frame.substr(kLengthAndCorrelation)};
  const Data response = Data::read(find_api(kProduceKey)->response, reader, {kFeedProduceVersion});
  for (const Data& topic : response["topics"])
    for (const Data& answer : topic["partitions"]) {
      Part& part = parts_.at({topic["name"].text(), answer["index"].int32()});
      part.connection = 0;
      // A schedule sets the clocks of the brokers wrong for a short time.
      const auto error = static_cast<ErrorCode>(answer["error"].number());
      if (error != ErrorCode::NONE && error != ErrorCode::INVALID_TIMESTAMP && !retriable(error))
        failure_ = error_name(error);
      if (error != ErrorCode::NONE) continue;
      part.waiting.erase(part.waiting.begin(), part.waiting.begin() + static_cast<std::ptrdiff_t>(part.count));
      part.sequence += static_cast<std::int32_t>(part.count);
      part.batch.clear();
      acknowledged_ += part.count;
    }
}

void Feed::on_closed(std::int32_t connection) {
  if (erase_if(connections_, [connection](const auto& known) { return known.second == connection; }) == 0) return;
  for (auto& [where, part] : parts_)
    if (part.connection == connection) part.connection = 0;
}

}  // namespace kafkasim::sim::wire
