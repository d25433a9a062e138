package dev.praetor.state.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.model.chain.ChainCompiler;
import dev.praetor.model.chain.ChainException;
import dev.praetor.model.chain.ChainOverrides;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.chain.DiscoveryGraphNode;
import dev.praetor.model.chain.DiscoveryResolver;
import dev.praetor.model.config.chain.ServiceResolverConfigEntryBuilder;
import dev.praetor.model.config.chain.ServiceResolverFailover;
import dev.praetor.model.config.chain.ServiceResolverFailoverBuilder;
import dev.praetor.model.config.chain.ServiceResolverFailoverTarget;
import dev.praetor.model.config.chain.ServiceResolverRedirect;
import dev.praetor.model.config.chain.ServiceResolverSubset;
import dev.praetor.model.config.chain.ServiceRoute;
import dev.praetor.model.config.chain.ServiceRouteDestinationBuilder;
import dev.praetor.model.config.chain.ServiceRouterConfigEntryBuilder;
import dev.praetor.model.config.chain.ServiceSplitBuilder;
import dev.praetor.model.config.chain.ServiceSplitterConfigEntryBuilder;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ProxyConfigEntryBuilder;
import dev.praetor.model.config.entry.ServiceConfigEntryBuilder;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.table.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Until the first use of {@code chain-rules}, the state machine must accept and reject the same chains as earlier
 * releases, or replicas would diverge. From then on, it must agree with compilation.
 */
class ChainValidationTest {

    private static final List<String> SERVICES = List.of("a", "b", "c", "d", "A");
    private static final int ROUNDS = Integer.getInteger("praetor.rounds", 1500);

    private final Random random = new Random(Seed.VALUE);

    @Test
    @Tag("slow")
    void matchesEarlierReleases() {
        Set<String> outcomes = new TreeSet<>();
        for (int round = 0; round < ROUNDS; round++) {
            List<ConfigEntry> stored = entries();
            Transaction state = new Transaction(StateModules.SCHEMA.emptyState().tables());
            state.begin(1);
            stored.forEach(entry -> state.put(ConfigTables.ENTRIES, entry));
            Entries entries = new Entries(state, pick(stored), random.nextInt(8) == 0);
            for (String service : SERVICES) {
                String expected = outcome(() -> {
                    ReleasedChainCheck.Chain chain = ReleasedChainCheck.follow(entries, service);
                    return new ChainCompiler.Summary(chain.protocol(), chain.divides());
                });
                assertThat(outcome(() -> ChainChecks.forSingleWrite(state).require(entries, service)))
                        .as(() -> service + " in " + stored)
                        .isEqualTo(expected);
                outcomes.add(expected);
                compilesToConsistentGraphOrIsRejected(entries, service);
            }
        }
        assertThat(String.join("\n", outcomes))
                .contains(
                        "routes=true",
                        "routes=false",
                        "circular reference",
                        "circular resolver redirect",
                        "inconsistent protocols",
                        "links these services",
                        "does not permit advanced routing",
                        "does not have a subset",
                        "cannot define redirects",
                        "cannot define subsets",
                        "cannot define failover");
    }

    @Test
    void acceptsExactlyWhatCompiles() {
        Set<String> verdicts = new HashSet<>();
        for (int round = 0; round < ROUNDS; round++) {
            List<ConfigEntry> written = entries();
            Transaction state = new Transaction(
                    TrialState.of(StateModules.SCHEMA.emptyState()).snapshot().tables());
            state.begin(2);
            written.forEach(entry -> state.put(ConfigTables.ENTRIES, entry));
            Entries entries = new Entries(state, written.getFirst(), false);
            ChainChecks checks = ChainChecks.forBatch(state, written, new ArrayList<>());
            for (String service : SERVICES) {
                String compiled = protocol(
                        () -> ChainCompiler.compile(entries, service, any("dc1", "dc2", "dc3"), "", ChainOverrides.NONE)
                                .protocol());
                String legacy = protocol(
                        () -> ReleasedChainCheck.follow(entries, service).protocol());

                assertThat(protocol(() -> checks.require(entries, service).protocol()))
                        .as(() -> service + " in " + written)
                        .isEqualTo(compiled);
                verdicts.add(legacy + " to " + compiled);
            }
        }
        assertThat(verdicts).contains("http to http", "invalid to http", "http to invalid", "invalid to invalid");
    }

    private static String protocol(Supplier<String> check) {
        try {
            return check.get();
        } catch (ChainException | CommandRejectedException rejected) {
            return "invalid";
        }
    }

    private void compilesToConsistentGraphOrIsRejected(Entries entries, String service) {
        CompiledDiscoveryChain chain;
        try {
            chain = ChainCompiler.compile(
                    entries,
                    service,
                    "dc1",
                    "example.consul",
                    new ChainOverrides("", any("", "", "tcp"), Duration.ZERO));
        } catch (ChainException invalid) {
            return;
        }
        Set<String> nodes = new HashSet<>();
        Set<String> targets = new HashSet<>();
        visit(chain, chain.startNode(), nodes, targets);
        assertThat(chain.nodes()).containsOnlyKeys(nodes);
        assertThat(chain.targets()).containsOnlyKeys(targets);
    }

