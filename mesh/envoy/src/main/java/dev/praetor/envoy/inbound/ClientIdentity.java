package dev.praetor.envoy.inbound;

import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.common.MeshEntry;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.entry.MeshConfigEntry;
import dev.praetor.model.config.entry.MeshHTTPConfig;
import java.util.List;
import java.util.stream.IntStream;

/** Passes a client's identity to the application and to HTTP filters. */
public final class ClientIdentity {
    private static final String SPIFFE_ID =
            ".*URI=spiffe://([^/]+.[^/]+)(?:/ap/([^/]+))?/ns/([^/]+)/dc/([^/]+)/svc/([^/;,]+).*";
    private static final List<String> GROUPS =
            List.of("trust-domain", "partition", "namespace", "datacenter", "service");

    private static final String HEADER = "x-forwarded-client-cert";

    static final String MODE = "forward_client_cert_details";

    /**
     * The fields of a mesh gateway's HTTP connection manager. Intentions trust the first forwarded certificate, so the
     * client's own header must not survive. The subject and DNS names are left out, because they can imitate a URI field.
     */
    public static final Message ATTESTING = Message.of(MODE, "SANITIZE_SET")
            .with(
                    "set_current_client_cert_details",
                    Message.of("cert", true).with("chain", true).with("uri", true));

    static final Message REMOVAL_FILTER = ListenerOptions.filter(
            "envoy.filters.http.header_mutation",
            Message.any("envoy.extensions.filters.http.header_mutation.v3.HeaderMutation")
                    .with("mutations.request_mutations", List.of(Message.of("remove", HEADER))));

    /** The fields of an HTTP connection manager that set {@code x-forwarded-client-cert}. */
    public static final Message FORWARDING = Message.of(MODE, "APPEND_FORWARD")
            .with(
                    "set_current_client_cert_details",
                    Message.of("subject", true)
                            .with("cert", true)
                            .with("chain", true)
                            .with("dns", true)
                            .with("uri", true));

    /** Copies the parts of the last SPIFFE ID in that header to the metadata namespace {@code consul}. */
    static final Message METADATA_FILTER = ListenerOptions.filter(
            "envoy.filters.http.header_to_metadata",
            Message.any("envoy.extensions.filters.http.header_to_metadata.v3.Config")
                    .with(
                            "request_rules",
                            IntStream.range(0, GROUPS.size())
                                    .mapToObj(ClientIdentity::rule)
                                    .toList()));

    private ClientIdentity() {}

    /** Returns whether the {@code mesh} config entry keeps the header from applications. */
    public static boolean isSanitized(Reader reader) {
        return MeshEntry.read(reader)
                .map(MeshConfigEntry::http)
                .map(MeshHTTPConfig::sanitizeXForwardedClientCert)
                .orElse(false);
    }

    private static Message rule(int index) {
        return Message.of("header", HEADER)
                .with(
                        "on_header_present",
                        Message.of("metadata_namespace", "consul")
                                .with("key", GROUPS.get(index))
                                .with("regex_value_rewrite.pattern.regex", SPIFFE_ID)
                                .with("regex_value_rewrite.substitution", "\\" + (index + 1)));
    }
}
