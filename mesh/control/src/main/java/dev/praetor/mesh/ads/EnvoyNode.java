package dev.praetor.mesh.ads;

import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.base.protobuf.MessageReader;
import dev.praetor.model.connect.EnvoyVersions;
import org.jspecify.annotations.Nullable;

/**
 * The parts of {@code envoy.config.core.v3.Node} that identify a proxy.
 *
 * @param id the proxy's service ID
 * @param nodeName the node that the proxy is registered on; empty for this agent's
 * @param version {@code null} if the client is not Envoy or does not report its version
 */
record EnvoyNode(String id, String nodeName, @Nullable Version version) {

    private static final int MAX_NAME_LENGTH = 4096;

    /**
     * An Envoy version.
     *
     * @param boringSsl whether it is the standard build, as opposed to one for FIPS or with another TLS library
     */
    record Version(long major, long minor, long patch, boolean boringSsl) {

        boolean isTooOld() {
            return EnvoyVersions.isTooOld(major, minor);
        }

        @Override
        public String toString() {
            return major + "." + minor + "." + patch;
        }
    }

    /** See {@link dev.praetor.envoy.input.Input.PostQuantum}. */
    boolean supportsPostQuantum() {
        return version != null && version.boringSsl() && EnvoyVersions.isTested(version.major(), version.minor());
    }

    /** Reads a node, skipping the list of extensions that makes up nearly all of it. */
    static EnvoyNode read(MessageReader in) {
        String id = "";
        String nodeName = "";
        String userAgent = "";
        Version version = null;
        for (int field = in.next(); field != 0; field = in.next()) {
            switch (field) {
                case 1 -> id = in.string();
                case 3 -> nodeName = textMember(in.message(), "node_name");
                case 6 -> userAgent = in.string();
                case 8 -> version = buildVersion(in.message());
                default -> {}
            }
        }
        if (id.length() > MAX_NAME_LENGTH || nodeName.length() > MAX_NAME_LENGTH) {
            throw new BadMessageException("the node ID or name is longer than " + MAX_NAME_LENGTH + " characters");
        }
        return new EnvoyNode(id, nodeName, userAgent.equals("envoy") ? version : null);
    }

    /** Returns one string member of a {@code Struct}, or an empty string. */
    private static String textMember(MessageReader struct, String name) {
        String found = "";
        for (int field = struct.next(); field != 0; field = struct.next()) {
            if (field == 1) {
                MessageReader entry = struct.message();
                String key = "";
                String value = "";
                for (int part = entry.next(); part != 0; part = entry.next()) {
                    if (part == 1) {
                        key = entry.string();
                    } else if (part == 2) {
                        value = textField(entry.message(), 3);
                    }
                }
                found = key.equals(name) ? value : found;
            }
        }
        return found;
    }

    /** Returns one string field of a message, or an empty string. */
    static String textField(MessageReader message, int number) {
        String value = "";
        for (int field = message.next(); field != 0; field = message.next()) {
            if (field == number) {
                value = message.string();
            }
        }
        return value;
    }

    private static @Nullable Version buildVersion(MessageReader build) {
        long[] parts = null;
        boolean boringSsl = false;
        for (int field = build.next(); field != 0; field = build.next()) {
            if (field == 1) {
                MessageReader semantic = build.message();
                parts = new long[3];
                for (int part = semantic.next(); part != 0; part = semantic.next()) {
                    if (part <= parts.length) {
                        parts[part - 1] = semantic.number();
                    }
                }
            } else if (field == 2) {
                boringSsl = textMember(build.message(), "ssl.version").equals("BoringSSL");
            }
        }
        return parts == null ? null : new Version(parts[0], parts[1], parts[2], boringSsl);
    }
}
