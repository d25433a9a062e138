package dev.praetor.base.metrics;

import dev.praetor.base.Lists;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The metric families that Prometheus output includes from startup, at zero (metrics.md section 3). Loaded on the
 * first scrape.
 */
final class DeclaredFamilies {

    private static final List<Declared> AGENT = read("declared-families.txt");
    private static final List<Declared> SERVER = Lists.concat(AGENT, read("declared-server-families.txt"));

    private DeclaredFamilies() {}

    /**
     * A family.
     *
     * @param type {@code gauge}, {@code counter} or {@code summary}
     * @param name without the prefix
     * @param labels those of the series that starts at zero, such as {@code network="lan"}; may be empty
     * @param help what it measures; may be empty
     */
    record Declared(String type, String name, String labels, String help) {

        private static Declared of(String line) {
            String[] parts = line.split(" ", 3);
            String[] series = parts[1].split("[{}]", -1);
            return new Declared(
                    parts[0], series[0], series.length > 1 ? series[1] : "", parts.length > 2 ? parts[2] : "");
        }
    }

    static List<Declared> of(boolean server) {
        return server ? SERVER : AGENT;
    }

    private static List<Declared> read(String resource) {
        try (InputStream in = DeclaredFamilies.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalStateException(resource + " is not packaged");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(Declared::of)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
