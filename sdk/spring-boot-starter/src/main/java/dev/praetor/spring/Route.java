package dev.praetor.spring;

import dev.praetor.client.Balancing;
import dev.praetor.client.Lookup;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.Services;
import dev.praetor.spring.PraetorProperties.Selection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * A service, and the instances of it that the {@code praetor.discovery} properties select.
 *
 * @param service the name in lowercase
 * @param listed whether the service is under {@code praetor.discovery.services}
 */
record Route(String service, boolean listed, Selection selection, boolean includeWarning) {

    private static final Selection ANY_INSTANCE = new Selection(List.of(), "", Balancing.ROUND_ROBIN);

    /** Returns a function from a service name to its route under the current properties. */
    static Function<String, Route> selectedBy(LiveBindings bindings) {
        Live<PraetorProperties> properties = bindings.live(PraetorProperties.class);
        Live<AddedProperties> added = bindings.live(AddedProperties.class);
        return name -> of(name, properties.get(), added.get());
    }

    private static Route of(String name, PraetorProperties properties, AddedProperties added) {
        String service = name.toLowerCase(Locale.ROOT);
        boolean includeWarning = added.discovery().includeWarning();
        for (Map.Entry<String, Selection> listed :
                properties.discovery().services().entrySet()) {
            if (listed.getKey().equalsIgnoreCase(service)) {
                return new Route(service, true, listed.getValue(), includeWarning);
            }
        }
        return new Route(service, false, ANY_INSTANCE, includeWarning);
    }

    Lookup lookup() {
        Lookup lookup = Lookup.service(service);
        for (String tag : selection.tags()) {
            lookup = lookup.tag(tag);
        }
        return includeWarning ? lookup.includeWarning() : lookup;
    }

    /** Returns the view to look the service up in. Stale reads also work while the cluster has no leader. */
    Services services(PraetorClient client) {
        String datacenter = selection.datacenter();
        return (datacenter.isEmpty() ? client : client.datacenter(datacenter))
                .stale()
                .services();
    }
}
