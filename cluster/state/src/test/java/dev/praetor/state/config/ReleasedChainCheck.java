package dev.praetor.state.config;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.config.Protocols;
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
import dev.praetor.model.config.entry.ProxyConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.state.command.CommandRejectedException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The chain validation of earlier releases. It is the oracle for {@link ChainValidationTest}, so never change it. */
final class ReleasedChainCheck {

    private final Entries entries;
    private final String service;
    /** The targets that are fully resolved. */
    private final Set<Target> resolved = new HashSet<>();
    /** The services whose splitters are fully visited. */
    private final Set<String> split = new HashSet<>();
    /** The splitters on the current path, as named in errors. */
    private final Set<String> splitters = new LinkedHashSet<>();
    /** The pending steps, next first. An explicit stack, because a long chain could overflow the thread's. */
    private final Deque<Runnable> steps = new ArrayDeque<>();

    private String protocol = "";
    /** Whether the chain has a router or splitter. */
    private boolean divides;

    /**
     * A resolution target.
     *
     * @param subset empty for the default
     * @param datacenter set by a redirect; empty for the local one
     * @param peer set by a redirect, or empty
     */
    private record Target(String service, String subset, String datacenter, String peer) {

        /** Applies a redirect or failover. Unset fields are inherited, but the subset only within the same service. */
        Target changed(String toService, String toSubset, String toDatacenter, String toPeer) {
            boolean other = !toService.isEmpty() && !toService.equals(service);
            return new Target(
                    other ? toService : service,
                    toSubset.isEmpty() && !other ? subset : toSubset,
                    toDatacenter.isEmpty() ? datacenter : toDatacenter,
                    toPeer);
        }

        /** As Consul names it in errors, where the datacenter is always {@code dc1}. */
        String shown() {
            String name = (subset.isEmpty() ? "" : subset + ".") + service + ".default.default.";
            return peer.isEmpty() ? name + (datacenter.isEmpty() ? "dc1" : datacenter) : name + "external." + peer;
        }
    }

    /**
     * A validated chain.
     *
     * @param protocol the protocol shared by all its services
     * @param divides whether it starts with a router or splitter
     */
    record Chain(String protocol, boolean divides) {}

    private ReleasedChainCheck(Entries entries, String service) {
        this.entries = entries;
        this.service = service;
    }

    /**
     * Validates the chain of a service.
     *
     * @throws CommandRejectedException with Consul's message if it is invalid
     */
    static Chain follow(Entries entries, String service) {
        ReleasedChainCheck check = new ReleasedChainCheck(entries, service);
        check.start();
        while (!check.steps.isEmpty()) {
            check.steps.pop().run();
        }
        if (check.divides && !Protocols.isHttp(check.protocol)) {
            throw new CommandRejectedException("discovery chain " + GoQuote.quote(service) + " uses a protocol "
                    + GoQuote.quote(check.protocol) + " that does not permit advanced routing or splitting behavior");
        }
        return new Chain(check.protocol, check.divides);
    }

    private void start() {
        ServiceRouterConfigEntry router =
                entries.get(ServiceRouterConfigEntry.class, ServiceRouterConfigEntry.KIND, service);
        List<Runnable> branches = new ArrayList<>();
        if (router != null) {
            divides = true;
            requireProtocol(service, "");
            if (router.routes() != null) {
                for (ServiceRoute route : router.routes()) {
                    ServiceRouteDestination to = route.destination();
                    if (to != null) {
                        branches.add(() -> split(to.service().isEmpty() ? service : to.service(), to.serviceSubset()));
                    }
                }
            }
        }
        branches.add(() -> split(service, ""));
        follow(branches);
    }

    /** Schedules steps in order, ahead of the pending ones. */
    private void follow(List<Runnable> next) {
        next.reversed().forEach(steps::push);
    }

    /** Visits a service's splitter if it has one and no subset is requested, otherwise its resolver. */
    private void split(String to, String subset) {
        ServiceSplitterConfigEntry splitter = subset.isEmpty()
                ? entries.get(ServiceSplitterConfigEntry.class, ServiceSplitterConfigEntry.KIND, to)
                : null;
        if (splitter == null || splitter.splits() == null) {
            resolve(new Target(to, subset, "", ""), "");
            return;
        }
        divides = true;
        if (split.contains(to)) {
            return;
        }
        String node = "splitter:" + to + ".default.default";
        if (!splitters.add(node)) {
            throw new CommandRejectedException(
                    "detected circular reference: [" + String.join(" -> ", splitters) + " -> " + node + "]");
        }
        List<Runnable> branches = new ArrayList<>();
        for (ServiceSplit each : splitter.splits()) {
            branches.add(
                    each.service().isEmpty() || each.service().equals(to)
                            ? () -> resolve(new Target(to, each.serviceSubset(), "", ""), "")
                            : () -> split(each.service(), each.serviceSubset()));
        }
        branches.add(() -> {
            splitters.remove(node);
            split.add(to);
        });
        follow(branches);
    }

