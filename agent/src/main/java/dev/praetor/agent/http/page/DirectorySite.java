package dev.praetor.agent.http.page;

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
 * memory allows. As in Consul, symbolic links are followed anywhere. The cache is guarded by this object's lock.
 */
final class DirectorySite implements Site {

    /** Larger files are read again for each request. */
    private static final long MAX_KEPT_BYTES = 8 << 20;

    private static final byte[] BINARY = {0};

    private static final List<Header> HEADERS = List.of(NO_SNIFFING);

    private record Kept(FileTime changed, long length, PageFile file) {}

    private final Path directory;
    private final IndexHtml settings;
    private final Map<Path, SoftReference<Kept>> files = new HashMap<>();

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
            return address.asDirectory() ? read(inner) : new UiLookup.Folder(name.substring(name.lastIndexOf('/') + 1));
        }
        Path document = directory.resolve(DOCUMENT);
        return address.isAsset() || !isFile(document) ? UiLookup.NOTHING : read(document);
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
        BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
        if (now.size() > MAX_KEPT_BYTES) {
            String tag = "W/\"" + now.size() + "-" + now.lastModifiedTime().toMillis() + '"';
            return new UiLookup.Large(file, ContentTypes.of(file.toString(), BINARY), tag);
        }
        return new UiLookup.Whole(kept(file, now), false);
    }

    /** Synchronized so that concurrent requests never load a file more than once. */
    private synchronized PageFile kept(Path file, BasicFileAttributes now) throws IOException {
        SoftReference<Kept> reference = files.get(file);
        Kept last = reference == null ? null : reference.get();
        if (last == null || !last.changed().equals(now.lastModifiedTime()) || last.length() != now.size()) {
            byte[] bytes = Files.readAllBytes(file);
            boolean document = file.equals(directory.resolve(DOCUMENT));
            PageFile read = PageFile.of(file.toString(), document ? settings.filled(bytes) : bytes);
            last = new Kept(now.lastModifiedTime(), now.size(), read);
            files.put(file, new SoftReference<>(last));
        }
        return last.file();
    }
}
