package dev.praetor.envoy.extension;

import dev.praetor.base.Lists;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.memory.Budget;
import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.common.LocalCluster;
import dev.praetor.envoy.inbound.Inbound;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.EncodingException;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.catalog.EnvoyExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies a proxy's extensions. If an optional one fails, the resources are sent without it. If a required one fails,
 * they are not sent: a new proxy accepts no traffic, and a running one keeps its last configuration until its
 * intentions change.
 *
 * <p>A filter that can deny requests also counts as required if its arguments are invalid for every proxy. Writes of such
 * a config entry are rejected, so it came from Consul, where the filter may have worked.
 */
public final class Extensions {
    private static final String LAMBDA = Lambda.NAME;
    private static final Set<String> MAY_DENY = Set.of("builtin/ext-authz", "builtin/lua", "builtin/wasm");
    private static final int STEP_BYTES = 64;

    private final Manifest.Builder manifest;
    private final String kind;
    private final List<Step> steps = new ArrayList<>();
    private final List<Message> clusters = new ArrayList<>();
    private final Budget budget =
            Budget.of(8 << 20, "the list of patches to the proxy's resources", "use fewer extensions");
    private Manifest.@Nullable Problem blocker;

    private Extensions(Manifest.Builder manifest, String kind) {
        this.kind = kind;
        this.manifest = manifest;
    }

    /**
     * Patches the resources that the manifest has so far.
     *
     * @param upstreams the discovery chains of the proxy's explicit upstreams, by upstream ID
     */
    public static void apply(
            Manifest.Builder manifest,
            Reader reader,
            Proxy proxy,
            String protocol,
            Map<String, Input.Chain> upstreams) {
        Extensions extensions = new Extensions(manifest, proxy.kind());
        for (EnvoyExtension extension : Lists.orEmpty(proxy.config().envoyExtensions())) {
            // Lambda is configured on the function's service, but patches the proxies of its callers.
            if (!extension.name().equals(LAMBDA) && isFor(extension, proxy.kind())) {
                extensions.add(extension, () -> parse(extension, protocol, new Backends(manifest.build())));
            }
        }
        upstreams.forEach((id, chain) -> extensions.addLambda(reader, id, chain));
        manifest.replaceAll(extensions::wrap);
        extensions.clusters.forEach(cluster -> manifest.add(new FixedResource(ResourceType.CLUSTER, cluster)));
    }

    /**
     * Checks the arguments that do not depend on a proxy's protocol or upstreams.
     *
     * @throws UnavailableException if an argument is invalid
     * @throws EncodingException if an argument does not fit Envoy's type
     */
    public static void validate(EnvoyExtension extension) {
        if (extension.name().equals(LAMBDA)) {
            Lambda.validate(new Arguments("Arguments", extension.arguments()));
        } else {
            parse(extension, "http", new Backends(null));
        }
    }

    /** An invalid proxy type counts as a sidecar's, where parsing reports it. */
    private static boolean isFor(EnvoyExtension extension, String kind) {
        String proxyType;
        try {
            proxyType = new Arguments("Arguments", extension.arguments()).string("ProxyType", Proxy.SIDECAR);
        } catch (UnavailableException e) {
            proxyType = Proxy.SIDECAR;
        }
        return kind.equals(proxyType.endsWith("-gateway") ? proxyType : Proxy.SIDECAR);
    }

    private static Extension parse(EnvoyExtension extension, String protocol, Backends backends) {
        Arguments arguments = new Arguments("Arguments", extension.arguments());
        arguments.choice(
                "ProxyType",
                Proxy.SIDECAR,
                Proxy.SIDECAR,
                Proxy.API_GATEWAY,
                Proxy.INGRESS_GATEWAY,
                Proxy.MESH_GATEWAY,
                Proxy.TERMINATING_GATEWAY);
        return switch (extension.name()) {
            case "builtin/ext-authz" ->
                ExternalAuthorization.parse(arguments, extension.required(), protocol, backends);
            case "builtin/lua" -> lua(arguments);
            case "builtin/otel-access-logging" -> OpenTelemetryLog.parse(arguments, backends);
            case "builtin/property-override" -> PropertyOverride.parse(arguments);
            case "builtin/wasm" -> Wasm.parse(arguments, extension.required(), backends);
            default -> throw UnavailableException.failed("not a built-in extension");
        };
    }

    private static Extension lua(Arguments arguments) {
        Message filter = ListenerOptions.filter(
                "envoy.filters.http.lua",
                Message.any("envoy.extensions.filters.http.lua.v3.Lua")
                        .with("default_source_code.inline_string", arguments.required("Script")));
        return Extension.of(new FilterInsertion(
                Patch.Direction.read(arguments, "Listener", ""),
                filter,
                null,
                FilterInsertion.Position.DEFAULT,
                false));
    }

