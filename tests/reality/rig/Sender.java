import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** The application of a scenario's producer. */
final class Sender extends Application {
  private static final long IDLE = nanos(0.005);

  private final JsonNode plan;
  private final JsonNode transaction;
  private final double[] keyBounds;
  private final Queue<ProducerRecord<byte[], byte[]>> resends = new ConcurrentLinkedQueue<>();
  private final AtomicInteger outstanding = new AtomicInteger();
  private int inTransaction;
  private KafkaProducer<byte[], byte[]> producer;
  private long transactionEnd;
  private volatile JsonNode rate;
  private volatile boolean closing;

  Sender(JsonNode plan) {
    this.plan = plan;
    transaction = plan.path("transaction");
    rate = plan.get("rate");
    keyBounds = texts(plan.get("keys").path("weights")).stream().mapToDouble(Double::parseDouble).toArray();
    Arrays.parallelPrefix(keyBounds, Double::sum);
  }

  private static KafkaProducer<byte[], byte[]> open(Properties settings) {
    return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
  }

  static void warmUp(JsonNode plan) {
    Properties settings = settings(plan.get("config"));
    settings.remove("transactional.id");
    try (KafkaProducer<byte[], byte[]> producer = open(settings)) {
      for (int round = 0; round < 100; round++) {
        producer.send(new ProducerRecord<>(WARM_UP, new byte[8]), (metadata, error) -> { });
        producer.flush();
      }
    }
    report("ready");
  }

  @Override
  void tell(String verb, JsonNode command) {
    if (verb.equals("rate")) rate = command.get("rate");
    else closing = true;
  }

  private boolean finishing() {
    return closing || System.nanoTime() >= plan.get("until").asLong();
  }

  private byte[] key(int number) {
    JsonNode names = plan.get("keys").get("names");
    if (names.isEmpty()) return null;
    if (keyBounds.length == 0) return names.get(number % names.size()).asText().getBytes();
    int found = Arrays.binarySearch(keyBounds, ThreadLocalRandom.current().nextDouble(keyBounds[names.size() - 1]));
    return names.get(found < 0 ? -found - 1 : found).asText().getBytes();
  }

  private ProducerRecord<byte[], byte[]> record(int number) {
    JsonNode topics = plan.get("topics");
    JsonNode choice = plan.get("partition");
    String topic = topics.get(number % topics.size()).asText();
    Integer partition = null;
    if (choice.isInt()) partition = choice.asInt();
    if (choice.isTextual()) partition = number / topics.size() % producer.partitionsFor(topic).size();
    ByteBuffer value = ByteBuffer.allocate(Math.max(8, (int) draw(plan.get("sizes"))));
    value.putInt(plan.get("process.id").asInt()).putInt(number);
    return new ProducerRecord<>(topic, partition, key(number), value.array());
  }

  private void send(ProducerRecord<byte[], byte[]> record) {
    String name = recordOf(record.value());
    report("sent " + name + (record.key() == null ? "" : " " + new String(record.key())));
    outstanding.incrementAndGet();
    try {
      producer.send(record, (metadata, error) -> complete(record, error));
    } catch (KafkaException | IllegalStateException error) {
      complete(record, error);
      endTransaction(false);
    }
  }

  private void complete(ProducerRecord<byte[], byte[]> record, Exception error) {
    String name = recordOf(record.value());
    report(error == null ? "acked " + name : "failed " + name + " " + error.getClass().getSimpleName());
    boolean resendable = error != null && !(error instanceof RecordTooLargeException);
    if (resendable && plan.get("on.failure").asText().equals("resend")) resends.add(record);
    else outstanding.decrementAndGet();
  }

  /** A call that timed out must be repeated. After a fatal error, the abort throws and the process ends. */
  private void endTransaction(boolean commit) {
    while (inTransaction > 0) {
      try {
        if (commit) producer.commitTransaction();
        else producer.abortTransaction();
        inTransaction = 0;
      } catch (TimeoutException error) {
        report("error TimeoutException");
      } catch (KafkaException error) {
        report("error " + error.getClass().getSimpleName());
        if (!commit) throw error;
        commit = false;
      }
    }
  }

  private boolean commits() {
    return ThreadLocalRandom.current().nextDouble() >= transaction.path("abort").asDouble();
  }

  private void sendNext(int number) {
    ProducerRecord<byte[], byte[]> record = record(number);
    if (!transaction.isMissingNode()) {
      if (inTransaction++ == 0) {
        producer.beginTransaction();
        transactionEnd = System.nanoTime() + nanos(transaction.get("time").asDouble());
      }
    }
    send(record);
    if (inTransaction == transaction.path("records").asInt()) endTransaction(commits());
  }

  /** Resends the failed records and ends a transaction that is due, until this time. */
  private void workUntil(long time) {
    do {
      for (ProducerRecord<byte[], byte[]> record; (record = resends.poll()) != null; outstanding.decrementAndGet()) {
        send(record);
      }
      sleepUntil(Math.min(time, System.nanoTime() + IDLE));
      if (transaction.path("time").asDouble() > 0 && System.nanoTime() >= transactionEnd) endTransaction(commits());
    } while (System.nanoTime() < time && !finishing());
  }

  @Override
  void run() {
    long due = System.nanoTime();
    producer = open(settings(plan.get("config")));
    report("open");
    if (!transaction.isMissingNode()) producer.initTransactions();
    for (int number = 0; number < plan.get("count").asInt() && !finishing(); ) {
      JsonNode current = rate;
      double factor = current.path("poisson").asBoolean() ? ThreadLocalRandom.current().nextExponential() : 1;
      if (!current.isNull()) sendNext(number++);
      due += current.isNull() ? IDLE : nanos(factor * current.get("interval").asDouble());
      workUntil(due);
    }
    endTransaction(commits());
    while (outstanding.get() > 0 && !closing) workUntil(System.nanoTime() + IDLE);
    report("finished");
    while (!closing) sleepUntil(System.nanoTime() + 10 * IDLE);
    producer.close();
  }
}
