package dev.praetor.envoy.gateway;

import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.ConfigValues;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.wire.Codecs;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What an API gateway does with the {@code server} header of its responses.
 *
 * @param name replaces {@code envoy}, unless it is empty
 */
record ServerHeader(String name, boolean suppressed) {

    private static final Pattern VALID = Pattern.compile("[ -~]*");

    static ServerHeader of(Gateway gateway) {
        ConfigValues values = new ConfigValues(gateway.proxy().config().config());
        String name = values.string("envoy_server_header_name");
        boolean suppressed = values.read("envoy_suppress_envoy_headers", Codecs.BOOL);
        values.warnings().forEach(gateway.manifest()::warn);
        if (!VALID.matcher(name).matches()) {
            gateway.manifest()
                    .warn("ignoring the proxy config key envoy_server_header_name: " + GoQuote.quote(name)
                            + " is not printable ASCII");
            return new ServerHeader("", suppressed);
        }
        return new ServerHeader(name, suppressed);
    }

    /** Returns the fields for the HTTP connection manager. */
    Message managerFields() {
        return suppressed
                ? Message.of("server_header_transformation", "PASS_THROUGH")
                : Message.EMPTY.withIf(!name.isEmpty(), "server_name", name);
    }

    /** Also removes the header that the service's sidecar has added. */
    Message applyTo(Message virtualHost) {
        return virtualHost.withIf(suppressed, "response_headers_to_remove", List.of("server"));
    }
}
