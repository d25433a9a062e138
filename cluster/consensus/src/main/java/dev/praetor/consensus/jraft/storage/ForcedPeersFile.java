package dev.praetor.consensus.jraft.storage;

import dev.praetor.base.file.DurableFile;
import dev.praetor.model.recovery.ForcedPeers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code peers}, which holds the last {@code peers.json} that a member applied. Writes are atomic and synced.
 * May be used from any thread, but not concurrently.
 */
public final class ForcedPeersFile {
    public static final String NAME = "peers";

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");
    private static final Pattern FORMAT = Pattern.compile(
            "(cluster=(.+)\nvoters=(.+)\nnon_voters=(.*)\nsurvivors=(.*)\nterm=([0-9]{1,18})\n)checksum=(.+)\n");

    private final Path file;

    /**
     * The contents of the file.
     *
     * @param term entries of this term or a later one were written after the member applied the peers
     */
    public record Stored(ForcedPeers peers, long term) {}

    public ForcedPeersFile(Path directory) {
        file = directory.resolve(NAME);
    }

    /** Returns null if the file is missing or damaged. The log does not depend on it, so a corrupt one is deleted. */
    public @Nullable Stored load() {
        if (Files.notExists(file)) {
            return null;
        }
        try {
            Matcher fields = FORMAT.matcher(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
            if (!fields.matches() || !fields.group(7).equals(checksum(fields.group(1)))) {
                delete();
                throw new IOException("its checksum does not match");
            }
            return new Stored(
                    new ForcedPeers(fields.group(2), ids(fields.group(3)), ids(fields.group(4)), ids(fields.group(5))),
                    Long.parseLong(fields.group(6)));
        } catch (IOException cause) {
            LOG.atWarn()
                    .addKeyValue("file", file)
                    .addKeyValue("error", Remedies.describe(cause))
                    .log("ignoring a damaged file; write peers.json again if no leader is elected");
            return null;
        }
    }

    public void save(Stored stored) throws IOException {
        ForcedPeers peers = stored.peers();
        String text = "cluster=" + peers.cluster() + "\nvoters=" + String.join(",", peers.voters()) + "\nnon_voters="
                + String.join(",", peers.nonVoters()) + "\nsurvivors=" + String.join(",", peers.survivors())
                + "\nterm=" + stored.term() + "\n";
        DurableFile.replace(file, text + "checksum=" + checksum(text) + "\n");
    }

    public void delete() throws IOException {
        DurableFile.delete(file);
    }

    private static List<String> ids(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(",", -1));
    }

    private static String checksum(String text) {
        CRC32C checksum = new CRC32C();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(checksum.getValue());
    }
}
