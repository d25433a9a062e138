package dev.praetor.model.chain;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.memory.Budget;
import dev.praetor.model.config.EntryId;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.Protocols;
import dev.praetor.model.config.ServiceLinks;
import dev.praetor.model.config.chain.ServiceResolverConfigEntry;
import dev.praetor.model.config.chain.ServiceResolverFailover;
import dev.praetor.model.config.chain.ServiceResolverFailoverTarget;
import dev.praetor.model.config.chain.ServiceResolverRedirect;
import dev.praetor.model.config.chain.ServiceResolverSubset;
import dev.praetor.model.config.chain.ServiceRoute;
import dev.praetor.model.config.chain.ServiceRouteDestination;
import dev.praetor.model.config.chain.ServiceRouterConfigEntry;
import dev.praetor.model.config.chain.ServiceSplit;
import dev.praetor.model.config.chain.ServiceSplitterConfigEntry;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ProxyConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Traverses a service's config entries from its router through splitters to resolvers, and rejects missing subsets,
 * cycles and protocol mismatches. Each splitter and target is visited once.
 *
 * <p>Compilation and validation share these rules. Validation runs in the state machine, so a change of its verdicts
 * needs a new cluster version: servers of different releases would diverge. {@link LegacyChainGraph} is the result of one.
 */
sealed class ChainGraph permits LegacyChainGraph {

    /** The approximate size of a split's or target's fixed fields. */
    static final int ITEM_BYTES = 256;

    private static final String TCP = "tcp";

    /** Where a route or split leads: the service's splitter if {@code split}, otherwise the target's resolver. */
    record Edge(Target target, boolean split) {}

    private final EntryLookup entries;
    private final String service;
    private final String datacenter;
    private final boolean routingEnabled;
    private final Budget budget;

    /** Maps each visited target to the one that its redirects and default subset lead to. */
    private final Map<Target, Target> resolved = new HashMap<>();
    /** The first target of each service and peer. It stands for all subsets, because they share its ID. */
    private final Map<List<String>, Target> peerTargets = new HashMap<>();
    /** The unresolved failover targets of each resolved target. */
    private final Map<Target, List<Target>> failovers = new HashMap<>();
    /** The fully visited splitters by service, each after those that it leads to. */
    private final Map<String, List<ServiceSplit>> splitters = new LinkedHashMap<>();
    /** The node keys of the splitters on the current path. */
    private final Set<String> path = new LinkedHashSet<>();
    /** The pending steps, next first. An explicit stack, because a long chain could overflow the thread's. */
    private final Deque<Runnable> steps = new ArrayDeque<>();

    private @Nullable ServiceRouterConfigEntry router;
    private @Nullable Set<String> linkedServices;
    private @Nullable String defaultProtocol;
    private String protocol = "";
    private boolean routingIgnored;

    /** @param routingEnabled false to ignore routers and splitters */
    ChainGraph(EntryLookup entries, String service, String datacenter, boolean routingEnabled, Budget budget) {
        // A lookup takes time in proportion to the name, which all targets of a service share.
        Map<EntryId, Optional<ConfigEntry>> found = new HashMap<>();
        this.entries = (kind, name) -> found.computeIfAbsent(
                        new EntryId(kind, name), _ -> Optional.ofNullable(entries.find(kind, name)))
                .orElse(null);
        this.service = service;
        this.datacenter = datacenter;
        this.routingEnabled = routingEnabled;
        this.budget = budget;
    }

    String protocol() {
        return protocol;
    }

    /** Returns whether the chain has a router or splitter. */
    boolean routes() {
        return router != null || !splitters.isEmpty() || !path.isEmpty();
    }

    /** Returns whether a router or splitter was ignored. */
    boolean routingIgnored() {
        return routingIgnored;
    }

    @Nullable
    ServiceRouterConfigEntry router() {
        return router;
    }

    Map<String, List<ServiceSplit>> splitters() {
        return splitters;
    }

    Target resolved(Target target) {
        return Objects.requireNonNull(resolved.get(target));
    }

    List<Target> failoverTargets(Target target) {
        return failovers.getOrDefault(target, List.of()).stream()
                .map(this::resolved)
                .toList();
    }

    /** Returns where a route leads. Without a destination, that is the chain's own service. */
    Edge edge(@Nullable ServiceRouteDestination to) {
        return to == null
                ? edge(service, "")
                : edge(to.service().isEmpty() ? service : to.service(), to.serviceSubset());
    }

    /** Returns where a split leads. A split to the splitter's own service goes to its resolver. */
    Edge edge(String splitter, ServiceSplit split) {
        return split.service().isEmpty() || split.service().equals(splitter)
                ? new Edge(new Target(splitter, split.serviceSubset(), datacenter, ""), false)
                : edge(split.service(), split.serviceSubset());
    }

