package dev.praetor.cli.command.connect.proxy;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoHostPort;
import dev.praetor.base.go.GoHosts;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.socket.Loopback;
import dev.praetor.cli.format.Fields;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a proxy serves.
 *
 * @param service the service whose identity the proxy has
 * @param inbound null if there is no public listener
 */
record ProxyConfig(String service, @Nullable Inbound inbound, List<Upstream> upstreams) {

    private static final Logger LOG = LoggerFactory.getLogger("connect.proxy");
    private static final int LOCAL_TIMEOUT_MILLIS = 1000;
    private static final int REMOTE_TIMEOUT_MILLIS = 10_000;

    /** A listener's settings. */
    sealed interface Route permits Inbound, Upstream {
        Endpoint bind();
    }

    /** A host, which may be empty, and a port. */
    record Endpoint(String host, int port) {

        /**
         * Parses {@code host:port}.
         *
         * @throws IllegalArgumentException if it is malformed
         */
        static Endpoint parse(String address) {
            try {
                GoHostPort parts = GoHostPort.split(address);
                int port = Integer.parseInt(parts.port());
                if (port >= 0 && port <= 0xffff) {
                    return new Endpoint(parts.host(), port);
                }
            } catch (GoParseException | NumberFormatException e) {
                throw invalid(address, e);
            }
            throw invalid(address, null);
        }

        private static IllegalArgumentException invalid(String address, @Nullable Throwable cause) {
            return new IllegalArgumentException(
                    "invalid address " + GoQuote.quote(address) + ": expected host:port", cause);
        }

        InetSocketAddress resolve(String defaultHost) throws UnknownHostException {
            return GoHosts.lookup(host.isEmpty() ? defaultHost : host, port);
        }

        @Override
        public String toString() {
            return GoHostPort.join(host, port);
        }
    }

    /** The public listener, which forwards to the local service. */
    record Inbound(Endpoint bind, Endpoint local, int connectMillis, int handshakeMillis) implements Route {

        Inbound(Endpoint bind, Endpoint local) {
            this(bind, local, LOCAL_TIMEOUT_MILLIS, REMOTE_TIMEOUT_MILLIS);
        }
    }

    /**
     * A local listener that forwards to another service.
     *
     * @param query whether the name is a prepared query
     * @param datacenter empty for the local one
     */
    record Upstream(Endpoint bind, String name, boolean query, String datacenter, int connectMillis) implements Route {

        /**
         * Parses {@code name[.service|.query]:[host:]port}.
         *
         * @throws IllegalArgumentException if it is malformed
         */
        static Upstream parse(String flag) {
            int colon = flag.indexOf(':');
            if (colon < 0) {
                throw new IllegalArgumentException("Upstream value should be name:addr in " + GoQuote.quote(flag));
            }
            String address = flag.substring(colon + 1);
            String[] name = flag.substring(0, colon).split("\\.", 2);
            String type = name.length == 1 ? "service" : name[1];
            if (!type.equals("service") && !type.equals("query")) {
                throw new IllegalArgumentException(
                        "Upstream type must be blank, 'service', or 'query'. Got: " + GoQuote.quote(type));
            }
            Endpoint bind = Endpoint.parse(address.contains(":") ? address : ":" + address);
            return new Upstream(bind, name[0], type.equals("query"), "", REMOTE_TIMEOUT_MILLIS);
        }
    }

    List<Route> routes() {
        return Stream.<Route>concat(Stream.ofNullable(inbound), upstreams.stream())
                .toList();
    }

    /**
     * Reads a response of {@code /v1/agent/service/:id}.
     *
     * @throws IllegalArgumentException if it is not a usable proxy
     */
    static ProxyConfig of(Map<String, @Nullable Object> service) {
        if (!Fields.text(service, "Kind").equals("connect-proxy")) {
            throw new IllegalArgumentException(
                    "service " + GoQuote.quote(Fields.text(service, "ID")) + " is not a connect-proxy");
        }
        Map<String, @Nullable Object> proxy = Fields.object(service.get("Proxy"));
        boolean ipv6 = (GoAddress.isIpv6(Fields.text(service, "Address"))
                        || GoAddress.isIpv6(Fields.text(proxy, "LocalServiceAddress")))
                && Loopback.hasIpv6();
        List<Upstream> upstreams = new ArrayList<>();
        for (Map<String, @Nullable Object> upstream : Fields.objects(proxy.get("Upstreams"))) {
            String name = Fields.text(upstream, "DestinationName");
            int port = integer(upstream, "LocalBindPort", 0);
            if (port == 0 || !Fields.text(upstream, "DestinationPeer").isEmpty()) {
                LOG.atWarn()
                        .addKeyValue("upstream", name)
                        .log("Skipping an upstream: this proxy needs local_bind_port and does not support peers");
                continue;
            }
            String bind = Fields.text(upstream, "LocalBindAddress");
            for (String host : bind.isEmpty() && ipv6 ? List.of(bind, "::1") : List.of(bind)) {
                upstreams.add(new Upstream(
                        new Endpoint(host, port),
                        name,
                        Fields.text(upstream, "DestinationType").equals("prepared_query"),
                        Fields.text(upstream, "Datacenter"),
                        integer(Fields.object(upstream.get("Config")), "connect_timeout_ms", REMOTE_TIMEOUT_MILLIS)));
            }
        }
        return new ProxyConfig(Fields.text(proxy, "DestinationServiceName"), inbound(service, proxy), upstreams);
    }

    private static @Nullable Inbound inbound(
            Map<String, @Nullable Object> service, Map<String, @Nullable Object> proxy) {
        Map<String, @Nullable Object> config = Fields.object(proxy.get("Config"));
        if (!Fields.text(proxy, "LocalServiceSocketPath").isEmpty()) {
            throw new IllegalArgumentException("local_service_socket_path is not supported by the built-in proxy");
        }
        String host = Fields.text(config, "bind_address");
        Endpoint bind = new Endpoint(
                host.isEmpty() ? Fields.text(service, "Address") : host,
                integer(config, "bind_port", integer(service, "Port", 0)));
        String local = Fields.text(config, "local_service_address");
        return bind.port() == 0
                ? null
                : new Inbound(
                        bind,
                        local.isEmpty()
                                ? new Endpoint(
                                        Fields.text(proxy, "LocalServiceAddress"),
                                        integer(proxy, "LocalServicePort", 0))
                                : Endpoint.parse(local),
                        integer(config, "local_connect_timeout_ms", LOCAL_TIMEOUT_MILLIS),
                        integer(config, "handshake_timeout_ms", REMOTE_TIMEOUT_MILLIS));
    }

    /** Returns a positive integer, or the fallback if the field is absent or zero. */
    static int integer(Map<String, @Nullable Object> object, String name, int fallback) {
        Object value = object.get(name);
        try {
            int number = value == null ? 0 : Integer.parseInt(value.toString());
            return number > 0 ? number : fallback;
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    name + " must be an integer, not " + GoQuote.quote(String.valueOf(value)), e);
        }
    }
}
