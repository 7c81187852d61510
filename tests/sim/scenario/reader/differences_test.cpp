// The settings that distinguish variants and clients, written as in the scenario file.
#include "sim/scenario/model/scenario.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim {
namespace {

std::string traits(const std::string& yaml) {
  std::string text;
  for (const auto& scenario : testing::load_text("name: x\nduration: 1s\n" + yaml))
    for (const Trait& trait : scenario->traits) text += trait.of + ": " + trait.text + "\n";
  return text;
}

}  // namespace

TEST_CASE("variants are distinguished by the settings that they change", "[scenario]") {
  CHECK(traits(R"(topics: { t: {} }
producers: { p: { topic: t, rate: 1/s, config: { linger.ms: 5 } } }
variants:
  safe: {}
  fast: { producers.p.config: { acks: 1, linger.ms: 5 } }
  slow: { producers.p.rate: 2/s }
)") == "safe: acks=all, rate=1/s\nfast: acks=1, rate=1/s\nslow: acks=all, rate=2/s\n");
}

TEST_CASE("a distinguishing setting has its full name, and its maximum value reads as never", "[scenario]") {
  CHECK(traits(R"(topics: { t: {} }
variants:
  remembered: {}
  forgotten: { cluster.features: { eligible.leader.replicas.version: 0 } }
)") == "remembered: eligible.leader.replicas.version=1\nforgotten: eligible.leader.replicas.version=0\n");
  CHECK(traits(R"(topics: { t: {} }
variants:
  lazy: {}
  eager: { topics.t.config: { flush.messages: 1 } }
)") == "lazy: flush.messages=never\neager: flush.messages=1\n");
}

TEST_CASE("a member inherits the keys of its group, and class names have no package", "[scenario]") {
  CHECK(traits(R"(topics: { t: {} }
consumers: { g: { topics: [t], process: 7min, members: { 1: {}, 2: {} } } }
variants:
  slow: {}
  fast: { consumers.g.members.2.process: 4min }
)") == "slow: g/2 process=7min\nfast: g/2 process=4min\n");
  CHECK(traits(R"(topics: { t: {} }
consumers: { g: { topics: [t] } }
variants:
  usual: {}
  eager: { consumers.g.config.partition.assignment.strategy: range }
)") == "usual: partition.assignment.strategy=RangeAssignor,CooperativeStickyAssignor\n"
       "eager: partition.assignment.strategy=range\n");
}

TEST_CASE("if many settings differ, each variant lists only its own differences", "[scenario]") {
  CHECK(traits(R"(topics: { t: {} }
producers: { p: { topic: t, rate: 1/s } }
variants:
  usual: {}
  fast: { producers.p.config: { acks: 1 } }
  busy: { producers.p.rate: 2/s }
  wide: { topics.t.partitions: 3 }
)") == "usual: acks=all, rate=1/s, partitions=1\nfast: acks=1\nbusy: rate=2/s\nwide: partitions=3\n");
}

TEST_CASE("the clients of one run are distinguished by their settings", "[scenario]") {
  CHECK(traits(R"(topics: { t: {}, u: {} }
producers:
  careful: { topic: t, rate: 1/s }
  hasty: { topic: u, rate: 1/s, config: { acks: 1 } }
)") == "careful: topic=t, acks=all\nhasty: topic=u, acks=1\n");
  CHECK(traits(R"(topics: { t: {} }
producers:
  idle: { topic: t, config: { transactional.id: i } }
  busy: { topic: t, rate: 1/s }
)") == "idle: transactional.id=i\nbusy: rate=1/s\n");
  CHECK(traits(R"(topics: { t: {} }
producers:
  java: { topic: t, rate: 1/s, config: { compression.type: gzip } }
  c: { topic: t, rate: 1/s, client: librdkafka, config: { compression.codec: lz4 } }
)")
            .contains("c: compression.type=lz4"));
  CHECK(traits("topics: { t: {} }\nproducers: { p: { topic: t, rate: 1/s } }\n").empty());
}

}  // namespace kafkasim::sim