    /** @param from the service whose resolver leads to the target; empty if none does */
    private void resolve(Target requested, String from) {
        String link = from;
        Set<Target> redirected = new LinkedHashSet<>();
        Target target = requested;
        while (!resolved.contains(target)) {
            ServiceResolverConfigEntry resolver = null;
            if (target.peer().isEmpty()) {
                requireProtocol(target.service(), link);
                resolver = entries.get(
                        ServiceResolverConfigEntry.class, ServiceResolverConfigEntry.KIND, target.service());
            }
            if (!redirected.add(target)) {
                throw new CommandRejectedException("detected circular resolver redirect: ["
                        + redirected.stream().map(Target::shown).collect(Collectors.joining(" -> "))
                        + " -> " + target.shown() + "]");
            }
            Target next = next(target, resolver);
            if (next.equals(target)) {
                requireSubset(target, resolver);
                resolved.add(target);
                failOver(target, resolver);
            }
            link = target.service();
            target = next;
        }
        resolved.addAll(redirected);
    }

    private static Target next(Target target, @Nullable ServiceResolverConfigEntry resolver) {
        if (resolver == null) {
            return target;
        }
        ServiceResolverRedirect to = resolver.redirect();
        if (to != null) {
            Target next = target.changed(to.service(), to.serviceSubset(), to.datacenter(), to.peer());
            if (!next.equals(target)) {
                return next;
            }
        }
        return target.subset().isEmpty() && !resolver.defaultSubset().isEmpty()
                ? target.changed("", resolver.defaultSubset(), "", "")
                : target;
    }

    private void requireSubset(Target target, @Nullable ServiceResolverConfigEntry resolver) {
        String name = GoQuote.quote(target.service());
        Map<String, ServiceResolverSubset> subsets =
                resolver == null || resolver.subsets() == null ? Map.of() : resolver.subsets();
        if (!target.subset().isEmpty() && !subsets.containsKey(target.subset())) {
            throw new CommandRejectedException(
                    "service " + name + " does not have a subset named " + GoQuote.quote(target.subset()));
        }
        ServiceConfigEntry defaults = entries.get(ServiceConfigEntry.class, ServiceConfigEntry.KIND, target.service());
        if (resolver == null || defaults == null || defaults.externalSni().isEmpty()) {
            return;
        }
        String error = resolver.redirect() != null
                ? "redirects"
                : !subsets.isEmpty()
                        ? "subsets"
                        : resolver.failover() != null && !resolver.failover().isEmpty() ? "failover" : "";
        if (!error.isEmpty()) {
            throw new CommandRejectedException(
                    "service " + name + " has an external SNI set; cannot define " + error + " for external services");
        }
    }

    private void failOver(Target target, @Nullable ServiceResolverConfigEntry resolver) {
        if (resolver == null || resolver.failover() == null) {
            return;
        }
        ServiceResolverFailover own = resolver.failover().get(target.subset());
        ServiceResolverFailover to = own == null ? resolver.failover().get("*") : own;
        if (to == null) {
            return;
        }
        if (to.targets() == null || to.targets().isEmpty()) {
            steps.push(() -> resolve(target.changed(to.service(), to.serviceSubset(), "", ""), target.service()));
            return;
        }
        List<Runnable> branches = new ArrayList<>();
        for (ServiceResolverFailoverTarget each : to.targets()) {
            branches.add(() -> resolve(
                    target.changed(each.service(), each.serviceSubset(), each.datacenter(), each.peer()),
                    target.service()));
        }
        follow(branches);
    }

    /** Requires all services in the chain to use the same protocol. */
    private void requireProtocol(String to, String link) {
        String actual = protocolOf(to);
        if (protocol.isEmpty()) {
            protocol = actual;
        } else if (!protocol.equals(actual)) {
            throw new CommandRejectedException("discovery chain " + GoQuote.quote(service)
                    + " uses inconsistent protocols; service "
                    + GoQuote.quote(to) + " has " + GoQuote.quote(actual) + " which is not " + GoQuote.quote(protocol)
                    + advice(link));
        }
    }

    /** Services that a resolver links cannot change their protocol one at a time. */
    private String advice(String link) {
        return link.isEmpty() || !entries.changesDefaults()
                ? ""
                : "; service-resolver " + GoQuote.quote(link)
                        + " links these services: delete it, change the protocol of each service, then write it again";
    }

    private String protocolOf(String service) {
        ServiceConfigEntry own = entries.get(ServiceConfigEntry.class, ServiceConfigEntry.KIND, service);
        if (own != null) {
            return own.protocol().isEmpty() ? "tcp" : own.protocol();
        }
        ProxyConfigEntry proxies = entries.get(ProxyConfigEntry.class, ProxyConfigEntry.KIND, "global");
        return proxies != null
                        && proxies.config() != null
                        && proxies.config().get("protocol") instanceof String configured
                        && !configured.isEmpty()
                ? configured
                : "tcp";
    }
}
