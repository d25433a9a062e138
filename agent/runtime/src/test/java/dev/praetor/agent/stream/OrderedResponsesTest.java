package dev.praetor.agent.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.request.OrderedResponse;
import dev.praetor.protocol.AllMethods;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A new read must either order a client agent's local DNS results, or be listed here with a reason. */
final class OrderedResponsesTest {

    /** The indexes of these RPC services may come from the primary datacenter, or describe no application data. */
    private static final Set<String> UNORDERED_SERVICES = Set.of(
            "ACL", "ClusterCA", "ConnectCA", "Coordinate", "FederationState", "Intention", "Operator", "Peering");

    private static final List<String> UNORDERED = List.of(
            // These have no index. SeenIndexes notes the rows of the first two, and only servers send the third.
            "Txn.Read",
            "PreparedQuery.Execute",
            "PreparedQuery.ExecuteRemote",
            // These contain no nodes, instances, checks or keys.
            "Candidate.List",
            "Catalog.VirtualIPForService",
            "ConfigEntry.ResolveServiceConfig",
            "ConfigReport.List",
            "DiscoveryChain.Get",
            "Internal.CatalogOverview",
            "Internal.ExportedPeeredServices",
            "Internal.GatewayIntentions",
            "Internal.PeeredUpstreams",
            "Praetor.BackupOwner",
            "Praetor.Backups",
            "Praetor.ExplainAccess",
            "Praetor.Features",
            "Praetor.OIDCMethods",
            "Praetor.ReplicaReport",
            "Praetor.StoredRoots",
            "Praetor.UsedFeatures",
            "PreparedQuery.Explain",
            "PreparedQuery.Get",
            "PreparedQuery.List",
            // This describes the past.
            "Praetor.History");

    @Test
    void everyReadIsOrderedOrHasAReason() {
        Stream<String> unordered = AllMethods.list().stream()
                .filter(method -> method.routing().options() != null)
                .filter(method -> !(method.replyCodec().zero() instanceof OrderedResponse))
                .map(method -> method.name())
                .filter(name -> !UNORDERED_SERVICES.contains(name.substring(0, name.indexOf('.'))));

        assertThat(unordered)
                .as("reads whose response does not implement OrderedResponse")
                .containsExactlyInAnyOrderElementsOf(UNORDERED);
    }
}
