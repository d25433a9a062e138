package dev.praetor.model.config;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.MeshConfigEntry;
import dev.praetor.model.config.entry.MeshDirectionalTLSConfig;
import dev.praetor.model.config.entry.PassiveHealthCheck;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.entry.UpstreamConfig;
import dev.praetor.model.config.entry.UpstreamConfiguration;
import dev.praetor.model.config.gateway.APIGatewayConfigEntry;
import dev.praetor.model.config.gateway.APIGatewayListener;
import dev.praetor.model.config.gateway.HTTPRouteConfigEntry;
import dev.praetor.model.config.gateway.IngressGatewayConfigEntry;
import dev.praetor.model.config.gateway.RouteService;
import dev.praetor.model.config.gateway.TCPRouteConfigEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the options of a config entry that Consul added after 1.21.4, and that Praetor 0.4.0 would drop. Pure. */
public final class NewerOptions {

    private NewerOptions() {}

    public static boolean areUsedBy(@Nullable ConfigEntry entry) {
        return switch (entry) {
            case ServiceConfigEntry service ->
                service.maxRequestHeadersKb() != null || inUpstreams(service.upstreamConfig());
            case MeshConfigEntry mesh ->
                mesh.tls() != null
                        && (hasCurves(mesh.tls().incoming())
                                || hasCurves(mesh.tls().outgoing()));
            case IngressGatewayConfigEntry gateway ->
                gateway.passiveHealthChecks().stream().anyMatch(NewerOptions::inCheck);
            case APIGatewayConfigEntry gateway ->
                gateway.tls() != null
                        || gateway.defaults() != null
                        || orEmpty(gateway.listeners()).stream().anyMatch(NewerOptions::inListener);
            case HTTPRouteConfigEntry route -> inServices(route.services()) || invertsAHeader(route);
            case TCPRouteConfigEntry route -> inServices(orEmpty(route.services()));
            case null, default -> false;
        };
    }

    private static boolean inUpstreams(@Nullable UpstreamConfiguration upstreams) {
        return upstreams != null
                && (inUpstream(upstreams.defaults())
                        || orEmpty(upstreams.overrides()).stream().anyMatch(NewerOptions::inUpstream));
    }

    private static boolean inUpstream(@Nullable UpstreamConfig upstream) {
        return upstream != null
                && (inCheck(upstream.passiveHealthCheck())
                        || upstream.limits() != null && upstream.limits().passiveHealthCheck() != null);
    }

    private static boolean inCheck(@Nullable PassiveHealthCheck check) {
        return check != null
                && (check.consecutive5xx() != null
                        || check.consecutiveGatewayFailure() != null
                        || check.enforcingConsecutiveGatewayFailure() != null);
    }

    private static boolean hasCurves(@Nullable MeshDirectionalTLSConfig tls) {
        return tls != null && tls.ecdhCurves() != null;
    }

    private static boolean inListener(APIGatewayListener listener) {
        return Protocols.isHttp2(listener.protocol())
                || listener.maxRequestHeadersKb() != null
                || listener.tls().sds() != null;
    }

    private static boolean inServices(List<? extends RouteService> services) {
        return services.stream().anyMatch(service -> service.tls() != null || service.limits() != null);
    }

    private static boolean invertsAHeader(HTTPRouteConfigEntry route) {
        return orEmpty(route.rules()).stream()
                .flatMap(rule -> orEmpty(rule.matches()).stream())
                .flatMap(match -> orEmpty(match.headers()).stream())
                .anyMatch(header -> header.invert() != null);
    }
}
