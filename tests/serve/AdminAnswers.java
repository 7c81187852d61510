// Prints what Kafka's admin client learns from a cluster with one broker. admin_answers.txt is its output on Kafka 4.3.0.
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.*;

public class AdminAnswers {
  static final String SERVERS = Objects.requireNonNull(System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
  static final Admin ADMIN = Admin.create(Map.of("bootstrap.servers", SERVERS));
  static final TopicPartition ORDERS = new TopicPartition("orders", 0), TABLE = new TopicPartition("table", 0);
  static final ConfigResource TOPIC = new ConfigResource(ConfigResource.Type.TOPIC, "table"),
      BROKER = new ConfigResource(ConfigResource.Type.BROKER, "1"),
      ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");

  static void show(String question, Callable<Object> call) throws Exception {
    Object answer;
    try {
      answer = call.call();
    } catch (ExecutionException failed) {
      answer = failed.getCause().getClass().getSimpleName();
    }
    System.out.println(question + " | " + answer);
  }

  static void settings(String title, ConfigResource resource, String... names) throws Exception {
    Thread.sleep(300);
    var options = new DescribeConfigsOptions().includeSynonyms(true);
    var entries = new ArrayList<>(ADMIN.describeConfigs(List.of(resource), options).all().get().get(resource).entries());
    entries.sort(Comparator.comparing(ConfigEntry::name));
    for (ConfigEntry entry : entries)
      if (names.length == 0 || List.of(names).contains(entry.name()))
        show(title + " " + entry.name(), () -> entry.value() + " " + entry.source() + " " + entry.type()
            + (entry.isReadOnly() ? " read-only" : "") + (entry.isSensitive() ? " sensitive " : " ")
            + entry.synonyms().stream().map(one -> one.name() + "=" + one.value() + ":" + one.source()).toList());
  }

  static void alter(ConfigResource resource, AlterConfigOp.OpType operation, String name, String value) throws Exception {
    var change = new AlterConfigOp(new ConfigEntry(name, value), operation);
    show(operation + " " + resource.type() + " '" + resource.name() + "' " + name + "=" + value,
        () -> ADMIN.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get());
  }

  static void create(String question, NewTopic topic) throws Exception {
    show(question, () -> ADMIN.createTopics(List.of(topic)).all().get());
  }

  static void topics() throws Exception {
    create("create", new NewTopic("orders", 1, (short) 1));
    create("create", new NewTopic("table", 1, (short) 1).configs(Map.of("cleanup.policy", "compact, delete",
        "retention.ms", "9223372036854775807", "min.cleanable.dirty.ratio", ".01", "preallocate", "TRUE")));
    create("create again", new NewTopic("orders", 1, (short) 1));
    create("five replicas", new NewTopic("wide", 1, (short) 5));
    create("unknown broker", new NewTopic("wide", Map.of(0, List.of(7))));
    create("broker twice", new NewTopic("wide", Map.of(0, List.of(1, 1))));
    for (boolean dry : new boolean[] {true, false})
      for (var more : List.of(NewPartitions.increaseTo(1), NewPartitions.increaseTo(2, List.of(List.of(7))),
          NewPartitions.increaseTo(3, List.of(List.of(1)))))
        show("partitions " + more + " validate_only=" + dry, () -> ADMIN.createPartitions(Map.of("orders", more),
            new CreatePartitionsOptions().validateOnly(dry)).all().get());
  }

  static void configs() throws Exception {
    settings("topic", TOPIC);
    settings("broker", BROKER);
    settings("all brokers", ALL_BROKERS);
    alter(ALL_BROKERS, AlterConfigOp.OpType.SET, "log.roll.ms", "70000");
    alter(BROKER, AlterConfigOp.OpType.SET, "log.roll.ms", "80000");
    alter(BROKER, AlterConfigOp.OpType.SET, "log.cleaner.threads", "2");
    alter(BROKER, AlterConfigOp.OpType.SET, "num.partitions", "2");
    alter(TOPIC, AlterConfigOp.OpType.SUBTRACT, "cleanup.policy", "compact");
    settings("changed topic", TOPIC, "segment.ms", "cleanup.policy");
    settings("changed broker", BROKER, "log.roll.ms", "log.roll.hours", "log.cleaner.threads");
    alter(BROKER, AlterConfigOp.OpType.DELETE, "log.roll.ms", null);
    settings("without the broker's", TOPIC, "segment.ms");
    alter(ALL_BROKERS, AlterConfigOp.OpType.DELETE, "log.roll.ms", null);
    alter(ALL_BROKERS, AlterConfigOp.OpType.DELETE, "min.insync.replicas", null);
    settings("without both", TOPIC, "segment.ms");
  }

  static void transactions() throws Exception {
    try (var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", SERVERS, "transactional.id", "pay"),
        new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      for (int i = 0; i < 3; i++) producer.send(new ProducerRecord<>("orders", "a")).get();
      for (int round = 0; round < 2; round++) {
        show("producers", () -> ADMIN.describeProducers(List.of(ORDERS)).all().get().get(ORDERS).activeProducers().stream()
            .map(one -> one.producerEpoch() + " " + one.lastSequence() + " " + one.coordinatorEpoch() + " "
                + one.currentTransactionStartOffset()).toList());
        var described = ADMIN.describeTransactions(List.of("pay")).all().get().get("pay");
        show("transaction", () -> described.state() + " " + described.producerEpoch() + " " + described.topicPartitions()
            + " " + described.transactionTimeoutMs() + " " + described.transactionStartTimeMs().isPresent());
        for (var filter : List.of(new ListTransactionsOptions(), new ListTransactionsOptions().filterOnDuration(60000),
            new ListTransactionsOptions().filterStates(List.of(TransactionState.ONGOING)),
            new ListTransactionsOptions().filterOnTransactionalIdPattern("p.*"),
            new ListTransactionsOptions().filterOnTransactionalIdPattern("p")))
          show("transactions", () -> ADMIN.listTransactions(filter).all().get().stream()
              .map(one -> one.transactionalId() + " " + one.state()).toList());
        if (round == 0) producer.commitTransaction();
        Thread.sleep(300);
      }
    }
    show("unknown transaction", () -> ADMIN.describeTransactions(List.of("none")).all().get());
  }

  static void groups(String protocol) throws Exception {
    try (var consumer = new KafkaConsumer<>(Map.<String, Object>of("bootstrap.servers", SERVERS, "group.id", protocol,
        "group.protocol", protocol, "client.rack", "seven", "enable.auto.commit", false),
        new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("orders"));
      while (consumer.assignment().isEmpty()) consumer.poll(Duration.ofMillis(100));
      consumer.commitSync(Map.of(ORDERS, new OffsetAndMetadata(1L << 62), TABLE, new OffsetAndMetadata(0)));
      var options = new DescribeConsumerGroupsOptions().includeAuthorizedOperations(true);
      var group = ADMIN.describeConsumerGroups(List.of(protocol), options).all().get().get(protocol);
      show(protocol + " group", () -> new TreeSet<>(group.authorizedOperations()) + " " + group.members().iterator().next().rackId());
      for (var partition : List.of(ORDERS, TABLE, new TopicPartition("orders", 9)))
        show("delete offset " + partition, () -> ADMIN.deleteConsumerGroupOffsets(protocol, Set.of(partition)).all().get());
      show("offsets", () -> ADMIN.listConsumerGroupOffsets(protocol).partitionsToOffsetAndMetadata().get());
    }
    show("delete offset of the empty group", () -> ADMIN.deleteConsumerGroupOffsets(protocol, Set.of(ORDERS)).all().get());
    show("offsets", () -> ADMIN.listConsumerGroupOffsets(protocol).partitionsToOffsetAndMetadata().get());
  }

  public static void main(String[] arguments) throws Exception {
    topics();
    configs();
    transactions();
    groups("classic");
    groups("consumer");
    show("delete offset of no group", () -> ADMIN.deleteConsumerGroupOffsets("none", Set.of(ORDERS)).all().get());
    show("log size", () -> ADMIN.describeLogDirs(List.of(1)).allDescriptions().get().get(1).values().stream()
        .map(dir -> dir.replicaInfos().get(ORDERS)).toList());
    var quorum = ADMIN.describeMetadataQuorum().quorumInfo().get();
    show("quorum", () -> quorum.leaderId() + " " + quorum.voters().stream().map(one -> one.replicaId()).toList() + " "
        + quorum.observers().stream().map(one -> one.replicaId()).toList() + " " + (quorum.highWatermark() > 0));
    var features = ADMIN.describeFeatures().featureMetadata().get();
    show("supported", () -> new TreeMap<>(features.supportedFeatures()));
    show("finalized", () -> new TreeMap<>(features.finalizedFeatures()));
    ADMIN.close();
  }
}
