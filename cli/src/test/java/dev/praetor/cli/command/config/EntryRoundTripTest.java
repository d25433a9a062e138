package dev.praetor.cli.command.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.agent.config.ConfigLoader;
import dev.praetor.agent.config.ConfigSources;
import dev.praetor.agent.config.HostAddresses;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.base.json.JsonTree;
import dev.praetor.build.Seed;
import dev.praetor.cli.fixture.DevAgent;
import dev.praetor.cli.fixture.Run;
import dev.praetor.cli.fixture.TestAuthority;
import dev.praetor.cli.format.Fields;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.rule.EntryRules;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every way to write a config entry stores the same entry. {@code -Dpraetor.seed=N} generates other entries. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class EntryRoundTripTest {

    private static final long SEED = Seed.VALUE;
    private static final double[] DENSITIES = {1, 0.8, 0.6, 0.5, 0.3, 0};

    /** The entries that generated ones depend on. */
    private static final List<Map<String, Object>> BASE = List.of(
            Map.of("Kind", "proxy-defaults", "Name", "global", "Config", Map.of("protocol", "http")),
            Map.of(
                    "Kind",
                    "jwt-provider",
                    "Name",
                    "okta",
                    "JSONWebKeySet",
                    Map.of("Local", Map.of("Filename", "/jwks"))));

    private final List<Map<String, Object>> entries = new ArrayList<>();
    private Path directory;
    private DevAgent agent;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        directory = temporary;
        TestAuthority authority = new TestAuthority(directory, "ca");
        KeyPair pair = TestAuthority.generateKeys("EC");
        GeneratedEntries generator = new GeneratedEntries(
                SEED,
                Map.of(
                        "$certificate", Files.readString(Path.of(authority.issue("cert.pem", pair, "example.com"))),
                        "$key", Files.readString(Path.of(authority.writePkcs8("key.pem", pair)))));
        for (String kind : generator.kinds()) {
            for (double density : DENSITIES) {
                entries.add(generator.next(kind, density));
            }
        }
        agent = DevAgent.start();
    }

    @AfterAll
    void stop() {
        agent.close();
    }

    @Test
    void generatesEveryWritableKind() {
        assertThat(entries.stream().map(entry -> entry.get("Kind")).distinct())
                .containsExactlyInAnyOrderElementsOf(EntryKind.names().stream()
                        .filter(kind ->
                                !Set.of("sameness-group", "bound-api-gateway").contains(kind))
                        .toList());
    }

    @TestFactory
    Stream<DynamicTest> commandAndHttpApiStoreTheEntryAsWritten() {
        return entries.stream()
                .map(entry -> DynamicTest.dynamicTest(path(entry) + ", seed " + SEED, () -> {
                    Map<String, Object> expected = viaHttp(entry, EntryFormat.JSON);
                    assertContains(expected, entry, path(entry));
                    assertThat(viaHttp(entry, EntryFormat.JSON_SNAKE_CASE)).isEqualTo(expected);
                    for (EntryFormat format : EntryFormat.values()) {
                        assertThat(viaCommand(entry, format.write(entry)))
                                .as(format.write(entry))
                                .isEqualTo(expected);
                    }
                }));
    }

    @TestFactory
    Stream<DynamicTest> outputOfConfigReadCanBeWrittenBack() {
        return entries.stream()
                .map(entry -> DynamicTest.dynamicTest(path(entry) + ", seed " + SEED, () -> {
                    put(entry, EntryFormat.JSON);
                    Run read = Run.of(
                            agent.address(),
                            "config",
                            "read",
                            "-kind",
                            Fields.text(entry, "Kind"),
                            "-name",
                            name(entry));
                    readAndDelete(entry);

                    assertContains(viaCommand(entry, read.out()), entry, path(entry));
                }));
    }

    @ParameterizedTest
    @EnumSource
    void everyConfigFormatYieldsTheSameBootstrapEntry(EntryFormat format) throws Exception {
        for (Map<String, Object> entry : entries) {
            ConfigEntry expected = EntryRules.validate(EntryReader.read(
                    JsonReader.decode(EntryFormat.JSON.write(entry).getBytes(UTF_8), Codecs.ANY, JsonMode.STRICT)));
            Path file = directory.resolve(format.isHcl() ? "agent.hcl" : "agent.json");
            Files.writeString(file, format.bootstrap(List.of(entry)));

            RuntimeConfig config = ConfigLoader.load(
                    new ConfigSources(
                            true, Map.of(), Map.of(), List.of(file.toString()), "", List.of(), List.of(), "host"),
                    HostAddresses.ofThisMachine());

            assertThat(config.bootstrapEntries())
                    .as("seed %d: %s", SEED, format.write(entry))
                    .containsExactly(expected);
        }
    }

    /** The JSON fragment goes through the HCL parser, like the value of {@code -hcl}. */
    @ParameterizedTest
    @EnumSource(names = {"JSON", "HCL_SNAKE_CASE"})
    void leaderStoresBootstrapEntriesInAnyOrder(EntryFormat format) {
        Map<String, Map<String, Object>> byPath = new LinkedHashMap<>();
        // The first proxy-defaults is the complete one, which sets the protocol that other entries need.
        entries.forEach(entry -> byPath.putIfAbsent(path(entry), entry));
        List<Map<String, Object>> shuffled = new ArrayList<>(byPath.values());
        shuffled.add(BASE.getLast());
        Collections.shuffle(shuffled, new Random(SEED));

        try (DevAgent bootstrapped = DevAgent.start(format.bootstrap(shuffled))) {
            for (Map<String, Object> entry : byPath.values()) {
                await().atMost(Duration.ofMinutes(1))
                        .pollDelay(Duration.ZERO)
                        .pollInSameThread()
                        .alias(path(entry))
                        .until(() -> bootstrapped.get(path(entry)).startsWith("{"));
                assertThat(stored(bootstrapped, entry)).as("seed %d", SEED).isEqualTo(viaHttp(entry, EntryFormat.JSON));
            }
        }
    }

    private Map<String, Object> viaHttp(Map<String, Object> entry, EntryFormat format) {
        put(entry, format);
        return readAndDelete(entry);
    }

    private void put(Map<String, Object> entry, EntryFormat format) {
        prepare(entry);
        assertThat(agent.put("/v1/config", format.write(entry)))
                .as(format.write(entry))
                .isEqualTo("true");
    }

    private Map<String, Object> viaCommand(Map<String, Object> entry, String text) {
        prepare(entry);
        Run run = Run.withInput(agent.address(), text, "config", "write", "-");
        // A generated route may have a rule that an earlier one shadows.
        assertThat(run.error().lines()).as(text).allMatch(line -> line.matches("Warning: .* is never used.*"));
        return readAndDelete(entry);
    }

    private void prepare(Map<String, Object> entry) {
        if (entry.get("Kind").equals("proxy-defaults")) {
            agent.delete(path(entry));
        } else if (!agent.get(path(BASE.getFirst())).startsWith("{")) {
            BASE.forEach(base -> assertThat(agent.put("/v1/config", EntryFormat.JSON.write(base)))
                    .isEqualTo("true"));
        }
    }

    /** Reads the stored entry and deletes it. */
    private Map<String, Object> readAndDelete(Map<String, Object> entry) {
        Map<String, Object> stored = stored(agent, entry);
        assertThat(agent.delete(path(entry))).isEqualTo("{}");
        return stored;
    }

    /**
     * Reads the stored entry without its indexes, hash and status. The hash differs between an empty map and an absent
     * one, and the leader writes the status of gateways and routes in the background.
     */
    private static Map<String, Object> stored(DevAgent server, Map<String, Object> entry) {
        Map<String, Object> stored = new TreeMap<>(
                Fields.object(JsonTree.parse(server.get(path(entry)).getBytes(UTF_8))));
        stored.keySet().removeAll(Set.of("CreateIndex", "ModifyIndex", "Hash", "Status"));
        return stored;
    }

    private static String name(Map<String, Object> entry) {
        return String.valueOf(entry.getOrDefault("Name", entry.get("Kind")));
    }

    private static String path(Map<String, Object> entry) {
        return "/v1/config/" + entry.get("Kind") + "/" + name(entry);
    }

    /**
     * Asserts that every written value is stored at the same path. The server may add defaults and omit empty objects.
     */
    private static void assertContains(Object stored, Object written, String path) {
        switch (written) {
            case Map<?, ?> members ->
                members.forEach(
                        (key, member) -> assertContains(Fields.object(stored).get(key), member, path + "." + key));
            case List<?> list -> {
                assertThat(stored)
                        .as(path)
                        .asInstanceOf(InstanceOfAssertFactories.LIST)
                        .hasSameSizeAs(list);
                for (int index = 0; index < list.size(); index++) {
                    assertContains(((List<?>) stored).get(index), list.get(index), path + "[" + index + "]");
                }
            }
            default -> assertThat(stored).as(path).isEqualTo(written);
        }
    }
}
