package dev.praetor.cli.command.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.praetor.base.file.DurableFile;
import dev.praetor.base.file.FileModes;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.command.kv.DirectoryExport;
import dev.praetor.cli.command.kv.FixedReasons;
import dev.praetor.cli.command.kv.KeyFiles;
import dev.praetor.cli.command.kv.StoredKeys;
import dev.praetor.model.kv.DirEntry;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A mirror's directory, locked against other mirrors. Everything but {@code current} is in {@code .praetor}, and the
 * links are relative, so a container may mount the directory at another path. Not thread-safe.
 */
final class Versions implements Closeable {

    private static final String VERSION = "version-";

    private final StateDirectory stateDirectory;
    private final Path state;
    private final Path currentLink;
    private final Path goodLink;
    private final Path loadedLink;
    private final Path reloadMarker;
    private final Path refusalFile;
    private final Permissions permissions;

    /** Creates the directory if necessary, and locks it. */
    Versions(Path directory, Permissions permissions) throws IOException {
        this.permissions = permissions;
        stateDirectory = new StateDirectory(directory, permissions);
        state = stateDirectory.path();
        currentLink = state.resolveSibling("current");
        goodLink = state.resolve("good");
        loadedLink = state.resolve("loaded");
        reloadMarker = state.resolve("reload");
        refusalFile = state.resolve("refused");
        requireOwnLink();
        stateDirectory.open();
    }

    void reopenIfDeleted() throws IOException {
        stateDirectory.open();
    }

    private void requireOwnLink() throws IOException {
        if (Files.exists(currentLink, NOFOLLOW_LINKS)
                && !(Files.isSymbolicLink(currentLink)
                        && Files.readSymbolicLink(currentLink).startsWith(StateDirectory.NAME))) {
            throw new IOException(
                    "\"current\" exists and is not a mirror's link. Move it, or choose another directory");
        }
    }

    @Nullable
    Path current() throws IOException {
        return target(currentLink);
    }

    @Nullable
    Path good() throws IOException {
        return target(goodLink);
    }

    boolean hasGood() {
        return !Files.notExists(goodLink);
    }

    /** Returns the current or the good version if it has these keys, and nobody has edited or deleted their files. */
    @Nullable
    Path find(StoredKeys keys) throws IOException {
        String name = nameOf(keys);
        return Stream.of(good(), current())
                .filter(Objects::nonNull)
                .distinct()
                .filter(version -> String.valueOf(version.getFileName()).startsWith(name) && isIntact(version, keys))
                .findFirst()
                .orElse(null);
    }

    /** Whether each key has a file in the current version. Unlike {@link #find}, it accepts local edits. */
    boolean hasAllFiles(StoredKeys keys) {
        return keys.entries().keySet().stream().allMatch(name -> Files.exists(currentLink.resolve(name)));
    }

    private boolean isIntact(Path version, StoredKeys keys) {
        try {
            for (Map.Entry<String, DirEntry> entry : keys.entries().entrySet()) {
                String name = entry.getKey();
                byte[] content = KeyFiles.isFolder(name) ? new byte[0] : Files.readAllBytes(version.resolve(name));
                if (!Files.exists(version.resolve(name))
                        || !Arrays.equals(
                                content, StoredKeys.valueOf(entry.getValue()).array())) {
                    return false;
                }
            }
            return stateDirectory.hasWantedGroup(version);
        } catch (IOException damaged) {
            return false;
        }
    }

    /** Writes and syncs a new version. After a failure, {@link #deleteUnused} removes its files. */
    Path stage(StoredKeys keys) throws IOException, RejectedException, InterruptedException {
        stateDirectory.prepareForVersion();
        // The directory is private until its files have their mode. Its name is never reused, because the check of a
        // killed mirror may still be running.
        Path version = Files.createTempDirectory(state, nameOf(keys));
        try {
            List<String> skipped =
                    DirectoryExport.write(keys, version.toString()).skipped();
            if (!skipped.isEmpty()) {
                throw new RejectedException(skipped.getFirst() + FixedReasons.NOT_A_FILE_ADVICE);
            }
        } catch (ClientException e) {
            throw new IOException(e.getMessage(), e);
        }
        List<Path> paths = childrenFirst(version);
        FileSync.all(paths.stream().filter(Files::isRegularFile).toList(), permissions.file());
        for (Path path : paths) {
            if (Files.isDirectory(path)) {
                FileModes.set(path, permissions.directory());
                DurableFile.syncDirectory(path);
            }
        }
        DurableFile.syncDirectory(state);
        return version;
    }

