package dev.praetor.agent.autoconfig;

import dev.praetor.agent.local.PrivateFiles;
import dev.praetor.agent.tls.AutoTls;
import dev.praetor.base.json.JsonTree;
import dev.praetor.base.tls.TlsException;
import dev.praetor.grpc.proto.ProtoJson;
import dev.praetor.model.wire.JsonWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code auto-config.json}: the last response with the current certificate and its key, in Consul's format. */
final class AutoConfigFile {

    private static final Logger LOG = LoggerFactory.getLogger("agent.auto_config");

    private final @Nullable Path path;

    /**
     * @param dataDirectory null to store nothing
     */
    AutoConfigFile(@Nullable Path dataDirectory) {
        path = dataDirectory == null ? null : dataDirectory.resolve("auto-config.json");
    }

    /** Returns the stored response, or null if there is none or it is damaged. */
    @Nullable
    AutoConfigResponse read() {
        if (path == null || !Files.exists(path)) {
            return null;
        }
        try {
            if (JsonTree.parse(Files.readAllBytes(path)) instanceof Map<?, ?> object) {
                AutoConfigResponse response = ProtoJson.fromTree(AutoConfigProto.RESPONSE, object);
                AutoTls.of(response.certificates());
                return response;
            }
        } catch (IOException | TlsException | RuntimeException e) {
            // The message may quote the file, which holds secrets.
            LOG.atDebug().addKeyValue("cause", e.getClass().getSimpleName()).log("Failed to read auto-config.json");
        }
        LOG.atWarn().addKeyValue("path", path).log("The persisted configuration is unusable; requesting a new one");
        return null;
    }

    void write(AutoConfigResponse response) {
        if (path == null) {
            return;
        }
        try {
            JsonWriter out = new JsonWriter();
            out.any(ProtoJson.toTree(AutoConfigProto.RESPONSE, response));
            PrivateFiles.write(path, out.toByteArray());
        } catch (IOException e) {
            LOG.atError()
                    .addKeyValue("path", path)
                    .addKeyValue("error", e.getMessage())
                    .log("Failed to persist the configuration; the next start will need a valid intro token");
        }
    }
}
