package dev.praetor.model.catalog;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Accumulates the summary of one service from its instances. Not thread-safe. */
public final class ServiceSummaryAccumulator {

    public static final String PROXY = "connect-proxy";

    private static final String SOURCE = "external-source";
    private static final String TRANSPARENT = "transparent";

    private final SortedSet<String> nodes = new TreeSet<>();
    private final SortedSet<String> tags = new TreeSet<>();
    private final Set<String> sources = new LinkedHashSet<>();
    private final Set<CheckKey> counted = new HashSet<>();
    private String kind = "";
    private String datacenter = "";
    private boolean isNative;
    private int proxies;
    private int transparentProxies;
    private int instances;
    private int passing;
    private int warning;
    private int critical;
    private int linkedServices;
    private boolean behindGateway;

    private record CheckKey(String node, String checkId) {}

    void add(Node node, NodeService service, List<HealthCheck> checks) {
        kind = service.kind();
        datacenter = node.datacenter();
        isNative |= service.connect().connectNative();
        instances++;
        nodes.add(node.node());
        if (service.tags() != null) {
            tags.addAll(service.tags());
        }
        String source = service.meta() == null ? null : service.meta().get(SOURCE);
        if (source != null && !source.isEmpty()) {
            sources.add(source);
        }
        checks.forEach(this::count);
    }

    /** Returns the summary of a service that exists only in config entries. */
    public static ServiceSummaryAccumulator withoutInstances(String datacenter) {
        ServiceSummaryAccumulator sum = new ServiceSummaryAccumulator();
        sum.datacenter = datacenter;
        return sum;
    }

    /** Adds a proxy of the service. Its checks count for both. */
    void addProxy(NodeService proxy, List<HealthCheck> checks) {
        proxies++;
        if (proxy.proxy().mode().equals(TRANSPARENT)) {
            transparentProxies++;
        }
        checks.forEach(this::count);
    }

    /** Adds a service of this gateway, or null for one that is not registered. */
    void link(@Nullable ServiceSummaryAccumulator service) {
        linkedServices++;
        if (service != null && service.hasInstances()) {
            service.behindGateway = true;
        }
    }

    private void count(HealthCheck check) {
        if (!counted.add(new CheckKey(check.node(), check.checkId()))) {
            return;
        }
        switch (check.status()) {
            case HealthCheck.PASSING -> passing++;
            case HealthCheck.WARNING -> warning++;
            case HealthCheck.CRITICAL -> critical++;
            default -> {}
        }
    }

    /** The kind of the last instance; empty for an ordinary service. */
    public String kind() {
        return kind;
    }

    public boolean hasInstances() {
        return instances > 0;
    }

    public boolean hasProxy() {
        return proxies > 0;
    }

    /** Whether the service has proxies and all of them are transparent. */
    public boolean isTransparent() {
        return proxies > 0 && proxies == transparentProxies;
    }

    /** Whether an instance can reach services that are not among its upstreams. */
    public boolean reachesAll() {
        return isNative || transparentProxies > 0;
    }

    public ServiceSummary summary(String name) {
        return new ServiceSummary(
                kind,
                name,
                datacenter,
                orNull(tags),
                orNull(nodes),
                orNull(sources),
                instances,
                passing,
                warning,
                critical,
                new GatewaySummary(linkedServices, null),
                isTransparent(),
                isNative,
                "",
                hasProxy(),
                behindGateway,
                null);
    }

    private static @Nullable List<String> orNull(Collection<String> values) {
        return values.isEmpty() ? null : List.copyOf(values);
    }
}
