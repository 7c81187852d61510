#include "sim/serve/gateway/call.hpp"

#include <algorithm>
#include <ranges>

#include "core/protocol/record_size.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim::wire {
namespace {

constexpr std::int32_t kMaxPartitionNumber = 1'000'000;

std::int32_t partition_number(const Data& partition) {
  return partition.is_structure() ? partition["index"].int32() : partition.int32();
}

bool has_uuid(const Data& topic) { return topic.has("id") && !topic["id"].view().empty(); }

}  // namespace

std::string error_name(ErrorCode error) {
  static constexpr std::pair<ErrorCode, const char*> kNames[] = {
      {kInvalidGroupId, "INVALID_GROUP_ID"},
      {kUnsupportedSaslMechanism, "UNSUPPORTED_SASL_MECHANISM"},
      {kIllegalSaslState, "ILLEGAL_SASL_STATE"},
      {kUnsupportedCompressionType, "UNSUPPORTED_COMPRESSION_TYPE"},
      {kGroupSubscribedToTopic, "GROUP_SUBSCRIBED_TO_TOPIC"},
      {kResourceNotFound, "RESOURCE_NOT_FOUND"},
      {kDuplicateResource, "DUPLICATE_RESOURCE"},
      {kUnacceptableCredential, "UNACCEPTABLE_CREDENTIAL"},
      {kTransactionalIdNotFound, "TRANSACTIONAL_ID_NOT_FOUND"},
      {kMismatchedEndpointType, "MISMATCHED_ENDPOINT_TYPE"},
      {kInvalidRegularExpression, "INVALID_REGULAR_EXPRESSION"}};
  for (const auto& [code, its_name] : kNames)
    if (code == error) return its_name;
  return std::string{name(error)};
}

Shared::Shared(World& its_world, const Journal& its_journal, const Hindsight& later, Outlet* its_outlet)
    : world{its_world},
      journal{its_journal},
      outlet{its_outlet},
      names{world, later.names, journal.limits.names},
      records{world, journal, later.repeated},
      groups{world} {
  for (const Host& host : world.hosts)
    if (host.role == Role::broker) brokers.push_back(host.node);
  for (const std::string& user : journal.users)
    for (const int mechanism : {kScramSha256, kScramSha512}) credentials.push_back({user, mechanism, kLeastIterations});
}

void Shared::warn(const std::string& text) {
  constexpr std::size_t kMaxWarnings = 100;
  if (outlet != nullptr && warnings_.size() < kMaxWarnings && warnings_.insert(text).second) outlet->warn(text);
}

Instant Shared::simulated_time(std::int64_t unix_ms) const {
  constexpr std::int64_t kRange = (std::int64_t{1} << 61) / 1'000'000;  // 73 years; differences must not overflow
  return kStart + 1ms * (std::clamp(unix_ms, journal.start_ms - kRange, journal.start_ms + kRange) - journal.start_ms);
}

std::int64_t Shared::unix_ms(Instant time) const { return journal.start_ms + milliseconds(time); }

Duration duration_of(const Data& milliseconds) { return 1ms * std::max(milliseconds.int32(), 0); }

void set_error(Data& answer, ErrorCode error, std::string message) {
  answer.set("error", error).set_text("message", std::move(message));
}

Call::Call(Shared& its_shared, DecodedRequest request)
    : shared{its_shared},
      api{request.api},
      version{request.version.value_or(0)},
      in{std::move(request.content)},
      out{api.response},
      correlation{request.correlation} {
  sender.client_id = request.client_id;
  if (!request.version) out.set("error", ErrorCode::UNSUPPORTED_VERSION);  // the response lists the versions
}

const MetadataImage& Call::metadata() const { return View{world()}.metadata(); }

OutsideApplication& Call::application() const { return world().outside_history->applications.at(sender.application); }

bool Call::is_internal(TopicId topic) const { return topic.known() && world().plan->names->is_internal(topic); }

SecurityProtocol Call::protocol() const {
  const std::size_t index = first_port / shared.brokers.size();
  return index < shared.journal.protocols.size() ? shared.journal.protocols[index] : SecurityProtocol::plaintext;
}

