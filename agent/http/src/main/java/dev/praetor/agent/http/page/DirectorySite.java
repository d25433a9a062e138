package dev.praetor.agent.http.page;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.http.Response.Header;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A custom web UI served from {@code ui_config.dir}. Files are read on demand and cached while they are unchanged and
 * memory allows. As in Consul, symbolic links are followed anywhere. Thread-safe.
 */
final class DirectorySite implements Site {

    /** Larger files are read again for each request. */
    private static final long MAX_CACHED_BYTES = 8 << 20;

    private static final byte[] BINARY = {0};

    private static final List<Header> HEADERS = List.of(NO_SNIFFING);

    private record CachedFile(FileTime modified, long length, PageFile file) {}

    private final Path directory;
    private final IndexHtml settings;

    @GuardedBy("this")
    private final Map<Path, SoftReference<CachedFile>> files = new HashMap<>();

    /**
     * @param settings the settings for index.html
     */
    DirectorySite(Path directory, IndexHtml settings) {
        this.directory = directory;
        this.settings = settings;
    }

    @Override
    public boolean isInMemory() {
        return false;
    }

    @Override
    public List<Header> headers() {
        return HEADERS;
    }

    @Override
    public UiLookup find(PageAddress address) throws IOException {
        String name = address.name();
        Path file = path(name);
        if (isFile(file)) {
            return read(file);
        }
        Path inner = file.resolve(DOCUMENT);
        if (!name.isEmpty() && isFile(inner)) {
            return address.asDirectory()
                    ? read(inner)
                    : new UiLookup.Directory(name.substring(name.lastIndexOf('/') + 1));
        }
        Path document = directory.resolve(DOCUMENT);
        return address.isAsset() || !isFile(document) ? UiLookup.NOT_FOUND : read(document);
    }

    private Path path(String name) {
        try {
            return directory.resolve(name);
        } catch (InvalidPathException noName) {
            return directory.resolve(DOCUMENT);
        }
    }

    private static boolean isFile(Path file) {
        return Files.isRegularFile(file) && Files.isReadable(file);
    }

    private UiLookup read(Path file) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        if (attributes.size() > MAX_CACHED_BYTES) {
            String tag = "W/\"" + attributes.size() + "-"
                    + attributes.lastModifiedTime().toMillis() + '"';
            return new UiLookup.Large(file, ContentTypes.of(file.toString(), BINARY), tag);
        }
        return new UiLookup.InMemory(cached(file, attributes), false);
    }

    /** Synchronized so that concurrent requests never load a file more than once. */
    private synchronized PageFile cached(Path file, BasicFileAttributes attributes) throws IOException {
        SoftReference<CachedFile> reference = files.get(file);
        CachedFile last = reference == null ? null : reference.get();
        if (last == null
                || !last.modified().equals(attributes.lastModifiedTime())
                || last.length() != attributes.size()) {
            byte[] bytes = Files.readAllBytes(file);
            boolean document = file.equals(directory.resolve(DOCUMENT));
            PageFile read = PageFile.of(file.toString(), document ? settings.render(bytes) : bytes);
            last = new CachedFile(attributes.lastModifiedTime(), attributes.size(), read);
            files.put(file, new SoftReference<>(last));
        }
        return last.file();
    }
}