    private void addLambda(Reader reader, String id, Input.Chain chain) {
        List<EnvoyExtension> found;
        try {
            found = reader.get(new UpstreamLambda(chain));
        } catch (UnavailableException e) {
            return; // The upstream's own resources are unavailable too, and report why.
        }
        found.forEach(lambda ->
                add(lambda, () -> Lambda.parse(new Arguments("Arguments", lambda.arguments()), id, chain)));
    }

    private void add(EnvoyExtension definition, Supplier<Extension> parser) {
        String subject = "extension " + GoQuote.quote(definition.name());
        try {
            Extension extension = parser.get();
            extension.patches().forEach(patch -> steps.add(new Step(subject, patch, definition.required())));
            clusters.addAll(extension.clusters());
        } catch (UnavailableException | EncodingException e) {
            UnavailableException cause = UnavailableException.of(e);
            if (definition.required() || cause.waiting() || isUnreadableGuard(definition)) {
                blocker = new Manifest.Problem(subject + ": " + cause.getMessage(), cause.waiting());
                manifest.attempt(subject, Set.of(ResourceType.CLUSTER, ResourceType.LISTENER), () -> {
                    throw cause;
                });
            } else {
                manifest.warn("ignoring " + subject + ": " + cause.getMessage());
            }
        }
    }

    private static boolean isUnreadableGuard(EnvoyExtension extension) {
        try {
            validate(extension);
            return false;
        } catch (UnavailableException | EncodingException invalid) {
            return MAY_DENY.contains(extension.name());
        }
    }

    private ResourceKey wrap(ResourceKey key) {
        if (blocker != null && key.type() == ResourceType.LISTENER) {
            return new Withheld(key.type(), key.name(), blocker);
        }
        List<Patch.Direction> sides = sides(key);
        List<Step> matching = steps.stream()
                .filter(step -> sides.stream().anyMatch(side -> step.patch().appliesTo(key, side)))
                .toList();
        budget.charge((long) STEP_BYTES * matching.size());
        return matching.isEmpty() ? key : new Patched(key, matching);
    }

    /**
     * Exposed paths, JWKS clusters and secrets are on neither side. Listeners that admit traffic to the mesh are on
     * both.
     */
    private List<Patch.Direction> sides(ResourceKey key) {
        if (key.type() == ResourceType.LISTENER && !kind.equals(Proxy.SIDECAR)) {
            return kind.equals(Proxy.API_GATEWAY) || kind.equals(Proxy.INGRESS_GATEWAY)
                    ? List.of(Patch.Direction.values())
                    : List.of(Patch.Direction.INBOUND);
        }
        if (Inbound.isPublicListener(key)
                || (key.type() == ResourceType.CLUSTER && key.name().equals(LocalCluster.LOCAL_APP))) {
            return List.of(Patch.Direction.INBOUND);
        }
        boolean auxiliary = key.type() == ResourceType.SECRET
                || Stream.of("exposed_path_", "exposed_cluster_", "jwks_cluster_")
                        .anyMatch(key.name()::startsWith);
        return auxiliary ? List.of() : List.of(Patch.Direction.OUTBOUND);
    }

    private record Step(String subject, Patch patch, boolean required) {}

    private record Patched(ResourceKey original, List<Step> steps) implements ResourceKey {
        @Override
        public ResourceType type() {
            return original.type();
        }

        @Override
        public String name() {
            return original.name();
        }

        @Override
        public Resource compute(Reader reader) {
            Resource resource = reader.get(original);
            for (Step step : steps) {
                try {
                    resource = Resource.of(this, step.patch().apply(resource.decode()));
                } catch (UnavailableException | EncodingException e) {
                    if (step.required()) {
                        throw UnavailableException.failed(step.subject() + ": " + e.getMessage());
                    }
                }
            }
            return resource;
        }
    }

    private record Withheld(ResourceType type, String name, Manifest.Problem problem) implements ResourceKey {
        @Override
        public Resource compute(Reader reader) {
            throw problem.waiting()
                    ? UnavailableException.waiting(problem.message())
                    : UnavailableException.failed(problem.message());
        }
    }

    /** An upstream's Lambda extensions, unless a terminating gateway invokes the function instead. */
    private record UpstreamLambda(Input.Chain chain) implements Derived<List<EnvoyExtension>> {
        @Override
        public List<EnvoyExtension> compute(Reader reader) {
            List<EnvoyExtension> lambdas = Lists.orEmpty(reader.get(chain).envoyExtensions()).stream()
                    .filter(extension -> extension.name().equals(LAMBDA))
                    .toList();
            return lambdas.isEmpty()
                            || reader.get(new Input.TerminatingGateways(chain.service()))
                                    .isEmpty()
                    ? lambdas
                    : List.of();
        }
    }
}
