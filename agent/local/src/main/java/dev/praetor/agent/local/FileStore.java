package dev.praetor.agent.local;

import dev.praetor.base.file.DurableFile;
import dev.praetor.base.go.FileErrors;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores definitions in the data directory, one file each, named by the SHA-256 of the ID: {@code services/},
 * {@code checks/} and {@code checks/state/} (config.md 8.3). The format is Consul's, so Praetor can take over a Consul
 * agent's data directory. {@code services/tags/}, {@code check-owners/} and {@code assigned-ports.json} are specific to
 * Praetor, and Consul ignores them. A single virtual thread performs all writes in order.
 */
public final class FileStore implements DefinitionStore, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    /** The most that every disk writes atomically. */
    private static final int SECTOR_BYTES = 512;

    private final Path services;
    private final Path checks;
    private final Path states;
    private final Path sentTags;
    private final Path owners;
    private final Path ports;

    /** The files that are in effect but could not be written, and are tried again. Confined to the writer thread. */
    private final Map<Path, byte[]> overdue = new HashMap<>();

    private final ExecutorService writer = Executors.newSingleThreadExecutor(
            Thread.ofVirtual().name("definitions").factory());

    public FileStore(Path dataDirectory) {
        services = dataDirectory.resolve("services");
        checks = dataDirectory.resolve("checks");
        states = checks.resolve("state");
        sentTags = services.resolve("tags");
        owners = dataDirectory.resolve("check-owners");
        ports = dataDirectory.resolve("assigned-ports.json");
    }

    @Override
    public Reply<Done> write(List<StoreChange> changes) {
        try {
            return Reply.by(writer, () -> {
                UncheckedIOException failure = apply(changes);
                if (failure != null) {
                    throw failure;
                }
                return Done.DONE;
            });
        } catch (RejectedExecutionException closed) {
            return Reply.failed(closed);
        }
    }

    private @Nullable UncheckedIOException apply(List<StoreChange> changes) {
        UncheckedIOException failure = null;
        for (StoreChange change : changes) {
            try {
                apply(change);
            } catch (IOException cause) {
                LOG.atError().setCause(cause).log("failed to persist {}", change);
                if (failure == null) {
                    failure = new UncheckedIOException("failed persisting definition: " + cause.getMessage(), cause);
                }
            }
        }
        if (failure == null) {
            retryOverdue();
        }
        return failure;
    }

    private void writeOrRetry(Path file, byte[] content) throws IOException {
        overdue.put(file, content);
        PrivateFiles.write(file, content);
        overdue.remove(file);
    }

    private void retryOverdue() {
        try {
            for (Map.Entry<Path, byte[]> each : Map.copyOf(overdue).entrySet()) {
                writeOrRetry(each.getKey(), each.getValue());
            }
        } catch (IOException again) {
            // The first failure was logged.
        }
    }

    /** A full disk can still delete the previous state, which would bring a failed check back as passing. */
    private void putState(CheckState state) throws IOException {
        try {
            if (!renew(state)) {
                put(states, state.checkId(), state, CheckStateCodec.INSTANCE);
            }
        } catch (IOException cause) {
            drop(states, state.checkId());
            throw cause;
        }
    }

    /**
     * Saves a heartbeat that repeats the stored status, in place and without a sync. A power failure leaves either
     * heartbeat intact, because the file fits in one sector and keeps its size: shorter contents are padded with
     * spaces. The earlier heartbeat only makes the check expire early.
     *
     * @return false if the state needs a durable write
     */
    private boolean renew(CheckState state) {
        Path file = states.resolve(PrivateFiles.nameOf(state.checkId()));
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            byte[] stored = Channels.newInputStream(channel).readAllBytes();
            CheckState last = JsonReader.decode(stored, CheckStateCodec.INSTANCE, JsonMode.LENIENT);
            byte[] content = JsonWriter.encode(state, CheckStateCodec.INSTANCE);
            if (!last.status().equals(state.status())
                    || last.expires() == 0
                    || state.expires() < last.expires()
                    || content.length > stored.length
                    || stored.length > SECTOR_BYTES) {
                return false;
            }
            Arrays.fill(stored, (byte) ' ');
            System.arraycopy(content, 0, stored, 0, content.length);
            Channels.newOutputStream(channel.position(0)).write(stored);
            return true;
        } catch (IOException | JsonException unusable) {
            return false;
        }
    }

    private void apply(StoreChange change) throws IOException {
        switch (change) {
            case StoreChange.PutService(LocalService service) ->
                put(services, service.id(), PersistedService.of(service), PersistedServiceCodec.INSTANCE);
            case StoreChange.DropService(String id) -> drop(services, id);
            case StoreChange.PutCheck(LocalCheck check)
            when check.isMaintenance() ->
                writeOrRetry(
                        checks.resolve(PrivateFiles.nameOf(check.id())),
                        JsonWriter.encode(PersistedCheck.of(check), PersistedCheckCodec.INSTANCE));
            case StoreChange.PutCheck(LocalCheck check) -> {
                put(checks, check.id(), PersistedCheck.of(check), PersistedCheckCodec.INSTANCE);
                putOwner(check);
            }
            case StoreChange.DropCheck(String id) -> {
                dropCheck(id);
                drop(states, id);
            }
            case StoreChange.DropCheckDefinition(String id) -> dropCheck(id);
            case StoreChange.PutState(CheckState state) -> putState(state);
            case StoreChange.PutSentTags(SentTags tags) ->
                put(sentTags, tags.serviceId(), tags, SentTagsCodec.INSTANCE);
            case StoreChange.DropSentTags(String serviceId) -> drop(sentTags, serviceId);
            case StoreChange.PutPorts(AssignedPorts assigned) ->
                writeOrRetry(ports, JsonWriter.encode(assigned, AssignedPortsCodec.INSTANCE));
        }
    }

    /** The check works without this file, and the next start tries again. */
    private void putOwner(LocalCheck check) {
        if (!DamagedChecks.needsOwner(check)) {
            return;
        }
        Path file = owners.resolve(PrivateFiles.nameOf(check.id()));
        byte[] content =
                JsonWriter.encode(new CheckOwner(check.id(), check.check().serviceId()), CheckOwnerCodec.INSTANCE);
        try {
            if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
                PrivateFiles.write(file, content);
            }
        } catch (IOException cause) {
            LOG.atWarn()
                    .addKeyValue("file", file)
                    .addKeyValue("error", FileErrors.reason(cause))
                    .log("failed to save the owner of a check");
        }
    }

    private void dropCheck(String id) throws IOException {
        drop(checks, id);
        if (Files.exists(owners.resolve(PrivateFiles.nameOf(id)))) {
            drop(owners, id);
        }
    }

    private <T> void put(Path directory, String id, T value, Codec<T> codec) throws IOException {
        Path file = directory.resolve(PrivateFiles.nameOf(id));
        overdue.remove(file);
        PrivateFiles.write(file, JsonWriter.encode(value, codec));
    }

    private void drop(Path directory, String id) throws IOException {
        Path file = directory.resolve(PrivateFiles.nameOf(id));
        overdue.remove(file);
        DurableFile.delete(file);
    }

    @Override
    public StoredDefinitions load() {
        List<LocalService> loadedServices = new ArrayList<>();
        read(services, PersistedServiceCodec.INSTANCE, "service", file -> loadedServices.add(file.toLocal()));
        List<LocalCheck> loadedChecks = new ArrayList<>();
        Set<String> damagedChecks =
                read(checks, PersistedCheckCodec.INSTANCE, "check", file -> loadedChecks.add(file.toLocal()));
        // A check may have no stored owner, as in Consul's files.
        loadedChecks.forEach(this::putOwner);
        List<CheckOwner> damagedOwners = new ArrayList<>();
        for (String name : damagedChecks) {
            if (Files.exists(owners.resolve(name))) {
                boolean _ = readOne(owners.resolve(name), CheckOwnerCodec.INSTANCE, "check owner", damagedOwners::add);
            }
        }
        List<CheckState> loadedStates = new ArrayList<>();
        read(states, CheckStateCodec.INSTANCE, "check state", loadedStates::add);
        List<SentTags> loadedTags = new ArrayList<>();
        read(sentTags, SentTagsCodec.INSTANCE, "service tags", loadedTags::add);
        Map<String, Long> registered = new HashMap<>();
        loadedServices.forEach(service -> registered.put(service.id(), writtenMillis(service.id())));
        return new StoredDefinitions(
                loadedServices,
                loadedChecks,
                loadedStates,
                loadedTags,
                registered,
                loadPorts(),
                damagedChecks,
                damagedOwners);
    }

    private AssignedPorts loadPorts() {
        try {
            return JsonReader.decode(Files.readAllBytes(ports), AssignedPortsCodec.INSTANCE, JsonMode.LENIENT);
        } catch (NoSuchFileException absent) {
            return AssignedPorts.NONE;
        } catch (IOException | JsonException cause) {
            LOG.atWarn()
                    .addKeyValue("file", ports)
                    .addKeyValue("error", cause instanceof IOException io ? FileErrors.reason(io) : cause.getMessage())
                    .log("failed to read the assigned ports; sidecars and exposed checks may get other ports");
            return AssignedPorts.NONE;
        }
    }

    /** Returns the modification time of a service's file, which is rewritten on every registration. */
    private long writtenMillis(String serviceId) {
        return services.resolve(PrivateFiles.nameOf(serviceId)).toFile().lastModified();
    }

    /** Returns the names of the files that were skipped. */
    private <T> Set<String> read(Path directory, Codec<T> codec, String kind, Consumer<T> consumer) {
        Set<String> skipped = new HashSet<>();
        if (!Files.isDirectory(directory)) {
            return skipped;
        }
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.sorted().toList()) {
                if (PrivateFiles.isTemporary(file)) {
                    // A leftover that cannot be deleted does no harm.
                    boolean _ = file.toFile().delete();
                } else if (Files.isRegularFile(file) && !readOne(file, codec, kind, consumer)) {
                    skipped.add(String.valueOf(file.getFileName()));
                }
            }
        } catch (IOException cause) {
            reportUnreadable(directory, cause);
        }
        return skipped;
    }

    /**
     * Fails for a registration. An agent that skipped a service would delete its checks, and one that skipped a check
     * would report a broken service as passing.
     */
    private void reportUnreadable(Path path, IOException cause) {
        if (!path.startsWith(states) && !path.startsWith(sentTags) && !path.startsWith(owners)) {
            throw new UncheckedIOException(
                    "Failed to read " + path + ": " + FileErrors.reason(cause)
                            + ". Make it readable, or delete it and register the affected service or check again",
                    cause);
        }
        LOG.atWarn()
                .addKeyValue("file", path)
                .addKeyValue("error", FileErrors.reason(cause))
                .log("skipping an unreadable file");
    }

    private <T> boolean readOne(Path file, Codec<T> codec, String kind, Consumer<T> consumer) {
        try {
            consumer.accept(JsonReader.decode(Files.readAllBytes(file), codec, JsonMode.LENIENT));
            return true;
        } catch (IOException cause) {
            reportUnreadable(file, cause);
        } catch (JsonException cause) {
            LOG.atError()
                    .addKeyValue("file", file)
                    .addKeyValue("error", cause.getMessage())
                    .log(
                            "Failed decoding {} file, skipped. Delete the file and register the affected service or"
                                    + " check again",
                            kind);
        }
        return false;
    }

    /** Finishes pending writes, tries the overdue ones once more, and stops the writer thread. */
    @Override
    public void close() {
        write(List.of()).whenDone(_ -> {});
        writer.close();
    }
}
