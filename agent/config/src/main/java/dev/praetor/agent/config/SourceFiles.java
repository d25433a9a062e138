package dev.praetor.agent.config;

import dev.praetor.base.go.FileErrors;
import dev.praetor.base.hcl.Hcl;
import dev.praetor.base.hcl.HclException;
import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import dev.praetor.base.text.RepeatedKey;
import dev.praetor.base.text.TextDecoder;
import dev.praetor.base.text.TextException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Reads config files and fragments (config.md section 1, first table). Not thread-safe. */
final class SourceFiles {

    private final KeyTable table;
    private final String format;
    private final List<String> warnings;

    SourceFiles(KeyTable table, String format, List<String> warnings) {
        this.table = table;
        this.format = format;
        this.warnings = warnings;
    }

    /** Reads a file, or the files of a directory in order. */
    List<Map<String, Object>> read(String path) throws ConfigException {
        Path location = Path.of(path);
        if (path.isEmpty()) {
            throw new ConfigException("config: Open failed on . open : no such file or directory");
        }
        try {
            if (Files.isDirectory(location)) {
                return readDirectory(location);
            }
            Files.newInputStream(location).close();
        } catch (IOException e) {
            throw new ConfigException(
                    "config: Open failed on " + path + ". open " + path + ": " + FileErrors.reason(e));
        }
        if (!isRecognized(path)) {
            throw new ConfigException(
                    "file " + path + " has unknown extension; must be .hcl or .json, or config format must be set");
        }
        return List.of(readFile(location, path));
    }

    private List<Map<String, Object>> readDirectory(Path directory) throws ConfigException, IOException {
        List<Path> files;
        try (Stream<Path> listed = Files.list(directory)) {
            files = listed.sorted(Comparator.comparing(file -> String.valueOf(file.getFileName())))
                    .map(Path::normalize)
                    .toList();
        }
        List<Map<String, Object>> sources = new ArrayList<>();
        for (Path file : files) {
            if (Files.isDirectory(file) || isWrittenByInit(file)) {
                continue;
            }
            if (!isRecognized(file.toString())) {
                warnings.add(
                        "skipping file " + file + ", extension must be .hcl or .json, or config format must be set");
                continue;
            }
            sources.add(readFile(file, file.toString()));
        }
        return sources;
    }

    /** Returns whether {@code init} or {@code join} put a file next to {@code cluster.json}. */
    private static boolean isWrittenByInit(Path file) {
        return (file.endsWith("ca.pem") || file.endsWith("management.token"))
                && Files.exists(file.resolveSibling("cluster.json"));
    }

    private boolean isRecognized(String name) {
        return !format.isEmpty() || hasExtension(name, ".json") || hasExtension(name, ".hcl");
    }

    /** Ignores case, because some systems use uppercase file names. */
    private static boolean hasExtension(String name, String extension) {
        return name.toLowerCase(Locale.ROOT).endsWith(extension);
    }

    private Map<String, Object> readFile(Path file, String name) throws ConfigException {
        boolean json = format.isEmpty() ? hasExtension(name, ".json") : format.equals("json");
        byte[] text;
        try {
            text = TextDecoder.read(file);
        } catch (TextException e) {
            throw new ConfigException("failed to parse " + name + ": " + e.text());
        } catch (IOException e) {
            throw new ConfigException(
                    "config: failed to read " + name + ": open " + name + ": " + FileErrors.reason(e));
        }
        return parse(name, text, json);
    }

    /** Parses and decodes one source. */
    Map<String, Object> parse(String name, byte[] text, boolean json) throws ConfigException {
        List<RepeatedKey> repeated = new ArrayList<>();
        Object tree;
        try {
            tree = json ? text.length == 0 ? null : JsonTree.parse(text, repeated) : Hcl.parseData(text, repeated);
        } catch (JsonSyntaxException e) {
            throw new ConfigException("failed to parse " + name + ": " + e.messageWithPosition());
        } catch (HclException e) {
            throw new ConfigException("failed to parse " + name + ": " + e.text());
        }
        Map<String, Object> decoded = SourceDecoder.decode(table, name, tree);
        for (RepeatedKey key : repeated) {
            if (BootstrapEntryRules.isInEntry(key)) {
                BootstrapEntryRules.requireNoLoss(name, key);
            } else if (!key.sameValue()) {
                warnings.add(name + ": " + key.describe() + "; only the last value is used");
            }
        }
        return Merge.withSingles(decoded);
    }
}
