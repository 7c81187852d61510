// Ten bugs with Kafka's Java client, each in a faulty and a correct version. Usage: Bugs NAME faulty|correct
//
//   javac -cp 'lib/*' Bugs.java      (lib has kafka-clients and slf4j-api)
//   kafkasim test cluster.yaml -- java -cp '.:lib/*' Bugs weak_acks faulty
import java.io.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.*;

public class Bugs {
  static final Map<String, Object> SAFE = Map.of("acks", "all", "enable.idempotence", true);
  static volatile Exception error;

  static Map<String, Object> with(Map<String, Object> settings) {
    var all = new HashMap<>(settings);
    all.put("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
    return all;
  }

  static Producer<String, String> producer(Map<String, Object> settings) {
    return new KafkaProducer<>(with(settings), new StringSerializer(), new StringSerializer());
  }

  static Future<RecordMetadata> send(Producer<String, String> producer, String order) throws Exception {
    Thread.sleep(5);
    return producer.send(new ProducerRecord<>("orders", order), (stored, failed) -> {
      if (failed != null) error = failed;
    });
  }

  static void check() throws Exception {
    if (error != null) throw error;
  }

  static void write(Map<String, Object> settings, int count) throws Exception {
    try (var producer = producer(settings)) {
      for (int i = 0; i < count; i++) send(producer, "order " + i);
    }
    check();
  }

  static Consumer<String, String> subscribe(Map<String, Object> settings) {
    var all = with(settings);
    all.putAll(Map.of("group.id", "mail", "auto.offset.reset", "earliest", "enable.auto.commit", false,
        "heartbeat.interval.ms", 300));
    all.putAll(settings);
    var consumer = new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of("orders"));
    return consumer;
  }

  static boolean commit(Consumer<String, String> consumer) {
    try {
      consumer.commitSync();
      return true;
    } catch (KafkaException rebalanced) { // the records are delivered again
      return false;
    }
  }

  static void ignoredErrors(boolean correct) throws Exception {
    try (var producer = producer(SAFE)) {
      for (int i = 0; i < 60; i++) send(producer, "order " + i);
    }
    if (correct) check();
  }

  static void noFlush(boolean correct) throws Exception {
    var producer = producer(SAFE);
    for (int i = 0; i < 200; i++) send(producer, "order " + i);
    if (correct) producer.close();
    check();
  }

  static void resend(boolean correct) throws Exception {
    try (var producer = producer(SAFE)) {
      for (int i = 0; i < 30; i++) {
        try {
          send(producer, "order " + i).get(correct ? Long.MAX_VALUE : 2, TimeUnit.SECONDS);
        } catch (TimeoutException late) {
          send(producer, "order " + i).get();
        }
      }
    }
  }

  // A worker: it runs until it is stopped.
  static void earlyCommit(boolean correct) throws Exception {
    var consumer = subscribe(Map.of("max.poll.records", 20));
    var witness = new PrintWriter(new FileWriter(System.getenv("KAFKASIM_WITNESS"), true), true);
    while (true) {
      var records = consumer.poll(Duration.ofMillis(200));
      if (!records.isEmpty() && !correct) commit(consumer);
      for (var record : records) witness.println(record.topic() + "-" + record.partition() + "@" + record.offset());
      if (!records.isEmpty() && correct) commit(consumer);
    }
  }

  static void slowHandler(boolean correct) throws Exception {
    write(SAFE, 10);
    try (var consumer = subscribe(Map.of("max.poll.interval.ms", 2000, "max.poll.records", correct ? 1 : 10))) {
      var handled = new HashSet<String>();
      for (boolean committed = false; handled.size() < 10 || !committed; ) {
        var records = consumer.poll(Duration.ofMillis(200));
        for (var record : records) Thread.sleep(handled.add(record.value()) ? 350 : 0);
        if (!records.isEmpty()) committed = commit(consumer);
      }
    }
  }

  static void readUncommitted(boolean correct) throws Exception {
    try (var producer = producer(Map.of("transactional.id", "shop"))) {
      producer.initTransactions();
      for (String kind : List.of("cancelled", "paid")) {
        producer.beginTransaction();
        for (int i = 0; i < 10; i++) send(producer, kind + " order " + i);
        producer.flush();
        if (kind.equals("paid")) producer.commitTransaction();
        else producer.abortTransaction();
      }
    }
    try (var consumer = subscribe(Map.of("isolation.level", correct ? "read_committed" : "read_uncommitted"))) {
      for (boolean done = false; !done; )
        for (var record : consumer.poll(Duration.ofMillis(200))) done |= record.value().equals("paid order 9");
      commit(consumer);
    }
  }

  // A worker.
  static void lateStart(boolean correct) throws Exception {
    var consumer = subscribe(Map.of("auto.offset.reset", correct ? "earliest" : "latest"));
    var witness = new PrintWriter(new FileWriter(System.getenv("KAFKASIM_WITNESS"), true), true);
    while (true) {
      var records = consumer.poll(Duration.ofMillis(200));
      for (var record : records) witness.println(record.topic() + "-" + record.partition() + "@" + record.offset());
      if (!records.isEmpty()) commit(consumer);
    }
  }

  // A worker: it writes one invoice for each order.
  static void relay(boolean correct) {
    var producer = producer(Map.of("transactional.id", "relay"));
    producer.initTransactions();
    var consumer = subscribe(Map.of("isolation.level", "read_committed", "max.poll.records", 20));
    while (true) {
      var records = consumer.poll(Duration.ofMillis(200));
      if (records.isEmpty()) continue;
      producer.beginTransaction();
      try {
        for (var record : records) producer.send(new ProducerRecord<>("invoices", "invoice for " + record.value()));
        if (correct) producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
        producer.commitTransaction();
      } catch (KafkaException failed) {
        producer.abortTransaction();
        for (var partition : records.partitions()) consumer.seek(partition, records.records(partition).get(0).offset());
        continue;
      }
      if (!correct) commit(consumer);
    }
  }

  public static void main(String[] arguments) throws Exception {
    boolean correct = arguments[1].equals("correct");
    switch (arguments[0]) {
      case "weak_acks" -> write(correct ? SAFE : Map.of("acks", "1", "retries", 0), 60);
      case "no_idempotence" -> write(Map.of("acks", "all", "enable.idempotence", correct), 60);
      case "ignored_errors" -> ignoredErrors(correct);
      case "no_flush" -> noFlush(correct);
      case "resend" -> resend(correct);
      case "early_commit" -> earlyCommit(correct);
      case "slow_handler" -> slowHandler(correct);
      case "read_uncommitted" -> readUncommitted(correct);
      case "late_start" -> lateStart(correct);
      case "relay" -> relay(correct);
      default -> throw new IllegalArgumentException(arguments[0]);
    }
  }
}
