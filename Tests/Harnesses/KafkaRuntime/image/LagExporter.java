import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.*;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.common.*;

/**
 * A stand-in for kminion 2 (github.com/redpanda-data/kminion, docs/metrics.md and docs/reference-config.yaml). It accepts kminion's
 * variables and serves only the broker list, consumer lag and offsets, which Kafka's admin client reads at each scrape.
 */
class LagExporter {
    static final Map<String, String> ENVIRONMENT = System.getenv();

    static String setting(String name, String fallback) {
        String value = ENVIRONMENT.getOrDefault(name, "");
        return value.isEmpty() ? fallback : value;
    }

    static Properties clientProperties() throws Exception {
        Properties properties = new Properties();
        properties.put("bootstrap.servers", Objects.requireNonNull(ENVIRONMENT.get("KAFKA_BROKERS"), "KAFKA_BROKERS is required"));
        properties.put("client.id", "kminion");
        boolean tls = setting("KAFKA_TLS_ENABLED", "false").equals("true"), sasl = setting("KAFKA_SASL_ENABLED", "false").equals("true");
        properties.put("security.protocol", sasl ? (tls ? "SASL_SSL" : "SASL_PLAINTEXT") : tls ? "SSL" : "PLAINTEXT");
        if (tls && ENVIRONMENT.containsKey("KAFKA_TLS_CAFILEPATH")) {
            properties.put("ssl.truststore.type", "PEM");
            properties.put("ssl.truststore.location", ENVIRONMENT.get("KAFKA_TLS_CAFILEPATH"));
        }
        if (tls && ENVIRONMENT.containsKey("KAFKA_TLS_KEYFILEPATH")) {
            properties.put("ssl.keystore.type", "PEM");
            properties.put("ssl.keystore.key", Files.readString(Path.of(ENVIRONMENT.get("KAFKA_TLS_KEYFILEPATH"))));
            properties.put("ssl.keystore.certificate.chain", Files.readString(Path.of(ENVIRONMENT.get("KAFKA_TLS_CERTFILEPATH"))));
        }
        if (tls && setting("KAFKA_TLS_INSECURESKIPTLSVERIFY", "false").equals("true")) properties.put("ssl.endpoint.identification.algorithm", "");
        if (sasl) {
            String mechanism = setting("KAFKA_SASL_MECHANISM", "PLAIN");
            // kminion splits any value at commas.
            if (setting("KAFKA_SASL_PASSWORD", "").contains(",")) throw new IllegalArgumentException("kminion rejects a password that contains a comma");
            properties.put("sasl.mechanism", mechanism);
            properties.put("sasl.jaas.config", "org.apache.kafka.common.security." + (mechanism.equals("PLAIN") ? "plain.Plain" : "scram.Scram")
                + "LoginModule required username=\"" + setting("KAFKA_SASL_USERNAME", "") + "\" password=\"" + setting("KAFKA_SASL_PASSWORD", "") + "\";");
        }
        return properties;
    }

    static void appendSample(StringBuilder out, String name, Object value, String... labels) {
        out.append("kminion_").append(name).append('{');
        for (int i = 0; i < labels.length; i += 2) {
            String text = labels[i + 1].replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
            out.append(i > 0 ? "," : "").append(labels[i]).append("=\"").append(text).append('"');
        }
        out.append("} ").append(value).append('\n');
    }

    static void scrape(Admin admin, StringBuilder out) throws Exception {
        DescribeClusterResult cluster = admin.describeCluster();
        Collection<Node> nodes = cluster.nodes().get();
        String controller = cluster.controller().get().idString();
        appendSample(out, "kafka_cluster_info", 1, "broker_count", "" + nodes.size(), "cluster_id", cluster.clusterId().get(), "controller_id", controller);
        for (Node node : nodes)
            appendSample(out, "kafka_broker_info", 1, "address", node.host(), "broker_id", node.idString(), "is_controller", "" + node.idString().equals(controller),
                "port", "" + node.port(), "rack_id", node.hasRack() ? node.rack() : "");
        List<String> groups = admin.listConsumerGroups().all().get().stream().map(ConsumerGroupListing::groupId).sorted().collect(Collectors.toList());
        Map<String, ConsumerGroupDescription> described = admin.describeConsumerGroups(groups).all().get();
        for (String group : groups) {
            ConsumerGroupDescription d = described.get(group);
            String state = d.state().toString();
            appendSample(out, "kafka_consumer_group_info", state.equals("Stable") ? 1 : 0, "coordinator_id", d.coordinator().idString(), "group_id", group,
                "protocol", d.partitionAssignor(), "protocol_type", "consumer", "state", state);
            appendSample(out, "kafka_consumer_group_members", d.members().size(), "group_id", group);
            Map<TopicPartition, Long> committed = new TreeMap<>(Comparator.comparing(TopicPartition::topic).thenComparing(TopicPartition::partition));
            admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().forEach((at, o) -> { if (o != null) committed.put(at, o.offset()); });
            var endOffsets = admin.listOffsets(committed.keySet().stream().collect(Collectors.toMap(at -> at, at -> OffsetSpec.latest()))).all().get();
            Map<String, Long> lags = new TreeMap<>(), sums = new TreeMap<>();
            committed.forEach((at, offset) -> {
                long lag = Math.max(0, endOffsets.get(at).offset() - offset);
                appendSample(out, "kafka_consumer_group_topic_partition_lag", lag, "group_id", group, "partition_id", "" + at.partition(), "topic_name", at.topic());
                lags.merge(at.topic(), lag, Long::sum);
                sums.merge(at.topic(), offset, Long::sum);
            });
            lags.forEach((topic, lag) -> appendSample(out, "kafka_consumer_group_topic_lag", lag, "group_id", group, "topic_name", topic));
            sums.forEach((topic, sum) -> appendSample(out, "kafka_consumer_group_topic_offset_sum", sum, "group_id", group, "topic_name", topic));
        }
    }

    public static void main(String[] arguments) throws Exception {
        Admin admin = Admin.create(clientProperties());
        HttpServer server = HttpServer.create(new InetSocketAddress(Integer.parseInt(setting("EXPORTER_PORT", "8080"))), 0);
        server.createContext("/metrics", exchange -> {
            StringBuilder out = new StringBuilder();
            int up = 1;
            try {
                scrape(admin, out);
            } catch (Exception error) {
                up = 0;
                System.err.println("Scrape failed: " + error);
            }
            appendSample(out, "exporter_up", up, "version", "stand-in");
            byte[] body = out.toString().getBytes("UTF-8");
            exchange.getResponseHeaders().add("Content-Type", "text/plain; version=0.0.4");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }
}
