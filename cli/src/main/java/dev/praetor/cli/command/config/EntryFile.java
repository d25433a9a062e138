package dev.praetor.cli.command.config;

import dev.praetor.base.hcl.Hcl;
import dev.praetor.base.hcl.HclException;
import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import dev.praetor.base.text.RepeatedKey;
import dev.praetor.base.text.TextDecoder;
import dev.praetor.cli.command.DataArgument;
import dev.praetor.model.config.EntryDocument;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.wire.JsonException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/** Reads a config entry from an HCL or JSON file. */
final class EntryFile {

    private EntryFile() {}

    /**
     * Reads a config entry.
     *
     * @param name the file name, or {@code -} for standard input
     * @throws IOException with a user-facing message
     */
    static ConfigEntry read(String name, InputStream in) throws IOException {
        byte[] text;
        try {
            text = TextDecoder.utf8(DataArgument.read(name.equals("-") ? name : "@" + name, in));
        } catch (IOException unreadable) {
            throw new IOException("Failed to load data: " + unreadable.getMessage(), unreadable);
        }
        try {
            return decode(text);
        } catch (HclException | JsonException malformed) {
            throw new IOException("Failed to decode config entry input: " + malformed.getMessage(), malformed);
        }
    }

    /**
     * Valid JSON is read as JSON. Anything else goes to the HCL parser, which also accepts JSON with trailing commas.
     */
    private static ConfigEntry decode(byte[] text) throws HclException {
        List<RepeatedKey> repeated = new ArrayList<>();
        Object tree;
        try {
            tree = JsonTree.parse(text, repeated);
        } catch (JsonSyntaxException notJson) {
            repeated.clear();
            try {
                tree = Hcl.parseData(text, repeated);
            } catch (HclException notHcl) {
                if (Hcl.isJson(text)) {
                    throw new JsonException("invalid JSON: " + notJson.messageWithPosition());
                }
                throw notHcl;
            }
        }
        if (tree instanceof List<?>) {
            throw new JsonException("the input is a JSON array: write one config entry per file, as an object");
        }
        return EntryDocument.read(tree, repeated);
    }
}
