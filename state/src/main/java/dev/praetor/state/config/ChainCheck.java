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
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.state.command.Refusal;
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

/**
 * Follows requests for a service from its router over splitters to the resolvers of all services that may get them, and refuses entries that lead nowhere, in a
 * circle, or to services that speak something else (semantics.md row 12.9).
 */
final class ChainCheck {

    private final Entries entries;
    private final String service;
    /** What was followed to its end. */
    private final Set<Target> resolved = new HashSet<>();
    /** The services whose splitters were followed to their ends. */
    private final Set<String> split = new HashSet<>();
    /** The splitters on the way to this place, as errors name them. */
    private final Set<String> splitters = new LinkedHashSet<>();
    /** What is still to be followed, the next step first. Chains can be longer than the stack of a thread is deep. */
    private final Deque<Runnable> steps = new ArrayDeque<>();

    private String protocol = "";
    /** Whether there is a router or splitter, which tells requests apart. */
    private boolean divides;

    /**
     * What a service is asked as.
     *
     * @param subset empty for the standard one
     * @param datacenter of a redirection; empty for this one
     * @param peer of a redirection; empty for none
     */
    private record Target(String service, String subset, String datacenter, String peer) {

        /** The target that a redirection or a failover leads to: what it does not say stays, but a subset only within the same service. */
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
     * What became of the check.
     *
     * @param protocol that all services of the chain speak
     * @param divides whether a router or splitter stands at its beginning
     */
    record Chain(String protocol, boolean divides) {}

    private ChainCheck(Entries entries, String service) {
        this.entries = entries;
        this.service = service;
    }

    /**
     * Follows the requests for a service.
     *
     * @throws Refusal in Consul's words when they cannot all be sent
     */
    static Chain follow(Entries entries, String service) {
        ChainCheck check = new ChainCheck(entries, service);
        check.start();
        while (!check.steps.isEmpty()) {
            check.steps.pop().run();
        }
        if (check.divides && !Protocols.isHttp(check.protocol)) {
            throw new Refusal("discovery chain " + GoQuote.quote(service) + " uses a protocol "
                    + GoQuote.quote(check.protocol) + " that does not permit advanced routing or splitting behavior");
        }
        return new Chain(check.protocol, check.divides);
    }

    private void start() {
        ServiceRouterConfigEntry router =
                entries.get(ServiceRouterConfigEntry.class, ServiceRouterConfigEntry.KIND, service);
        List<Runnable> ways = new ArrayList<>();
        if (router != null) {
            divides = true;
            speak(service, "");
            if (router.routes() != null) {
                for (ServiceRoute route : router.routes()) {
                    ServiceRouteDestination to = route.destination();
                    if (to != null) {
                        ways.add(() -> split(to.service().isEmpty() ? service : to.service(), to.serviceSubset()));
                    }
                }
            }
        }
        ways.add(() -> split(service, ""));
        follow(ways);
    }

    /** Takes steps in this order, and then those that wait already. */
    private void follow(List<Runnable> next) {
        next.reversed().forEach(steps::push);
    }

    /** Goes on to a service's splitter, if it has one and no subset is asked for, or else to its resolver. */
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
            throw new Refusal("detected circular reference: [" + String.join(" -> ", splitters) + " -> " + node + "]");
        }
        List<Runnable> ways = new ArrayList<>();
        for (ServiceSplit each : splitter.splits()) {
            ways.add(
                    each.service().isEmpty() || each.service().equals(to)
                            ? () -> resolve(new Target(to, each.serviceSubset(), "", ""), "")
                            : () -> split(each.service(), each.serviceSubset()));
        }
        ways.add(() -> {
            splitters.remove(node);
            split.add(to);
        });
        follow(ways);
    }

    /** @param from the service whose resolver leads to the target; empty if none does */
    private void resolve(Target asked, String from) {
        String link = from;
        Set<Target> redirected = new LinkedHashSet<>();
        Target target = asked;
        while (!resolved.contains(target)) {
            ServiceResolverConfigEntry resolver = null;
            if (target.peer().isEmpty()) {
                speak(target.service(), link);
                resolver = entries.get(
                        ServiceResolverConfigEntry.class, ServiceResolverConfigEntry.KIND, target.service());
            }
            if (!redirected.add(target)) {
                throw new Refusal("detected circular resolver redirect: ["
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
            throw new Refusal("service " + name + " does not have a subset named " + GoQuote.quote(target.subset()));
        }
        ServiceConfigEntry defaults = entries.get(ServiceConfigEntry.class, ServiceConfigEntry.KIND, target.service());
        if (resolver == null || defaults == null || defaults.externalSni().isEmpty()) {
            return;
        }
        String fault = resolver.redirect() != null
                ? "redirects"
                : !subsets.isEmpty()
                        ? "subsets"
                        : resolver.failover() != null && !resolver.failover().isEmpty() ? "failover" : "";
        if (!fault.isEmpty()) {
            throw new Refusal(
                    "service " + name + " has an external SNI set; cannot define " + fault + " for external services");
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
        List<Runnable> ways = new ArrayList<>();
        for (ServiceResolverFailoverTarget each : to.targets()) {
            ways.add(() -> resolve(
                    target.changed(each.service(), each.serviceSubset(), each.datacenter(), each.peer()),
                    target.service()));
        }
        follow(ways);
    }

    /** All services of a chain speak the same. */
    private void speak(String to, String link) {
        String spoken = entries.protocol(to);
        if (protocol.isEmpty()) {
            protocol = spoken;
        } else if (!protocol.equals(spoken)) {
            throw new Refusal("discovery chain " + GoQuote.quote(service) + " uses inconsistent protocols; service "
                    + GoQuote.quote(to) + " has " + GoQuote.quote(spoken) + " which is not " + GoQuote.quote(protocol)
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
}
