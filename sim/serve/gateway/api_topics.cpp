// The admin requests about topics and partitions.
#include <algorithm>

#include <fmt/format.h>

#include "core/base/id_map.hpp"
#include "core/protocol/topic_settings.hpp"
#include "sim/run/world/world.hpp"
#include "sim/serve/gateway/call.hpp"

namespace kafkasim::sim::wire {
namespace {

std::vector<BrokerId> brokers_in(const Data& list) {
  std::vector<BrokerId> brokers;
  for (const Data& broker : list) brokers.emplace_back(broker.int32());
  return brokers;
}

// Only a client that may describe the topic learns whether it exists, and which name an id has.
bool may_delete(const Call& call, std::string_view topic, Data& answer) {
  const bool by_id = answer["name"].null();
  const bool is_visible = call.may_see(AclResource::Type::topic, topic);
  if (!by_id && !is_visible) return false;
  if (!call.metadata().topics.contains(call.shared.names.find_topic(topic))) return true;
  if (is_visible) answer.set_text("name", std::string{topic});
  return call.authorize(AclResource::Type::topic, topic) == ErrorCode::NONE;
}

bool is_authorized_for(const Call& call, std::string_view topic, Data& answer) {
  if (call.has_cluster_substitute()) return true;
  if (call.api.name == "DeleteTopics" && call.rules().checks_all_permissions) return may_delete(call, topic, answer);
  return call.authorize(AclResource::Type::topic, topic) == ErrorCode::NONE;
}

// The error that the request gets for this topic before the controller looks at it, or NONE.
ErrorCode early_error(Call& call, std::string_view topic, Data& answer) {
  if (call.injected_error(topic) != ErrorCode::NONE) return call.injected;
  if (!is_authorized_for(call, topic, answer)) return ErrorCode::TOPIC_AUTHORIZATION_FAILED;
  return call.has_expired() ? ErrorCode::REQUEST_TIMED_OUT : ErrorCode::NONE;
}

// Calls `take(topic, answer)` for each entry of `topics`. A topic that is listed twice gets one INVALID_REQUEST.
void each_distinct_topic(Call& call, const Data& topics, const std::function<void(const Data&, Data&)>& take) {
  const auto name_of = [](const Data& topic) -> const Data& { return topic.is_structure() ? topic["name"] : topic; };
  const auto key_of = [&](const Data& topic) { return (name_of(topic).null() ? topic["id"] : name_of(topic)).view(); };
  std::map<std::string_view, int> mentions;
  for (const Data& topic : topics) ++mentions[key_of(topic)];
  for (const Data& topic : topics) {
    const int count = std::exchange(mentions[key_of(topic)], 0);
    if (count == 0) continue;
    Data& answer = call.out.add("topics").set_text(name_of(topic).null() ? "id" : "name", std::string{key_of(topic)});
    const TopicId by_id = name_of(topic).null() ? call.shared.names.find_uuid(key_of(topic)) : TopicId{};
    const std::string_view name = by_id.known() ? call.world().plan->names->topic(by_id) : name_of(topic).view();
    if (count > 1)
      set_error(answer, ErrorCode::INVALID_REQUEST, "The request lists this topic more than once.");
    else if (!answer.set("error", early_error(call, name, answer))["error"].flag())
      take(topic, answer);
  }
}

// The partitions count against the limit until the call ends. Returns false if they exceed it.
bool reserve_partitions(Call& call, std::int64_t count, Data& answer) {
  Shared& shared = call.shared;
  if (std::ssize(call.metadata().partitions) + shared.requested_partitions + count > shared.journal.limits.partitions) {
    set_error(answer, too_many_partitions(call), "The simulated cluster has too many partitions.");
    return false;
  }
  shared.requested_partitions += count;
  call.reserved_partitions += count;
  return true;
}

// Returns false, and sets the error, if the counts or the assignment are invalid.
bool read_placement(const Data& topic, const BrokerConfig& defaults, CreateTopicsRequest& request, Data& answer) {
  const std::int32_t partitions = topic["partitions"].int32(), factor = topic["factor"].int32();
  request.num_partitions = partitions == -1 ? defaults.num_partitions : partitions;
  request.replication_factor = factor == -1 ? defaults.default_replication_factor : factor;
  std::map<std::int32_t, std::vector<BrokerId>> assignment;
  for (const Data& row : topic["assignments"]) assignment[row["index"].int32()] = brokers_in(row["brokers"]);
  if (!assignment.empty()) {
    request.num_partitions = static_cast<std::int32_t>(topic["assignments"].size());
    request.replication_factor = static_cast<std::int32_t>(assignment.begin()->second.size());
    for (const auto& [index, replicas] : assignment)
      if (index == std::ssize(request.assignments)) request.assignments.push_back(replicas);
    if (partitions != -1 || factor != -1)
      set_error(answer, ErrorCode::INVALID_REQUEST, "With an assignment, the partitions and the factor must be -1.");
    else if (std::ssize(request.assignments) != request.num_partitions)
      set_error(answer, ErrorCode::INVALID_REPLICA_ASSIGNMENT, "The partitions must be numbered from 0.");
  } else if (request.replication_factor < 1) {
    set_error(answer, ErrorCode::INVALID_REPLICATION_FACTOR, "The replication factor must be at least 1.");
  } else if (request.num_partitions < 1) {
    set_error(answer, ErrorCode::INVALID_PARTITIONS, "The number of partitions must be at least 1.");
  }
  return !answer["error"].flag();
}

// What the controller answers, and why.
struct Refusal {
  ErrorCode error = ErrorCode::NONE;
  std::string message{};
};

Refusal check_assignments(const MetadataImage& image, const std::vector<std::vector<BrokerId>>& assignments,
                          std::int64_t factor) {
  const auto invalid = [](const std::string& why) { return Refusal{ErrorCode::INVALID_REPLICA_ASSIGNMENT, why}; };
  for (const std::vector<BrokerId>& replicas : assignments) {
    for (const BrokerId id : replicas) {
      const std::string broker = "The assignment has broker " + std::to_string(id.value());
      if (image.broker(id) == nullptr) return invalid(broker + ", which is not registered.");
      if (std::ranges::count(replicas, id) > 1) return invalid(broker + " more than once.");
    }
    if (replicas.empty() || std::ssize(replicas) != factor)
      return invalid(
          fmt::format("A partition has {} replicas, but the replication factor is {}.", replicas.size(), factor));
  }
  if (factor <= std::ssize(image.brokers)) return {};
  return {
      ErrorCode::INVALID_REPLICATION_FACTOR,
      fmt::format("The replication factor is {}, but only {} broker(s) are registered.", factor, image.brokers.size())};
}

Refusal check_new_partitions(const MetadataImage& image, const CreatePartitionsRequest& request) {
  const std::int32_t present = image.partition_count(request.topic);
  if (present == 0) return {ErrorCode::UNKNOWN_TOPIC_OR_PARTITION};
  if (request.count <= present)
    return {ErrorCode::INVALID_PARTITIONS, "The topic already has " + std::to_string(present) + " partition(s)."};
  if (!request.assignments.empty() && std::ssize(request.assignments) != request.count - present)
    return {ErrorCode::INVALID_REPLICA_ASSIGNMENT,
            fmt::format("The request adds {} partition(s), but has {} assignment(s).", request.count - present,
                        request.assignments.size())};
  return check_assignments(image, request.assignments, std::ssize(image.partition({request.topic, 0})->replicas));
}

// `error` is the controller's, or that of `expected` with validate_only.
void answer_with(Data& answer, ErrorCode error, const Refusal& expected) {
  answer.set("error", error);
  if (error == expected.error && !expected.message.empty()) answer.set_text("message", expected.message);
}

void create_topic(Call& call, const Data& topic, Data& answer) {
  const BrokerConfig& defaults = call.world().scenario().cluster.config;
  CreateTopicsRequest request;
  request.topic = call.shared.names.topic(topic["name"].view());
  request.config = topic_defaults(defaults);
  if (!request.topic.known()) return set_error(answer, ErrorCode::INVALID_TOPIC_EXCEPTION, "The name is illegal.");
  if (call.is_internal(request.topic))
    return set_error(answer, ErrorCode::TOPIC_ALREADY_EXISTS, "The internal topics exist from the start.");
  SettingMap written;
  for (const Data& setting : topic["configs"])
    if (std::string problem = setting["value"].null() ? "The value is null: " + setting["name"].text()
                                                      : set_topic_setting(call, request.config, setting["name"].text(),
                                                                          setting["value"].text(), written);
        !problem.empty())
      return set_error(answer, ErrorCode::INVALID_CONFIG, std::move(problem));
  if (std::string problem = conflict_in(call, request.config, written); !problem.empty())
    return set_error(answer, ErrorCode::INVALID_CONFIG, std::move(problem));
  if (!read_placement(topic, defaults, request, answer) || !reserve_partitions(call, request.num_partitions, answer))
    return;
  const Refusal exists{ErrorCode::TOPIC_ALREADY_EXISTS, "Topic '" + topic["name"].text() + "' already exists."};
  const auto finish = [&call, &answer, request, written, exists](std::optional<ErrorCode> result,
                                                                 const core::Broker& broker) {
    const Refusal expected = result == exists.error || (!result && broker.image().topics.contains(request.topic))
                                 ? exists
                                 : check_assignments(broker.image(), request.assignments, request.replication_factor);
    answer_with(answer, result.value_or(expected.error), expected);
    if (answer["error"].flag()) return;
    if (!call.rules().checks_all_permissions || call.may_see(request.topic)) {
      answer.set("partitions", request.num_partitions).set("factor", request.replication_factor);
      add_topic_settings(call, broker, request.config, written, nullptr, answer);
    } else {
      answer.set("config_error", ErrorCode::TOPIC_AUTHORIZATION_FAILED);
    }
    if (!result) return;
    answer.set_text("id", call.shared.names.uuid(request.topic, call.metadata().incarnations.of(request.topic)));
    call.shared.written.topics[request.topic] = written;
  };
  if (call.in["validate_only"].flag())
    call.at_broker([finish](const core::Broker& broker) { finish(std::nullopt, broker); });
  else
    call.ask(request, [finish](const CreateTopicsResponse& response, const core::Broker& broker) {
      finish(response.error, broker);
    });
}

void delete_topic(Call& call, TopicId topic, Data& answer) {
  if (!may_change_topic(call, topic, answer)) return;
  // The topic is missing now, but another client could create it before the controller gets this request.
  if (!call.has_cluster_substitute() && call.authorize(topic) != ErrorCode::NONE)
    return void(answer.set("error", ErrorCode::UNKNOWN_TOPIC_OR_PARTITION));
  call.shared.groups.before_deletion(topic);
  call.ask(DeleteTopicsRequest{topic},
           [&call, &answer, topic](const DeleteTopicsResponse& response, const core::Broker&) {
             answer.set("error", response.error);
             if (response.error == ErrorCode::NONE) call.shared.written.topics[topic].clear();
           });
}

}  // namespace

ErrorCode too_many_partitions(Call& call) {
  call.shared.warn("the cluster would have more than " + std::to_string(call.shared.journal.limits.partitions) +
                   " partitions; raise --max-partitions");
  return ErrorCode::POLICY_VIOLATION;
}

bool may_change_topic(Call& call, TopicId topic, Data& answer) {
  const Scenario& scenario = call.world().scenario();
  const bool has_simulated_clients = !scenario.producers.empty() || !scenario.consumers.empty();
  if (!topic.known())
    answer.set("error", ErrorCode::UNKNOWN_TOPIC_OR_PARTITION);
  else if (call.is_internal(topic) || (has_simulated_clients && topic.value() < std::ssize(scenario.topics)))
    set_error(answer, ErrorCode::POLICY_VIOLATION,
              "Only the timeline can change internal topics and those of simulated clients.");
  return !answer["error"].flag();
}

void create_topics(Call& call) {
  constexpr std::size_t kMaxTopics = 5000;  // each answer lists all settings
  if (call.in["topics"].size() > kMaxTopics) throw BadInput{"CreateTopics has more than 5,000 topics"};
  each_distinct_topic(call, call.in["topics"],
                      [&](const Data& topic, Data& answer) { create_topic(call, topic, answer); });
}

void delete_topics(Call& call) {
  Names& names = call.shared.names;
  each_distinct_topic(call, call.in["names"], [&](const Data& name, Data& answer) {
    delete_topic(call, names.find_topic(name.view()), answer);
  });
  each_distinct_topic(call, call.in["topics"], [&](const Data& topic, Data& answer) {
    if (!topic["name"].null())
      delete_topic(call, names.find_topic(topic["name"].view()), answer);
    else if (const TopicId id = names.find_uuid(topic["id"].view()); id.known())
      delete_topic(call, id, answer.set_text("name", call.world().plan->names->topic(id)));
    else
      answer.set("error", ErrorCode::UNKNOWN_TOPIC_ID);
  });
}

void create_partitions(Call& call) {
  each_distinct_topic(call, call.in["topics"], [&](const Data& topic, Data& answer) {
    CreatePartitionsRequest request{
        call.shared.names.find_topic(topic["name"].view()), std::max(topic["count"].int32(), 0), {}};
    if (!may_change_topic(call, request.topic, answer)) return;
    const std::int32_t present = call.metadata().partition_count(request.topic);
    if (!reserve_partitions(call, std::max(request.count - present, 0), answer)) return;
    for (const Data& row : topic["assignments"]) request.assignments.push_back(brokers_in(row["brokers"]));
    const Refusal expected = check_new_partitions(call.metadata(), request);
    if (call.in["validate_only"].flag()) return answer_with(answer, expected.error, expected);
    call.ask(std::move(request), [&answer, expected](const CreatePartitionsResponse& response, const core::Broker&) {
      answer_with(answer, response.error, expected);
    });
  });
}

void delete_records(Call& call) {
  call.each_partition(call.in, call.out, [&](TopicPartition tp, const Data& asked, Data& answer) {
    if (call.authorize(tp.topic) != ErrorCode::NONE) return ErrorCode::TOPIC_AUTHORIZATION_FAILED;
    if (call.is_internal(tp.topic)) return ErrorCode::INVALID_TOPIC_EXCEPTION;
    if (asked["offset"].number() < -1) return ErrorCode::OFFSET_OUT_OF_RANGE;
    call.ask(DeleteRecordsRequest{tp, Offset{asked["offset"].number()}, duration_of(call.in["timeout"])},
             [&answer](const DeleteRecordsResponse& response, const core::Broker&) {
               answer.set("error", response.error).set("low_watermark", response.low_watermark.value());
             });
    return ErrorCode::NONE;
  });
}

void elect_leaders(Call& call) {
  ElectLeadersRequest request{call.in["type"].flag(), {}};
  const Call::Answers answers = call.each_partition(call.in, call.out, [&](TopicPartition tp, const Data&, Data&) {
    request.partitions.push_back(tp);
    return ErrorCode::NONE;
  });
  if (call.in["topics"].null())
    for (const auto& [tp, registration] : call.metadata().partitions) request.partitions.push_back(tp);
  call.ask(std::move(request), [&call, answers](const ElectLeadersResponse& response, const core::Broker&) {
    call.out.set("error", response.error);
    for (const auto& [tp, answer] : answers) answer->set("error", response.error);
    IdMap<TopicPartition, ErrorCode> unasked;
    Assignment listed;
    for (const ElectLeadersResponse::Partition& part : response.partitions)
      if (answers.contains(part.partition))
        answers.at(part.partition)->set("error", part.error);
      else if (part.error != ErrorCode::ELECTION_NOT_NEEDED && unasked.emplace(part.partition, part.error).second)
        listed.push_back(part.partition);
    call.add_topics(call.out, listed, [&](Data& topic, TopicPartition tp) {
      topic.add("partitions").set("index", tp.partition).set("error", unasked.at(tp));
    });
  });
}

void alter_reassignments(Call& call) {
  call.each_partition(call.in, call.out, [&](TopicPartition tp, const Data& asked, Data& answer) {
    const std::vector<BrokerId> replicas = brokers_in(asked["replicas"]);
    const PartitionRegistration* now = call.metadata().partition(tp);
    if (!asked["replicas"].null() && replicas.empty()) return ErrorCode::INVALID_REPLICA_ASSIGNMENT;
    if (!call.in["may_resize"].flag() && !replicas.empty() && now != nullptr &&
        replicas.size() != now->replicas.size() - now->adding.size())
      return ErrorCode::INVALID_REPLICATION_FACTOR;
    call.ask(AlterPartitionReassignmentsRequest{{tp}, replicas},
             [&answer](const AlterPartitionReassignmentsResponse& response, const core::Broker&) {
               answer.set("error", response.partitions.empty() ? response.error : response.partitions.front());
             });
    return ErrorCode::NONE;
  });
}

void list_reassignments(Call& call) {
  call.at_broker([&call](const core::Broker& broker) {
    const Assignment asked = call.partitions_in(call.in);
    Assignment moving;
    for (const auto& [tp, partition] : broker.image().partitions)
      if ((!partition.adding.empty() || !partition.removing.empty()) &&
          (call.in["topics"].null() || std::ranges::binary_search(asked, tp)))
        moving.push_back(tp);
    call.add_topics(call.out, moving, [&broker](Data& topic, TopicPartition tp) {
      const PartitionRegistration& partition = *broker.image().partition(tp);
      Data& answer = topic.add("partitions").set("index", tp.partition);
      for (const BrokerId id : partition.replicas) answer.push("replicas", id.value());
      for (const BrokerId id : partition.adding) answer.push("adding", id.value());
      for (const BrokerId id : partition.removing) answer.push("removing", id.value());
    });
  });
}

}  // namespace kafkasim::sim::wire
