package dev.praetor.cli.command.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.praetor.cli.command.kv.KeyFiles;
import dev.praetor.cli.command.kv.StoredKeys;
import dev.praetor.model.kv.DirEntry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file in which {@code -check} or {@code -reload} may say where an error is, or which files the program has not read.
 * Only the names of keys and their line numbers are taken from it, so no command can put a value into a report.
 *
 * @param version the directory that the command is about
 * @param files that version's keys by file name
 */
record Notes(Path version, Map<String, DirEntry> files) {

    static final String VARIABLE = "PRAETOR_NOTES";

    private static final int MAX_BYTES = 1 << 20;
    private static final Pattern WITH_LINE = Pattern.compile("(.+):([1-9][0-9]{0,8})");

    /** The name begins like a version's, so {@link Versions#deleteUnused} removes the file. */
    Path path() {
        return version.resolveSibling(version.getFileName() + ".notes");
    }

    void clear() throws IOException {
        if (Files.exists(path(), NOFOLLOW_LINKS)) {
            Files.delete(path());
        }
    }

    /** Returns the first error's place, such as {@code " at nginx.conf:12"}, or an empty string. */
    String location() {
        for (String place : read("error ")) {
            if (isFile(place)) {
                return " at " + place;
            }
            Matcher parts = WITH_LINE.matcher(place);
            if (parts.matches() && isFile(parts.group(1))) {
                return " at " + (hasLine(parts.group(1), Integer.parseInt(parts.group(2))) ? place : parts.group(1));
            }
        }
        return "";
    }

    /** Returns the keys whose files the program has not read, although they were changed or deleted since a version. */
    List<String> unreadChanges(String prefix, Path earlier) {
        return read("unread ").stream()
                .filter(name -> isFile(name) || hasFile(earlier, name))
                .distinct()
                .sorted()
                .filter(name -> differs(name, earlier))
                .map(name -> prefix + name)
                .toList();
    }

    private static boolean hasFile(Path directory, String name) {
        return KeyFiles.whyNoFile(name) == null && Files.isRegularFile(directory.resolve(name), NOFOLLOW_LINKS);
    }

    private boolean differs(String name, Path earlier) {
        try {
            return Files.mismatch(version.resolve(name), earlier.resolve(name)) >= 0;
        } catch (IOException isNewOrDeleted) {
            return true;
        }
    }

    private boolean isFile(String name) {
        return files.containsKey(name) && !KeyFiles.isFolder(name);
    }

    /** An unexpected end of the file is reported on the line after the last line break. */
    private boolean hasLine(String name, int line) {
        int lines = 1;
        for (byte each : StoredKeys.valueOf(entry(name)).array()) {
            lines += each == '\n' ? 1 : 0;
        }
        return line <= lines;
    }

    private DirEntry entry(String name) {
        return Objects.requireNonNull(files.get(name));
    }

    private List<String> read(String kind) {
        if (!Files.isRegularFile(path(), NOFOLLOW_LINKS)) {
            return List.of();
        }
        try (InputStream in = Files.newInputStream(path())) {
            return new String(in.readNBytes(MAX_BYTES), UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(kind))
                    .map(line -> line.substring(kind.length()))
                    .toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }
}
