package dev.praetor.grpc.subscribe;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.UnknownFieldSet;
import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.build.Seed;
import dev.praetor.grpc.support.Recording;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.CheckServiceNodeCodec;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a client applies events from Consul 1.21.4 and from Praetor. */
final class MaterializedInstancesTest {

    private static final long SEED = Seed.VALUE;

    private static final String FULL_INSTANCE = """
        {"Node": {"ID": "11111111-2222-3333-4444-555555555555", "Node": "n", "Address": "10.0.0.1", "Datacenter": "dc1",
                  "TaggedAddresses": {"wan": "1.2.3.4"}, "Meta": {"rack": "7"}, "Locality": {"Region": "r", "Zone": "z"}},
         "Service": {"Kind": "connect-proxy", "ID": "p", "Service": "web-proxy", "Tags": ["a", "ä"], "Address": "10.0.0.2",
                     "TaggedAddresses": {"lan": {"Address": "10.0.0.3", "Port": 1}}, "Meta": {"v": "1"}, "Port": 80,
                     "SocketPath": "/s", "Weights": {"Passing": 3, "Warning": 1}, "EnableTagOverride": true,
                     "Proxy": {"DestinationServiceName": "web", "DestinationServiceID": "web-1", "LocalServiceAddress": "127.0.0.1",
                               "LocalServicePort": 8080, "LocalServiceSocketPath": "/l", "Mode": "transparent",
                               "Config": {"list": [1, 2.5, true, null, {"a": "b"}], "text": "t"},
                               "Upstreams": [{"DestinationType": "service", "DestinationName": "db", "Datacenter": "dc2",
                                              "LocalBindAddress": "127.0.0.1", "LocalBindPort": 9, "LocalBindSocketPath": "/b",
                                              "LocalBindSocketMode": "0600", "Config": {"n": 1}, "MeshGateway": {"Mode": "local"},
                                              "CentrallyConfigured": true}],
                               "MeshGateway": {"Mode": "remote"},
                               "Expose": {"Checks": true, "Paths": [{"ListenerPort": 1, "Path": "/x", "LocalPathPort": 2,
                                                                     "Protocol": "http", "ParsedFromCheck": true}]},
                               "TransparentProxy": {"OutboundListenerPort": 15001, "DialedDirectly": true},
                               "AccessLogs": {"Enabled": true, "DisableListenerLogs": true, "Type": "file", "Path": "/log",
                                              "TextFormat": "%x"},
                               "EnvoyExtensions": [{"Name": "e", "Required": true, "Arguments": {"k": "v"},
                                                    "ConsulVersion": "1", "EnvoyVersion": "2"}]},
                     "Connect": {"Native": true, "PeerMeta": {"SNI": ["s"], "SpiffeID": ["i"], "Protocol": "tcp"}}},
         "Checks": [{"Node": "n", "CheckID": "c", "Name": "alive", "Status": "critical", "Notes": "notes", "Output": "out",
                     "ServiceID": "p", "ServiceName": "web-proxy", "ServiceTags": ["a"], "Type": "http", "Interval": "1s",
                     "Timeout": "2s", "ExposedPort": 4,
                     "Definition": {"HTTP": "http://10.0.0.1/", "TLSServerName": "t", "TLSSkipVerify": true,
                                    "Header": {"Accept": ["a", "b"]}, "Method": "PUT", "Body": "b", "DisableRedirects": true,
                                    "TCP": "x:1", "TCPUseTLS": true, "UDP": "y:2", "OSService": "o", "H2PING": "h", "H2PingUseTLS": true,
                                    "GRPC": "g", "GRPCUseTLS": true, "Interval": "1m30s", "Timeout": "1.5s",
                                    "DeregisterCriticalServiceAfter": "1h0m0s"}}]}
        """;

    private static CheckServiceNode fullInstance() {
        return JsonReader.decode(
                FULL_INSTANCE.getBytes(StandardCharsets.UTF_8), CheckServiceNodeCodec.INSTANCE, JsonMode.LENIENT);
    }

    private static String json(CheckServiceNode instance) {
        JsonWriter out = new JsonWriter();
        CheckServiceNodeCodec.INSTANCE.writeJson(instance, out);
        return new String(out.toByteArray(), StandardCharsets.UTF_8);
    }

