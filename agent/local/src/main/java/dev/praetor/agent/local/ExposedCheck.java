package dev.praetor.agent.local;

import dev.praetor.check.CheckKind;
import dev.praetor.check.CheckType;
import dev.praetor.check.CheckTypeBuilder;
import dev.praetor.check.Probe;
import dev.praetor.check.ProbeBuilder;
import dev.praetor.model.catalog.ExposePath;
import dev.praetor.model.catalog.NodeService;
import io.netty.util.NetUtil;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Routes an HTTP or gRPC check through a listener of its service's proxy. Pure. */
public final class ExposedCheck {

    /** The scheme with any credentials, the host, the port and the rest. */
    private static final Pattern URL =
            Pattern.compile("(?is)(https?://(?:[^/?#]*@)?+)(\\[[^\\]]*+]|[^/?#:]*+)(?::(\\d{1,5}))?([/?#].*)?");

    /** Has the same groups as {@link #URL}. */
    private static final Pattern GRPC_TARGET = Pattern.compile("(?s)()([^/]*):(\\d{1,5})(/.*)?");

    private ExposedCheck() {}

    /** Returns the path that the proxy must expose, or {@code null} if the check cannot run through a proxy. */
    static @Nullable ExposePath path(LocalCheck check) {
        Probe probe = check.type().probe();
        Matcher target = target(probe);
        if (target == null) {
            return null;
        }
        int listener = check.check().exposedPort();
        if (probe.http().isEmpty()) {
            return new ExposePath(
                    listener, "/grpc.health.v1.Health/Check", Integer.parseInt(target.group(3)), "http2", true);
        }
        int defaultPort = target.group(1).toLowerCase(Locale.ROOT).startsWith("https") ? 443 : 80;
        int port = target.group(3) == null ? defaultPort : Integer.parseInt(target.group(3));
        // Proxies compare the path as it is sent, so it is not decoded.
        String path = rest(target).split("[?#]", 2)[0];
        return new ExposePath(listener, path.isEmpty() ? "/" : path, port, "http", true);
    }

    /** Returns how a check must run now: as defined, or against the listener that exposes it. */
    public static CheckType route(LocalSnapshot snapshot, LocalCheck defined) {
        LocalCheck current = snapshot.check(defined.id());
        int port = current == null ? 0 : current.check().exposedPort();
        if (port == 0) {
            return defined.type();
        }
        NodeService proxy = proxyOf(snapshot, defined.check().serviceId());
        Probe probe = defined.type().probe();
        Matcher target = target(probe);
        if (proxy == null || target == null) {
            return defined.type();
        }
        String host = proxy.address().isEmpty() ? "127.0.0.1" : proxy.address();
        String rerouted = target.group(1) + NetUtil.toSocketAddressString(host, port) + rest(target);
        ProbeBuilder changed = ProbeBuilder.from(probe);
        return CheckTypeBuilder.from(defined.type())
                .probe((probe.http().isEmpty() ? changed.grpc(rerouted) : changed.http(rerouted)).build())
                .build();
    }

    /** Returns the ID of the service whose checks a proxy exposes, or an empty string. */
    static String exposedService(@Nullable LocalService proxy) {
        return proxy != null
                        && proxy.service().kind().equals("connect-proxy")
                        && proxy.service().proxy().expose().checks()
                ? proxy.service().proxy().destinationServiceId()
                : "";
    }

    /** Returns the proxy that exposes a service's checks, or {@code null}. The service's sidecar is preferred. */
    static @Nullable NodeService proxyOf(LocalSnapshot snapshot, String serviceId) {
        return Stream.concat(
                        Stream.ofNullable(snapshot.service(Sidecars.id(serviceId))),
                        snapshot.services().values().stream())
                .filter(proxy -> !serviceId.isEmpty() && exposedService(proxy).equals(serviceId))
                .map(LocalService::service)
                .findFirst()
                .orElse(null);
    }

    private static @Nullable Matcher target(Probe probe) {
        Matcher matcher = switch (CheckKind.running(probe)) {
            case HTTP -> URL.matcher(probe.http());
            case GRPC -> GRPC_TARGET.matcher(probe.grpc());
            default -> null;
        };
        return matcher != null && matcher.matches() ? matcher : null;
    }

    private static String rest(Matcher target) {
        return Objects.requireNonNullElse(target.group(4), "");
    }
}
