package dev.praetor.client.watch;

import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.json.JsonException;
import dev.praetor.client.json.JsonText;
import dev.praetor.client.time.ClientThread;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Caches the latest response of each watch in a file, so that an application can start while no agent is reachable. The
 * file is replaced atomically at most once per second, is readable only by its owner, and contains no tokens. Entries
 * unused for 30 days are dropped. Confined to the client thread.
 */
public final class LastKnown {

    private static final System.Logger LOG = System.getLogger("dev.praetor.client");
    private static final Duration WRITE_DELAY = Duration.ofSeconds(1);
    private static final Duration RETENTION = Duration.ofDays(30);

    /** Beyond this many entries, an empty list ends with its watch, because service names may come from user input. */
    private static final int CROWDED = 1_000;

    private final @Nullable Path directory;
    private final ClientThread thread;
    private final Executor writer;
    private final InstantSource clock;
    private final Map<String, Entry> entries = new TreeMap<>();

    /** The service IDs of the queries for each target. They share one entry, because a restart may change an ID. */
    private final Map<String, Set<String>> watched = new TreeMap<>();

    private boolean writeScheduled;

    /**
     * A cached response.
     *
     * @param body the body, or empty for a 404
     * @param lastUsed when a watch last used the entry
     */
    private record Entry(String body, Instant lastUsed) {

        static @Nullable Entry of(@Nullable Object tree) {
            return tree instanceof Map<?, ?> map
                            && map.get("answer") instanceof String response
                            && map.get("wanted") instanceof String timestamp
                    ? new Entry(response, Instant.parse(timestamp))
                    : null;
        }

        Map<String, String> tree() {
            return Map.of("answer", body, "wanted", lastUsed.toString());
        }
    }

    /**
     * Loads the file if it exists.
     *
     * @param directory the directory of the file, or null to disable the cache
     * @param writer runs the disk writes
     * @param clock the wall clock, so that entry ages survive restarts
     */
    public LastKnown(@Nullable Path directory, ClientThread thread, Executor writer, InstantSource clock) {
        this.directory = directory;
        this.thread = thread;
        this.writer = writer;
        this.clock = clock;
        if (directory != null) {
            read(directory);
        }
    }

    private static Path file(Path directory) {
        return directory.resolve("praetor-last-known.json");
    }

    private void read(Path directory) {
        try {
            if (JsonText.read(Files.readString(file(directory))) instanceof Map<?, ?> saved) {
                saved.forEach((target, tree) -> {
                    Entry entry = Entry.of(tree);
                    if (entry != null) {
                        entries.put(String.valueOf(target), entry);
                    }
                });
            }
        } catch (NoSuchFileException firstStart) {
            // Nothing is cached yet.
        } catch (IOException | JsonException | DateTimeParseException unreadable) {
            LOG.log(System.Logger.Level.WARNING, "the last-known data in " + directory + " cannot be read", unreadable);
        }
    }

    /** Marks a query as watched and returns its cached response, or null if there is none. */
    @Nullable
    AgentResponse begin(WatchQuery request) {
        if (!request.isCacheable()) {
            return null;
        }
        watched.computeIfAbsent(request.target(), target -> new HashSet<>()).add(request.serviceId());
        Entry entry = entries.get(request.target());
        if (entry == null) {
            return null;
        }
        return entry.body.isEmpty()
                ? new AgentResponse(404, Map.of(), new byte[0])
                : new AgentResponse(200, Map.of(), entry.body.getBytes(StandardCharsets.UTF_8));
    }

    /** Marks a query as no longer watched. */
    void end(WatchQuery request) {
        if (!request.isCacheable()) {
            return;
        }
        Set<String> readers = watched.get(request.target());
        if (readers != null && readers.remove(request.serviceId()) && readers.isEmpty()) {
            watched.remove(request.target());
        }
        boolean crowded = entries.size() > CROWDED;
        entries.computeIfPresent(
                request.target(),
                (target, entry) ->
                        crowded && entry.body.strip().equals("[]") ? null : new Entry(entry.body, clock.instant()));
    }

    /** Caches a response. */
    void store(WatchQuery request, AgentResponse response) {
        // A plain query must not save the keys that an instance rejects.
        boolean defers = request.serviceId().isEmpty()
                && watched.getOrDefault(request.target(), Set.of()).size() > 1;
        if (directory == null || !request.isCacheable() || defers) {
            return;
        }
        entries.put(request.target(), new Entry(response.status() == 200 ? response.text() : "", clock.instant()));
        if (!writeScheduled) {
            writeScheduled = true;
            thread.after(WRITE_DELAY, () -> write(directory));
        }
    }

    private void write(Path directory) {
        writeScheduled = false;
        String json = JsonText.write(unexpiredEntries());
        writer.execute(() -> {
            try {
                Files.createDirectories(directory);
                // Temporary files are created with owner-only permissions.
                Path temporary = Files.createTempFile(directory, "praetor", ".tmp");
                // Without the sync, a power failure could replace the previous data with an empty file.
                Files.writeString(temporary, json);
                try (FileChannel written = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                    written.force(true);
                }
                Files.move(
                        temporary,
                        file(directory),
                        StandardCopyOption.ATOMIC_MOVE,
                        StandardCopyOption.REPLACE_EXISTING);
            } catch (IOException failure) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "the last-known data in " + directory + " cannot be written",
                        failure);
            }
        });
    }

    /** Drops expired entries. Watched entries count as just used, however long ago they changed. */
    private Map<String, Object> unexpiredEntries() {
        Instant now = clock.instant();
        entries.replaceAll((target, entry) -> watched.containsKey(target) ? new Entry(entry.body, now) : entry);
        entries.values().removeIf(entry -> entry.lastUsed.isBefore(now.minus(RETENTION)));
        Map<String, Object> trees = new TreeMap<>();
        entries.forEach((target, entry) -> trees.put(target, entry.tree()));
        return trees;
    }
}
