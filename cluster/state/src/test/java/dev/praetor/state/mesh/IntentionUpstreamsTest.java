package dev.praetor.state.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.model.catalog.ServiceConnect;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntryBuilder;
import dev.praetor.model.config.intention.SourceIntention;
import dev.praetor.model.config.intention.SourceIntentionBuilder;
import dev.praetor.model.intention.Intentions;
import dev.praetor.model.mesh.ServiceTopology;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.state.Machine;
import dev.praetor.state.config.FindIntentions;
import dev.praetor.state.modules.MessageType;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the upstream and topology queries with the evaluation of {@code Intention.Check}. */
class IntentionUpstreamsTest {

    private static final List<String> SERVICES = List.of("api", "cache", "db", "web");

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void listsExactlyTheServicesThatIntentionsAllow(boolean defaultAllow) {
        Random random = new Random(Seed.VALUE);
        for (int round = 0; round < 30; round++) {
            Machine machine = randomMesh(random);
            BiPredicate<String, String> allowed = (source, destination) -> !source.equals(destination)
                    && Intentions.isAllowed(
                            FindIntentions.toDestination(machine.snapshot(), destination), source, defaultAllow);
            for (String service : SERVICES) {
                List<String> upstreams = SERVICES.stream()
                        .filter(other -> allowed.test(service, other))
                        .toList();
                assertThat(machine.query(new ListIntentionUpstreams(service, false, defaultAllow))
                                .names())
                        .isEqualTo(upstreams);
                ServiceTopology topology = machine.query(new GetServiceTopology(service, "", defaultAllow));
                assertThat(topology.upstreamSources()).containsOnlyKeys(upstreams);
                assertThat(topology.upstreams())
                        .extracting(instance ->
                                Objects.requireNonNull(instance.service()).service())
                        .isEqualTo(upstreams);
                assertThat(topology.downstreamSources())
                        .containsOnlyKeys(SERVICES.stream()
                                .filter(other -> allowed.test(other, service))
                                .toList());
            }
        }
    }

    private static Machine randomMesh(Random random) {
        Machine machine = new Machine();
        SERVICES.forEach(name -> machine.register(
                "n1",
                Machine.service(name, name)
                        .connect(new ServiceConnect(true, null, null))
                        .build()));
        List<String> names = Stream.concat(SERVICES.stream(), Stream.of("*")).toList();
        for (String destination : names) {
            List<SourceIntention> sources = names.stream()
                    .filter(_ -> random.nextInt(3) == 0)
                    .map(name -> new SourceIntentionBuilder()
                            .name(name)
                            .action(random.nextBoolean() ? "allow" : "deny")
                            .precedence((destination.equals("*") ? 5 : 8) + (name.equals("*") ? 0 : 1))
                            .build())
                    .toList();
            ConfigEntry entry = new ServiceIntentionsConfigEntryBuilder()
                    .kind(ServiceIntentionsConfigEntry.KIND)
                    .name(destination)
                    .sources(sources)
                    .build();
            assertThat(machine.apply(
                            MessageType.CONFIG_ENTRY,
                            new ConfigEntryRequest("dc1", "upsert", entry, new WriteRequest(""))))
                    .isEqualTo(true);
        }
        return machine;
    }
}
