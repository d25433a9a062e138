package dev.praetor.cli.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneId;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

/** Compares with Go's {@code Time.String}. */
class GoTimeTextTest {

    @Test
    void showsTimesInTheirOwnZone() {
        assertThat(GoTimeText.of("2026-12-23T16:20:28.14019Z", ZoneOffset.UTC))
                .isEqualTo("2026-12-23 16:20:28.14019 +0000 UTC");
        assertThat(GoTimeText.of("0001-01-01T00:00:00Z", ZoneOffset.UTC)).isEqualTo("0001-01-01 00:00:00 +0000 UTC");
        assertThat(GoTimeText.of("2026-12-23T16:20:28-03:30", ZoneOffset.UTC))
                .isEqualTo("2026-12-23 16:20:28 -0330 -0330");
    }

    @Test
    void usesTheLocalZoneAbbreviation() {
        ZoneId berlin = ZoneId.of("Europe/Berlin");
        assertThat(GoTimeText.of("2026-12-23T16:20:28+01:00", berlin)).isEqualTo("2026-12-23 16:20:28 +0100 CET");
        assertThat(GoTimeText.of("2026-07-23T16:20:28+01:00", berlin)).isEqualTo("2026-07-23 16:20:28 +0100 +0100");
        assertThat(GoTimeText.of("2026-12-23T16:20:28-03:00", ZoneId.of("America/Sao_Paulo")))
                .isEqualTo("2026-12-23 16:20:28 -0300 -03");
    }

    @Test
    void returnsOtherStringsUnchanged() {
        assertThat(GoTimeText.of("", ZoneOffset.UTC)).isEmpty();
        assertThat(GoTimeText.of("soon", ZoneOffset.UTC)).isEqualTo("soon");
    }
}
