package dev.praetor.mesh.explain;

import static dev.praetor.model.connect.ConnectionStep.BROKEN;
import static dev.praetor.model.connect.ConnectionStep.OK;
import static dev.praetor.model.connect.ConnectionStep.UNKNOWN;
import static dev.praetor.model.connect.ConnectionStep.WARNING;

import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.model.catalog.Upstream;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.chain.DiscoveryTarget;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.ConnectionExplanation;
import dev.praetor.model.connect.ConnectionStep;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.Intentions;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/** Checks each link between two services. Pure. */
final class Explainer {

    private static final String UPSTREAM = "Upstream";
    private static final String ROUTING = "Routing";
    private static final String CERTIFICATES = "Certificates";
    private static final String INTENTION = "Intention";
    private static final Duration EXPIRY_WARNING = Duration.ofDays(30);

    private Explainer() {}

    static ConnectionExplanation explain(Facts facts, Instant now) {
        List<ConnectionStep> steps = new ArrayList<>();
        steps.add(facts.source()
                .gatewayKind()
                .map(kind -> gatewayRoute(facts.source(), kind, facts.destination()))
                .orElseGet(() -> upstream(facts.source(), facts.destination())));
        if (facts.chain().value() != null || !facts.chain().error().isEmpty()) {
            steps.add(routing(facts));
        }
        facts.branches().stream()
                .flatMap(branch -> InstanceSteps.of(facts, branch).stream())
                .distinct()
                .forEach(steps::add);
        if (facts.roots().value() != null || !facts.roots().error().isEmpty()) {
            steps.add(certificates(facts.roots(), now));
        }
        facts.authorizations().forEach((service, lookup) -> steps.add(intention(facts, service, lookup)));
        facts.branches().stream()
                .flatMap(branch -> branch.targets().stream())
                .filter(target -> !target.peer().isEmpty())
                .map(target -> peerIntention(facts, target))
                .distinct()
                .forEach(steps::add);
        steps.addAll(ProxySteps.of(facts));
        ConnectionStep broken = steps.stream()
                .filter(step -> step.status().equals(BROKEN))
                .findFirst()
                .orElse(null);
        return new ConnectionExplanation(facts.source().name(), facts.destination(), broken, steps, Limits.of(facts));
    }

    private static ConnectionStep upstream(Source source, String destination) {
        String name = source.name();
        int sidecars = source.sidecars().size();
        int configured = source.sidecarsFor(destination).size();
        if (sidecars == 0 && source.isNative()) {
            return new ConnectionStep(UPSTREAM, OK, name + " is a native service and needs no upstream.", "");
        }
        if (configured == 0 && source.filtered()) {
            return new ConnectionStep(UPSTREAM, UNKNOWN, "ACLs hide sidecars of " + name + ".", InstanceSteps.READ_ALL);
        }
        if (!source.registered()) {
            return Phrases.unregistered(UPSTREAM, name);
        }
        if (sidecars == 0) {
            return new ConnectionStep(UPSTREAM, BROKEN, name + " has no sidecar proxy.", Phrases.registerSidecar(name));
        }
        String fix = "Add upstreams { destination_name = " + GoQuote.quote(destination)
                + ", local_bind_port = PORT } to the proxy block of each sidecar of " + name + ".";
        if (configured == 0) {
            return new ConnectionStep(UPSTREAM, BROKEN, name + " has no upstream for " + destination + ".", fix);
        }
        if (configured < sidecars) {
            String detail =
                    "Only " + configured + " of " + sidecars + " sidecars have an upstream for " + destination + ".";
            return new ConnectionStep(UPSTREAM, WARNING, detail, fix);
        }
        String way = source.upstream(destination)
                .filter(Source::hasListener)
                .map(upstream -> "at " + localAddress(upstream))
                .orElse("through a transparent proxy");
        return new ConnectionStep(UPSTREAM, OK, name + " reaches " + destination + " " + way + ".", "");
    }

    private static ConnectionStep gatewayRoute(Source source, String kind, String destination) {
        List<String> routed = source.routed().value();
        String gateway = "The " + kind + " " + source.name();
        if (routed == null) {
            return new ConnectionStep(
                    UPSTREAM,
                    UNKNOWN,
                    "Cannot read the services of " + source.name() + ": "
                            + source.routed().error(),
                    "");
        }
        if (routed.contains(destination)) {
            return new ConnectionStep(UPSTREAM, OK, gateway + " routes to " + destination + ".", "");
        }
        String fix = kind.equals(Proxy.API_GATEWAY)
                ? "Write an http-route or tcp-route to " + destination
                        + " with this gateway as its parent, and check its Status."
                : "Add " + destination + " to a listener in the gateway's ingress-gateway entry.";
        return new ConnectionStep(UPSTREAM, BROKEN, gateway + " has no route to " + destination + ".", fix);
    }

