package dev.praetor.envoy.extension;

import dev.praetor.base.Lists;
import dev.praetor.envoy.common.EnvoyRanges;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.outbound.RouteCheck;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.Protocols;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** {@code builtin/ext-authz}: asks a server about each request or connection. Only a required one denies on errors. */
final class ExternalAuthorization {
    private static final Map<String, String> PATTERNS = Map.of(
            "Exact",
            "exact",
            "Prefix",
            "prefix",
            "Suffix",
            "suffix",
            "Contains",
            "contains",
            "SafeRegex",
            "safe_regex.regex");

    /** The default size of Envoy's connection buffers. */
    private static final long DEFAULT_BODY_BYTES = 1 << 20;

    private ExternalAuthorization() {}

    static Extension parse(Arguments arguments, boolean required, String protocol, Backends backends) {
        Patch.Direction direction = Patch.Direction.read(arguments, "ListenerType", "inbound");
        Arguments config = arguments.object("Config");
        String kind = config.either("GrpcService", "HttpService");
        boolean grpc = kind.equals("GrpcService");
        if (!grpc && direction == Patch.Direction.INBOUND && !Protocols.isHttp(protocol)) {
            throw config.invalid(kind, "a service with the protocol " + protocol + " needs a GrpcService");
        }
        Arguments service = config.object(kind);
        Backends.Backend backend = backends.target(service.object("Target"), "local_ext_authz", grpc);
        Message common = Message.of("stat_prefix", config.string("StatPrefix", "response"))
                .with("transport_api_version", "V3")
                .with("failure_mode_allow", !required)
                .with("include_peer_certificate", config.flag("IncludePeerCertificate"))
                .with("bootstrap_metadata_labels_key", config.string("BootstrapMetadataLabelsKey"))
                .with(
                        grpc ? "grpc_service" : "http_service",
                        grpc ? Backends.grpcService(service, backend) : httpService(service, backend));
        Message http = ListenerOptions.filter(
                "envoy.filters.http.ext_authz",
                Message.any("envoy.extensions.filters.http.ext_authz.v3.ExtAuthz")
                        .withAll(common)
                        .withAll(httpOptions(config)));
        Message network = ListenerOptions.filter(
                "envoy.filters.network.ext_authz",
                Message.any("envoy.extensions.filters.network.ext_authz.v3.ExtAuthz")
                        .withAll(common));
        FilterInsertion.Position position = FilterInsertion.Position.read(arguments.object("InsertOptions"));
        return new Extension(
                List.of(new FilterInsertion(direction, http, grpc ? network : null, position, required)),
                backend.definition());
    }

    /** Corrects values instead of rejecting them, because a TCP service ignores these options and works with any. */
    private static Message httpOptions(Arguments config) {
        Arguments body = config.object("WithRequestBody");
        Long maxBytes = EnvoyRanges.count(Objects.requireNonNullElse(body.number("MaxRequestBytes"), 0L));
        Message buffering = Message.of("max_request_bytes", Objects.requireNonNullElse(maxBytes, DEFAULT_BODY_BYTES))
                .with("allow_partial_message", body.flag("AllowPartialMessage"))
                .with("pack_as_bytes", body.flag("PackAsBytes"));
        return Message.of(
                        "metadata_context_namespaces",
                        Lists.concat(config.strings("MetadataContextNamespaces"), List.of("consul")))
                .with("clear_route_cache", config.flag("ClearRouteCache"))
                .with("status_on_error.code", status(config.number("StatusOnError")))
                .withIf(config.has("WithRequestBody"), "with_request_body", buffering);
    }

    /** Returns null, for Envoy's 403, unless Envoy knows the code. Decoding leaves the others as numbers. */
    private static @Nullable Long status(@Nullable Long code) {
        if (code == null || code < 100 || code > 599) {
            return null;
        }
        Message decoded =
                Message.of("code", code).encode("envoy.type.v3.HttpStatus").decode();
        return decoded.string("code").isEmpty() ? null : code;
    }

    private static Message httpService(Arguments service, Backends.Backend backend) {
        String prefix = service.headerText("PathPrefix");
        Arguments request = service.object("AuthorizationRequest");
        Arguments response = service.object("AuthorizationResponse");
        Message requestHeaders = Message.of("allowed_headers", matchers(request, "AllowedHeaders"))
                .with("headers_to_add", Backends.headers(request.objects("HeadersToAdd")));
        Message responseHeaders = Message.of("allowed_upstream_headers", matchers(response, "AllowedUpstreamHeaders"))
                .with("allowed_upstream_headers_to_append", matchers(response, "AllowedUpstreamHeadersToAppend"))
                .with("allowed_client_headers", matchers(response, "AllowedClientHeaders"))
                .with("allowed_client_headers_on_success", matchers(response, "AllowedClientHeadersOnSuccess"))
                .with("dynamic_metadata_from_headers", matchers(response, "DynamicMetadataFromHeaders"));
        return Message.of("server_uri.uri", backend.cluster())
                .with("server_uri.cluster", backend.cluster())
                .with("server_uri.timeout", Objects.requireNonNullElse(backend.timeout(), Backends.DEFAULT_TIMEOUT))
                .with("path_prefix", prefix.isEmpty() || prefix.startsWith("/") ? prefix : "/" + prefix)
                .withIf(service.has("AuthorizationRequest"), "authorization_request", requestHeaders)
                .withIf(service.has("AuthorizationResponse"), "authorization_response", responseHeaders);
    }

    private static @Nullable Message matchers(Arguments parent, String key) {
        List<Message> patterns =
                parent.objects(key).stream().map(ExternalAuthorization::matcher).toList();
        return patterns.isEmpty() ? null : Message.of("patterns", patterns);
    }

    private static Message matcher(Arguments matcher) {
        List<Message> given = PATTERNS.entrySet().stream()
                .filter(kind -> !matcher.string(kind.getKey()).isEmpty())
                .map(kind -> Message.of(kind.getValue(), matcher.string(kind.getKey())))
                .toList();
        if (given.size() != 1) {
            throw matcher.invalid("Exact", "set exactly one of Contains, Exact, Prefix, SafeRegex and Suffix");
        }
        return RouteCheck.check(given.getFirst()).with("ignore_case", matcher.flag("IgnoreCase"));
    }
}
