package dev.praetor.base.log;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The syslog facilities and their codes (RFC 3164, section 4.1.1). */
public enum SyslogFacility {
    KERN(0),
    USER(1),
    MAIL(2),
    DAEMON(3),
    AUTH(4),
    SYSLOG(5),
    LPR(6),
    NEWS(7),
    UUCP(8),
    CRON(9),
    AUTHPRIV(10),
    FTP(11),
    LOCAL0(16),
    LOCAL1(17),
    LOCAL2(18),
    LOCAL3(19),
    LOCAL4(20),
    LOCAL5(21),
    LOCAL6(22),
    LOCAL7(23);

    private final int number;

    SyslogFacility(int number) {
        this.number = number;
    }

    int number() {
        return number;
    }

    /** Parses a case-insensitive facility name, or returns {@code null} if it is unknown. */
    public static @Nullable SyslogFacility parse(String name) {
        String expected = name.toUpperCase(Locale.ROOT);
        for (SyslogFacility each : values()) {
            if (each.name().equals(expected)) {
                return each;
            }
        }
        return null;
    }
}
