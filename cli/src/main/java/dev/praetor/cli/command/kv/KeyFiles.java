package dev.praetor.cli.command.kv;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.client.ClientException;
import dev.praetor.model.kv.SyncRequest;
import org.jspecify.annotations.Nullable;

/**
 * How {@code kv sync}, {@code kv mirror} and {@code kv export -dir} map keys to files. A key's <em>name</em> is the part
 * after the prefix, and is also the file's path in the directory. A name that ends with a slash is a folder,
 * as the web UI creates them.
 */
public final class KeyFiles {

    /** The limit of common file systems. */
    private static final int MAX_FILE_NAME_BYTES = 255;

    /** Leaves room for the directory within the 4,096 bytes of a path on Linux. */
    private static final int MAX_NAME_BYTES = 2_048;

    /** Stands for invalid UTF-8, both in an agent's JSON and in the JDK's file names. */
    private static final char REPLACEMENT = '\ufffd';

    private KeyFiles() {}

    /** Returns a prefix argument without a leading slash, and with a trailing one unless it is the root. */
    public static String prefix(String argument) throws ClientException {
        String relative = argument.startsWith("/") ? argument.substring(1) : argument;
        String prefix = SyncRequest.directory(Bytes.of(relative)).utf8();
        String path = "/" + prefix;
        // An agent would redirect the listing to another prefix.
        if (path.contains("//") || path.contains("/./") || path.contains("/../")) {
            throw new ClientException("invalid prefix " + GoQuote.quote(argument)
                    + ": it must not have an empty segment, \".\" or \"..\". Use / for all keys");
        }
        return prefix;
    }

    public static boolean isFolder(String name) {
        return name.isEmpty() || name.endsWith("/");
    }

    /** Returns why a sync can never produce a name, or null if it can. */
    public static @Nullable String whyNoFile(String name) {
        if (name.isEmpty()) {
            return null;
        }
        if (Bytes.of(name).length() > MAX_NAME_BYTES) {
            return "it is longer than " + MAX_NAME_BYTES + " bytes";
        }
        for (String segment :
                name.substring(0, name.length() - (isFolder(name) ? 1 : 0)).split("/", -1)) {
            if (segment.isEmpty()) {
                return "it has an empty segment";
            }
            if (segment.startsWith(".")) {
                return "a segment starts with a dot";
            }
            if (segment.indexOf(REPLACEMENT) >= 0) {
                return "it is not valid UTF-8";
            }
            if (segment.indexOf('\0') >= 0) {
                return "it contains a null character";
            }
            if (Bytes.of(segment).length() > MAX_FILE_NAME_BYTES) {
                return "a segment is longer than " + MAX_FILE_NAME_BYTES + " bytes";
            }
        }
        return null;
    }

    /** Quotes a name if it has characters that could hide text or imitate another line of a log. */
    public static String show(String name) {
        return name.codePoints().allMatch(GoQuote::isPrintable) && name.equals(name.strip()) && !name.startsWith("\"")
                ? name
                : GoQuote.quote(name);
    }

    /** Returns a number with its noun, such as {@code 1 change} or {@code 2 changes}. */
    public static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
