#include "core/broker/authorizer.hpp"

#include <utility>

#include "core/broker/permissions.hpp"
#include "core/protocol/catalogue.hpp"

namespace kafkasim::core {
namespace {

AclResource acl_resource(TopicId topic) { return {AclResource::Type::topic, topic.value()}; }
AclResource acl_resource(GroupId group) { return {AclResource::Type::group, first_id(group).value()}; }
AclResource acl_resource(TransactionalId id) { return {AclResource::Type::transactional_id, id.value()}; }

// The check of one request.
class AclCheck {
 public:
  AclCheck(const Authorizer& authorizer, const std::string& principal, const Catalogue& names, Request& request)
      : authorizer_{authorizer}, principal_{principal}, names_{names}, request_{request} {}

  Authorization take_result() { return std::move(result_); }

  void check_metadata(MetadataRequest& request, const MetadataImage& image, bool creates_topics) {
    if (request.all) {  // the response omits the topics that the client may not describe, without an error
      std::vector<TopicId> visible;
      for (const auto& [topic, config] : image.topics)
        if (!denial_of(acl_resource(topic), operation_on(topic))) visible.push_back(topic);
      if (visible.size() < image.topics.size()) request = {std::move(visible), request.racks};
      return;
    }
    std::erase_if(request.topics, [&](TopicId topic) {
      const bool creates = creates_topics && request.allow_auto_topic_creation && !image.topics.contains(topic);
      if (allows(topic) && (!creates || may_create(topic))) return false;
      result_.removed.push_back({topic, -1});
      return true;
    });
  }

  void check_data() {
    if (auto* produce = get_if<ProduceRequest>(&request_)) {
      if (allows(produce->transactional_id)) return remove_denied(produce->partitions);
      ProduceResponse response;
      for (const ProduceRequest::Partition& part : produce->partitions)
        response.partitions.push_back({part.partition, ErrorCode::TRANSACTIONAL_ID_AUTHORIZATION_FAILED, {}, {}, {}});
      result_.rejection = Response{std::move(response)};
    } else if (auto* fetch = get_if<FetchRequest>(&request_)) {
      remove_denied(fetch->partitions);
    } else if (auto* offsets = get_if<ListOffsetsRequest>(&request_)) {
      remove_denied(offsets->partitions);
    } else if (auto* epochs = get_if<OffsetForLeaderEpochRequest>(&request_)) {
      remove_denied(epochs->partitions);
    }
  }

  void check_group() {
    require_membership<JoinGroupRequest, SyncGroupRequest, HeartbeatRequest, LeaveGroupRequest,
                       ConsumerGroupHeartbeatRequest, ShareGroupHeartbeatRequest>();
    if (const auto* lookup = get_if<FindCoordinatorRequest>(&request_)) {
      require(lookup->group);
      require(lookup->transactional_id);
    } else if (const auto* commit = get_if<OffsetCommitRequest>(&request_)) {
      require(commit->group);
      for (const auto& offset : commit->partitions) require(offset.partition.topic);
    } else if (const auto* fetch = get_if<OffsetFetchRequest>(&request_)) {
      require(fetch->group);
      for (const TopicPartition tp : fetch->partitions) require(tp.topic);
    }
  }

  void check_transaction() {
    if (const auto* init = get_if<InitProducerIdRequest>(&request_)) {
      require(init->transactional_id);
    } else if (const auto* end = get_if<EndTxnRequest>(&request_)) {
      require(end->transactional_id);
    } else if (const auto* offsets = get_if<AddOffsetsToTxnRequest>(&request_)) {
      require(offsets->transactional_id);
      require(offsets->group);
    } else if (const auto* commit = get_if<TxnOffsetCommitRequest>(&request_)) {
      require(commit->transactional_id);
      require(commit->group);
      for (const auto& offset : commit->partitions) require(offset.partition.topic);
    } else if (const auto* add = get_if<AddPartitionsToTxnRequest>(&request_)) {
      check_added_partitions(add->transactions.front());
    }
  }

 private:
  std::optional<AclDenial> denial_of(AclResource resource, AclOperation operation) const {
    return authorizer_.denial(principal_, resource, name_of(names_, resource), operation);
  }

  template <class Id>
  AclOperation operation_on(Id id) const {
    return permissions_.required(acl_resource(id).type).value();
  }

  // A request without this kind of resource has an unknown id.
  template <class Id>
  bool allows(Id id) {
    return !id.known() || allows(acl_resource(id), operation_on(id));
  }

  bool may_create(TopicId topic) {
    const AclOperation on_cluster = permissions_.find(AclResource::Type::cluster, PermissionUse::substitute).value();
    return authorizer_.allows_on_cluster(principal_, on_cluster) ||
           allows(acl_resource(topic), permissions_.find(AclResource::Type::topic, PermissionUse::creation).value());
  }

  bool allows(AclResource resource, AclOperation operation) {
    const std::optional<AclDenial> denial = denial_of(resource, operation);
    if (denial && (result_.denials.empty() || result_.denials.back() != *denial)) result_.denials.push_back(*denial);
    return !denial;
  }

  // The first missing permission rejects the whole request.
  template <class Id>
  void require(Id id) {
    if (!result_.rejection && !allows(id))
      result_.rejection = error_response(request_.index(), acl_resource(id).error());
  }

