package dev.praetor.envoy.input;

import dev.praetor.model.catalog.EnvoyExtension;
import dev.praetor.model.central.ServiceConfigResponse;
import dev.praetor.model.config.Protocols;
import dev.praetor.model.config.entry.DestinationConfig;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * The central configuration of a service behind a terminating gateway.
 *
 * @param protocol in lower case; {@code tcp} by default
 * @param destination has no addresses unless the service is a destination
 */
public record ServiceSettings(String protocol, DestinationConfig destination, List<EnvoyExtension> extensions) {
    public static ServiceSettings of(ServiceConfigResponse resolved) {
        String protocol = Protocols.ofProxyConfig(resolved.proxyConfig());
        return new ServiceSettings(
                protocol.isEmpty() ? "tcp" : protocol.toLowerCase(Locale.ROOT),
                resolved.destination(),
                Objects.requireNonNullElse(resolved.envoyExtensions(), List.of()));
    }
}
