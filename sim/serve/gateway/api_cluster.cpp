// ApiVersions, Metadata, DescribeCluster, FindCoordinator, and SASL on a port without it.
#include <algorithm>

#include "core/broker/authorizer.hpp"
#include "sim/run/world/world.hpp"
#include "sim/serve/gateway/call.hpp"

namespace kafkasim::sim::wire {
namespace {

// Returns "" if the request does not show the library. Before version 3, it has no name of the software,
// and the version and the default client.id are the only signs.
std::string_view library_of(int version, std::string_view software, std::string_view client_id) {
  constexpr std::pair<std::string_view, std::string_view> kSigns[] = {{"apache-kafka-java", "java"},
                                                                      {"rdkafka", "librdkafka"},
                                                                      {"confluent-kafka", "librdkafka"},
                                                                      {"aiokafka", "aiokafka"},
                                                                      {"kafka-python", "kafka-python"},
                                                                      {"kafkajs", "kafkajs"},
                                                                      {"sarama", "sarama"},
                                                                      {"kgo", "franz-go"},
                                                                      {"kafka-go", "kafka-go"}};
  for (const auto& [sign, library] : kSigns)
    if ((software.empty() ? client_id : software).contains(sign)) return library;
  return version == 2 ? "kafkajs" : version == 0 && client_id.empty() ? "kafka-go" : "";
}

void add_feature(Call& call, const char* name, std::int64_t highest, std::int64_t level) {
  constexpr int kFirstWithMinimumZero = 4;
  if (call.version >= kFirstWithMinimumZero) call.out.add("supported").set_text("name", name).set("max", highest);
  if (level > 0) call.out.add("finalized").set_text("name", name).set("min", level).set("max", level);
}

// The highest level of metadata.version in each release.
constexpr std::pair<Release, int> kMetadataLevels[] = {{{3, 3}, 7},  {{3, 4}, 8},  {{3, 5}, 11}, {{3, 6}, 14},
                                                       {{3, 7}, 19}, {{3, 8}, 20}, {{3, 9}, 21}, {{4, 0}, 25},
                                                       {{4, 1}, 27}, {{4, 2}, 29}, {{4, 3}, 30}, {{4, 4}, 33}};

int metadata_level(Release release) {
  int level = kMetadataLevels[0].second;
  for (const auto& [first, its_level] : kMetadataLevels)
    if (first <= release) level = its_level;
  return level;
}

void add_kraft_features(Call& call, const core::Broker& broker) {
  const Scenario& scenario = call.world().scenario();
  const Release finalized = broker.image().metadata_version;
  const int level =
      metadata_level(finalized == Release{} ? scenario.cluster.metadata_version.value_or(scenario.release) : finalized);
  call.out.add("supported")
      .set_text("name", "metadata.version")
      .set("min", kMetadataLevels[0].second)
      .set("max", std::max(level, metadata_level(scenario.release)));
  call.out.add("finalized").set_text("name", "metadata.version").set("min", level).set("max", level);
  add_feature(call, "eligible.leader.replicas.version", 1, scenario.cluster.elr ? 1 : 0);
  add_feature(call, "kraft.version", 1, 0);
}

void describe_partition(const MetadataImage& image, const MetadataResponse::Partition& part, Data& answer) {
  answer.set("error", part.error).set("index", part.partition.partition);
  answer.set("leader", part.leader.value()).set("epoch", part.leader_epoch.value());
  const PartitionRegistration& registration = *image.partition(part.partition);
  for (const BrokerId replica : registration.isr) answer.push("isr", replica.value());
  for (const BrokerId replica : registration.replicas) {
    answer.push("replicas", replica.value());
    const BrokerRegistration* known = image.broker(replica);
    if (known == nullptr || known->fenced || known->has_offline(part.partition))
      answer.push("offline", replica.value());
  }
}

void answer_metadata(Call& call, const MetadataResponse& response, const core::Broker& broker) {
  for (const BrokerId id : response.brokers) call.describe_broker(call.out.add("brokers"), id);
  call.out.set_text("cluster_id", call.shared.names.cluster_id());
  const bool zookeeper = broker.zookeeper_mode() != nullptr;
  call.out.set("controller", (zookeeper ? response.controller : broker.id()).value());
  if (call.in["cluster_operations"].flag())
    call.out.set("operations", authorized_operations(call, AclResource::Type::cluster, core::kClusterResource));
  const Catalogue& names = *call.world().plan->names;
  for (const TopicId topic : response.unknown)
    call.out.add("topics").set("error", ErrorCode::UNKNOWN_TOPIC_OR_PARTITION).set_text("name", names.topic(topic));
  for (const TopicId topic : response.unauthorized ? *response.unauthorized : std::vector<TopicId>{})
    call.out.add("topics").set("error", ErrorCode::TOPIC_AUTHORIZATION_FAILED).set_text("name", names.topic(topic));
  Data* answer = nullptr;
  TopicId current;
  for (const MetadataResponse::Partition& part : response.partitions) {
    if (const TopicId topic = part.partition.topic; std::exchange(current, topic) != topic || answer == nullptr) {
      answer = &call.out.add("topics").set_text("name", names.topic(topic)).set("internal", names.is_internal(topic));
      answer->set_text("id", call.shared.names.uuid(topic, response.incarnations.of(topic)));
      if (call.in["topic_operations"].flag())
        answer->set("operations", authorized_operations(call, AclResource::Type::topic, names.topic(topic)));
    }
    describe_partition(broker.image(), part, answer->add("partitions"));
  }
}

bool may_create(const Call& call, std::string_view topic) {
  return !call.rules().checks_all_permissions || call.has_cluster_substitute() ||
         call.has_permission(AclResource::Type::topic, topic, core::PermissionUse::creation);
}

void find_one_coordinator(Call& call, std::string_view key, Data& answer) {
  constexpr int kGroup = 0, kTransaction = 1;
  if (call.injected_error() != ErrorCode::NONE) return void(answer.set("error", call.injected));
  FindCoordinatorRequest request;
  const std::int64_t type = call.in["type"].number();
  if (type == kGroup) request.group = call.shared.names.group(key);
  if (type == kTransaction) request.transactional_id = call.shared.names.transactional_id(key);
  if (!request.group.known() && !request.transactional_id.known()) {
    answer.set("error", ErrorCode::INVALID_REQUEST);
    return;
  }
  call.ask(request, [&call, &answer](const FindCoordinatorResponse& response, const core::Broker&) {
    answer.set("error", response.error);
    if (response.node.known()) call.describe_broker(answer, response.node);
  });
}

}  // namespace

void api_versions(Call& call) {
  // A request with an unknown version is not read. It gets only the versions of ApiVersions, so the client asks again.
  const bool is_read = !call.out["error"].flag();
  if (const std::string_view library = library_of(call.version, call.in["software"].view(), call.sender.client_id);
      !library.empty() && is_read)
    call.application().libraries.emplace(library);
  // Old releases of librdkafka need Produce version 0 in the list before they compress (KAFKA-18659).
  for (const Api& api : apis())
    if (api.journal <= call.shared.journal.version && (is_read || api.key == call.api.key))
      call.out.add("apis")
          .set("key", api.key)
          .set("first", api.key == kProduceKey ? 0 : api.first)
          .set("last", api.last);
  call.ask(ApiVersionsRequest{}, [&call](const ApiVersionsResponse& response, const core::Broker& broker) {
    call.out.set("features_epoch", broker.image().end);
    add_feature(call, "group.version", 1, call.world().scenario().release >= Release{4, 0} ? 1 : 0);
    add_feature(call, "transaction.version", 2, response.transaction_version);
    if (call.rules().lists_kraft_features && broker.zookeeper_mode() == nullptr) add_kraft_features(call, broker);
  });
}

// A listener with SASL handles these requests itself while the client authenticates.
void refuse_sasl(Call& call) {
  if (call.api.key == kSaslHandshakeKey && !uses_sasl(call.protocol()))
    call.shared.warn("a client uses SASL on a port without it; add --security SASL_PLAINTEXT or --security SASL_SSL");
  call.out.set("error", kIllegalSaslState);
}

void describe_metadata(Call& call) {
  const Data& topics = call.in["topics"];
  const BrokerConfig& config = call.world().scenario().cluster.config;
  MetadataRequest request;
  request.all = topics.null() || (call.version == 0 && topics.size() == 0);
  const bool creates = call.in["create"].flag() && config.auto_create_topics_enable;
  std::int64_t partitions = std::ssize(call.metadata().partitions);
  std::set<TopicId> seen;
  for (const Data& topic : topics) {
    const std::string_view name = topic["name"].view();
    const bool by_id = topic["id"].view().find_first_not_of('\0') != std::string_view::npos;
    TopicId id = by_id ? call.shared.names.find_uuid(topic["id"].view()) : call.shared.names.find_topic(name);
    ErrorCode error = by_id                       ? ErrorCode::UNKNOWN_TOPIC_ID
                      : is_legal_topic_name(name) ? ErrorCode::UNKNOWN_TOPIC_OR_PARTITION
                                                  : ErrorCode::INVALID_TOPIC_EXCEPTION;
    const std::string_view meant = id.known() ? call.world().plan->names->topic(id) : name;
    ErrorCode refusal = call.injected_error(meant);
    if (refusal == ErrorCode::NONE && by_id == id.known())  // the broker checks the names that it knows
      refusal = call.authorize(AclResource::Type::topic, meant);
    if (refusal == ErrorCode::NONE && creates && error == ErrorCode::INVALID_TOPIC_EXCEPTION && !may_create(call, name))
      refusal = ErrorCode::TOPIC_AUTHORIZATION_FAILED;
    if (refusal != ErrorCode::NONE) {
      error = refusal;
      id = {};
    } else if (creates && !by_id && is_legal_topic_name(name) && !call.metadata().topics.contains(id)) {
      partitions += config.num_partitions;
      const bool fits = partitions <= call.shared.journal.limits.partitions;
      id = fits ? call.shared.names.topic(name) : TopicId{};
      if (!fits) error = too_many_partitions(call);
    }
    if (id.known()) {
      if (seen.insert(id).second) request.topics.push_back(id);
      continue;
    }
    Data& answer = call.out.add("topics").set("error", error).set_text("id", topic["id"].text());
    if (!by_id) answer.set_text("name", std::string{name});
  }
  request.allow_auto_topic_creation = creates;
  call.ask(std::move(request), [&call](const MetadataResponse& response, const core::Broker& broker) {
    answer_metadata(call, response, broker);
  });
}

void describe_cluster(Call& call) {
  if (call.in["endpoint_type"].number() != 1) {
    call.out.set("error", kMismatchedEndpointType).set_text("message", "The controllers have no port.");
    return;
  }
  if (call.in["operations"].flag())
    call.out.set("operations", authorized_operations(call, AclResource::Type::cluster, core::kClusterResource));
  call.at_broker([&call](const core::Broker& broker) {
    call.out.set_text("cluster_id", call.shared.names.cluster_id()).set("controller", broker.id().value());
    for (const auto& [id, registration] : broker.image().brokers)
      if (!registration.fenced || call.in["fenced"].flag())
        call.describe_broker(call.out.add("brokers").set("fenced", registration.fenced), id);
  });
}

void find_coordinator(Call& call) {
  constexpr int kFirstWithList = 4;
  if (call.version < kFirstWithList) return find_one_coordinator(call, call.in["key"].view(), call.out);
  for (const Data& key : call.in["keys"])
    find_one_coordinator(call, key.view(), call.out.add("coordinators").set_text("key", key.text()));
}

}  // namespace kafkasim::sim::wire
