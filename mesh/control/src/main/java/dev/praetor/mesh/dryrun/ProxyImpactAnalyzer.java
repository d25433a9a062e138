package dev.praetor.mesh.dryrun;

import dev.praetor.base.memory.Budget;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.mesh.source.Environment;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.config.batch.ProxyChange;
import dev.praetor.model.config.batch.ProxyImpact;
import dev.praetor.model.config.chain.ServiceResolverConfigEntry;
import dev.praetor.model.config.chain.ServiceRouterConfigEntry;
import dev.praetor.model.config.chain.ServiceSplitterConfigEntry;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.server.endpoint.config.ImpactAnalyzer;
import dev.praetor.server.endpoint.config.StoredNames;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.config.ConfigTables;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Compares the Envoy resources of the datacenter's sidecars and gateways before and after a write. */
public final class ProxyImpactAnalyzer implements ImpactAnalyzer {

    private static final int MAX_PROXIES = 1000;
    private static final int MAX_RESOURCE_CHANGES = 5000;
    private static final Set<String> KINDS = Set.of(
            Proxy.SIDECAR, Proxy.API_GATEWAY, Proxy.INGRESS_GATEWAY, Proxy.MESH_GATEWAY, Proxy.TERMINATING_GATEWAY);

    private static final Set<String> TRAFFIC_RULES = Set.of(
            ServiceRouterConfigEntry.KIND,
            ServiceSplitterConfigEntry.KIND,
            ServiceResolverConfigEntry.KIND,
            ServiceIntentionsConfigEntry.KIND);

    private final long maxBytes;

    public ProxyImpactAnalyzer() {
        this(HeapShare.DRY_RUN.bytes());
    }

    ProxyImpactAnalyzer(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    @Override
    public ProxyImpact compare(StateSnapshot before, StateSnapshot after, Environment environment, Authorizer caller) {
        List<ServiceInstance> proxies = CatalogReads.proxies(before).stream()
                .filter(instance -> KINDS.contains(instance.service().kind()) && mayRead(caller, instance, before))
                .toList();
        ProxyComparison comparison = new ProxyComparison(
                new SnapshotInputs(before, before, environment, caller),
                new SnapshotInputs(after, before, environment, caller),
                otherEntries(before).equals(otherEntries(after)),
                Budget.of(maxBytes, "the memory for the dry run", HeapShare.REMEDY));
        List<ProxyChange> changes = new ArrayList<>();
        int checked = 0;
        int resources = 0;
        for (ServiceInstance proxy : oneOfEachServiceFirst(proxies)) {
            if (checked == MAX_PROXIES || resources >= MAX_RESOURCE_CHANGES) {
                break;
            }
            ProxyChange change;
            try {
                change = comparison.compare(proxy);
            } catch (MemoryLimitException exceeded) {
                changes.add(new ProxyChange(
                        proxy.node(),
                        proxy.service().id(),
                        ProxyComparison.service(proxy),
                        List.of(),
                        List.of("not compared: " + exceeded.getMessage())));
                break;
            }
            checked++;
            if (change != null) {
                changes.add(change);
                resources += Objects.requireNonNull(change.resources()).size();
            }
        }
        changes.sort(Comparator.comparing(ProxyChange::service)
                .thenComparing(ProxyChange::node)
                .thenComparing(ProxyChange::id));
        return new ProxyImpact(changes, checked, proxies.size() - checked);
    }

    private static List<ConfigEntry> otherEntries(StateSnapshot state) {
        return state.table(ConfigTables.ENTRIES).rows().prefix(new byte[0]).toList().stream()
                .filter(entry -> !TRAFFIC_RULES.contains(entry.kind()))
                .toList();
    }

    private static boolean mayRead(Authorizer caller, ServiceInstance proxy, StateSnapshot state) {
        return caller.allows(Resource.NODE, Access.READ, proxy.node())
                && caller.allows(Resource.SERVICE, Access.READ, proxy.service().service())
                && StoredNames.mayRead(caller, ProxyComparison.service(proxy), state);
    }

    /**
     * Puts one proxy of each service first. Proxies of one service usually change in the same way, so this order finds
     * the most distinct changes before a limit ends the analysis.
     */
    private static List<ServiceInstance> oneOfEachServiceFirst(List<ServiceInstance> proxies) {
        Set<String> services = new HashSet<>();
        List<ServiceInstance> first = new ArrayList<>();
        List<ServiceInstance> others = new ArrayList<>();
        for (ServiceInstance proxy : proxies) {
            (services.add(ProxyComparison.service(proxy)) ? first : others).add(proxy);
        }
        first.addAll(others);
        return first;
    }
}
