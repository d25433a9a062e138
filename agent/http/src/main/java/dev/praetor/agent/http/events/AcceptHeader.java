package dev.praetor.agent.http.events;

import java.util.List;
import java.util.Locale;

/** Chooses between a stream and a plain response from an {@code Accept} header (RFC 9110 section 12.5.1). */
final class AcceptHeader {

    private static final List<String> PLAIN_TYPES = List.of("application/json", "text/plain");
    private static final List<String> PLAIN_WILDCARDS = List.of("*/*", "application/*");

    private AcceptHeader() {}

    /**
     * Returns whether the header names the stream's type and ranks no plain response above it. Among types of equal
     * quality the first one wins, because generated clients list every type of an operation and parse only the first.
     * A wildcard loses a tie.
     */
    static boolean prefersStream(String header) {
        String lower = header.toLowerCase(Locale.ROOT);
        if (!lower.contains(EventStreams.CONTENT_TYPE)) {
            return false;
        }
        double stream = 0;
        double plain = 0;
        double wildcard = 0;
        for (String range : lower.split(",", -1)) {
            String[] parts = range.split(";", -1);
            String type = parts[0].strip();
            double quality = quality(parts);
            if (type.equals(EventStreams.CONTENT_TYPE) && quality > plain) {
                stream = Math.max(stream, quality);
            } else if (PLAIN_TYPES.contains(type)) {
                plain = Math.max(plain, quality);
            } else if (PLAIN_WILDCARDS.contains(type)) {
                wildcard = Math.max(wildcard, quality);
            }
        }
        return stream > 0 && stream >= plain && stream >= wildcard;
    }

    /** Returns 1 if the {@code q} parameter is absent or malformed. */
    private static double quality(String[] parts) {
        for (int i = 1; i < parts.length; i++) {
            String parameter = parts[i].strip();
            if (parameter.matches("q=(0|0?\\.[0-9]{1,3}|0\\.)")) {
                return Double.parseDouble(parameter.substring("q=".length()));
            }
        }
        return 1;
    }
}
