package dev.praetor.model.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.Unsigned;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A node that may renew its certificate and replace its ACL token.
 *
 * @param id a UUID that is new for each join. It is in the node's certificates and is its token's accessor ID
 * @param httpsPort the port on which a server accepts join requests
 */
@GoStruct("EnrolledNode")
public record EnrolledNode(
        String name,
        @Key("ID") String id,
        boolean server,
        @Key("HTTPSPort") int httpsPort,
        @Unsigned long modifyIndex) {

    /** The offset of the last group of a UUID. */
    private static final int CHECKSUM_START = 24;

    /** The offset of a UUID's version digit, which is 4 in a random one. */
    private static final int VERSION_OFFSET = 14;

    /** The version for UUIDs with a custom layout (RFC 9562). */
    private static final char NO_GOSSIP_VERSION = '8';

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,252}");

    public EnrolledNode withModifyIndex(long index) {
        return new EnrolledNode(name, id, server, httpsPort, index);
    }

    /** Returns why a node with this name cannot be enrolled, or null. Names appear in certificates and ACL rules. */
    public static @Nullable String nameError(String name) {
        return NAME.matcher(name).matches()
                ? null
                : "node name " + GoQuote.quote(name)
                        + " must start with a letter or digit and have at most 253 letters, digits, '.', '-' and '_'";
    }

    /** Returns a random ID that ends in a checksum, so that {@link #isIdOf} recognizes it without any stored state. */
    public static String newId(String name, UUID random) {
        return withChecksum(name, random.toString());
    }

    /** Like {@link #newId}, for a node that must not get the gossip key. The mark is in the ID, so it needs no field. */
    public static String newIdWithoutGossip(String name, UUID random) {
        StringBuilder id = new StringBuilder(random.toString());
        id.setCharAt(VERSION_OFFSET, NO_GOSSIP_VERSION);
        return withChecksum(name, id.toString());
    }

    /** Returns whether the node may have the gossip key. */
    public boolean mayGossip() {
        return !isIdOf(name, id) || id.charAt(VERSION_OFFSET) != NO_GOSSIP_VERSION;
    }

    /** Returns whether {@link #newId} created an ID for this node name. This is a label and authenticates nothing. */
    public static boolean isIdOf(String name, String id) {
        return id.length() > CHECKSUM_START && id.equals(withChecksum(name, id));
    }

    private static String withChecksum(String name, String id) {
        String random = id.substring(0, CHECKSUM_START);
        return random
                + UUID.nameUUIDFromBytes((random + name).getBytes(UTF_8))
                        .toString()
                        .substring(CHECKSUM_START);
    }
}
