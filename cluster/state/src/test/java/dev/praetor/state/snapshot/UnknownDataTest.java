package dev.praetor.state.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.praetor.base.Bytes;
import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.build.Seed;
import dev.praetor.model.snapshot.SkippedData;
import dev.praetor.model.wire.GoTime;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.state.snapshot.archive.Variants;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.snapshot.format.StateException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class UnknownDataTest {
    private static final byte[] HEADER = Variants.ascii("\u0081\u00a9LastIndex\u0005");
    private static final byte[] KEY = record(2, Map.of("Key", "k"));

    private static byte[] record(int type, Object value) {
        MsgpackWriter out = new MsgpackWriter();
        out.rawByte(type);
        out.any(value);
        return out.toByteArray();
    }

    private static byte[] entry(String kind, Object entry) {
        MsgpackWriter out = new MsgpackWriter();
        out.string(kind);
        out.any(Map.of("Entry", entry));
        return record(22, Bytes.wrap(out.toByteArray()));
    }

    private static byte[] filter(UnknownData unknown, byte[]... records) throws IOException {
        return unknown.filter(new ByteArrayInputStream(Variants.join(HEADER, Variants.join(records))))
                .readAllBytes();
    }

    private static String skipped(byte[]... records) throws IOException {
        UnknownData unknown = UnknownData.forRestore(true);
        filter(unknown, records);
        return UnknownData.describe(unknown.skipped());
    }

    /**
     * An inherited snapshot was saved by that release after it had restored the newest full snapshot that it could, and
     * had been given an API gateway. The build after 1.22.0 also got a peering and a service with named ports.
     */
    @ParameterizedTest
    @ValueSource(strings = {"full-1.10.11", "inherited-1.15.4", "full-1.21.4", "inherited-1.23.0-dev"})
    void knowsEverythingThatConsulWrites(String name) throws IOException {
        byte[] state = Variants.stateOf(Variants.vector(name + ".snap"));

        assertThat(UnknownData.rejectAll()
                        .filter(new ByteArrayInputStream(state))
                        .readAllBytes())
                .isEqualTo(state);
    }

    @Test
    void findsAFieldInEveryRecordType() throws IOException {
        Set<RecordType> unchecked = Set.of(RecordType.INDEX, RecordType.RESOURCE, RecordType.CHUNKING_STATE);
        Map<String, Object> struct = Map.of("Future", 1);
        for (RecordType type : RecordType.values()) {
            String found = skipped(
                    switch (type) {
                        case CONFIG_ENTRY -> entry("mesh", struct);
                        case COORDINATES -> record(type.number(), List.of(struct));
                        case PEERING, PEERING_TRUST_BUNDLE, PEERING_SECRET ->
                            record(
                                    type.number(),
                                    Bytes.wrap(new MessageWriter().number(99, 1).toByteArray()));
                        default -> record(type.number(), struct);
                    });
            assertThat(found)
                    .as(type.name())
                    .matches(unchecked.contains(type) ? "" : "field (Future|99) of \\w+ \\(1\\)");
        }
    }

    @Test
    void namesNestedFieldsByTheirPath() throws IOException {
        Map<String, Object> future = Map.of("Future", true);
        MsgpackWriter proxyDefaults = new MsgpackWriter();
        proxyDefaults.any(Map.of("Expose", Map.of("Paths", List.of(future)), "Config", future));
        MessageWriter peering = new MessageWriter()
                .string(3, "default")
                .message(17, new MessageWriter().string(2, "dc2").string(9, "x"));

        assertThat(skipped(
                        record(
                                0,
                                Map.of(
                                        "Check", Map.of("Definition", Map.of("HTTP", "x")),
                                        "Checks", List.of(future, future),
                                        "Service",
                                                Map.of(
                                                        "Connect",
                                                        Map.of("Native", true),
                                                        "TaggedAddresses",
                                                        Map.of("wan", future)))),
                        entry("proxy-defaults", Bytes.wrap(proxyDefaults.toByteArray())),
                        record(35, Bytes.wrap(peering.toByteArray()))))
                .isEqualTo("field 17.9 of Peering (1), field Checks.Future of Register (2),"
                        + " field Expose.Paths.Future of proxy-defaults (1),"
                        + " field Service.TaggedAddresses.Future of Register (1)");
    }

    @Test
    void ignoresOnlyEmptyValues() throws IOException {
        List<Object> empty = List.of(false, 0, 0.0, "", List.of(), Map.of(), GoTime.encode(GoTime.ZERO));
        List<Object> set =
                List.of(true, 1, -1, 256, 0.5, "0", List.of(0), Map.of("web", Map.of()), GoTime.encode(Instant.EPOCH));
        for (Object value : Stream.concat(empty.stream(), set.stream()).toList()) {
            for (Object field : List.of(value, Map.of("A", Map.of("B", ""), "C", Map.of("D", value), "E", 0))) {
                assertThat(skipped(record(2, Map.of("Future", field, "Key", "k"))))
                        .as("%s", field)
                        .isEqualTo(empty.contains(value) ? "" : "field Future of KVS (1)");
            }
        }
    }

    @Test
    void aTakeoverRejectsAFieldThatARestoreDrops() throws IOException {
        byte[] token = record(17, Map.of("Future", "secret"));
        UnknownData restore = UnknownData.forRestore(false);

        assertThat(filter(restore, token)).endsWith(token);
        assertThat(restore.skipped()).containsExactly(new SkippedData("field Future of ACLToken", 1));
        assertThatThrownBy(() -> filter(UnknownData.rejectAll(), token))
                .isInstanceOf(StateException.class)
                .hasMessageContaining("field Future of ACLToken (1)")
                .hasMessageNotContaining("secret");
    }

    @Test
    void aRestoreRejectsRecordsAndEntryFieldsUnlessItSkipsThem() throws IOException {
        byte[] gates = record(50, Map.of("Gate", true));
        byte[] kind = entry("rate-limit", Map.of());
        byte[] field = entry("mesh", Map.of("Future", 1));
        String names = "config entry kind rate-limit (1), field Future of mesh (1), record type 50 (2)";

        assertThatThrownBy(() -> filter(UnknownData.forRestore(false), gates, kind, KEY, field, gates))
                .hasMessageStartingWith("Unrecognized msg type 50; ")
                .hasMessageContaining(names)
                .hasMessageContaining("-skip-unknown");
        assertThat(skipped(gates, kind, KEY, field, gates)).isEqualTo(names);
        assertThat(filter(UnknownData.forRestore(true), gates, kind, KEY, field, gates))
                .isEqualTo(Variants.join(HEADER, KEY, field));
    }

    @Test
    void aRestoreRejectsTheRulesOfALegacyTokenUnlessItSkipsThem() throws IOException {
        byte[] token = record(17, Map.of("Type", "client", "Rules", "key \"secret/\" { policy = \"deny\" }"));

        assertThatThrownBy(() -> filter(UnknownData.forRestore(false), token))
                .hasMessageContaining("field Rules of ACLToken (1)");
        assertThat(skipped(token)).isEqualTo("field Rules of ACLToken (1)");
    }

    @Test
    void neverSkipsEnterpriseRecords() {
        assertThatThrownBy(() -> skipped(record(70, Map.of()))).hasMessageContaining("Consul Enterprise");
    }

    @Test
    void boundsTheReport() throws IOException {
        Map<String, Object> fields = new TreeMap<>();
        IntStream.range(0, 1000).forEach(number -> fields.put(number + "\n".repeat(1000), 1));

        assertThat(skipped(record(2, fields)))
                .hasSizeLessThan(11_000)
                .doesNotContain("\n")
                .endsWith("other data (950)");
    }

    @Test
    void failsOnlyWithAStateExceptionOnCorruptInput() {
        Random random = new Random(Seed.VALUE);
        byte[] good = Variants.stateOf(Variants.vector("full-1.21.4.snap"));
        for (int round = 0; round < 100; round++) {
            byte[] bad = good.clone();
            for (int change = 0; change < 5; change++) {
                bad[random.nextInt(bad.length)] = (byte) random.nextInt();
            }
            Throwable thrown = catchThrowable(() -> UnknownData.forRestore(true)
                    .filter(new ByteArrayInputStream(bad))
                    .readAllBytes());
            assertThat(thrown == null || thrown instanceof StateException)
                    .as("%s", thrown)
                    .isTrue();
        }
    }
}