    private Edge edge(String to, String subset) {
        boolean split = subset.isEmpty() && splitsOf(to) != null;
        routingIgnored |= split && !routingEnabled;
        return new Edge(new Target(to, subset, datacenter, ""), split && routingEnabled);
    }

    private @Nullable List<ServiceSplit> splitsOf(String name) {
        ServiceSplitterConfigEntry splitter = entries.splitter(name);
        return splitter == null ? null : splitter.splits();
    }

    /** @throws ChainException if the chain is invalid or exceeds the budget */
    ChainGraph traverse() {
        ServiceRouterConfigEntry found = entries.router(service);
        routingIgnored = found != null && !routingEnabled;
        List<Edge> edges = new ArrayList<>();
        if (found != null && routingEnabled) {
            router = found;
            requireProtocol(service, "");
            for (ServiceRoute route : Objects.requireNonNullElse(found.routes(), List.<ServiceRoute>of())) {
                if (route.destination() != null) {
                    edges.add(edge(route.destination()));
                }
            }
        }
        edges.add(edge(service, ""));
        schedule(edges, this::visit);
        while (!steps.isEmpty()) {
            steps.pop().run();
        }
        requireHttpForRouting();
        return this;
    }

    void requireHttpForRouting() {
        if (routes() && !Protocols.isHttp(protocol)) {
            throw new ChainException("discovery chain " + GoQuote.quote(service) + " uses a protocol "
                    + GoQuote.quote(protocol) + " that does not permit advanced routing or splitting behavior");
        }
    }

    /** Schedules a step for each item, in order and ahead of the pending steps. */
    private <T> void schedule(List<T> items, Consumer<T> step) {
        items.reversed().forEach(item -> steps.push(() -> step.accept(item)));
    }

    private void visit(Edge edge) {
        if (edge.split()) {
            visitSplitter(edge.target().service());
        } else {
            visitFailover(resolve(edge.target(), ""));
        }
    }

    private void visitSplitter(String name) {
        if (splitters.containsKey(name)) {
            return;
        }
        String key = DiscoveryGraphNode.SPLITTER + ":" + Target.qualified(name);
        if (!path.add(key)) {
            throw new ChainException("detected circular reference: [" + String.join(" -> ", path) + " -> " + key + "]");
        }
        List<ServiceSplit> splits = Objects.requireNonNull(splitsOf(name));
        steps.push(() -> {
            path.remove(key);
            splitters.put(name, splits);
        });
        schedule(splits, split -> visit(edge(name, split)));
    }

    /** @param from the service whose resolver leads to the target; empty if none does */
    private Target resolve(Target requested, String from) {
        String link = from;
        Set<Target> redirects = new LinkedHashSet<>();
        Target target = requested;
        while (!resolved.containsKey(target)) {
            charge(target);
            if (target.isLocal()) {
                requireProtocol(target.service(), link);
            }
            if (!redirects.add(target)) {
                throw new ChainException("detected circular resolver redirect: ["
                        + redirects.stream().map(Target::describe).collect(Collectors.joining(" -> "))
                        + " -> " + target.describe() + "]");
            }
            ServiceResolverConfigEntry resolver = resolverOf(target);
            Target next = resolver == null ? target : next(target, resolver);
            if (next.equals(target)) {
                requireResolvable(target, resolver);
                resolved.put(target, target);
            }
            link = target.service();
            target = next;
        }
        Target result = resolved(target);
        redirects.forEach(redirected -> resolved.put(redirected, result));
        return result;
    }

    private void charge(Target target) {
        budget.charge(ITEM_BYTES + target.length());
    }

    @Nullable
    ServiceResolverConfigEntry resolverOf(Target target) {
        ServiceResolverConfigEntry resolver = entries.resolver(target.service());
        return resolver != null && usesLocalEntries(target) ? resolver : null;
    }

    @Nullable
    ServiceConfigEntry defaultsOf(Target target) {
        ServiceConfigEntry defaults = entries.serviceDefaults(target.service());
        return defaults != null && usesLocalEntries(target) ? defaults : null;
    }

    /** As in Consul, a peer's service uses the entries of its local namesake if the chain links to that name. */
    boolean usesLocalEntries(Target target) {
        if (target.isLocal() || target.service().equals(service)) {
            return true;
        }
        if (linkedServices == null) {
            linkedServices = ServiceLinks.ofChain(entries, service);
        }
        return linkedServices.contains(target.service());
    }

    private Target next(Target target, ServiceResolverConfigEntry resolver) {
        ServiceResolverRedirect to = resolver.redirect();
        if (to != null) {
            Target next = located(target.with(to.service(), to.serviceSubset(), to.datacenter(), to.peer()));
            if (!next.equals(target)) {
                return next;
            }
        }
        return target.subset().isEmpty() && !resolver.defaultSubset().isEmpty()
                ? located(target.with("", resolver.defaultSubset(), "", ""))
                : target;
    }

