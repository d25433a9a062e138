package dev.praetor.grpc.peering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.pki.Issuer;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.build.Seed;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringBuilder;
import dev.praetor.model.peering.PeeringWrite;
import dev.praetor.model.peering.TrustBundle;
import dev.praetor.model.peering.TrustBundleWrite;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.catalog.ImportedCatalog;
import dev.praetor.state.catalog.ListAllCheckServiceNodes;
import dev.praetor.state.catalog.ListCheckServiceNodes;
import dev.praetor.state.command.ApplyError;
import dev.praetor.state.command.Command;
import dev.praetor.state.interest.InterestIndex;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.peering.PeeringStateModule;
import dev.praetor.state.table.Scope;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ImporterTest {

    private static final Peering PEERING =
            new PeeringBuilder().id("1").name("east").build();
    private static final Scope EAST = Scope.ofPeer("east");

    private final StateMachine machine = new StateMachine();
    private final Importer importer;
    private long index;

    ImporterTest() {
        apply(new Command(PeeringStateModule.WRITE, new PeeringWrite(PeeringWrite.GENERATE, PEERING, "secret")));
        importer = new Importer(PEERING, machine.snapshot());
    }

    private ChangeSet apply(@Nullable Command command) {
        index++;
        dev.praetor.state.Applied applied = machine.apply(index, Objects.requireNonNull(command));
        assertThat(applied.result() instanceof ApplyError)
                .as("%s", applied.result())
                .isFalse();
        return applied.changes();
    }

    private @Nullable Command receive(String url, String id, byte[] resource) {
        return importer.command(
                new StreamProto.Update("1", url, id, new StreamProto.Any(url, resource), StreamProto.UPSERT),
                machine.snapshot(),
                true);
    }

    private @Nullable Command service(String name, CheckServiceNode... instances) {
        return receive(
                StreamProto.SERVICE_URL,
                name,
                StreamProto.INSTANCES.encode(new StreamProto.Instances(List.of(instances))));
    }

    private @Nullable Command list(String... names) {
        return receive(
                StreamProto.LIST_URL, "", StreamProto.SERVICE_LIST.encode(new StreamProto.ServiceList(List.of(names))));
    }

    private static CheckServiceNode instance(String node, NodeServiceBuilder service) {
        return new CheckServiceNode(
                new NodeBuilder().node(node).address("10.0.0.1").build(), service.build(), List.of());
    }

    private static NodeServiceBuilder web() {
        return new NodeServiceBuilder().service("web");
    }

    private List<CheckServiceNode> imported() {
        return new ListCheckServiceNodes(EAST, "web", false)
                .run(machine.snapshot())
                .value();
    }

    @Test
    void importsChangeOnlyThePeersScopeAndWakeItsWatchers() {
        InterestIndex<Scope> watchers = new InterestIndex<>();
        for (Scope scope : List.of(Scope.LOCAL, EAST, Scope.ofPeer("west"))) {
            watchers.add(new ListCheckServiceNodes(scope, "web", false).interest(), scope);
            watchers.add(new ListAllCheckServiceNodes(scope).interest(), scope);
        }

        ChangeSet changes = apply(service("web", instance("n1", web().peerName("west"))));

        assertThat(changes.changes())
                .extracting(change -> change.table().name())
                .containsExactly("imported-services");
        assertThat(watchers.touchedBy(changes)).containsExactly(EAST);
        assertThat(imported())
                .extracting(each -> ImportedCatalog.service(each).peerName())
                .containsExactly("east");
    }

    @Test
    void unchangedResourcesWriteNothingAndUnchangedInstancesKeepTheirIndexes() {
        apply(service("web", instance("n1", web()), instance("n2", web())));
        CheckServiceNode first = imported().getFirst();

        assertThat(service("web", instance("n2", web()), instance("n1", web()))).isNull();
        assertThat(list("web")).isNull();
        apply(service("web", instance("n1", web()), instance("n2", web().port(81))));

        assertThat(imported().getFirst()).isEqualTo(first);
        assertThat(ImportedCatalog.service(imported().getLast()).raftIndex())
                .isEqualTo(new RaftIndex(index - 1, index));
    }

    @Test
    void aShorterListRemovesServicesAndKeepsThemOut() {
        apply(service("web", instance("n1", web())));
        apply(list("db"));

        assertThat(imported()).isEmpty();
        assertThatThrownBy(() -> service("web", instance("n1", web()))).hasMessageContaining("not on the list");
    }

    @Test
    void omitsInstancesOfAnotherNameOrKind() {
        assertThat(service("db", instance("n1", web()))).isNull();
        assertThat(importer.omitted()).contains("belongs to the service \"web\"");
        assertThat(service("web", instance("n1", web().kind("mesh-gateway")))).isNull();
        assertThat(importer.omitted()).contains("wrong kind");
        assertThat(service("web", instance("", web()))).isNull();
        assertThat(importer.omitted()).contains("needs a node");
    }

    @Test
    void boundsTheMemoryOfAServiceAndOfAPeer() {
        List<String> tags = Collections.nCopies(50_000, "");
        Function<String, CheckServiceNode[]> tenInstances = name -> IntStream.range(0, 10)
                .mapToObj(node -> instance("n" + node, web().service(name).tags(tags)))
                .toArray(CheckServiceNode[]::new);
        CheckServiceNode[] many = IntStream.range(0, 20)
                .mapToObj(node -> instance("n" + node, web().tags(tags)))
                .toArray(CheckServiceNode[]::new);

        apply(service("web", many));
        assertThat(importer.omitted()).contains("bytes per service");
        assertThat(imported()).hasSizeBetween(1, 19);
        List<Command> commands = IntStream.range(0, 10)
                .mapToObj(number -> service("s" + number, tenInstances.apply("s" + number)))
                .toList();
        assertThat(importer.omitted()).contains(Importer.MAX_PEER_BYTES + " bytes per peer");
        assertThat(commands.getLast()).isNull();
    }

    @Test
    void rejectsUnusableTrustBundles() {
        byte[] bundle =
                PeeringProto.BUNDLE.encode(new TrustBundle("a.consul", "", List.of("not a certificate"), "", 0, 0));

        assertThatThrownBy(() -> ImportRules.bundle(bundle, "b.consul"))
                .hasMessageContaining("invalid root certificate");
        assertThatThrownBy(() -> ImportRules.bundle(bundle, "A.consul")).hasMessageContaining("this cluster's own");
    }

    @Test
    void rejectsATrustDomainThatLocalIntentionsWouldMatch() {
        assertThatThrownBy(() -> ImportRules.bundle(bundle("a-consul"), "a.consul"))
                .hasMessageContaining("this cluster's own");
        assertThat(ImportRules.bundle(bundle("b.consul"), "a.consul").trustDomain())
                .isEqualTo("b.consul");
    }

    @Test
    void sharesAnotherPeersTrustDomainOnlyExactlyAndFromTheStart() {
        Peering west = new PeeringBuilder().id("2").name("west").build();
        apply(new Command(PeeringStateModule.WRITE, new PeeringWrite(PeeringWrite.GENERATE, west, "secret")));
        apply(new Command(
                PeeringStateModule.TRUST_BUNDLE,
                new TrustBundleWrite("2", PeeringProto.BUNDLE.decode(bundle("west.consul")))));

        assertThatThrownBy(() -> receive(StreamProto.BUNDLE_URL, "", bundle("west-consul")))
                .hasMessageContaining("another peer");
        assertThat(receive(StreamProto.BUNDLE_URL, "", bundle("west.consul"))).isNotNull();
        apply(receive(StreamProto.BUNDLE_URL, "", bundle("east.consul")));
        assertThatThrownBy(() -> receive(StreamProto.BUNDLE_URL, "", bundle("west.consul")))
                .hasMessageContaining("another peer");
    }

    private static byte[] bundle(String trustDomain) {
        Issuer.Terms terms = new Issuer.Terms(BigInteger.ONE, Instant.EPOCH, Instant.EPOCH.plusSeconds(1));
        String root = Issuer.root(SigningKey.generate(KeySpec.DEFAULT), "root", "spiffe://" + trustDomain, terms)
                .pem();
        return PeeringProto.BUNDLE.encode(new TrustBundle(trustDomain, "", List.of(root), "", 0, 0));
    }

    @Test
    void rejectsAnotherSpellingOfTheProxySuffix() {
        assertThatThrownBy(() -> service("web-Sidecar-Proxy")).hasMessageContaining("must be lowercase");
    }

    @Test
    void damagedResourcesAreRejectedOrStored() {
        Random random = new Random(Seed.VALUE);
        byte[] valid = StreamProto.INSTANCES.encode(new StreamProto.Instances(
                List.of(instance("n1", web().tags(List.of("a")).meta(Map.of("k", "v"))))));
        int rejected = 0;
        for (int round = 0; round < 2_000; round++) {
            byte[] damaged = valid.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                Command command = receive(StreamProto.SERVICE_URL, "web", damaged);
                if (command != null) {
                    apply(command);
                }
            } catch (BadMessageException expected) {
                rejected++;
            }
        }
        assertThat(rejected).isBetween(1, 1_999);
    }
}