  template <class... Requests>
  void require_membership() {
    const auto check = [this](const auto* request) {
      if (request != nullptr) this->require(request->group);
    };
    (check(get_if<Requests>(&request_)), ...);
  }

  template <class Partitions>
  void remove_denied(Partitions& partitions) {
    Partitions kept;
    for (auto& part : partitions) {
      if (allows(part.partition.topic))
        kept.push_back(std::move(part));
      else
        result_.removed.push_back(part.partition);
    }
    partitions = std::move(kept);
  }

  // The coordinator adds all partitions or none.
  void check_added_partitions(const AddPartitionsToTxnRequest::Transaction& transaction) {
    const bool id_allowed = allows(transaction.transactional_id);
    AddPartitionsToTxnResponse::Transaction results{transaction.transactional_id, {}};
    for (const TopicPartition tp : transaction.partitions)
      results.partitions.push_back({tp, !id_allowed        ? ErrorCode::TRANSACTIONAL_ID_AUTHORIZATION_FAILED
                                        : allows(tp.topic) ? ErrorCode::OPERATION_NOT_ATTEMPTED
                                                           : ErrorCode::TOPIC_AUTHORIZATION_FAILED});
    if (!result_.denials.empty()) result_.rejection = Response{AddPartitionsToTxnResponse{{std::move(results)}}};
  }

  const Authorizer& authorizer_;
  const std::string& principal_;
  const Catalogue& names_;
  Request& request_;
  Permissions permissions_{api_name(request_)};
  Authorization result_;
};

template <class Message>
void add_denied_partitions(Message* response, const std::vector<TopicPartition>& removed) {
  if (response == nullptr) return;
  for (const TopicPartition tp : removed) {
    typename Message::Partition part;
    part.partition = tp;
    part.error = ErrorCode::TOPIC_AUTHORIZATION_FAILED;
    response->partitions.push_back(std::move(part));
  }
}

bool applies_to(const Acl& acl, std::string_view principal) {
  constexpr std::string_view kUser = "User:";
  if (!acl.principal.starts_with(kUser) || (acl.host != "*" && acl.host != kClientAddress)) return false;
  const std::string_view name = std::string_view{acl.principal}.substr(kUser.size());
  return name == "*" || name == principal;
}

bool grants(const Acl& acl, AclOperation operation) {
  using enum AclOperation;
  const int implying = operation == describe ? acl_bit(read) | acl_bit(write) | acl_bit(remove) | acl_bit(alter)
                       : operation == describe_configs ? acl_bit(alter_configs)
                                                       : 0;
  return includes(acl.allowed, operation) || (acl.allowed & implying) != 0;
}

}  // namespace

const std::string& name_of(const Catalogue& names, AclResource resource) {
  const std::vector<std::string>& list = resource.type == AclResource::Type::topic   ? names.topics
                                         : resource.type == AclResource::Type::group ? names.groups
                                                                                     : names.transactional_ids;
  return list.at(static_cast<std::size_t>(resource.id));
}

void Authorizer::add(Acl acl) {
  remove(acl.id);
  acls_.push_back(std::move(acl));
}

void Authorizer::remove(std::size_t id) {
  std::erase_if(acls_, [id](const Acl& acl) { return acl.id == id; });
}

std::optional<AclDenial> Authorizer::denial(const std::string& principal, AclResource resource, std::string_view name,
                                            AclOperation operation) const {
  const Acl* first = nullptr;
  bool allowed = !open_only_without_acls_;
  for (const Acl& acl : acls_) {
    if (acl.type != resource.type || !acl.covers(name)) continue;
    if (first == nullptr) first = &acl;
    if (!applies_to(acl, principal)) continue;
    if (includes(acl.denied, operation)) return AclDenial{acl.id, resource, operation, false, acl.since};
    allowed = allowed || grants(acl, operation);
  }
  if (allowed || first == nullptr) return std::nullopt;
  return AclDenial{first->id, resource, operation, true, first->since};
}

bool Authorizer::allows_on_cluster(const std::string& principal, AclOperation operation) const {
  return open_only_without_acls_ && !denial(principal, {AclResource::Type::cluster}, kClusterResource, operation);
}

Authorization Authorizer::authorize(const std::string& principal, Request& request, const MetadataImage& image,
                                    const Catalogue& names, bool creates_topics) const {
  AclCheck check{*this, principal, names, request};
  if (auto* metadata = get_if<MetadataRequest>(&request)) check.check_metadata(*metadata, image, creates_topics);
  check.check_data();
  check.check_group();
  check.check_transaction();
  return check.take_result();
}

void add_denied(Response& response, const std::vector<TopicPartition>& removed) {
  add_denied_partitions(get_if<ProduceResponse>(&response), removed);
  add_denied_partitions(get_if<FetchResponse>(&response), removed);
  add_denied_partitions(get_if<ListOffsetsResponse>(&response), removed);
  add_denied_partitions(get_if<OffsetForLeaderEpochResponse>(&response), removed);
  if (auto* metadata = get_if<MetadataResponse>(&response)) {
    std::vector<TopicId> topics;
    for (const TopicPartition tp : removed) topics.push_back(tp.topic);
    metadata->unauthorized = SharedValue{std::move(topics)};
  }
}

}  // namespace kafkasim::core
