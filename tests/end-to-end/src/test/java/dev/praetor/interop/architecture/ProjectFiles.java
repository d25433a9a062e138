package dev.praetor.interop.architecture;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * The files of a checkout, without build output, as paths from its root. Unlike some file systems, lookups are
 * case-sensitive. Not thread-safe.
 */
final class ProjectFiles {

    private static final Set<String> IGNORED = Set.of(".git", ".idea", ".vscode", "node_modules", "target");

    private final Path root;
    private final NavigableSet<String> files = new TreeSet<>();
    private final Map<String, MarkdownPage> pages = new HashMap<>();

    ProjectFiles(Path root) throws IOException {
        this.root = root;
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                Path relative = root.relativize(directory);
                boolean ignored =
                        IGNORED.contains(relative.getFileName().toString()) || relative.equals(Path.of(".ci/logs"));
                return ignored ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile()) {
                    files.add(root.relativize(file).toString());
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /** Creates a small project for a test, from paths and their contents. */
    static ProjectFiles create(Path root, Map<String, String> contents) throws IOException {
        for (Map.Entry<String, String> entry : contents.entrySet()) {
            Path file = root.resolve(entry.getKey());
            Files.createDirectories(file.getParent());
            Files.writeString(file, entry.getValue());
        }
        return new ProjectFiles(root);
    }

    List<String> all() {
        return List.copyOf(files);
    }

    List<String> markdown() {
        return files.stream().filter(file -> file.endsWith(".md")).toList();
    }

    /** Returns whether a file or directory exists and, unless {@code anchor} is empty, is a page with that anchor. */
    boolean has(String path, String anchor) {
        if (!anchor.isEmpty()) {
            return path.endsWith(".md")
                    && files.contains(path)
                    && page(path).anchors().contains(anchor);
        }
        String first = files.ceiling(path + "/");
        return path.isEmpty() || files.contains(path) || (first != null && first.startsWith(path + "/"));
    }

    MarkdownPage page(String path) {
        return pages.computeIfAbsent(path, key -> MarkdownPage.parse(read(key)));
    }

    /** Returns a file's text. Bytes that are not UTF-8 are replaced, so a binary file is no error. */
    String read(String path) {
        try {
            return new String(Files.readAllBytes(root.resolve(path)), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The specification of Consul is below {@code docs} too, but has its own index, and is cited by section number. */
    static boolean isManual(String file) {
        return file.startsWith("docs/") && !file.startsWith("docs/internals/consul/");
    }
}
