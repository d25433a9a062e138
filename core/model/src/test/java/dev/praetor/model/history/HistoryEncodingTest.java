package dev.praetor.model.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.Bytes;
import dev.praetor.build.Seed;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The encodings of history records, points and errors. */
class HistoryEncodingTest {

    private static final HistoryRecord RECORD = new HistoryRecord(
            57,
            Instant.parse("2026-10-01T14:02:07.120Z").toEpochMilli(),
            HistoryKind.KEY,
            Bytes.of("a"),
            "",
            "",
            HistoryOp.CREATE,
            new Author("request", "id", "ci", "::1"),
            null,
            HistoryObjects.encode(new DirEntry(1, Bytes.of("a"), 2, Bytes.of("v"), "", new RaftIndex(3, 4))));

    @Test
    void writesTheJsonOfTheApi() {
        assertThat(new String(JsonWriter.encode(RECORD, HistoryRecordCodec.INSTANCE), StandardCharsets.UTF_8))
                .isEqualTo("""
                    {"Index":57,"Time":"2026-10-01T14:02:07.120Z","Kind":"key","Name":"a","Node":"","ID":"","Op":"create",\
                    "Author":{"Cause":"request","AccessorID":"id","Description":"ci","Address":"::1"},"Before":null,\
                    "After":{"LockIndex":1,"Key":"a","Flags":2,"Value":"dg==","CreateIndex":3,"ModifyIndex":4}}\
                    """);
    }

    /** Journals on disk hold this encoding, so it must stay readable. */
    @Test
    void readsTheStoredEncoding() {
        String stored = "39" + "d3" + "%016x".formatted(RECORD.millis()) + "00" + "a161" + "a0a0" + "c2c3"
                + "a772657175657374" + "a26964" + "a26369" + "a33a3a31" + "c0" + "a70102a176a00304";
        assertThat(HistoryRecordCodec.decode(HexFormat.of().parseHex(stored))).isEqualTo(RECORD);
    }

    @Test
    void aDamagedPageFailsOnlyWithADecodingError() {
        JournalCopy page = new JournalCopy(
                List.of(RECORD, RECORD.erased()),
                "57.AGE",
                1,
                2,
                List.of("vault/"),
                List.of(new EvictedKey(Bytes.of("busy"), 3, 4)));
        byte[] encoded = MsgpackWriter.encode(page, JournalCopyCodec.INSTANCE);
        assertThat(MsgpackReader.decode(encoded, JournalCopyCodec.INSTANCE)).isEqualTo(page);
        Random random = new Random(Seed.VALUE);
        int rejected = 0;
        for (int round = 0; round < 20_000; round++) {
            byte[] damaged = encoded.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                MsgpackReader.decode(damaged, JournalCopyCodec.INSTANCE);
            } catch (MsgpackException expected) {
                rejected++;
            }
        }
        assertThat(rejected).isPositive();
    }

    @Test
    void parsesPoints() {
        assertThat(Point.parse("at", "0")).isEqualTo(new Point.AtIndex(0));
        assertThat(Point.parse("at", "1h30m")).isEqualTo(new Point.Ago(Duration.ofMinutes(90)));
        for (String days : List.of("1d12h", "1.5d")) {
            assertThat(Point.parse("at", days)).isEqualTo(new Point.Ago(Duration.ofHours(36)));
        }
        for (String time :
                List.of("1970-01-01T00:00:01.5Z", "1970-01-01T02:00:01.5+02:00", "1970-01-01T02:00:01.5 02:00")) {
            assertThat(Point.parse("at", time)).isEqualTo(new Point.AtTime(1_500));
        }
        for (String invalid : List.of(
                "",
                "now",
                "-1s",
                "d",
                "-1d",
                "1d-1h",
                "1h1d",
                "1d1d",
                "1day",
                "9999999999d",
                "14:02",
                "2026-10-01",
                "99999999999999999999",
                "+999999999-01-01T00:00:00Z")) {
            assertThatThrownBy(() -> Point.parse("since", invalid))
                    .as(invalid)
                    .isInstanceOfSatisfying(HistoryException.class, error -> {
                        assertThat(error.status()).isEqualTo(400);
                        assertThat(error.reason()).startsWith("Invalid since \"" + invalid + "\"");
                    });
        }
    }

    @Test
    void recognizesAForwardedErrorButNotAQuotedOne() {
        HistoryException gone = HistoryException.gone(7, "why");
        assertThat(HistoryException.parse("rpc error making call: rpc error making call: " + gone.getMessage()))
                .extracting(HistoryException::status, HistoryException::oldest, HistoryException::reason)
                .containsExactly(410, 7L, gone.reason());
        assertThat(HistoryException.parse("Permission denied on \"" + gone.getMessage() + "\""))
                .isNull();
    }
}
