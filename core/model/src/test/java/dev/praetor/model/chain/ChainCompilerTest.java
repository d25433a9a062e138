package dev.praetor.model.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.batch.EntryWarnings;
import dev.praetor.model.config.chain.ServiceResolverConfigEntryBuilder;
import dev.praetor.model.config.chain.ServiceResolverFailoverBuilder;
import dev.praetor.model.config.chain.ServiceResolverFailoverTarget;
import dev.praetor.model.config.chain.ServiceResolverSubset;
import dev.praetor.model.config.chain.ServiceSplit;
import dev.praetor.model.config.chain.ServiceSplitBuilder;
import dev.praetor.model.config.chain.ServiceSplitterConfigEntryBuilder;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.HTTPHeaderModifiers;
import dev.praetor.model.config.entry.ProxyConfigEntryBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The recorded transcripts cover the common chains. This covers what they lack. */
class ChainCompilerTest {

    private static final ConfigEntry HTTP = new ProxyConfigEntryBuilder()
            .name("global")
            .config(Map.of("protocol", "http"))
            .build();

    private static CompiledDiscoveryChain compile(List<ConfigEntry> entries, String service) {
        return ChainCompiler.compile(EntryLookup.of(entries), service, "dc1", "td.consul", ChainOverrides.NONE);
    }

    private static ConfigEntry splitter(String name, ServiceSplit... splits) {
        return new ServiceSplitterConfigEntryBuilder()
                .name(name)
                .splits(List.of(splits))
                .build();
    }

    private static ServiceSplit split(float weight, String service, @Nullable HTTPHeaderModifiers headers) {
        return new ServiceSplit(weight, service, "", "", "", headers, headers);
    }

    /** The hashes come from a real Consul. */
    @ParameterizedTest
    @CsvSource({
        "none, '', 0, fc9afadf",
        "local, '', 0, c225dc1c",
        "remote, '', 0, dd412229",
        "'', '', 2000, 2eacfe57",
        "'', http, 1500, 26038a9f",
        "'', http, 3000, d98e853e",
        "'', tcp, 2000, 2eacfe57",
        "'', tcp, 5000, ''"
    })
    void hashesTheOverridesThatChangeTheChain(String mode, String protocol, long millis, String hash) {
        ChainOverrides overrides = new ChainOverrides(mode, protocol, Duration.ofMillis(millis));

        assertThat(ChainCompiler.compile(EntryLookup.of(List.of()), "web", "dc1", "td.consul", overrides)
                        .customizationHash())
                .isEqualTo(hash);
    }

    @Test
    void mergesTheHeadersOfNestedSplits() {
        HTTPHeaderModifiers outer = new HTTPHeaderModifiers(null, Map.of("x", "outer"), List.of("a"));
        HTTPHeaderModifiers inner = new HTTPHeaderModifiers(Map.of("y", "1"), Map.of("x", "inner"), List.of("b", "a"));
        CompiledDiscoveryChain chain = compile(
                List.of(HTTP, splitter("a", split(33.33f, "b", outer)), splitter("b", split(50, "c", inner))), "a");

        assertThat(chain.node(chain.startNode()).splits())
                .containsExactly(new DiscoverySplit(
                        new ServiceSplit(
                                50,
                                "c",
                                "",
                                "",
                                "",
                                new HTTPHeaderModifiers(Map.of("y", "1"), Map.of("x", "inner"), List.of("a", "b")),
                                new HTTPHeaderModifiers(Map.of("y", "1"), Map.of("x", "outer"), List.of("b", "a"))),
                        16.67f,
                        "resolver:c.default.default.dc1"));
    }

    @Test
    void rejectsAChainOfExponentialSize() {
        List<ConfigEntry> entries = new ArrayList<>(List.of(HTTP));
        for (int level = 0; level < 100; level++) {
            entries.add(splitter("a" + level, split(50, "a" + (level + 1), null), split(50, "b" + (level + 1), null)));
            entries.add(splitter("b" + level, split(50, "a" + (level + 1), null), split(50, "b" + (level + 1), null)));
        }

        assertThat(ChainCompiler.validate(EntryLookup.of(entries), "a0").routes())
                .isTrue();
        assertThatThrownBy(() -> compile(entries, "a0"))
                .isInstanceOf(ChainException.class)
                .hasMessageContaining("limit of 8 MiB");
    }

