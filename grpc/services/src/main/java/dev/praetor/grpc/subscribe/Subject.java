package dev.praetor.grpc.subscribe;

import dev.praetor.model.catalog.InstanceSet;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.watch.ViewRule;
import dev.praetor.state.config.WithThreshold;
import dev.praetor.state.interest.Query;
import dev.praetor.state.mesh.TerminatingGateways;
import dev.praetor.state.table.Scope;

/**
 * The target of a subscription. Subscribers that see the same data have equal subjects.
 *
 * @param aclFilter the ACL filter for the client's permissions
 */
record Subject(Query<InstanceSet> query, ViewRule<InstanceSet, InstanceSet> aclFilter) {

    static Subject of(SubscribeRequest request, Permissions permissions) {
        return new Subject(
                new WithThreshold(
                        TerminatingGateways.health(
                                Scope.ofPeer(request.peerName()),
                                request.key(),
                                request.topic() == Topics.CONNECT_HEALTH),
                        request.peerName().isEmpty() ? request.key() : ""),
                AclFilters.INSTANCE_SET.viewFor(permissions.authorizer()));
    }
}
