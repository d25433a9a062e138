package dev.praetor.state.snapshot.archive;

import dev.praetor.base.Digests;
import dev.praetor.base.go.GoQuote;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Computes, writes and verifies an archive's SHA-256 checksum list, which has one {@code <hex>  <name>} per line. Not
 * thread-safe.
 */
final class Checksums {

    private static final int MAX_LINE_LENGTH = 64 << 10;

    private final Map<String, MessageDigest> files = new LinkedHashMap<>();

    /** @param names the required files */
    Checksums(List<String> names) {
        for (String name : names) {
            files.put(name, Digests.sha256());
        }
    }

    /** Returns the digest to feed with a file's bytes. */
    MessageDigest of(String name) {
        MessageDigest sum = files.get(name);
        if (sum == null) {
            throw new IllegalArgumentException("no checksum is tracked for " + name);
        }
        return sum;
    }

    /** Returns the checksum list. The digests must not be updated afterwards. */
    byte[] list() {
        StringBuilder list = new StringBuilder();
        files.forEach((name, sum) -> list.append(HexFormat.of().formatHex(sum.digest()))
                .append("  ")
                .append(name)
                .append('\n'));
        return list.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * Verifies a checksum list. The digests must not be updated afterwards.
     *
     * @throws ArchiveException if a line is malformed or names an unknown file, or a checksum is wrong or missing
     */
    void verify(byte[] list) throws ArchiveException {
        Map<String, byte[]> sums = new LinkedHashMap<>();
        files.forEach((name, sum) -> sums.put(name, sum.digest()));
        Set<String> seen = new LinkedHashSet<>();
        for (String line : lines(list)) {
            Line parsed = Line.parse(line);
            byte[] sum = sums.get(parsed.name());
            if (sum == null) {
                throw new ArchiveException("list missing hash for " + GoQuote.quote(parsed.name()));
            }
            if (!MessageDigest.isEqual(sum, parsed.sum())) {
                throw new ArchiveException("hash check failed for " + GoQuote.quote(parsed.name()));
            }
            seen.add(parsed.name());
        }
        for (String name : sums.keySet()) {
            if (!seen.contains(name)) {
                throw new ArchiveException("file missing for " + GoQuote.quote(name));
            }
        }
    }

    private static List<String> lines(byte[] list) throws ArchiveException {
        List<String> lines = new ArrayList<>();
        int start = 0;
        for (int i = 0; i <= list.length; i++) {
            boolean end = i == list.length;
            if (end ? i > start : list[i] == '\n') {
                int stop = i > start && list[i - 1] == '\r' ? i - 1 : i;
                if (stop - start >= MAX_LINE_LENGTH) {
                    throw new ArchiveException("bufio.Scanner: token too long");
                }
                lines.add(new String(list, start, stop - start, StandardCharsets.UTF_8));
                start = i + 1;
            }
        }
        return lines;
    }

    /** A line parsed like Go's {@code Sscanf} with {@code %x %s}, including its errors. */
    private record Line(byte[] sum, String name) {

        @SuppressWarnings("OrphanedFormatString") // Go's message, verbatim
        static Line parse(String line) throws ArchiveException {
            String rest = line.stripLeading();
            if (rest.isEmpty()) {
                throw new ArchiveException("EOF");
            }
            int digits = 0;
            while (digits < rest.length() && Character.digit(rest.charAt(digits), 16) >= 0) {
                digits++;
            }
            if (digits == 0) {
                throw new ArchiveException("no hex data for %x string");
            }
            if (digits % 2 != 0) {
                throw new ArchiveException("illegal hex digit");
            }
            String after = rest.substring(digits);
            if (!after.isEmpty() && !Character.isWhitespace(after.charAt(0))) {
                throw new ArchiveException("expected space in input to match format");
            }
            String name = after.strip();
            if (name.isEmpty()) {
                throw new ArchiveException("EOF");
            }
            return new Line(HexFormat.of().parseHex(rest.substring(0, digits)), name.split("\\s", 2)[0]);
        }
    }
}