    /** Gives a target either a datacenter or a peer. */
    Target located(Target target) {
        if (!target.isLocal()) {
            return peerTargets.computeIfAbsent(List.of(target.service(), target.peer()), _ -> target.in(""));
        }
        return target.datacenter().isEmpty() ? target.in(datacenter) : target;
    }

    private void requireResolvable(Target target, @Nullable ServiceResolverConfigEntry resolver) {
        Map<String, ServiceResolverSubset> subsets =
                resolver == null || resolver.subsets() == null ? Map.of() : resolver.subsets();
        if (!target.subset().isEmpty() && !subsets.containsKey(target.subset())) {
            throw new ChainException("service " + GoQuote.quote(target.service()) + " does not have a subset named "
                    + GoQuote.quote(target.subset()));
        }
        ServiceConfigEntry defaults = entries.serviceDefaults(target.service());
        if (resolver == null || defaults == null || defaults.externalSni().isEmpty()) {
            return;
        }
        if (resolver.redirect() != null) {
            throw notForExternal(target, "redirects");
        }
        if (!subsets.isEmpty()) {
            throw notForExternal(target, "subsets");
        }
        if (resolver.failover() != null && !resolver.failover().isEmpty()) {
            throw notForExternal(target, "failover");
        }
    }

    private static ChainException notForExternal(Target target, String feature) {
        return new ChainException("service " + GoQuote.quote(target.service())
                + " has an external SNI set; cannot define " + feature + " for external services");
    }

    void visitFailover(Target target) {
        if (failovers.containsKey(target)) {
            return;
        }
        ServiceResolverConfigEntry resolver = resolverOf(target);
        ServiceResolverFailover failover = failoverOf(resolver, target);
        if (resolver == null || failover == null || skipsFailover(target, resolver)) {
            return;
        }
        List<Target> candidates = candidates(target, failover);
        candidates.forEach(this::charge);
        failovers.put(target, candidates);
        schedule(candidates, candidate -> failedOverTo(resolve(candidate, target.service())));
    }

    boolean skipsFailover(Target target, ServiceResolverConfigEntry resolver) {
        return false;
    }

    void failedOverTo(Target target) {
        // Traffic never fails over twice.
    }

    List<String> datacentersOf(ServiceResolverFailover failover) {
        return Objects.requireNonNullElse(failover.datacenters(), List.of());
    }

    static @Nullable ServiceResolverFailover failoverOf(@Nullable ServiceResolverConfigEntry resolver, Target target) {
        Map<String, ServiceResolverFailover> bySubset = resolver == null ? null : resolver.failover();
        return bySubset == null ? null : bySubset.getOrDefault(target.subset(), bySubset.get("*"));
    }

    private List<Target> candidates(Target target, ServiceResolverFailover failover) {
        List<ServiceResolverFailoverTarget> targets = Objects.requireNonNullElse(failover.targets(), List.of());
        List<String> datacenters = datacentersOf(failover);
        Stream<Target> candidates = targets.isEmpty()
                ? (datacenters.isEmpty() ? Stream.of("") : datacenters.stream())
                        .map(name -> target.with(failover.service(), failover.serviceSubset(), name, ""))
                : targets.stream().map(to -> target.with(to.service(), to.serviceSubset(), to.datacenter(), to.peer()));
        return candidates
                .map(this::located)
                .filter(candidate -> !candidate.equals(target))
                .toList();
    }

    /** Requires all services in the chain to use the same protocol. */
    private void requireProtocol(String name, String link) {
        String actual = normalized(protocolOf(name));
        if (protocol.isEmpty()) {
            protocol = actual;
        } else if (!protocol.equals(actual)) {
            throw new ChainException(
                    "discovery chain " + GoQuote.quote(service) + " uses inconsistent protocols; service "
                            + GoQuote.quote(name) + " has " + GoQuote.quote(actual) + " which is not "
                            + GoQuote.quote(protocol),
                    link);
        }
    }

    /** The proxy defaults apply only to a service without service defaults, even if those set no protocol. */
    private String protocolOf(String name) {
        ServiceConfigEntry defaults = entries.serviceDefaults(name);
        if (defaults != null) {
            return defaults.protocol().isEmpty() ? TCP : defaults.protocol();
        }
        if (defaultProtocol == null) {
            ProxyConfigEntry proxies = entries.proxyDefaults();
            defaultProtocol = proxies == null || proxies.config() == null ? "" : protocolIn(proxies.config());
        }
        return defaultProtocol.isEmpty() ? TCP : defaultProtocol;
    }

    String protocolIn(Map<String, Object> config) {
        return Protocols.ofProxyConfig(config);
    }

    String normalized(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
