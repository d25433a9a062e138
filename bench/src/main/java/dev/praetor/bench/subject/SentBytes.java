package dev.praetor.bench.subject;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The kernel's count of the bytes sent on each open TCP connection of a port. Needs Linux and {@code ss}.
 *
 * @param byPeer the count for each peer address
 */
public record SentBytes(Map<String, Long> byPeer) {

    private static final Pattern CONNECTION = Pattern.compile("(?m)^\\d+ +\\d+ +\\S+ +(\\S+).* bytes_acked:(\\d+)");

    public static SentBytes fromPort(int port) throws IOException, InterruptedException {
        Process ss = new ProcessBuilder("ss", "-tinHO", "state", "established", "sport", "=", ":" + port)
                .redirectErrorStream(true)
                .start();
        String output = new String(ss.getInputStream().readAllBytes(), UTF_8);
        Map<String, Long> counts = CONNECTION
                .matcher(output)
                .results()
                .collect(Collectors.toMap(match -> match.group(1), match -> Long.parseLong(match.group(2))));
        if (ss.waitFor() != 0 || counts.isEmpty()) {
            throw new IOException("ss shows no traffic from port " + port + ": " + output);
        }
        return new SentBytes(counts);
    }

    /** Returns the bytes sent since an earlier count. Connections that have closed are missing, so count often. */
    public long since(SentBytes earlier) {
        return byPeer.entrySet().stream()
                .mapToLong(each -> each.getValue() - earlier.byPeer.getOrDefault(each.getKey(), 0L))
                .sum();
    }
}
