package dev.praetor.envoy.extension;

import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.Addresses;
import dev.praetor.envoy.common.FilterChains;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.catalog.EnvoyExtension;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code builtin/aws/lambda}: turns the requests to an upstream into invocations of a function. */
public final class Lambda {
    static final String NAME = "builtin/aws/lambda";

    private static final Pattern ARN = Pattern.compile("arn:[a-z-]+:lambda:([a-z0-9-]+):[^:]*:.+");

    private Lambda() {}

    /** Returns the Lambda extension among a service's extensions. */
    public static Optional<EnvoyExtension> find(List<EnvoyExtension> extensions) {
        return extensions.stream()
                .filter(extension -> extension.name().equals(NAME))
                .findFirst();
    }

    /** Makes a filter chain of a terminating gateway invoke the function. */
    public static Message filterChain(EnvoyExtension extension, Message chain) {
        Message listener = Message.of("filter_chains", List.of(chain));
        return new FunctionListener("", insertion(new Arguments("Arguments", extension.arguments())))
                .apply(listener)
                .messages("filter_chains")
                .getFirst();
    }

    /** Points a cluster of a terminating gateway at the function's region. */
    public static Message cluster(EnvoyExtension extension, Message cluster) {
        return toRegion(
                cluster, arn(new Arguments("Arguments", extension.arguments())).group(1));
    }

    static void validate(Arguments arguments) {
        insertion(arguments);
    }

    static Extension parse(Arguments arguments, String upstreamId, Input.Chain chain) {
        return new Extension(
                List.of(
                        new FunctionListener(upstreamId, insertion(arguments)),
                        new FunctionCluster(
                                chain.service(),
                                chain.datacenter(),
                                arn(arguments).group(1))),
                List.of());
    }

    private static Matcher arn(Arguments arguments) {
        Matcher arn = ARN.matcher(arguments.required("ARN"));
        if (!arn.matches()) {
            throw arguments.invalid(
                    "ARN", GoQuote.quote(arguments.string("ARN")) + " is not the ARN of a Lambda function");
        }
        return arn;
    }

    private static FilterInsertion insertion(Arguments arguments) {
        String mode = arguments.choice("InvocationMode", "synchronous", "synchronous", "asynchronous");
        Message filter = ListenerOptions.filter(
                "envoy.filters.http.aws_lambda",
                Message.any("envoy.extensions.filters.http.aws_lambda.v3.Config")
                        .with("arn", arn(arguments).group())
                        .with("payload_passthrough", arguments.flag("PayloadPassthrough"))
                        .with("invocation_mode", mode.toUpperCase(Locale.ROOT)));
        return new FilterInsertion(Patch.Direction.OUTBOUND, filter, null, FilterInsertion.Position.DEFAULT, true);
    }

    private record FunctionListener(String upstreamId, FilterInsertion insertion) implements Patch {
        @Override
        public boolean appliesTo(ResourceKey key, Direction side) {
            return insertion.appliesTo(key, side) && key.name().startsWith(upstreamId + ":");
        }

        /** AWS rejects the signature if the host header has a port. */
        @Override
        public Message apply(Message listener) {
            return FilterChains.map(
                    insertion.apply(listener),
                    chain -> FilterChains.mapHttpManager(chain, manager -> manager.with("strip_any_host_port", true)));
        }
    }

    private record FunctionCluster(String service, String datacenter, String region) implements Patch {
        @Override
        public boolean appliesTo(ResourceKey key, Direction side) {
            return key.type() == ResourceType.CLUSTER
                    && Backends.isClusterOf(key.name(), service)
                    && key.name().contains("." + datacenter + ".internal.");
        }

        @Override
        public Message apply(Message cluster) {
            return toRegion(cluster, region);
        }
    }

    private static Message toRegion(Message cluster, String region) {
        Message tls = Message.any("envoy.extensions.transport_sockets.tls.v3.UpstreamTlsContext")
                .with("sni", "*.amazonaws.com");
        return Addresses.cluster(cluster.string("name"), Addresses.socket("lambda." + region + ".amazonaws.com", 443))
                .with("type", "LOGICAL_DNS")
                .with("dns_lookup_family", "V4_ONLY")
                .with("connect_timeout", cluster.get("connect_timeout"))
                .with("metadata.filter_metadata", Map.of("com.amazonaws.lambda", Map.of("egress_gateway", true)))
                .with("transport_socket", ListenerOptions.filter("tls", tls));
    }
}
