package dev.praetor.base.log;

import java.nio.charset.StandardCharsets;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;
import org.slf4j.event.Level;

/**
 * Formats local syslog messages: {@code <priority>Jan  2 15:04:05 consul[123]: line}.
 *
 * @param tag the program name
 * @param processId shown after the tag
 */
public record SyslogHeader(SyslogFacility facility, String tag, long processId) {

    /** Syslog daemons truncate longer messages, and the kernel rejects datagrams of a few hundred kilobytes. */
    static final int MAX_LINE_LENGTH = 32 * 1024;

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("MMM ppd HH:mm:ss", Locale.ENGLISH);

    byte[] message(Level level, byte[] line, ZonedDateTime time) {
        byte[] header = ("<" + (facility.number() * 8 + severity(level)) + ">" + TIME.format(time) + " " + tag + "["
                        + processId + "]: ")
                .getBytes(StandardCharsets.UTF_8);
        int length = Math.min(line.length, MAX_LINE_LENGTH);
        byte[] message = Arrays.copyOf(header, header.length + length);
        System.arraycopy(line, 0, message, header.length, length);
        return message;
    }

    /** Consul maps each level to one step more severe than the syslog severity of the same name. */
    private static int severity(Level level) {
        return switch (level) {
            case ERROR -> 3;
            case WARN -> 4;
            case INFO -> 5;
            case DEBUG -> 6;
            case TRACE -> 7;
        };
    }
}
