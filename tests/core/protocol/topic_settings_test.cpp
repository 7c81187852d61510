// Topic settings override the settings of the broker that hosts the partition.
#include "core/protocol/topic_settings.hpp"
#include "tests/support/catch.hpp"

namespace topic_settings_test {

using namespace kafkasim;

TEST_CASE("a setting that a topic does not override comes from the broker") {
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
  const TopicConfig effective = on_broker(topic, broker);
  CHECK(effective.segment_bytes == 500);
  CHECK(effective.retention == 1min);
  CHECK(effective.max_message_bytes == 1'000);
  CHECK(effective.segment_ms == kNever.time_since_epoch());
  CHECK(effective.deletes);  // the topic has no cleanup.policy of its own
}

TEST_CASE("altering a topic overrides only the named settings") {
  TopicConfig overrides;
  overrides.min_insync_replicas = 2;
  overrides.retention_bytes = 7;
  overrides.own = own_bit("min.insync.replicas");
  const TopicConfig changed = with_settings(TopicConfig{}, overrides, overrides.own);
  CHECK(changed.min_insync_replicas == 2);
  CHECK(changed.retention_bytes == -1);
  CHECK(changed.own == overrides.own);
  CHECK(own_bit("no.such.setting") == 0);
}

}  // namespace topic_settings_test
