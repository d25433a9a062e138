package dev.praetor.model.catalog;

import dev.praetor.base.go.GoQuote;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The rules for the {@code Ports} of a service. Pure. */
public final class ServicePorts {

    private static final int MAX_PORT = 65_535;

    private ServicePorts() {}

    /** Returns {@code null} for an empty list, so that a service without named ports has only one encoding. */
    public static @Nullable List<ServicePort> normalize(@Nullable List<ServicePort> ports) {
        return ports == null || ports.isEmpty() ? null : ports;
    }

    /** Returns {@code port} if it is set, otherwise the default port, or 0 if there is none. */
    public static int portOrDefault(int port, @Nullable List<ServicePort> ports) {
        if (port != 0 || ports == null) {
            return port;
        }
        return ports.stream()
                .filter(ServicePort::isDefault)
                .mapToInt(ServicePort::port)
                .findFirst()
                .orElse(0);
    }

    /** Returns the first error in a service's {@code Port} and {@code Ports}, or {@code null}. */
    public static @Nullable String violation(int port, @Nullable List<ServicePort> ports) {
        if (ports == null) {
            return null;
        }
        Set<String> names = new HashSet<>();
        for (int i = 0; i < ports.size(); i++) {
            ServicePort named = ports.get(i);
            if (named.name().isBlank()) {
                return "Ports[" + i + "].Name must not be blank";
            }
            if (!names.add(named.name())) {
                return "Ports[" + i + "].Name must be unique, got " + GoQuote.quote(named.name()) + " twice";
            }
            if (named.port() < 1 || named.port() > MAX_PORT) {
                return "Ports[" + i + "].Port must be between 1 and " + MAX_PORT + ", got " + named.port();
            }
        }
        long defaults = ports.stream().filter(ServicePort::isDefault).count();
        if (defaults != 1) {
            return "Ports must have exactly one default port, got " + defaults;
        }
        int defaultPort = portOrDefault(0, ports);
        return port == 0 || port == defaultPort
                ? null
                : "Port must be omitted or equal the default port " + defaultPort + " of Ports, got " + port;
    }
}
