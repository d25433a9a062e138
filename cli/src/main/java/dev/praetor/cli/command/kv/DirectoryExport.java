package dev.praetor.cli.command.kv;

import dev.praetor.base.file.FileModes;
import dev.praetor.base.go.FileErrors;
import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.client.ClientException;
import dev.praetor.model.kv.DirEntry;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes keys as files for {@code kv export -dir} and {@code kv mirror}, readable only by their owner. It cannot leave the directory: that may
 * contain only names that start with a dot, no such name is written, and so no path passes through a link or
 * {@code ..}.
 */
public final class DirectoryExport {

    /**
     * The outcome of an export.
     *
     * @param exported the number of keys that became a file or directory
     * @param skipped a message for each other key
     */
    public record Result(int exported, List<String> skipped) {}

    private static final String PRIVATE_DIRECTORY = "rwx------";
    private static final Set<StandardOpenOption> NEW_FILE =
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    private static final String SAME_NAME = "this file system does not distinguish its name from another key's";

    private DirectoryExport() {}

    public static Result write(StoredKeys stored, String directory) throws ClientException {
        Path root = prepare(directory);
        NavigableSet<String> names = validNames(stored.entries().keySet());
        List<String> skipped = new ArrayList<>();
        for (Map.Entry<String, DirEntry> entry : stored.entries().entrySet()) {
            String name = entry.getKey();
            byte[] value = StoredKeys.valueOf(entry.getValue()).array();
            String reason = whySkipped(name, value, names);
            try {
                reason = reason == null ? create(root, name, value) : reason;
            } catch (IOException e) {
                throw new ClientException(KeyFiles.show(directory + "/" + name) + ": " + FileErrors.reason(e));
            }
            if (reason != null) {
                skipped.add("Key " + GoQuote.quote(stored.prefix() + name) + FixedReasons.NOT_A_FILE + reason + ".");
            }
        }
        return new Result(stored.entries().size() - skipped.size(), skipped);
    }

    private static Path prepare(String directory) throws ClientException {
        if (directory.isEmpty()) {
            throw new ClientException("-dir is empty. Use . for the current directory");
        }
        if (directory.equals("-")) {
            throw new ClientException(
                    "-dir cannot be standard output. Omit it to print JSON, or use ./- for a directory named -");
        }
        try {
            Path root = Files.createDirectories(Path.of(directory), FileModes.initial(PRIVATE_DIRECTORY))
                    .toRealPath();
            try (Stream<Path> entries = Files.list(root)) {
                if (entries.anyMatch(entry -> !entry.getFileName().toString().startsWith("."))) {
                    throw new ClientException(
                            KeyFiles.show(directory) + ": the directory is not empty. Export into a new one");
                }
            }
            return root;
        } catch (IOException e) {
            throw new ClientException(KeyFiles.show(directory) + ": " + FileErrors.reason(e));
        } catch (InvalidPathException e) {
            throw new ClientException(KeyFiles.show(directory) + ": " + e.getReason());
        }
    }

    static NavigableSet<String> validNames(Collection<String> names) {
        return names.stream()
                .filter(name -> KeyFiles.whyNoFile(name) == null)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** @param names the {@linkplain #validNames valid names} of all keys */
    static @Nullable String whySkipped(String name, byte[] value, NavigableSet<String> names) {
        if (!names.contains(name)) {
            return KeyFiles.whyNoFile(name);
        }
        if (KeyFiles.isFolder(name)) {
            return value.length == 0 ? null : "it ends with a slash and has a value";
        }
        String below = names.ceiling(name + "/");
        return below != null && below.startsWith(name + "/")
                ? "other keys need a directory of that name, so \"kv sync -prune\" would delete it"
                : null;
    }

    /** Returns null if the file or directory was created, or why this file system cannot have it. */
    private static @Nullable String create(Path root, String name, byte[] value) throws IOException {
        try {
            Path path = root.resolve(name);
            // Windows has drive letters and a second separator.
            if (!path.startsWith(root)
                    || (name.contains("\\")
                            && root.getFileSystem().getSeparator().equals("\\"))) {
                return "it is not a valid file name on this system";
            }
            Path directory = KeyFiles.isFolder(name) ? path : Objects.requireNonNull(path.getParent());
            // A file system that ignores case would put the keys of "db/" and "DB/" into one directory.
            if (!Files.createDirectories(directory, FileModes.initial(PRIVATE_DIRECTORY))
                    .toRealPath()
                    .equals(directory)) {
                return SAME_NAME;
            }
            if (KeyFiles.isFolder(name)) {
                return null;
            }
            try (OutputStream out =
                    Channels.newOutputStream(Files.newByteChannel(path, NEW_FILE, FileModes.initial("rw-------")))) {
                out.write(value);
            }
            return null;
        } catch (InvalidPathException e) {
            return "it is not a valid file name on this system";
        } catch (FileAlreadyExistsException e) {
            return SAME_NAME;
        }
    }
}
