package dev.praetor.agent.connect;

import dev.praetor.base.file.DurableFile;
import dev.praetor.mesh.leaf.SavedLeaf;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries leaf certificates and their private keys across a planned restart. Only the file's owner can read it. The methods
 * block, and only log their errors.
 */
public final class LeafFile {

    private static final Logger LOG = LoggerFactory.getLogger("agent.leaf-certs");

    private final Path file;

    public LeafFile(Path dataDirectory) {
        file = dataDirectory.resolve("leaf-certificates.json");
    }

    public void save(List<SavedLeaf> leaves) {
        if (leaves.isEmpty()) {
            return;
        }
        StoredLeaves stored =
                new StoredLeaves(leaves.stream().map(StoredLeaf::of).toList());
        try {
            DurableFile.replace(file, JsonWriter.encode(stored, StoredLeavesCodec.INSTANCE));
        } catch (IOException cause) {
            warn("failed to save the leaf certificates; proxies will get new ones", cause.toString());
        }
    }

    /** Reads and deletes the file, so that the keys are on disk only while the agent is down. */
    public List<SavedLeaf> take() {
        try {
            byte[] content = Files.readAllBytes(file);
            DurableFile.delete(file);
            List<StoredLeaf> leaves = JsonReader.decode(content, StoredLeavesCodec.INSTANCE, JsonMode.LENIENT)
                    .leaves();
            return leaves == null
                    ? List.of()
                    : leaves.stream().map(StoredLeaf::toSaved).toList();
        } catch (NoSuchFileException absent) {
            return List.of();
        } catch (IOException | JsonException cause) {
            // A decoding error may quote a private key.
            String error = cause instanceof JsonException ? "invalid JSON" : cause.toString();
            warn("failed to read the saved leaf certificates; proxies get new ones", error);
            return List.of();
        }
    }

    private void warn(String message, String error) {
        LOG.atWarn().addKeyValue("file", file).addKeyValue("error", error).log(message);
    }
}
