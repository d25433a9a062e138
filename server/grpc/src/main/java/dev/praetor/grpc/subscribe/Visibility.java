package dev.praetor.grpc.subscribe;

import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.watch.ViewRule;
import java.util.List;

/** The instances that a subscriber may read. Equal for equal permissions, and for all that may read everything. */
record Visibility(ViewRule<List<CheckServiceNode>, List<CheckServiceNode>> filter) {

    static Visibility of(Authorizer permissions) {
        return new Visibility(AclFilters.HEALTHY_INSTANCES.viewFor(permissions));
    }

    /** Returns the readable instances, in their order. */
    List<CheckServiceNode> keep(List<CheckServiceNode> instances) {
        return filter.apply(instances);
    }

    boolean includes(CheckServiceNode instance) {
        return !keep(List.of(instance)).isEmpty();
    }
}