    private static void visit(CompiledDiscoveryChain chain, String key, Set<String> nodes, Set<String> targets) {
        DiscoveryGraphNode node = chain.node(key);
        nodes.add(key);
        Stream.ofNullable(node.routes())
                .flatMap(List::stream)
                .forEach(route -> visit(chain, route.nextNode(), nodes, targets));
        Stream.ofNullable(node.splits()).flatMap(List::stream).forEach(split -> {
            assertThat(split.nextNode()).startsWith("resolver:");
            visit(chain, split.nextNode(), nodes, targets);
        });
        DiscoveryResolver resolver = node.resolver();
        if (resolver != null) {
            targets.add(resolver.target());
            if (resolver.failover() != null) {
                targets.addAll(Objects.requireNonNull(resolver.failover().targets()));
            }
        }
    }

    private static String outcome(Supplier<ChainCompiler.Summary> check) {
        try {
            return check.get().toString();
        } catch (CommandRejectedException rejected) {
            return rejected.text();
        }
    }

    /** Generates entries that need not be valid on their own, because a snapshot may hold anything. */
    private List<ConfigEntry> entries() {
        List<ConfigEntry> entries = new ArrayList<>();
        entries.add(new ProxyConfigEntryBuilder()
                .name("global")
                .config(Map.of(
                        any("protocol", "protocol", "protocol", "Protocol"),
                        any("http", "http", "http", "http", "HTTP", "")))
                .build());
        for (String name : SERVICES) {
            if (random.nextInt(6) == 0) {
                entries.add(new ServiceConfigEntryBuilder()
                        .name(name)
                        .protocol(any("http", "http", "grpc", ""))
                        .externalSni(any("", "example.com"))
                        .build());
            }
            if (random.nextInt(4) == 0) {
                entries.add(new ServiceRouterConfigEntryBuilder()
                        .name(name)
                        .routes(some(this::route))
                        .build());
            }
            if (random.nextInt(3) == 0) {
                entries.add(new ServiceSplitterConfigEntryBuilder()
                        .name(name)
                        .splits(some(() -> new ServiceSplitBuilder()
                                .weight(50)
                                .service(service())
                                .serviceSubset(subset())
                                .build()))
                        .build());
            }
            if (random.nextInt(4) > 0) {
                entries.add(resolver(name));
            }
        }
        return entries;
    }

    private ServiceRoute route() {
        return new ServiceRoute(
                null,
                random.nextInt(4) == 0
                        ? null
                        : new ServiceRouteDestinationBuilder()
                                .service(service())
                                .serviceSubset(subset())
                                .build());
    }

    private ConfigEntry resolver(String name) {
        ServiceResolverSubset all = new ServiceResolverSubset("", false);
        return new ServiceResolverConfigEntryBuilder()
                .name(name)
                .defaultSubset(subset())
                .subsets(random.nextInt(4) == 0 ? null : Map.of("v1", all, "v2", all))
                .redirect(
                        random.nextInt(3) > 0
                                ? null
                                : new ServiceResolverRedirect(service(), subset(), "", "", datacenter(), peer(), ""))
                .failover(random.nextBoolean() ? null : Map.of(any("*", "*", "v1"), failover(), "v2", failover()))
                .build();
    }

    private ServiceResolverFailover failover() {
        return new ServiceResolverFailoverBuilder()
                .service(service())
                .serviceSubset(subset())
                .datacenters(some(this::datacenter))
                .targets(some(
                        () -> new ServiceResolverFailoverTarget(service(), subset(), "", "", datacenter(), peer())))
                .build();
    }

    private String service() {
        return random.nextInt(5) == 0 ? "" : pick(SERVICES);
    }

    private String subset() {
        return any("", "", "", "", "v1", "v2");
    }

    private String datacenter() {
        return any("", "", "dc1", "dc2");
    }

    private String peer() {
        return any("", "", "", "", "west");
    }

    private <T> @Nullable List<T> some(Supplier<T> item) {
        int count = random.nextInt(-1, 4);
        return count < 0 ? null : Stream.generate(item).limit(count).toList();
    }

    private String any(String... choices) {
        return pick(List.of(choices));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Mostly valid entries, so that a failover that validation wrongly skips is often the only error. */
    @Test
    void matchesEarlierReleasesOnFailoversWithinOneResolver() {
        ServiceResolverSubset all = new ServiceResolverSubset("", false);
        Supplier<String> self = () -> any("", "", "ab", "Ab", "aB");
        Supplier<ServiceResolverFailover> failover = () -> new ServiceResolverFailoverBuilder()
                .targets(some(
                        () -> new ServiceResolverFailoverTarget(self.get(), subset(), "", "", datacenter(), peer())))
                .build();
        for (int round = 0; round < 4 * ROUNDS; round++) {
            ConfigEntry resolver = new ServiceResolverConfigEntryBuilder()
                    .name("ab")
                    .defaultSubset(subset())
                    .subsets(Map.of("v1", all, "v2", all))
                    .redirect(
                            random.nextInt(4) > 0
                                    ? null
                                    : new ServiceResolverRedirect(self.get(), subset(), "", "", datacenter(), "", ""))
                    .failover(Map.of("*", failover.get(), any("v1", "unused"), failover.get()))
                    .build();
            Entries entries = new Entries(StateModules.SCHEMA.emptyState(), resolver, false);

            assertThat(outcome(() -> ChainChecks.forSingleWrite(StateModules.SCHEMA.emptyState())
                            .require(entries, "ab")))
                    .as(resolver::toString)
                    .isEqualTo(outcome(() -> new ChainCompiler.Summary(
                            ReleasedChainCheck.follow(entries, "ab").protocol(), false)));
        }
    }
}
