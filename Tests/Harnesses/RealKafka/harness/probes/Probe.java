// Probe TOPIC: around the code that `connect` prints, writes 5 records a second to each of 6 partitions, and reads them in a consumer group.
// Prints `sent|acknowledged|failed|read SENT_MS PARTITION NOW_MS`. It stops writing at the first line of its input.
import java.io.FileReader;
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.*;

public class Probe {
  static void report(String event, String value) {
    System.out.println(event + " " + value + " " + System.currentTimeMillis());
  }

  public static void main(String[] arguments) throws Exception {
    // EXAMPLE
    config.putAll(Map.of("group.id", arguments[0], "auto.offset.reset", "earliest"));
    var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of(arguments[0]));
    new Thread(() -> {
      while (true) consumer.poll(Duration.ofMillis(200)).forEach(record -> report("read", record.value()));
    }).start();
    for (; System.in.available() == 0; Thread.sleep(200)) {
      for (int partition = 0; partition < 6; partition++) {
        var value = System.currentTimeMillis() + " " + partition;
        report("sent", value);
        producer.send(new ProducerRecord<>(arguments[0], partition, null, value), (done, error) -> report(error == null ? "acknowledged" : "failed", value));
      }
    }
  }
}
