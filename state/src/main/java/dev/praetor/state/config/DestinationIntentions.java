package dev.praetor.state.config;

import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.intention.SourceIntention;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.Intentions;
import java.util.AbstractList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.stream.IntStream;

/**
 * The intentions of a service and of the wildcard destination, in precedence order. It creates the wildcard's on access,
 * because the result of every watched service would otherwise hold a copy of them. Immutable.
 */
final class DestinationIntentions extends AbstractList<Intention> implements RandomAccess {

    private final List<Intention> own;
    private final ServiceIntentionsConfigEntry wildcard;
    private final List<SourceIntention> sources;
    private final int[] order;

    /** @param all the service's intentions followed by the wildcard's, both in stored order */
    DestinationIntentions(List<Intention> all, ServiceIntentionsConfigEntry wildcard) {
        this.wildcard = wildcard;
        this.sources = Objects.requireNonNullElse(wildcard.sources(), List.of());
        this.own = List.copyOf(all.subList(0, all.size() - sources.size()));
        this.order = IntStream.range(0, all.size())
                .boxed()
                .sorted(Comparator.comparing(all::get, Intentions.ORDER))
                .mapToInt(Integer::intValue)
                .toArray();
    }

    @Override
    public Intention get(int index) {
        int position = order[index];
        return position < own.size() ? own.get(position) : Intentions.of(wildcard, sources.get(position - own.size()));
    }

    @Override
    public int size() {
        return order.length;
    }
}
