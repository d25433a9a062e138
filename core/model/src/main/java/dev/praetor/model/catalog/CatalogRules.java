package dev.praetor.model.catalog;

import dev.praetor.base.go.GoErrors;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rules for a service in the catalog, with Consul's messages (http-api.md 2.3.1). The servers apply them to every
 * write, and an agent to its API registrations and its files, so that it accepts nothing that they would reject. Pure.
 */
public final class CatalogRules {

    private static final String CONNECT_PROXY = "connect-proxy";
    private static final Set<String> ANY_ADDRESS = Set.of("0.0.0.0", "::", "[::]");

    private CatalogRules() {}

    /** Returns all errors in a service's mesh configuration, or its first other error, or {@code null}. */
    public static @Nullable String violation(NodeService service) {
        if (service.service().isEmpty()) {
            return service.id().isEmpty()
                    ? "Must provide service name (Service.Service)"
                    : "Must provide service name (Service.Service) when service ID is provided";
        }
        String address = addressViolation(service.address());
        return address == null ? meshViolation(service) : address;
    }

    public static @Nullable String addressViolation(String address) {
        return ANY_ADDRESS.contains(address) ? "Invalid service address" : null;
    }

    private static @Nullable String meshViolation(NodeService service) {
        List<String> errors = new ArrayList<>(0);
        String ports = ServicePorts.violation(service.port(), service.ports());
        if (ports != null) {
            errors.add(ports);
        }
        switch (service.kind()) {
            case CONNECT_PROXY -> validateProxy(service, errors);
            case "mesh-gateway", "terminating-gateway", "ingress-gateway", "api-gateway" ->
                validateGateway(service, errors);
            default -> {}
        }
        if (service.connect().connectNative()
                && service.port() == 0
                && service.socketPath().isEmpty()) {
            errors.add("Port or SocketPath must be set for a Connect native service.");
        }
        return errors.isEmpty() ? null : GoErrors.format(errors);
    }

    private static void validateProxy(NodeService service, List<String> errors) {
        ConnectProxyConfig proxy = service.proxy();
        if (service.port() == 0 && service.socketPath().isEmpty()) {
            errors.add("Port or SocketPath must be set for a connect-proxy");
        }
        if (proxy.destinationServiceName().isBlank()) {
            errors.add("Proxy.DestinationServiceName must be non-empty for Connect proxy services");
        }
        if (proxy.destinationServiceName().equals("*")) {
            errors.add("Proxy.DestinationServiceName must not be a wildcard for Connect proxy services");
        }
        if (service.connect().connectNative()) {
            errors.add("A Proxy cannot also be Connect Native, only typical services");
        }
        validateUpstreams(proxy.upstreams(), errors);
        validatePaths(proxy.expose().paths(), errors);
    }

    private static void validateUpstreams(@Nullable List<Upstream> upstreams, List<String> errors) {
        if (upstreams == null) {
            return;
        }
        Set<String> seen = new HashSet<>();
        for (Upstream upstream : upstreams) {
            String error = validationError(upstream);
            if (error != null) {
                errors.add(error);
                continue;
            }
            String key = String.format(
                    "type=\"%s\", name=\"%s\", partition=\"%s\", namespace=\"%s\", peer=\"%s\", datacenter=\"%s\"",
                    upstream.destinationType(),
                    upstream.destinationName(),
                    upstream.destinationPartition(),
                    upstream.destinationNamespace(),
                    upstream.destinationPeer(),
                    upstream.datacenter());
            if (!seen.add(key)) {
                errors.add("upstreams cannot contain duplicates of [" + key + "]");
            }
        }
    }

    private static @Nullable String validationError(Upstream upstream) {
        switch (upstream.destinationType()) {
            case "", "service", "prepared_query" -> {}
            default -> {
                return "unknown upstream destination type: \"" + upstream.destinationType() + "\"";
            }
        }
        if (upstream.destinationName().isEmpty()) {
            return "upstream destination name cannot be empty";
        }
        if (upstream.localBindPort() == 0
                && upstream.localBindSocketPath().isEmpty()
                && !upstream.centrallyConfigured()) {
            return "upstream local bind port or local socket path must be defined and nonzero";
        }
        return null;
    }

    private static void validateGateway(NodeService service, List<String> errors) {
        String kind = service.kind();
        ConnectProxyConfig proxy = service.proxy();
        boolean needsPort = kind.equals("mesh-gateway") || kind.equals("terminating-gateway");
        if (needsPort && service.port() == 0) {
            errors.add("Port must be non-zero for a " + kind);
        }
        rejectIfSet(!proxy.destinationServiceName().isEmpty(), "DestinationServiceName", kind, errors);
        rejectIfSet(!proxy.destinationServiceId().isEmpty(), "DestinationServiceID", kind, errors);
        rejectIfSet(!proxy.localServiceAddress().isEmpty(), "LocalServiceAddress", kind, errors);
        rejectIfSet(proxy.localServicePort() != 0, "LocalServicePort", kind, errors);
        rejectIfSet(!proxy.localServiceSocketPath().isEmpty(), "LocalServiceSocketPath", kind, errors);
        rejectIfSet(proxy.upstreams() != null && !proxy.upstreams().isEmpty(), "Upstreams", kind, errors);
    }

    private static void rejectIfSet(boolean isSet, String field, String kind, List<String> errors) {
        if (isSet) {
            errors.add("The Proxy." + field + " configuration is invalid for a " + kind);
        }
    }

    private static void validatePaths(@Nullable List<ExposePath> paths, List<String> errors) {
        if (paths == null) {
            return;
        }
        for (ExposePath path : paths) {
            if (path.path().isEmpty()) {
                errors.add("expose.paths: empty path exposed");
            }
            if (path.listenerPort() <= 0 || path.listenerPort() > 65535) {
                errors.add("expose.paths: invalid listener port: " + path.listenerPort());
            }
        }
    }
}
