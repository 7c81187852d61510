import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

class ShopTest {
  static void sendOrders(String acks) throws Exception {
    try (var cluster = new Cluster("../failover.yaml");
        var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", cluster.servers, "acks", acks),
            new StringSerializer(), new StringSerializer())) {
      for (int number = 0; number < 200; number++) {
        producer.send(new ProducerRecord<>("orders", "order " + number)).get();
      }
      Thread.sleep(1000); // the scenario crashes the leader in this time
    }
  }

  @Test
  void acksAllLosesNoOrderInAFailover() throws Exception {
    sendOrders("all");
  }

  @Test
  void acks1LosesOrders() {
    assertThrows(AssertionError.class, () -> sendOrders("1"));
  }
}
