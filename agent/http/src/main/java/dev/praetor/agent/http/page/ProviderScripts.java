package dev.praetor.agent.http.page;

import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Response.Header;
import dev.praetor.base.go.FileErrors;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Concatenates the scripts in {@code ui_config.metrics_provider_files}. As in Consul, they are read for each request.
 * Thread-safe.
 */
final class ProviderScripts implements Site {

    /** The path relative to the web UI's root. */
    static final String NAME = ASSETS + "compiled-metrics-providers.js";

    private static final Logger LOG = LoggerFactory.getLogger("agent.http");

    private final List<String> files;
    /** The latest result, cached so that it is compressed only once. */
    private volatile @Nullable PageFile latest;

    ProviderScripts(List<String> files) {
        this.files = files;
    }

    @Override
    public boolean isInMemory() {
        return false;
    }

    @Override
    public UiLookup find(PageAddress address) {
        if (files.isEmpty()) {
            return new UiLookup.NotFound("No provider JS files configured");
        }
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        for (String file : files) {
            try {
                Path path = Path.of(file);
                joined.writeBytes(("// " + path.getFileName() + "\n\n").getBytes(StandardCharsets.UTF_8));
                joined.writeBytes(Files.readAllBytes(path));
                joined.writeBytes("\n\n".getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                LOG.atError()
                        .addKeyValue("file", file)
                        .addKeyValue("error", FileErrors.reason(e))
                        .log("failed serving metrics provider js file");
                throw new HttpError(500, "Internal Server Error\n");
            }
        }
        return new UiLookup.InMemory(cachedFile(joined.toByteArray()), false);
    }

    private PageFile cachedFile(byte[] bytes) {
        PageFile last = latest;
        if (last == null || !Arrays.equals(last.plain().bytes(), bytes)) {
            last = PageFile.of(NAME, bytes);
            latest = last;
        }
        return last;
    }

    @Override
    public List<Header> headers() {
        return List.of(NO_SNIFFING);
    }
}
