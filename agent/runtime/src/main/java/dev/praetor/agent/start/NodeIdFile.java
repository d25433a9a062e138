package dev.praetor.agent.start;

import dev.praetor.agent.local.PrivateFiles;
import dev.praetor.base.go.FileErrors;
import dev.praetor.base.text.TextDecoder;
import dev.praetor.base.text.TextException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code node-id}. Blocks.
 *
 * @param raftData whether the data directory holds Raft data, which refers to this server by its ID
 */
record NodeIdFile(Path path, boolean raftData) {

    private static final Pattern REPEATED = Pattern.compile("(.{36})(?:\\s*\\1){1,15}");

    /** Returns the configured ID, else the stored one, else the generated one, and stores it. */
    String resolve(String configured, String generated) throws StartException {
        try {
            String stored = configured.isEmpty() && Files.exists(path) ? read() : "";
            if (!stored.isEmpty()) {
                return stored;
            }
            String id = configured.isEmpty() ? generated : configured;
            PrivateFiles.write(path, id.getBytes(StandardCharsets.UTF_8));
            return id;
        } catch (TextException undecodable) {
            throw new StartException("failed to setup node ID: " + undecodable.text() + ": " + path + "; " + remedy());
        } catch (IOException e) {
            throw new StartException("failed to setup node ID: open " + path + ": " + FileErrors.reason(e));
        }
    }

    /** Returns the stored ID; empty if the file is empty and nothing depends on the old ID. */
    private String read() throws IOException, StartException {
        // After a power loss a file may have its length but only zero bytes.
        String text = new String(TextDecoder.read(path), StandardCharsets.UTF_8)
                .replace('\0', ' ')
                .strip()
                .toLowerCase(Locale.ROOT);
        if (text.isEmpty() && !raftData) {
            return "";
        }
        Matcher repeated = REPEATED.matcher(text);
        try {
            return NodeId.validate(repeated.matches() ? repeated.group(1) : text);
        } catch (StartException invalid) {
            throw new StartException(invalid.text() + ": " + path + "; " + remedy());
        }
    }

    private String remedy() {
        return raftData
                ? "write this server's ID into the file (\"praetor operator raft list-peers\" on another server shows"
                        + " it), or delete the file and start again: the log then lists the IDs in the Raft"
                        + " configuration"
                : "write the node's ID into the file, or delete the file to generate a new ID";
    }
}
