package dev.praetor.envoy.boundary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.praetor.envoy.common.Addresses;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Encoded;
import dev.praetor.envoy.type.Message;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks a real Envoy which resources it rejects. {@code envoy --mode validate} builds every cluster, listener and filter
 * as a running Envoy does, but binds no port.
 *
 * <p>Many versions of one resource share a bootstrap, so each gets its own name and port. References to clusters lead
 * to stand-ins without endpoints, and DNS queries go to a socket of this object, so Envoy contacts nothing else. Envoy
 * stops at its first error, so a rejected batch is split until the cause is alone.
 */
final class EnvoyValidator implements AutoCloseable {

    private static final int BATCH_SIZE = 500;

    /** Each error costs several starts of Envoy. */
    private static final int MAX_ERRORS_PER_BATCH = 10;

    private static final String XDS_CLUSTER = "xds";
    private static final Set<String> CLUSTER_REFERENCES = Set.of("cluster", "cluster_name");

    /** Envoy names the position of a resource that violates a field's constraints, and logs that of each listener. */
    private static final Pattern POSITION =
            Pattern.compile("StaticResourcesValidationError\\.\\w+\\[(\\d+)]|listener #(\\d+):");

    private static final Pattern ERROR = Pattern.compile("(?s).*(?:\\[critical].*?': |Caught )(.*)");

    private final String executable = Objects.requireNonNullElse(System.getenv("ENVOY_BINARY"), "");
    private final Path directory;
    private final DatagramSocket nameServer;

    /** A resource as a part of the bootstrap, and the clusters that it refers to. */
    private record Item(Resource resource, Encoded encoded, Set<String> references) {}

    /** Skips the test if there is no Envoy. */
    EnvoyValidator(Path directory) throws IOException {
        assumeTrue(!executable.isEmpty(), "ENVOY_BINARY is not set");
        this.directory = directory;
        nameServer = new DatagramSocket(0, InetAddress.getByName(Addresses.LOOPBACK));
    }

    /** Returns Envoy's errors by resource. If there are many, it returns only some. */
    Map<Resource, String> rejections(Collection<Resource> resources) throws IOException, InterruptedException {
        Map<Resource, String> errors = new LinkedHashMap<>();
        for (ResourceType type : ResourceType.values()) {
            List<Resource> all = resources.stream()
                    .filter(resource -> resource.type() == type)
                    .toList();
            for (int from = 0; from < all.size(); from += BATCH_SIZE) {
                List<Item> batch = new ArrayList<>();
                for (Resource resource : all.subList(from, Math.min(all.size(), from + BATCH_SIZE))) {
                    batch.add(item(resource, batch.size() + 1));
                }
                Map<Resource, String> found = new LinkedHashMap<>();
                check(batch, found);
                errors.putAll(found);
            }
        }
        return errors;
    }

    private void check(List<Item> batch, Map<Resource, String> errors) throws IOException, InterruptedException {
        String log = batch.isEmpty() || errors.size() >= MAX_ERRORS_PER_BATCH ? "" : validate(batch);
        if (log.isEmpty()) {
            return;
        }
        if (batch.size() == 1) {
            String tail = log.substring(Math.max(0, log.length() - 600)).strip();
            errors.put(batch.getFirst().resource(), ERROR.matcher(tail).replaceFirst("$1"));
            return;
        }
        int suspect = -1;
        for (Matcher position = POSITION.matcher(log); position.find(); ) {
            suspect = Integer.parseInt(position.group(position.group(1) == null ? 2 : 1));
        }
        int known = errors.size();
        if (suspect >= 0 && suspect < batch.size()) {
            List<Item> others = new ArrayList<>(batch);
            check(List.of(others.remove(suspect)), errors);
            check(others, errors);
        } else {
            check(batch.subList(0, batch.size() / 2), errors);
            check(batch.subList(batch.size() / 2, batch.size()), errors);
        }
        assertThat(errors)
                .as("Envoy rejects a batch, but none of its parts:%n%s", log)
                .hasSizeGreaterThan(known);
    }

