#include "tests/chaos/clients.hpp"

namespace kafkasim::chaos {
namespace {

// Returns ", SETTING" in one of three calls.
std::string sometimes(const std::string& setting, Draws& draws) { return draws.one_in(3) ? ", " + setting : ""; }

// The settings of one member of a group that has members of both protocols.
std::string member_protocol(Draws& draws) {
  return draws.word({"group.protocol: consumer", "group.protocol: consumer", "group.protocol: classic",
                     "partition.assignment.strategy: cooperative-sticky",
                     "session.timeout.ms: 6000, heartbeat.interval.ms: 1000"});
}

class ConsumerGenerator {
 public:
  ConsumerGenerator(const std::vector<std::string>& topics, Cast& cast, Draws& draws)
      : topics_{topics}, cast_{cast}, draws_{draws} {}

  Consumers generate() {
    std::string groups;
    for (int index = 1, count = draws_.between(1, 2); index <= count; ++index) {
      const std::string name = "g" + std::to_string(index);
      groups += "  " + name + ": { " + group(name) + " }\n";
      cast_.groups.push_back(name);
    }
    consumers_.sections = "consumers:\n" + groups;
    if (draws_.one_in(4)) consumers_.sections += "pipelines:\n  pipe: { " + pipeline() + " }\n";
    return consumers_;
  }

 private:
  std::string group(const std::string& name) {
    const int members = draws_.between(1, 4);
    add_members(name, members);
    int kind = draws_.between(0, 7);
    if (cast_.release < 400 || (kind / 2 == 1 && cast_.release < 402)) kind = 4;
    switch (kind) {
      case 0:
      case 1:
        return mixed_group(name, members);
      case 2:
      case 3:
        return share_group(name, members);
      case 4:
      case 5:
        return librdkafka_group(name, members);
      default:
        return text({application(name, true), ", members: ", std::to_string(members), sometimes("static: true", draws_),
                     ", config: { ", consumer_protocol_settings(), poll_settings(), " }"});
    }
  }

  void add_members(const std::string& name, int members) {
    for (int member = 1; member <= members; ++member) cast_.members.push_back(name + "/" + std::to_string(member));
  }

  std::string topic_list() {
    return "topics: [" + topics_.front() + (topics_.size() > 1 && draws_.one_in(2) ? ", " + topics_.back() : "") + "]";
  }

  // A record that is slow for longer than max.poll.interval.ms at every attempt would block its partition forever.
  std::string processing() {
    return text({", process: ", draws_.word({"0ms", "1ms", "exp(2ms)"}),
                 sometimes("slow.records: " + draws_.word({"{ share: 1%, process: exp(50ms) }",
                                                           "{ offsets: { a-0: 20 }, process: 3s }",
                                                           "{ offsets: { a-0: [5, 60] }, times: 1, process: 20s }",
                                                           "{ during: 6s..7s, process: 400ms }"}),
                           draws_)});
  }

  // librdkafka's auto-commit can commit a record that is still being processed (L-32), and so can that of a consumer
  // with worker threads.
  std::string application(const std::string& name, bool java) {
    const std::string commit = draws_.word({"auto", "auto", "sync", "async", "before"});
    const bool workers = java && draws_.one_in(6);
    if (commit != "before" && (commit != "auto" || (java && !workers)))
      consumers_.expectations.push_back("skipped(" + name + ") == 0");
    return text({draws_.one_in(4) ? "pattern: 'a|b'" : topic_list(), processing(), ", commit: ", commit,
                 workers ? ", workers: 3" : "", draws_.word({"", "", "", ", on.revoked: 300ms", ", on.assigned: 2s"})});
  }

  std::string poll_settings() {
    return text({sometimes("max.poll.records: 20", draws_), sometimes("max.poll.interval.ms: 8000", draws_)});
  }

  std::string consumer_protocol_settings() {
    if (cast_.release < 400) return "auto.offset.reset: earliest";
    return text({"group.protocol: consumer, auto.offset.reset: earliest",
                 draws_.word({"", ", group.remote.assignor: uniform", ", group.remote.assignor: range"}),
                 sometimes("consumer.session.timeout.ms: 6000, consumer.heartbeat.interval.ms: 1000", draws_)});
  }

  // The group's own settings are valid for both protocols, so a member of either protocol can join.
  std::string mixed_group(const std::string& name, int members) {
    cast_.migrating_groups.push_back(name);
    std::string overrides;
    for (int member = 1; member <= members; ++member)
      overrides +=
          text({member == 1 ? "" : ", ", std::to_string(member), ": { start: ", std::to_string(draws_.between(0, 6000)),
                "ms, config: { ", member_protocol(draws_), " } }"});
    return text({application(name, true), ", members: { ", overrides, " }", sometimes("static: true", draws_),
                 ", config: { auto.offset.reset: earliest", poll_settings(), " }"});
  }

  std::string librdkafka_group(const std::string& name, int members) {
    const std::string protocol =
        draws_.one_in(3) && cast_.release >= 400
            ? consumer_protocol_settings()
            : text({"auto.offset.reset: earliest",
                    sometimes("session.timeout.ms: 6000, heartbeat.interval.ms: 1000, max.poll.interval.ms: 8000",
                              draws_),
                    sometimes("partition.assignment.strategy: " + draws_.word({"roundrobin", "cooperative-sticky"}),
                              draws_)});
    return text({"client: librdkafka, ", application(name, false), ", members: ", std::to_string(members),
                 sometimes("static: true", draws_), ", config: { ", protocol,
                 sometimes("queued.min.messages: 50", draws_), " }"});
  }

