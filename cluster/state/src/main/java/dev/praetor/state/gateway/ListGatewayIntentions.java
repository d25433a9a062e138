package dev.praetor.state.gateway;

import dev.praetor.model.intention.Intention;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.config.FindIntentions;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import java.util.List;

/** Lists the intentions that apply to a gateway's services, each once. */
public record ListGatewayIntentions(String gateway) implements Query<List<Intention>> {

    @Override
    public Indexed<List<Intention>> run(StateSnapshot snapshot) {
        return snapshot.indexed(
                GatewayLinks.index(snapshot),
                GatewayLinks.of(snapshot, gateway).stream()
                        .flatMap(link -> FindIntentions.toDestination(
                                snapshot, link.service().name())
                                .stream())
                        .distinct()
                        .toList());
    }

    @Override
    public Interest interest() {
        return GatewayLinks.INTEREST;
    }
}
