import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** The application of one consumer: a loop that polls, processes and commits. */
final class Member extends Application implements ConsumerRebalanceListener {
  private static final Duration POLL = Duration.ofMillis(100);
  private static final long BUSY_WAIT = nanos(0.0002);

  private final JsonNode plan;
  private final String commit;
  private final AtomicLong sleep = new AtomicLong();
  private KafkaConsumer<byte[], byte[]> consumer;
  private volatile JsonNode process;
  private volatile boolean closing;

  Member(JsonNode plan) {
    this.plan = plan;
    commit = plan.get("commit").asText();
    process = plan.get("process");
  }

  static KafkaConsumer<byte[], byte[]> open(Properties settings) {
    return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
  }

  static void warmUp(JsonNode plan) {
    Properties settings = settings(plan.get("config"));
    settings.remove("group.instance.id");
    settings.putAll(Map.of("group.id", WARM_UP + ProcessHandle.current().pid(), "auto.offset.reset", "earliest"));
    try (KafkaConsumer<byte[], byte[]> consumer = open(settings)) {
      consumer.subscribe(List.of(WARM_UP));
      while (consumer.poll(POLL).isEmpty()) continue;
      consumer.commitSync();
    }
    report("ready");
  }

  @Override
  void tell(String verb, JsonNode command) {
    switch (verb) {
      case "slow" -> process = command.get("process");
      case "sleep" -> sleep.addAndGet(nanos(command.get("for").asDouble()));
      default -> closing = true;
    }
  }

  private static void report(String kind, Collection<TopicPartition> partitions) {
    report(kind + " " + String.join(" ", partitions.stream().map(TopicPartition::toString).toList()));
  }

  @Override
  public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
    report("assigned", partitions);
  }

  @Override
  public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
    report("revoked", partitions);
    if (plan.get("on.revoked").isTextual()) commit(consumer::commitSync);
  }

  @Override
  public void onPartitionsLost(Collection<TopicPartition> partitions) {
    report("lost", partitions);
  }

  private static void commit(Runnable call) {
    try {
      call.run();
    } catch (KafkaException error) {
      report("error " + error.getClass().getSimpleName());
    }
  }

  /** Spends this time from now. A sleeping thread wakes up late, so the last part is a busy wait. */
  private static void work(double seconds) {
    long end = System.nanoTime() + nanos(seconds);
    sleepUntil(end - BUSY_WAIT);
    while (System.nanoTime() < end) Thread.onSpinWait();
  }

  private void handle(ConsumerRecords<byte[], byte[]> records) {
    for (TopicPartition partition : records.partitions()) {
      StringBuilder line = new StringBuilder("polled ").append(partition);
      for (ConsumerRecord<byte[], byte[]> record : records.records(partition)) {
        line.append(' ').append(record.offset()).append('=').append(recordOf(record.value()));
      }
      report(line.toString());
    }
    if (commit.equals("before")) commit(consumer::commitSync);
    work(draw(plan.get("process.poll")));
    for (ConsumerRecord<byte[], byte[]> record : records) {
      work(draw(process));
      TopicPartition partition = new TopicPartition(record.topic(), record.partition());
      report("processed " + partition + " " + record.offset() + "=" + recordOf(record.value()));
      if (commit.equals("sync.record")) {
        commit(() -> consumer.commitSync(Map.of(partition, new OffsetAndMetadata(record.offset() + 1))));
      }
    }
    if (commit.equals("sync")) commit(consumer::commitSync);
    if (commit.equals("async")) consumer.commitAsync();
  }

  @Override
  void run() {
    try (KafkaConsumer<byte[], byte[]> opened = open(settings(plan.get("config")))) {
      consumer = opened;
      if (plan.get("assign").isNull()) consumer.subscribe(texts(plan.get("topics")), this);
      else consumer.assign(texts(plan.get("assign")).stream().map(Application::partition).toList());
      report("open");
      for (int generation = -1; !closing; ) {
        sleepUntil(System.nanoTime() + sleep.getAndSet(0));
        long next = System.nanoTime() + nanos(plan.get("poll.every").asDouble());
        ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
        if (generation != consumer.groupMetadata().generationId()) {
          generation = consumer.groupMetadata().generationId();
          report("generation " + generation);
        }
        if (!records.isEmpty()) handle(records);
        sleepUntil(next);
      }
    }
  }
}