    private static ConnectionStep peerIntention(Facts facts, DiscoveryTarget target) {
        return new ConnectionStep(
                INTENTION,
                UNKNOWN,
                "The intentions of " + Phrases.target(target, facts.datacenter()) + " are visible only in the peer.",
                "In the peer, allow the source " + facts.source().name()
                        + ", with Peer set to its name for this cluster.");
    }

    private static String localAddress(Upstream upstream) {
        if (upstream.localBindPort() == 0) {
            return upstream.localBindSocketPath();
        }
        String host = upstream.localBindAddress().isEmpty() ? "127.0.0.1" : upstream.localBindAddress();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + upstream.localBindPort();
    }

    private static ConnectionStep routing(Facts facts) {
        CompiledDiscoveryChain chain = facts.chain().value();
        if (chain == null) {
            return new ConnectionStep(
                    ROUTING,
                    UNKNOWN,
                    "Cannot read the discovery chain: " + facts.chain().error(),
                    "");
        }
        List<String> targets = facts.branches().stream()
                .map(branch -> Phrases.target(branch.primary(), facts.datacenter()))
                .distinct()
                .toList();
        return new ConnectionStep(
                ROUTING, OK, "Protocol " + chain.protocol() + ", to " + Phrases.list(targets) + ".", "");
    }

    private static ConnectionStep certificates(Lookup<IndexedCARoots> lookup, Instant now) {
        IndexedCARoots roots = lookup.value();
        if (roots == null) {
            return lookup.code() == ErrorCode.MESH_DISABLED
                    ? new ConnectionStep(
                            CERTIFICATES,
                            BROKEN,
                            "The service mesh is disabled.",
                            "Set connect { enabled = true } on the servers.")
                    : new ConnectionStep(CERTIFICATES, UNKNOWN, "Cannot read the CA roots: " + lookup.error(), "");
        }
        CARoot root = roots.active();
        if (root == null) {
            return new ConnectionStep(
                    CERTIFICATES, BROKEN, "The CA has no active root.", "Look for CA errors in the leader's log.");
        }
        String date = root.notAfter().atOffset(ZoneOffset.UTC).toLocalDate().toString();
        String rotate = "Put a new CA configuration in a file, and run praetor connect ca set-config -config-file FILE";
        if (!root.notAfter().isAfter(now)) {
            return new ConnectionStep(
                    CERTIFICATES,
                    BROKEN,
                    "The CA root expired on " + date + ".",
                    rotate + " -force-without-cross-signing");
        }
        return root.notAfter().isBefore(now.plus(EXPIRY_WARNING))
                ? new ConnectionStep(CERTIFICATES, WARNING, "The CA root expires on " + date + ".", rotate)
                : new ConnectionStep(CERTIFICATES, OK, "The CA root is valid until " + date + ".", "");
    }

    private static ConnectionStep intention(Facts facts, String service, Lookup<Facts.Authorization> lookup) {
        Facts.Authorization authorization = lookup.value();
        if (authorization == null) {
            return new ConnectionStep(
                    INTENTION, UNKNOWN, "Cannot check intentions for " + service + ": " + lookup.error(), "");
        }
        String source = facts.source().name();
        String pair = source + " => " + service;
        Intention deciding = authorization.intentions().stream()
                .filter(each -> each.sourcePeer().isEmpty() && Intentions.matches(each.sourceName(), source))
                .findFirst()
                .orElse(null);
        String reason = deciding == null
                ? "the default policy"
                : "the intention " + deciding.sourceName() + " => " + deciding.destinationName();
        if (deciding != null && deciding.action().isEmpty()) {
            return new ConnectionStep(
                    INTENTION,
                    WARNING,
                    "Each request is checked against " + reason
                            + ". Requests that match no permission get the default policy.",
                    "See the permissions: praetor config read -kind service-intentions -name "
                            + Phrases.shell(deciding.destinationName()));
        }
        if (authorization.allowed()) {
            String jwt = deciding != null && deciding.jwt() != null ? " Requests need a JWT." : "";
            return new ConnectionStep(INTENTION, OK, pair + " is allowed by " + reason + "." + jwt, "");
        }
        boolean exact = deciding != null
                && deciding.sourceName().equals(source)
                && deciding.destinationName().equals(service);
        boolean needed = facts.branches().stream()
                .anyMatch(branch -> branch.primary().service().equals(service));
        return new ConnectionStep(
                INTENTION,
                needed ? BROKEN : WARNING,
                (needed ? "" : "The failover ") + pair + " is denied by " + reason + ".",
                "praetor intention create " + (exact ? "-replace " : "") + Phrases.shell(source) + " "
                        + Phrases.shell(service));
    }
}