    /** Makes a version current unless it already is, and records that the program needs a reload. */
    void switchTo(Path version) throws IOException {
        if (!version.equals(current())) {
            requireOwnLink();
            requireReload();
            link(currentLink, version);
        }
    }

    /** Accepts the current version, and records it as loaded unless the program still needs a reload. */
    void markGood(Path version) throws IOException {
        link(goodLink, version);
        if (!needsReload()) {
            link(loadedLink, version);
        }
    }

    /** Puts a version in the place of a missing or damaged good one, to which the mirror must not return. */
    void replaceGood(Path version) throws IOException {
        Path old = good();
        if (old != null && old.equals(target(loadedLink))) {
            link(loadedLink, version);
        }
        link(goodLink, version);
    }

    /** Makes the last loaded version the good one again. Returns false if there is none, or if it already is. */
    boolean revertGood() throws IOException {
        Path loaded = target(loadedLink);
        if (loaded == null || loaded.equals(good())) {
            return false;
        }
        link(goodLink, loaded);
        return true;
    }

    /** Records that the program failed to load a version. The file is private, because the ID hashes the values. */
    void refuse(String id, String reason) throws IOException {
        DurableFile.replace(refusalFile, id + "\n" + reason);
    }

    boolean hasRefusal() {
        return Files.exists(refusalFile);
    }

    /** Returns the reason if this version is the refused one. */
    @Nullable
    String refusal(String id) throws IOException {
        String text = hasRefusal() ? new String(Files.readAllBytes(refusalFile), UTF_8) : "";
        return text.startsWith(id + "\n") ? text.substring(id.length() + 1) : null;
    }

    void clearRefusal() throws IOException {
        if (hasRefusal()) {
            DurableFile.delete(refusalFile);
        }
    }

    /** Records why the last report failed, or an empty string if it succeeded. */
    void recordReport(String error) throws IOException {
        DurableFile.replace(state.resolve("report"), error);
    }

    void requireReload() throws IOException {
        if (!needsReload()) {
            DurableFile.create(reloadMarker, new byte[0], "rw-------");
        }
    }

    boolean needsReload() {
        return Files.exists(reloadMarker);
    }

    void markReloaded() throws IOException {
        DurableFile.delete(reloadMarker);
    }

    /** Deletes the versions that no link names. It does not follow links that a command has put into them. */
    void deleteUnused() throws IOException {
        if (!stateDirectory.isLocked()) {
            return;
        }
        try (DirectoryStream<Path> versions = Files.newDirectoryStream(state, VERSION + "*")) {
            for (Path version : versions) {
                if (!version.equals(current()) && !version.equals(good()) && !version.equals(target(loadedLink))) {
                    for (Path path : childrenFirst(version)) {
                        Files.delete(path);
                    }
                }
            }
        }
    }

    private String nameOf(StoredKeys keys) {
        return VERSION + Fingerprint.ofLayout(keys, permissions) + "-";
    }

    private static @Nullable Path target(Path link) throws IOException {
        return Files.isSymbolicLink(link) && !Files.notExists(link)
                ? link.resolveSibling(Files.readSymbolicLink(link))
                : null;
    }

    private void link(Path link, Path version) throws IOException {
        if (version.equals(target(link))) {
            return;
        }
        Path temporary = state.resolve("link" + DurableFile.TEMPORARY_SUFFIX);
        Files.deleteIfExists(temporary);
        Files.createSymbolicLink(
                temporary, Objects.requireNonNull(link.getParent()).relativize(version));
        DurableFile.rename(temporary, link);
    }

    private static List<Path> childrenFirst(Path directory) throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.toList().reversed();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @Override
    public void close() throws IOException {
        stateDirectory.close();
    }
}
