package dev.praetor.agent.acl;

import dev.praetor.base.file.DurableFile;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Persists tokens in the data directory. Methods block. */
record TokenFile(Path path) {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    static TokenFile in(Path dataDirectory) {
        return new TokenFile(dataDirectory.resolve("acl-tokens.json"));
    }

    /** Reads the persisted tokens. If the file is unreadable, logs a warning and returns none. */
    Map<AgentToken, String> read() {
        try {
            return JsonReader.decode(Files.readAllBytes(path), PersistedTokensCodec.INSTANCE, JsonMode.LENIENT)
                    .tokens();
        } catch (NoSuchFileException none) {
            return Map.of();
        } catch (IOException | JsonException e) {
            LOG.atWarn()
                    .addKeyValue("error", "failed to read tokens file \"" + path + "\": " + e.getMessage())
                    .log("unable to load persisted tokens");
            return Map.of();
        }
    }

    /** Replaces the persisted tokens. */
    void write(Map<AgentToken, String> tokens) throws IOException {
        DurableFile.replace(path, JsonWriter.encode(PersistedTokens.of(tokens), PersistedTokensCodec.INSTANCE));
    }
}