    @Test
    void followsDeepNestingWithoutRecursion() {
        List<ConfigEntry> entries = new ArrayList<>(List.of(HTTP));
        for (int level = 0; level < 10_000; level++) {
            entries.add(splitter("s" + level, split(100, "s" + (level + 1), null)));
        }

        assertThat(compile(entries, "s0").targets()).containsOnlyKeys("s10000.default.default.dc1");
    }

    private static ConfigEntry failoverToEverySubsetAndDatacenter(int count, String lastSubset) {
        Map<String, ServiceResolverSubset> subsets = new HashMap<>();
        List<ServiceResolverFailoverTarget> targets = new ArrayList<>();
        for (int n = 0; n < count; n++) {
            subsets.put("s" + n, new ServiceResolverSubset("", false));
            targets.add(new ServiceResolverFailoverTarget("", "s" + n, "", "", "", ""));
            targets.add(new ServiceResolverFailoverTarget("", "", "", "", "d" + n, ""));
        }
        targets.add(new ServiceResolverFailoverTarget("", lastSubset, "", "", "", ""));
        return new ServiceResolverConfigEntryBuilder()
                .name("web")
                .subsets(subsets)
                .failover(Map.of(
                        "*",
                        new ServiceResolverFailoverBuilder().targets(targets).build()))
                .build();
    }

    @Test
    void legacyRulesValidateAFailoverOnceForAllSubsetsAndDatacenters() {
        EntryLookup valid = EntryLookup.of(List.of(failoverToEverySubsetAndDatacenter(20_000, "s0")));
        EntryLookup invalid = EntryLookup.of(List.of(failoverToEverySubsetAndDatacenter(20_000, "missing")));

        assertThat(LegacyChainGraph.validate(valid, "web")).isEqualTo(new ChainCompiler.Summary("tcp", false));
        assertThatThrownBy(() -> LegacyChainGraph.validate(invalid, "web"))
                .hasMessage("service \"web\" does not have a subset named \"missing\"");
    }

    @Test
    void validationEndsWhereAChainIsTooLargeToCompile() {
        ServiceSplit[] splits = IntStream.range(0, 20_000)
                .mapToObj(n -> new ServiceSplitBuilder().serviceSubset("s" + n).build())
                .toArray(ServiceSplit[]::new);
        ConfigEntry splitter = splitter("web", splits);
        EntryLookup entries = EntryLookup.of(List.of(HTTP, splitter, failoverToEverySubsetAndDatacenter(20_000, "s0")));

        assertThat(ChainCompiler.validate(entries, "web")).isEqualTo(new ChainCompiler.Summary("http", true));
        EntryLookup tcp = EntryLookup.of(List.of(splitter, entries.resolver("web")));
        assertThatThrownBy(() -> ChainCompiler.validate(tcp, "web"))
                .hasMessageContaining("does not permit advanced routing");
        assertThat(EntryWarnings.of(splitter, entries, false))
                .singleElement()
                .asString()
                .contains("proxies cannot use the discovery chain", "limit of 8 MiB");
    }

    /** The expected targets are those of Consul 1.21.4. */
    @Test
    void aPeersServiceUsesALocalResolverOnlyIfTheChainLinksToIt() {
        ConfigEntry db = new ServiceResolverConfigEntryBuilder()
                .name("db")
                .defaultSubset("v1")
                .subsets(Map.of("v1", new ServiceResolverSubset("", false)))
                .build();
        Map<String, String> peer = Map.of("Service", "db", "Peer", "east");
        ConfigEntry failover = EntryReader.read(Map.of(
                "Kind", "service-resolver", "Name", "web", "Failover", Map.of("*", Map.of("Targets", List.of(peer)))));
        ConfigEntry redirect = EntryReader.read(Map.of("Kind", "service-resolver", "Name", "web", "Redirect", peer));

        assertThat(compile(List.of(db, failover), "web").targets())
                .containsOnlyKeys("web.default.default.dc1", "db.default.default.external.east");
        assertThat(compile(List.of(db, redirect), "web").targets()).containsOnlyKeys("v1.db.default.default.dc1");
    }
}
