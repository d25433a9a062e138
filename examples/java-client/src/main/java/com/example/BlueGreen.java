package com.example;

import dev.praetor.client.Balancer;
import dev.praetor.client.Balancing;
import dev.praetor.client.Instance;
import dev.praetor.client.Lookup;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.Watch;
import java.util.Locale;

/**
 * Routes calls to the instances of a service that have the live tag. A key names that tag, so one write switches every
 * caller. Run it with a service name to see where calls go, or with a service name and a tag to switch.
 */
public final class BlueGreen implements AutoCloseable {
    enum Color {
        BLUE,
        GREEN;

        Lookup of(String service) {
            return Lookup.service(service).tag(name().toLowerCase(Locale.ROOT));
        }
    }

    private final Watch<Color> live;
    private final Balancer blue;
    private final Balancer green;

    /** Watches both colors, so that a switch needs no lookup. */
    BlueGreen(PraetorClient client, String service) {
        live = client.configuration("deploy").watch(service, Color.BLUE);
        blue = client.services().balancer(Color.BLUE.of(service), Balancing.ROUND_ROBIN);
        green = client.services().balancer(Color.GREEN.of(service), Balancing.ROUND_ROBIN);
    }

    public static void main(String[] args) {
        try (PraetorClient client = PraetorClient.create()) {
            if (args.length == 2) {
                switchTo(client, args[0], Color.valueOf(args[1].toUpperCase(Locale.ROOT)));
            }
            try (BlueGreen router = new BlueGreen(client, args.length == 0 ? "orders" : args[0])) {
                System.out.println("Calls go to " + router.next().uri("/"));
            }
        }
    }

    Instance next() {
        return (live.current() == Color.BLUE ? blue : green).next();
    }

    /** Switches all callers, unless the color has no healthy instance. */
    static void switchTo(PraetorClient client, String service, Color color) {
        if (client.services().instances(color.of(service)).isEmpty()) {
            throw new IllegalStateException("There is no healthy instance of " + color.of(service));
        }
        client.keys().put("deploy/" + service, color.name());
    }

    @Override
    public void close() {
        live.close();
        blue.close();
        green.close();
    }
}
