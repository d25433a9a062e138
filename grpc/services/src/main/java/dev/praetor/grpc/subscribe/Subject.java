package dev.praetor.grpc.subscribe;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.watch.ViewRule;
import dev.praetor.state.interest.Query;
import dev.praetor.state.mesh.TerminatingGateways;
import dev.praetor.state.table.Scope;
import java.util.List;

/**
 * The target of a subscription. Subscribers that see the same data have equal subjects.
 *
 * @param aclFilter the ACL filter for the client's permissions
 */
record Subject(
        Query<List<CheckServiceNode>> query, ViewRule<List<CheckServiceNode>, List<CheckServiceNode>> aclFilter) {

    static Subject of(SubscribeRequest request, Permissions permissions) {
        return new Subject(
                TerminatingGateways.health(
                        Scope.ofPeer(request.peerName()), request.key(), request.topic() == Topics.CONNECT_HEALTH),
                AclFilters.HEALTHY_INSTANCES.viewFor(permissions.authorizer()));
    }
}
