package dev.praetor.envoy.boundary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.envoy.boundary.Variants.Variant;
import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.common.Routes;
import dev.praetor.envoy.input.LeafCertificate;
import dev.praetor.envoy.input.PeerBundle;
import dev.praetor.envoy.input.TrustBundle;
import dev.praetor.envoy.proxy.ProxyKey;
import dev.praetor.envoy.resource.Evaluator;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.sidecar.EntryCheck;
import dev.praetor.envoy.testing.Recordings;
import dev.praetor.envoy.testing.Scenario;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.chain.ChainCompiler;
import dev.praetor.model.chain.ChainException;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.gateway.InlineCertificateConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.rule.EntryException;
import dev.praetor.model.config.rule.EntryRules;
import dev.praetor.model.config.rule.PermissionCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives boundary values of every config entry field to a real Envoy.
 *
 * <p>{@code examples.txt} has small meshes, whose entries change one field at a time. If a client may write the result,
 * every proxy must get a complete configuration. Envoy must accept every resource, even for an entry that only Consul
 * or an earlier release could have stored. A field must change some resource, or {@code fields.txt} must say why it
 * cannot, so a new field fails this test until an example uses it.
 */
@Tag("slow")
final class BoundaryValuesTest {

    private static final Path RESOURCES = Path.of("src/test/resources/xds/boundaries");

    /** Replaces every certificate, because Envoy parses them. */
    private static final InlineCertificateConfigEntry CERTIFICATE = Scenario.load("api-gateway").entries().stream()
            .filter(InlineCertificateConfigEntry.class::isInstance)
            .map(InlineCertificateConfigEntry.class::cast)
            .findFirst()
            .orElseThrow();

    private final Path directory;

    /** Each distinct resource, and the first change that led to it. */
    private final Map<Resource, String> causes = new LinkedHashMap<>();

    private final List<String> failures = new ArrayList<>();
    private final Set<String> variedFields = new TreeSet<>();
    private final Set<String> effectiveFields = new HashSet<>();

    BoundaryValuesTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void everyValueIsRejectedOnWriteOrAcceptedByEnvoy() throws IOException, InterruptedException {
        Set<String> kinds = new HashSet<>(Set.of("bound-api-gateway", "sameness-group")); // Clients cannot write these.
        try (EnvoyValidator envoy = new EnvoyValidator(directory)) {
            Set<String> skipped = fields("skipped");
            for (String example : examples()) {
                // The steps above the line are only context.
                String[] parts = example.split("(?m)^---$", -1);
                Scenario scenario = Scenario.ofSteps(steps(parts[0]));
                int context = scenario.entries().size();
                List<ConfigEntry> entries = scenario.then(steps(parts[1])).entries();
                Set<Resource> original =
                        build(scenario, "the example with " + entries.getLast().kind(), true);
                for (ConfigEntry entry : entries.subList(context, entries.size())) {
                    kinds.add(entry.kind());
                    Variants.of(entry, skipped).forEach(variant -> write(scenario, variant, original));
                }
            }
            envoy.rejections(causes.keySet())
                    .forEach((resource, error) -> failures.add(
                            causes.get(resource) + ": Envoy rejects the " + resource.type() + ": " + error));
        }
        variedFields.removeAll(effectiveFields);

        assertThat(failures).isEmpty();
        assertThat(kinds).containsExactlyInAnyOrderElementsOf(EntryKind.names());
        assertThat(variedFields)
                .as("the fields that changed no resource")
                .containsExactlyInAnyOrderElementsOf(fields("unused"));
    }

    @Test
    void findsTheRejectedResourcesInABatch() throws IOException, InterruptedException {
        Resource zeroEjectionTime = resource(
                ResourceType.CLUSTER,
                Message.of("name", "a").with("outlier_detection.base_ejection_time", Duration.ZERO));
        Resource smallRing = resource(
                ResourceType.CLUSTER,
                Message.of("name", "b")
                        .with("lb_policy", "RING_HASH")
                        .with("ring_hash_lb_config.maximum_ring_size", 1));
        Message route = Routes.toCluster("c");
        Resource badRegex = resource(
                ResourceType.ROUTE,
                Routes.configuration("r", "r", List.of(route.with("match", Message.of("safe_regex.regex", "(")))));
        List<Resource> resources = List.of(
                resource(ResourceType.CLUSTER, Message.of("name", "c")),
                zeroEjectionTime,
                smallRing,
                badRegex,
                resource(ResourceType.ROUTE, Routes.configuration("r", "r", List.of(route))));

        try (EnvoyValidator envoy = new EnvoyValidator(directory)) {
            assertThat(envoy.rejections(resources)).containsOnlyKeys(zeroEjectionTime, smallRing, badRegex);
        }
    }

