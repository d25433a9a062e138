package dev.praetor.migration.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.build.Seed;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.migration.ReplayedWrite;
import dev.praetor.model.migration.ReplayedWriteBuilder;
import dev.praetor.model.migration.ReplayedWriteCodec;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.server.module.ProxySettingsValidator;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replays the logs of real Consul releases, whose snapshots are the oracle. {@code -Dpraetor.replay.recordings=DIR}
 * replaces them with the recordings in a directory.
 */
final class RecordedLogTest {
    static List<Recording> recordings() throws IOException {
        String directory = System.getProperty("praetor.replay.recordings");
        if (directory == null) {
            return Stream.of("1.15", "1.21", "1.23").map(Recording::of).toList();
        }
        try (Stream<Path> children = Files.list(Path.of(directory))) {
            return children.sorted().map(Recording::new).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void reachesEverySnapshot(Recording recording) throws IOException {
        StandbyState standby = new StandbyState(recording, 0);
        assertThat(standby.difference(0)).isEmpty();
        List<String> problems = new ArrayList<>();
        for (int snapshot = 1; recording.has(snapshot); snapshot++) {
            Optional<String> problem;
            try {
                standby.replay(recording.between(snapshot - 1, snapshot));
                problem = standby.difference(snapshot);
            } catch (UntranslatedException untranslated) {
                problem = Optional.ofNullable(untranslated.getMessage());
            }
            if (problem.isPresent()) {
                problems.add("snapshot " + snapshot + ": " + problem.get());
                standby = new StandbyState(recording, snapshot);
            }
        }
        assertThat(problems).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.15", "1.21", "1.23"})
    @Tag("slow")
    void detectsASabotagedTranslation(String release) throws IOException {
        Map<String, UnaryOperator<@Nullable ReplayedWrite>> sabotages = new LinkedHashMap<>();
        sabotages.put("keys", dropping(write -> write.key() != null));
        sabotages.put("transactions", dropping(write -> write.txn() != null));
        sabotages.put("sessions", dropping(write -> write.session() != null));
        sabotages.put("coordinates", dropping(write -> write.coordinates() != null));
        sabotages.put("tokens", dropping(write -> write.setTokens() != null));
        sabotages.put("deleted tokens", dropping(write -> write.deleteTokens() != null));
        sabotages.put("federation states", dropping(write -> write.federation() != null));
        sabotages.put("serial numbers", dropping(ReplayedWrite::caSerial));
        for (String peer : List.of("", "dc2")) {
            sabotages.put(
                    "registrations " + peer,
                    dropping(write -> write.register() != null
                            && write.register().peerName().equals(peer)));
            sabotages.put(
                    "deregistrations " + peer,
                    dropping(write -> write.deregister() != null
                            && write.deregister().peerName().equals(peer)));
        }
        sabotages.put("key flags", RecordedLogTest::withOtherFlags);
        Recording recording = Recording.of(release);

        for (var sabotage : sabotages.entrySet()) {
            assertThat(firstDifference(recording, sabotage.getValue()))
                    .as(sabotage.getKey())
                    .hasValueSatisfying(difference ->
                            assertThat(difference).contains("table ").doesNotContainPattern("[0-9a-f]{8}-[0-9a-f]{4}"));
        }
    }

    private static Optional<String> firstDifference(Recording recording, UnaryOperator<@Nullable ReplayedWrite> change)
            throws IOException {
        StandbyState standby = new StandbyState(recording, 0);
        Optional<String> difference = Optional.empty();
        for (int snapshot = 1; difference.isEmpty() && recording.has(snapshot); snapshot++) {
            standby.replay(recording.between(snapshot - 1, snapshot), change);
            difference = standby.difference(snapshot);
        }
        return difference;
    }

    private static UnaryOperator<@Nullable ReplayedWrite> dropping(Predicate<ReplayedWrite> dropped) {
        return write -> dropped.test(write) ? null : write;
    }

    private static ReplayedWrite withOtherFlags(ReplayedWrite write) {
        KVSRequest request = write.key();
        if (request == null) {
            return write;
        }
        DirEntry entry = DirEntryBuilder.from(request.dirEnt()).flags(99).build();
        return ReplayedWriteBuilder.from(write)
                .key(new KVSRequest("", request.op(), entry, request.writeRequest()))
                .build();
    }

    @Test
    void keepsTheCallersTokenOutOfPraetorsLog() throws IOException {
        String token = "11111111-1111-1111-1111-111111111111";
        Recording recording = Recording.of("1.21");
        int withToken = 0;
        for (LogEntry entry : recording.between(0, 2)) {
            ReplayedWrite write = LogTranslator.translate(entry, ProxySettingsValidator.NONE);
            if (write != null && text(entry.data().array()).contains(token)) {
                withToken++;
                assertThat(text(MsgpackWriter.encode(write, ReplayedWriteCodec.INSTANCE)))
                        .doesNotContain(token);
            }
        }
        assertThat(withToken).isPositive();
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** The state machine of this test rethrows any failure of a handler. */
    @Test
    @Tag("slow")
    void damagedEntriesAreAppliedOrReported() throws IOException {
        Random random = new Random(Seed.VALUE);
        Recording recording = Recording.of("1.21");
        List<LogEntry> samples = recording.log().stream()
                .filter(entry -> entry.type() == LogEntry.COMMAND)
                .toList();
        StandbyState standby = new StandbyState(recording, 0);
        int rounds = 5_000;
        int reported = 0;
        for (int round = 0; round < rounds; round++) {
            byte[] sample = samples.get(random.nextInt(samples.size())).data().array();
            byte[] data =
                    Arrays.copyOf(sample, random.nextInt(10) == 0 ? random.nextInt(sample.length) : sample.length);
            for (int count = data.length == 0 ? 0 : 1 + random.nextInt(2); count > 0; count--) {
                data[random.nextInt(data.length)] = (byte) (random.nextBoolean() ? random.nextInt() : 0xc0);
            }
            long index = standby.position() + 1;
            try {
                standby.replay(List.of(new LogEntry(index, 2, LogEntry.COMMAND, Bytes.wrap(data), Bytes.EMPTY)));
                assertThat(standby.position()).isEqualTo(index);
            } catch (UntranslatedException untranslated) {
                assertThat(standby.position()).isEqualTo(index - 1);
                reported++;
            }
        }
        assertThat(reported).isStrictlyBetween(rounds / 10, rounds * 9 / 10);
        standby.restart();
    }
}
