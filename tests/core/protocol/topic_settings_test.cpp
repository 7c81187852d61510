// A topic's own settings, over those of the broker that holds it.
#include "core/protocol/topic_settings.hpp"
#include "tests/support/catch.hpp"

using namespace kafkasim;

TEST_CASE("what a topic does not say each broker says by its own settings") {
  TopicConfig topic;
  topic.segment_bytes = 500;
  topic.retention = 1min;
  topic.deletes = false;
  topic.own = own_bit("internal.segment.bytes") | own_bit("retention.ms");
  BrokerConfig broker;
  broker.log_segment_bytes = 9'000;
  broker.log_retention_ms = 5;
  broker.message_max_bytes = 1'000;
  broker.log_roll_ms = -1;
  const TopicConfig here = on_broker(topic, broker);
  CHECK(here.segment_bytes == 500);
  CHECK(here.retention == 1min);
  CHECK(here.max_message_bytes == 1'000);
  CHECK(here.segment_ms == kNever.time_since_epoch());
  CHECK(here.deletes);  // the topic has no cleanup.policy of its own
}

TEST_CASE("a change of settings makes them the topic's own, and only those") {
  TopicConfig set;
  set.min_insync_replicas = 2;
  set.retention_bytes = 7;
  set.own = own_bit("min.insync.replicas");
  const TopicConfig changed = with_settings(TopicConfig{}, set, set.own);
  CHECK(changed.min_insync_replicas == 2);
  CHECK(changed.retention_bytes == -1);
  CHECK(changed.own == set.own);
  CHECK(own_bit("no.such.setting") == 0);
}