    /** Returns the first message of a framed stream. */
    private static byte[] first(byte[] framed) {
        int length = (framed[1] & 0xFF) << 24 | (framed[2] & 0xFF) << 16 | (framed[3] & 0xFF) << 8 | framed[4] & 0xFF;
        return Arrays.copyOfRange(framed, 5, 5 + length);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"subscribe-first", "subscribe-connect", "subscribe-check-critical", "subscribe-node-address"})
    void consulEventsRoundTrip(String name) throws IOException {
        for (Recording.Message message : Recording.read(name).messages()) {
            if (message.fromClient() || message.end() || !message.body().containsKey("ServiceHealth")) {
                continue;
            }
            MaterializedInstances view = new MaterializedInstances();
            view.apply(message.bytes());
            byte[] reencoded = first(EventWriter.snapshot(view.index(), view.instances(), 0));
            assertThat(UnknownFieldSet.parseFrom(reencoded).toString())
                    .isEqualTo(UnknownFieldSet.parseFrom(message.bytes()).toString());
        }
    }

    @Test
    void everyFieldRoundTrips() {
        MaterializedInstances view = new MaterializedInstances();
        view.apply(first(EventWriter.snapshot(7, List.of(fullInstance()), 0)));
        assertThat(json(view.instances().getFirst())).isEqualTo(json(fullInstance()));
    }

    @Test
    void aNameThatChangesItsCaseIsTheSameInstance() {
        CheckServiceNode before = fullInstance();
        CheckServiceNode after = new CheckServiceNode(
                NodeBuilder.from(before.node()).node("N").build(), before.service(), before.checks());
        MaterializedInstances view = new MaterializedInstances();

        view.apply(first(EventWriter.changes(8, List.of(new Change(before, false), new Change(after, false)), 0)));
        assertThat(view.instances())
                .extracting(instance -> instance.node().node())
                .containsExactly("N");
        view.apply(first(EventWriter.changes(9, List.of(new Change(before, true)), 0)));
        assertThat(view.instances()).hasSize(1);
        view.apply(first(EventWriter.changes(10, List.of(new Change(after, true)), 0)));
        assertThat(view.instances()).isEmpty();
    }

    @Test
    void reportsOnlyTheInstancesOfTheLastEvent() {
        MaterializedInstances view = new MaterializedInstances();
        for (int number = 0; number < 10; number++) {
            CheckServiceNode added = new CheckServiceNode(
                    new NodeBuilder().node("n" + number).build(), fullInstance().service(), null);
            view.apply(first(EventWriter.changes(8 + number, List.of(new Change(added, false)), 0)));
            assertThat(view.updated()).containsExactly(view.instances().get(number));
        }
    }

    @Test
    void publishesChangesAfterEndOfSnapshot() {
        CheckServiceNode instance = fullInstance();
        MaterializedInstances view = new MaterializedInstances();
        assertThat(view.apply(first(EventWriter.snapshot(7, List.of(instance), 0))))
                .isFalse();
        assertThat(view.apply(first(EventWriter.snapshot(7, List.of(), 0)))).isTrue();
        assertThat(view.instances()).hasSize(1);
        Change removed = new Change(instance, true);
        assertThat(view.apply(first(EventWriter.changes(9, List.of(removed, new Change(instance, false)), 0))))
                .isTrue();
        assertThat(view.instances()).hasSize(1);
        assertThat(view.apply(first(EventWriter.changes(11, List.of(removed), 0))))
                .isTrue();
        assertThat(view.instances()).isEmpty();
        assertThat(view.index()).isEqualTo(11);
        view.apply(first(EventWriter.changes(12, List.of(new Change(instance, false)), 0)));
        assertThat(view.apply(first(EventWriter.newSnapshotToFollow()))).isFalse();
        assertThat(view.instances()).isEmpty();
    }

    @Test
    void corruptEventsParseOrThrowBadMessage() {
        SplittableRandom random = new SplittableRandom(SEED);
        byte[] valid = first(EventWriter.snapshot(7, List.of(fullInstance()), 0));
        int rejected = 0;
        for (int round = 0; round < 20_000; round++) {
            byte[] damaged =
                    random.nextInt(4) == 0 ? Arrays.copyOf(valid, random.nextInt(valid.length)) : valid.clone();
            for (int count = random.nextInt(4); count > 0 && damaged.length > 0; count--) {
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            }
            try {
                new MaterializedInstances().apply(damaged);
            } catch (BadMessageException expected) {
                rejected++;
            } catch (RuntimeException error) {
                throw new AssertionError("seed " + SEED + ", round " + round, error);
            }
        }
        assertThat(rejected).isPositive();
    }
}