void Call::at_broker(std::function<void(const core::Broker&)> fill) {
  ask(ApiVersionsRequest{},
      [fill = std::move(fill)](const ApiVersionsResponse&, const core::Broker& asked) { fill(asked); });
}

TopicId Call::topic_of(const Data& topic) const {
  return has_uuid(topic) ? shared.names.find_uuid(topic["id"].view()) : shared.names.find_topic(topic["name"].view());
}

Call::Answers Call::each_partition(const Data& asked, Data& answer,
                                   const std::function<ErrorCode(TopicPartition, const Data&, Data&)>& take,
                                   ErrorCode unknown, std::optional<ErrorCode> illegal) {
  Answers answers;
  std::set<TopicPartition> seen;
  for (const Data& topic : asked["topics"]) {
    const TopicId id = topic_of(topic);
    std::optional<std::string> name;
    if (id.known() || !has_uuid(topic)) name = id.known() ? world().plan->names->topic(id) : topic["name"].text();
    Data& topic_answer = answer.add("topics").set_text("name", topic["name"].text());
    if (has_uuid(topic)) topic_answer.set_text("id", topic["id"].text());
    for (const Data& partition : topic["partitions"]) {
      const TopicPartition tp{id, partition_number(partition)};
      if (id.known() && !seen.insert(tp).second) continue;
      Data& partition_answer = topic_answer.add("partitions").set("index", tp.partition);
      ErrorCode error = !id.known() && has_uuid(topic) ? ErrorCode::UNKNOWN_TOPIC_ID : unknown;
      const bool valid = id.known() && tp.partition >= 0 && tp.partition < kMaxPartitionNumber;
      // The handler of Produce must see the batch before it injects an error.
      if (valid) error = api.key == kProduceKey ? ErrorCode::NONE : injected_error(world().plan->names->topic(id));
      if (valid && error == ErrorCode::NONE) error = take(tp, partition, partition_answer);
      if (!valid || error != ErrorCode::NONE) error = denial_or(error, name);
      if (illegal && !is_legal_topic_name(topic["name"].view())) error = *illegal;
      partition_answer.set("error", error);
      if (valid && error == ErrorCode::NONE) answers[tp] = &partition_answer;
    }
  }
  return answers;
}

Assignment Call::partitions_in(const Data& parent) const {
  std::set<TopicPartition> partitions;
  for (const Data& topic : parent["topics"])
    for (const Data& partition : topic["partitions"])
      if (const TopicPartition tp{topic_of(topic), partition_number(partition)};
          tp.topic.known() && tp.partition >= 0 && tp.partition < kMaxPartitionNumber)
        partitions.insert(tp);
  return {std::from_range, partitions};
}

void Call::add_topics(Data& parent, const Assignment& partitions,
                      const std::function<void(Data&, TopicPartition)>& add) {
  Data* topic = nullptr;
  TopicId current;
  for (const TopicPartition tp : partitions) {
    if (std::exchange(current, tp.topic) != tp.topic || topic == nullptr) {
      topic = &parent.add("topics");
      if (topic->has("name")) topic->set_text("name", world().plan->names->topic(tp.topic));
      if (topic->has("id")) topic->set_text("id", shared.names.uuid(tp.topic, metadata().incarnations.of(tp.topic)));
    }
    if (add)
      add(*topic, tp);
    else
      topic->push("partitions", tp.partition);
  }
}

void Call::describe_broker(Data& node, BrokerId id) const {
  const auto place = std::ranges::find(shared.brokers, id) - shared.brokers.begin();
  const std::size_t port = first_port + static_cast<std::size_t>(place);
  node.set("node", id.value()).set_text("host", shared.journal.host);
  node.set("port", port < shared.journal.ports.size() ? shared.journal.ports[port] : -1);
  if (const std::string& rack = View{world()}.broker_host(id)->rack; node.has("rack") && !rack.empty())
    node.set_text("rack", rack);
}

GroupId Call::own_group(std::string_view name) {
  const GroupId id = shared.names.group(name);
  if (id.value() < std::ssize(world().scenario().consumers)) {
    shared.warn("the group '" + std::string{name} + "' has simulated members; give the real client another group.id");
    return {};
  }
  shared.groups.add(id);
  application().last_group = id;
  application().last_transactional_id = {};
  return id;
}

}  // namespace kafkasim::sim::wire
