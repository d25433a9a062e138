package dev.praetor.state.gateway;

import dev.praetor.model.catalog.GatewayService;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import java.util.List;

/**
 * Lists the services of a gateway, sorted by name and port. An ingress or terminating gateway hides an API gateway of the
 * same name, because its proxies would take the API gateway's services for their own.
 */
public record ListGatewayServices(String gateway) implements Query<List<GatewayService>> {

    @Override
    public Indexed<List<GatewayService>> run(StateSnapshot snapshot) {
        return snapshot.indexed(
                GatewayLinks.index(snapshot),
                GatewayLinks.hasEntry(snapshot, gateway)
                        ? GatewayLinks.of(snapshot, gateway)
                        : ApiGatewayLinks.of(snapshot, gateway));
    }

    @Override
    public Interest interest() {
        return GatewayLinks.INTEREST;
    }
}