    private Item item(Resource resource, int number) {
        Message tree = resource.decode();
        Set<String> references = new HashSet<>();
        String name = resource.name() + "#" + number;
        Message wrapped = switch (resource.type()) {
            case SECRET -> tree;
            case CLUSTER ->
                tree.withIf(
                        tree.string("type").endsWith("_DNS"),
                        "dns_resolvers",
                        List.of(Addresses.socket(Addresses.LOOPBACK, nameServer.getLocalPort())));
            case ENDPOINTS -> Message.of("load_assignment", tree);
            case LISTENER ->
                tree.withIf(
                        tree.get("address.socket_address.port_value") instanceof Long port && port <= 65_535,
                        "address.socket_address.port_value",
                        number);
            case ROUTE -> listener(tree.with("validate_clusters", false), number);
        };
        if (section(resource.type()) == ResourceType.LISTENER) {
            collectReferences("", tree, references);
        }
        return new Item(
                resource,
                wrapped.with("name", name).encode(section(resource.type()).messageType()),
                references);
    }

    private static Message listener(Message routes, int port) {
        Message manager = new ListenerOptions(List.of(), List.of(), Message.EMPTY, 0)
                .httpManager("routes", "http", List.of(), Message.of("route_config", routes));
        return Message.of("address", Addresses.socket(Addresses.LOOPBACK, port))
                .with("filter_chains", List.of(Message.of("filters", List.of(manager))));
    }

    private static ResourceType section(ResourceType type) {
        return switch (type) {
            case SECRET -> ResourceType.SECRET;
            case CLUSTER, ENDPOINTS -> ResourceType.CLUSTER;
            case LISTENER, ROUTE -> ResourceType.LISTENER;
        };
    }

    private static void collectReferences(String field, Object value, Set<String> clusters) {
        switch (value) {
            case Message message -> collectReferences(field, message.fields(), clusters);
            case Map<?, ?> map -> map.forEach((key, member) -> collectReferences(key.toString(), member, clusters));
            case List<?> list -> list.forEach(element -> collectReferences(field, element, clusters));
            case String name when CLUSTER_REFERENCES.contains(field) && !name.isEmpty() -> clusters.add(name);
            case null, default -> {}
        }
    }

    /** Returns Envoy's log if it rejects the batch, and otherwise an empty string. */
    private String validate(List<Item> batch) throws IOException, InterruptedException {
        Encoded bootstrap = bootstrap(batch).encode("envoy.config.bootstrap.v3.Bootstrap");
        byte[] bytes = new byte[bootstrap.size()];
        bootstrap.buffer().get(bytes);
        Path file = Files.write(directory.resolve("bootstrap.pb"), bytes);
        Path log = directory.resolve("envoy.log");
        Process envoy = new ProcessBuilder(
                        executable,
                        "--mode",
                        "validate",
                        "-c",
                        file.toString(),
                        "--concurrency",
                        "1",
                        "--log-level",
                        "error",
                        "--component-log-level",
                        "config:debug")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(envoy.waitFor(3, TimeUnit.MINUTES)).as("Envoy exited").isTrue();
        } finally {
            envoy.destroyForcibly();
        }
        return envoy.exitValue() == 0
                ? ""
                : "exit status " + envoy.exitValue() + ": "
                        + new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    }

    private static Message bootstrap(List<Item> batch) {
        ResourceType section = section(batch.getFirst().resource().type());
        List<Encoded> resources = batch.stream().map(Item::encoded).toList();
        Set<String> references = new HashSet<>(Set.of(XDS_CLUSTER));
        batch.forEach(item -> references.addAll(item.references()));
        List<Object> clusters = new ArrayList<>(section == ResourceType.CLUSTER ? resources : List.of());
        references.forEach(name -> clusters.add(Message.of("name", name)));
        Message runtime =
                Message.of("name", "base").with("static_layer", Map.of("re2.max_program_size.error_level", 1 << 20));
        return Message.of("node", Message.of("id", "test").with("cluster", "test"))
                .with("layered_runtime.layers", List.of(runtime))
                .with("dynamic_resources.ads_config.api_type", "DELTA_GRPC")
                .with(
                        "dynamic_resources.ads_config.grpc_services",
                        List.of(Message.of("envoy_grpc.cluster_name", XDS_CLUSTER)))
                .with("static_resources.clusters", clusters)
                .withIf(section == ResourceType.LISTENER, "static_resources.listeners", resources)
                .withIf(section == ResourceType.SECRET, "static_resources.secrets", resources);
    }

    @Override
    public void close() {
        nameServer.close();
    }
}
