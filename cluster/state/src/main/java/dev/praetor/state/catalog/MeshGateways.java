package dev.praetor.state.catalog;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.table.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the mesh gateways through which other datacenters reach this one. */
public final class MeshGateways {

    static final String KIND = "mesh-gateway";

    /** The metadata key that marks a gateway for WAN federation. */
    public static final String WAN_FEDERATION_KEY = "consul-wan-federation";

    private MeshGateways() {}

    /**
     * Returns all mesh gateways with their nodes and checks ({@code null} for none), sorted by node and ID.
     */
    public static List<CheckServiceNode> in(StateSnapshot state) {
        List<CheckServiceNode> gateways = new ArrayList<>();
        for (ServiceInstance instance : CatalogReads.gateways(state)) {
            if (instance.service().kind().equals(KIND)) {
                CheckServiceNode gateway = Instances.withChecks(state, Scope.LOCAL, instance);
                List<HealthCheck> checks = gateway.checks();
                gateways.add(
                        checks != null && !checks.isEmpty()
                                ? gateway
                                : new CheckServiceNode(gateway.node(), gateway.service(), null));
            }
        }
        return gateways;
    }

    /** Compares two lists by the catalog's rules, which ignore indexes and locality. */
    public static boolean areSame(List<CheckServiceNode> gateways, List<CheckServiceNode> others) {
        return areSame(
                gateways,
                others,
                (left, right) -> isSame(left.node(), right.node(), CatalogEquality::same)
                        && isSame(left.service(), right.service(), CatalogEquality::same)
                        && areSame(checks(left), checks(right), CatalogEquality::same));
    }

    private static List<HealthCheck> checks(CheckServiceNode gateway) {
        return gateway.checks() == null ? List.of() : gateway.checks();
    }

    private static <T> boolean areSame(List<T> left, List<T> right, BiPredicate<T, T> same) {
        return left.size() == right.size()
                && IntStream.range(0, left.size()).allMatch(i -> same.test(left.get(i), right.get(i)));
    }

    private static <T> boolean isSame(@Nullable T left, @Nullable T right, BiPredicate<T, T> same) {
        return left == null ? right == null : right != null && same.test(left, right);
    }
}