    private static Resource resource(ResourceType type, Message message) {
        return Resource.of(new FixedResource(type, message), message);
    }

    private void write(Scenario scenario, Variant variant, Set<Resource> original) {
        variedFields.add(variant.field());
        ConfigEntry entry;
        Scenario changed;
        try {
            entry = EntryRules.validate(variant.entry());
            changed = scenario.with(entry);
            for (ConfigEntry each : changed.entries()) {
                if (each.kind().matches("service-(router|splitter|resolver)")) {
                    ChainCompiler.validate(EntryLookup.of(changed.entries()), each.name());
                }
            }
        } catch (EntryException | ChainException rejected) {
            return;
        }
        boolean writable = entry instanceof ServiceIntentionsConfigEntry intentions
                ? PermissionCheck.error(intentions).isEmpty()
                : EntryCheck.errors(entry).isEmpty();
        if (!build(changed, variant.change() + (writable ? "" : " (stored)"), writable)
                .equals(original)) {
            effectiveFields.add(variant.field());
        }
    }

    /** @param complete whether a missing resource is a failure */
    private Set<Resource> build(Scenario scenario, String cause, boolean complete) {
        Evaluator evaluator = new Evaluator(key -> withRealCertificates(scenario.input(key)));
        Set<Resource> resources = new HashSet<>();
        Set<String> missing = new TreeSet<>();
        for (String proxy : scenario.proxyIds()) {
            try {
                Manifest manifest = evaluator.get(new ProxyKey(Scenario.NODE, proxy));
                if (!manifest.incomplete().isEmpty()) {
                    manifest.problems().forEach(problem -> missing.add(problem.message()));
                }
                manifest.resources()
                        .values()
                        .forEach(keys -> keys.values().forEach(key -> resources.add(evaluator.get(key))));
            } catch (UnavailableException e) {
                missing.add(e.getMessage());
            }
        }
        // Such a name is valid for service discovery. The gateway reports it, and serves the other services.
        missing.removeIf(message -> message.contains("cannot match a server name"));
        if (complete && !missing.isEmpty()) {
            failures.add(cause + ": the configuration is incomplete: " + missing);
        }
        resources.forEach(resource -> causes.putIfAbsent(resource, cause));
        return resources;
    }

    private static Object withRealCertificates(Object input) {
        String pem = CERTIFICATE.certificate();
        return switch (input) {
            case LeafCertificate _ -> new LeafCertificate(pem, CERTIFICATE.privateKey());
            case TrustBundle roots -> new TrustBundle(roots.trustDomain(), pem);
            case PeerBundle peer -> new PeerBundle(peer.peer(), peer.trustDomain(), pem);
            case Optional<?> optional -> optional.map(BoundaryValuesTest::withRealCertificates);
            case List<?> list ->
                list.stream().map(BoundaryValuesTest::withRealCertificates).toList();
            case null, default -> input;
        };
    }

    private List<String> examples() throws IOException {
        Path certificate = Files.writeString(directory.resolve("cert.pem"), CERTIFICATE.certificate());
        Path key = Files.writeString(directory.resolve("key.pem"), CERTIFICATE.privateKey());
        String text = String.join("\n", lines("examples.txt"))
                .replace('\'', '"')
                .replace("$CERTIFICATE_FILE", Recordings.json(certificate.toString()))
                .replace("$KEY_FILE", Recordings.json(key.toString()))
                .replace("$CERTIFICATE", Recordings.json(CERTIFICATE.certificate()))
                .replace("$KEY", Recordings.json(CERTIFICATE.privateKey()));
        return List.of(text.strip().split("\n\n+", -1));
    }

    /** Each step starts at the beginning of a line. */
    private static String steps(String text) {
        return text.strip().replace("\n{", ",{");
    }

    private static Set<String> fields(String group) throws IOException {
        return lines("fields.txt").stream()
                .filter(line -> line.startsWith(group + " "))
                .flatMap(line -> Stream.of(line.split(" +", -1)).skip(1))
                .collect(Collectors.toSet());
    }

    private static List<String> lines(String file) throws IOException {
        return Files.readAllLines(RESOURCES.resolve(file)).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }
}
