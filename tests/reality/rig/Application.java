import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.TopicPartition;

/**
 * A client process of a real run. It reads one JSON command from each line of its input, and writes one line for each
 * event: the time, the kind and the fields. The output has no buffer, so that kill -9 loses no event.
 */
public abstract class Application {
  static final String WARM_UP = "kafkasim.warm-up";
  private static final FileOutputStream OUTPUT = new FileOutputStream(FileDescriptor.out);
  private static String bootstrap;

  /** Runs on a thread of its own. The process exits when it returns. */
  abstract void run() throws Exception;

  /** Receives the later commands on the thread that reads the input. */
  abstract void tell(String verb, JsonNode command);

  static synchronized void report(String event) {
    try {
      OUTPUT.write((System.nanoTime() + " " + event + "\n").getBytes());
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  static Properties settings(JsonNode config) {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", bootstrap);
    config.properties().forEach(setting -> settings.put(setting.getKey(), setting.getValue().asText()));
    return settings;
  }

  static List<String> texts(JsonNode list) {
    List<String> texts = new ArrayList<>();
    list.forEach(item -> texts.add(item.asText()));
    return texts;
  }

  static TopicPartition partition(String name) {
    int dash = name.lastIndexOf('-');
    return new TopicPartition(name.substring(0, dash), Integer.parseInt(name.substring(dash + 1)));
  }

  /** The first eight bytes of a value name the record. */
  static String recordOf(byte[] value) {
    ByteBuffer bytes = ByteBuffer.wrap(value);
    return bytes.getInt() + ":" + bytes.getInt();
  }

  static double draw(JsonNode samples) {
    return samples.get(ThreadLocalRandom.current().nextInt(samples.size())).asDouble();
  }

  static long nanos(double seconds) {
    return Math.round(seconds * 1e9);
  }

  static void sleepUntil(long time) {
    for (long left; (left = time - System.nanoTime()) > 0; ) LockSupport.parkNanos(left);
  }

  private static Application start(Application application) {
    new Thread(() -> {
      try {
        application.run();
        Runtime.getRuntime().halt(0);
      } catch (Throwable error) {
        error.printStackTrace();
        Runtime.getRuntime().halt(1);
      }
    }).start();
    return application;
  }

  public static void main(String[] arguments) {
    bootstrap = arguments[0];
    Application application = null;
    try (BufferedReader input = new BufferedReader(new InputStreamReader(System.in))) {
      ObjectMapper parser = new ObjectMapper();
      for (String line; (line = input.readLine()) != null; ) {
        JsonNode command = parser.readTree(line);
        String verb = command.get("do").asText();
        switch (verb) {
          case "warm-up-produce" -> Sender.warmUp(command);
          case "warm-up-consume" -> Member.warmUp(command);
          case "produce" -> application = start(new Sender(command));
          case "consume" -> application = start(new Member(command));
          case "observe" -> application = start(new Observer(command));
          default -> application.tell(verb, command);
        }
      }
    } catch (Throwable error) {
      error.printStackTrace();
    }
    Runtime.getRuntime().halt(1);
  }
}