  // A share group delivers each record at least once, unless it archives the record.
  std::string share_group(const std::string& name, int members) {
    cast_.has_share_group = true;
    const bool explicit_mode = draws_.one_in(2);
    consumers_.expectations.push_back("any: [skipped(" + name + ") == 0, archived(" + name + ") > 0]");
    return text({"share: true, ", topic_list(), ", members: ", std::to_string(members), processing(),
                 draws_.word({"", ", commit: sync", ", commit: async"}),
                 explicit_mode
                     ? sometimes("on.failure: { fail: 2%, then: " + draws_.word({"release", "reject"}) + " }", draws_)
                     : "",
                 ", config: { share.auto.offset.reset: earliest, share.acknowledgement.mode: ",
                 explicit_mode ? "explicit" : "implicit", sometimes("max.poll.records: 20", draws_),
                 sometimes("share.record.lock.duration.ms: 15000", draws_),
                 cast_.release >= 403 ? sometimes("share.partition.max.record.locks: 100", draws_) : "", " }"});
  }

  std::string pipeline() {
    const std::string delivery = draws_.word({"transactional", "transactional", "at_least_once"});
    const int instances = draws_.between(2, 3);
    add_members("pipe", instances);
    if (delivery == "transactional") consumers_.expectations.emplace_back("effects(pipe, twice) == 0");
    consumers_.expectations.emplace_back("skipped(pipe-group) == 0");
    return text({"from: [a], to: out, instances: ", std::to_string(instances), ", delivery: ", delivery, processing(),
                 ", consumer.config: { ", consumer_protocol_settings(), poll_settings(), " }"});
  }

  const std::vector<std::string>& topics_;
  Cast& cast_;
  Draws& draws_;
  Consumers consumers_;
};

std::string group_message(Draws& draws) {
  return text({draws.word({"ConsumerGroupHeartbeat", "ConsumerGroupHeartbeat", "ShareGroupHeartbeat", "ShareFetch",
                           "ShareAcknowledge", "InitializeShareGroupState", "ReadShareGroupState",
                           "WriteShareGroupState", "TxnOffsetCommit"}),
               draws.word({" request", " response"}), ", count: ", std::to_string(draws.between(1, 3))});
}

std::string outage(Draws& draws) { return ", for: " + draws.word({"300ms", "2s", "8s", "20s", "50s"}); }

}  // namespace

std::string librdkafka_producer(Producer& producer, const std::string& topic, Draws& draws) {
  producer.librdkafka = true;
  producer.acks = draws.word({"all", "all", "all", "1", "0"});
  producer.idempotent = producer.acks == "all" && draws.one_in(2);
  return text(
      {"  ", producer.name, ": { client: librdkafka, topic: ", topic,
       ", rate: ", draws.word({"20/s", "100/s", "40/s", "poisson(30/s)"}), draws.word({"", "", ", key: uniform(20)"}),
       ", config: { acks: ", producer.acks, ", enable.idempotence: ", producer.idempotent ? "true" : "false",
       sometimes("linger.ms: " + draws.word({"0", "20", "100"}), draws), sometimes("batch.num.messages: 3", draws),
       sometimes("message.timeout.ms: " + draws.word({"6000", "20000"}), draws),
       sometimes("socket.timeout.ms: 5000", draws), sometimes("max.in.flight: " + draws.word({"1", "3"}), draws),
       sometimes("retries: " + draws.word({"1", "5"}), draws), sometimes("queue.buffering.max.messages: 300", draws),
       " } }\n"});
}

Consumers generate_consumers(const std::vector<std::string>& topics, Cast& cast, Draws& draws) {
  return ConsumerGenerator{topics, cast, draws}.generate();
}

const std::vector<FaultKind>& client_fault_kinds() {
  static const std::vector<FaultKind> kKinds = {
      {"hold a group message", Takes::nothing,
       [](const Cast&, Draws& draws) {
         return text({"hold: ", group_message(draws), outage(draws)});
       }},
      {"drop a group message", Takes::nothing,
       [](const Cast&, Draws& draws) {
         return text({"drop: ", group_message(draws), outage(draws)});
       }},
      {"migrate", Takes::nothing,
       [](const Cast& cast, Draws& draws) {
         if (cast.migrating_groups.empty()) return std::string{};
         return text({"join: ", draws.of(cast.migrating_groups), ", config: { ", member_protocol(draws), " }"});
       }},
      {"member outage", Takes::nothing,
       [](const Cast& cast, Draws& draws) {
         return text(
             {draws.word({"shutdown", "crash", "freeze", "isolate"}), ": ", draws.of(cast.members), outage(draws)});
       }},
      {"coordinator outage", Takes::broker,
       [](const Cast& cast, Draws& draws) {
         return text({draws.word({"shutdown", "crash", "freeze", "isolate"}), ": coordinator of ",
                      draws.of(cast.groups), outage(draws)});
       }},
  };
  return kKinds;
}

}  // namespace kafkasim::chaos
