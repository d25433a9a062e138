package dev.praetor.mesh.ads;

import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.base.protobuf.MessageReader;
import dev.praetor.grpc.proto.MeteredReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A {@code DeltaDiscoveryRequest}.
 *
 * @param nonce identifies the response that this request accepts or rejects; empty if there is none
 * @param error why the response was rejected; {@code null} if it was not
 */
record DeltaRequest(
        @Nullable EnvoyNode node,
        String typeUrl,
        List<String> subscribe,
        List<String> unsubscribe,
        Map<String, String> initialVersions,
        String nonce,
        @Nullable String error) {

    static final int NODE_FIELD = 1;

    /** Bounds the memory of a decoded request, since an empty name takes only two bytes on the wire. */
    static final int MAX_NAMES = 100_000;

    private static final int MAX_ERROR_LENGTH = 2048;
    private static final Pattern PRIVATE_KEY = Pattern.compile("-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----[^-]*+");

    /**
     * Decodes a request.
     *
     * @param withNode false to skip the node, which Envoy repeats in every request
     * @throws BadMessageException if the message is malformed or has too many names
     */
    static DeltaRequest decode(byte[] message, boolean withNode) {
        EnvoyNode node = null;
        String typeUrl = "";
        List<String> subscribe = new ArrayList<>();
        List<String> unsubscribe = new ArrayList<>();
        Map<String, String> versions = new HashMap<>();
        String nonce = "";
        String error = null;
        MessageReader in = MeteredReader.of(message);
        for (int field = in.next(); field != 0; field = in.next()) {
            switch (field) {
                case NODE_FIELD -> node = withNode ? EnvoyNode.read(in.message()) : null;
                case 2 -> typeUrl = in.string();
                case 3 -> subscribe.add(in.string());
                case 4 -> unsubscribe.add(in.string());
                case 5 -> readVersion(in.message(), versions);
                case 6 -> nonce = in.string();
                case 7 -> error = EnvoyNode.textField(in.message(), 2);
                default -> {}
            }
            if (subscribe.size() + unsubscribe.size() + versions.size() > MAX_NAMES) {
                throw new BadMessageException("the request has more than " + MAX_NAMES + " resource names");
            }
        }
        return new DeltaRequest(
                node, typeUrl, subscribe, unsubscribe, versions, nonce, error == null ? null : sanitize(error));
    }

    private static void readVersion(MessageReader entry, Map<String, String> versions) {
        String name = "";
        String version = "";
        for (int field = entry.next(); field != 0; field = entry.next()) {
            if (field == 1) {
                name = entry.string();
            } else if (field == 2) {
                version = entry.string();
            }
        }
        versions.put(name, version);
    }

    /** Envoy's errors can quote the rejected resource, including its private key. */
    private static String sanitize(String error) {
        String shortened = error.length() > MAX_ERROR_LENGTH ? error.substring(0, MAX_ERROR_LENGTH) + "..." : error;
        return PRIVATE_KEY.matcher(shortened).replaceAll("[redacted]");
    }
}
