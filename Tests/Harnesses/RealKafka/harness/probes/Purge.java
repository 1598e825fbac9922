// Purge ID: regroups records with Kafka Streams, as the user of client.properties. Prints `purged` once the repartition topic has lost a record.
import java.io.FileReader;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;
import org.apache.kafka.streams.state.*;

public class Purge {
  public static void main(String[] arguments) throws Exception {
    var id = arguments[0];
    var config = new Properties();
    config.load(new FileReader("client.properties"));
    config.putAll(Map.of("application.id", id, "state.dir", "state", "commit.interval.ms", "1000", "repartition.purge.interval.ms", "1000"));
    var text = Serdes.String();
    var admin = Admin.create(config);
    admin.createTopics(List.of(new NewTopic(id, 1, (short) 3))).all().get();
    var builder = new StreamsBuilder();
    // The default store needs RocksDB's jar.
    builder.stream(id, Consumed.with(text, text)).groupBy((key, value) -> value, Grouped.with("values", text, text))
        .count(Materialized.as(Stores.inMemoryKeyValueStore("counts")));
    var streams = new KafkaStreams(builder.build(), config);
    streams.start();
    var producer = new KafkaProducer<>(config, text.serializer(), text.serializer());
    var partition = new TopicPartition(id + "-values-repartition", 0);
    for (int second = 0; second < 90; second++, Thread.sleep(1000)) {
      producer.send(new ProducerRecord<>(id, "value"));
      if (streams.state() != KafkaStreams.State.RUNNING) continue;
      if (admin.listOffsets(Map.of(partition, OffsetSpec.earliest())).partitionResult(partition).get().offset() == 0) continue;
      System.out.println("purged");
      break;
    }
    Runtime.getRuntime().halt(0);
  }
}
