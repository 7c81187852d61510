import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Creates the topics, makes the admin calls, samples the consumer lag, and reads the logs. No fault affects it. */
final class Observer extends Application {
  private static final int TIMEOUT_MS = 1000;

  private final JsonNode plan;
  private final CountDownLatch begun = new CountDownLatch(1);
  private volatile boolean ended;
  private volatile Admin operator;

  Observer(JsonNode plan) {
    this.plan = plan;
  }

  @Override
  void tell(String verb, JsonNode command) {
    switch (verb) {
      case "read-logs" -> ended = true;
      case "elect" -> operator.electLeaders(ElectionType.PREFERRED, partitionsOf(command));
      case "reassign" -> {
        var target = new NewPartitionReassignment(texts(command.get("to")).stream().map(Integer::valueOf).toList());
        Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
        partitionsOf(command).forEach(partition -> moves.put(partition, Optional.of(target)));
        operator.alterPartitionReassignments(moves);
      }
      default -> begun.countDown();
    }
  }

  private static Set<TopicPartition> partitionsOf(JsonNode command) {
    Set<TopicPartition> partitions = new HashSet<>();
    for (String name : texts(command.get("partitions"))) {
      int dash = name.lastIndexOf('-');
      partitions.add(new TopicPartition(name.substring(0, dash), Integer.parseInt(name.substring(dash + 1))));
    }
    return partitions;
  }

  private Properties settings() {
    return settings(plan.path("config"));
  }

  private static NewTopic topic(String name, JsonNode keys) {
    Map<Integer, List<Integer>> assignment = new HashMap<>();
    for (JsonNode replicas : keys.get("assignment")) {
      assignment.put(assignment.size(), texts(replicas).stream().map(Integer::valueOf).toList());
    }
    Map<String, String> config = new HashMap<>(name.startsWith("__") ? Map.of("cleanup.policy", "compact") : Map.of());
    keys.get("config").properties().forEach(setting -> config.put(setting.getKey(), setting.getValue().asText()));
    if (!assignment.isEmpty()) return new NewTopic(name, assignment).configs(config);
    return new NewTopic(name, Optional.of(keys.get("partitions").asInt()).filter(count -> count > 0),
        Optional.of((short) keys.get("replicas").asInt()).filter(count -> count > 0)).configs(config);
  }

  /** As in a simulated cluster, the internal topics that the clients need exist before the run. */
  private void prepare(Admin admin) throws Exception {
    List<NewTopic> topics = new ArrayList<>(List.of(new NewTopic(WARM_UP, Optional.of(1), Optional.empty())));
    plan.get("topics").properties().forEach(topic -> topics.add(topic(topic.getKey(), topic.getValue())));
    admin.createTopics(topics).all().get();
    Properties settings = settings();
    if (plan.get("transactions").asBoolean()) settings.put("transactional.id", WARM_UP);
    try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      if (plan.get("transactions").asBoolean()) {
        producer.initTransactions();
        producer.beginTransaction();
      }
      producer.send(new ProducerRecord<>(WARM_UP, new byte[8])).get();
      if (plan.get("transactions").asBoolean()) producer.commitTransaction();
    }
    for (String group : texts(plan.get("groups"))) admin.listConsumerGroupOffsets(group).all().get();
  }

  /** Moves the leader of the warm-up topic from broker to broker under load, so that the JVMs have run this code. */
  private void changeLeaders(Admin admin) throws Exception {
    int changes = plan.get("leader_changes").asInt();
    if (changes == 0) return;
    TopicPartition partition = new TopicPartition(WARM_UP, 0);
    List<Integer> replicas = new ArrayList<>();
    admin.describeCluster().nodes().get().forEach(broker -> replicas.add(broker.id()));
    Properties settings = settings();
    settings.put("acks", "1");
    try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (int change = 0; change < changes; change++) {
        Collections.rotate(replicas, 1);
        admin.alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(replicas))))
            .all().get();
        for (int record = 0; record < 250; record++) {
          if (record == 100) admin.electLeaders(ElectionType.PREFERRED, Set.of(partition));
          producer.send(new ProducerRecord<>(WARM_UP, new byte[8]));
          Thread.sleep(2);
        }
      }
    }
  }

  /** Reports the sum over the partitions that answer, and whether all of them did. */
  private static void sampleLag(Admin admin, String group) throws InterruptedException {
    Map<TopicPartition, OffsetAndMetadata> committed;
    try {
      committed = admin.listConsumerGroupOffsets(group, new ListConsumerGroupOffsetsOptions().timeoutMs(TIMEOUT_MS))
          .partitionsToOffsetAndMetadata().get();
    } catch (ExecutionException error) {
      return;
    }
    Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
    committed.keySet().forEach(partition -> latest.put(partition, OffsetSpec.latest()));
    ListOffsetsResult ends = admin.listOffsets(latest, new ListOffsetsOptions().timeoutMs(TIMEOUT_MS));
    long lag = 0;
    int answers = 0;
    for (TopicPartition partition : committed.keySet()) {
      try {
        lag += Math.max(0, ends.partitionResult(partition).get().offset() - committed.get(partition).offset());
        answers++;
      } catch (ExecutionException error) {
        // The partition has no running leader, so the metric leaves it out.
      }
    }
    if (answers > 0) report("lag " + group + " " + lag + (answers == committed.size() ? " all" : " some"));
  }

  private void readLogs(String isolation, String kind) {
    Properties settings = settings();
    settings.put("isolation.level", isolation);
    try (KafkaConsumer<byte[], byte[]> consumer = Member.open(settings)) {
      List<TopicPartition> partitions = new ArrayList<>();
      plan.get("topics").fieldNames().forEachRemaining(topic -> {
        if (topic.startsWith("__")) return;
        consumer.partitionsFor(topic).forEach(info -> partitions.add(new TopicPartition(topic, info.partition())));
      });
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
        for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(100))) {
          report(kind + " " + record.topic() + "-" + record.partition() + " " + recordOf(record.value()));
        }
      }
    }
  }

  @Override
  void run() throws Exception {
    Admin admin = Admin.create(settings());
    operator = admin;
    prepare(admin);
    changeLeaders(admin);
    report("ready");
    begun.await();
    while (!ended) {
      long next = System.nanoTime() + nanos(0.1);
      for (String group : texts(plan.get("groups"))) sampleLag(admin, group);
      sleepUntil(next);
    }
    readLogs("read_uncommitted", "stored");
    if (plan.get("transactions").asBoolean()) readLogs("read_committed", "committed");
    report("done");
  }
}
