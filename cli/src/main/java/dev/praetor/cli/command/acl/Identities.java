package dev.praetor.cli.command.acl;

import dev.praetor.base.go.GoQuote;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Parses identity flags: {@code SERVICE}, {@code SERVICE:DATACENTER,DATACENTER} and {@code NODE:DATACENTER}. */
public final class Identities {

    /** The end of each service identity flag's description. */
    public static final String SERVICE_USAGE = "Written as SERVICE or SERVICE:DC1,DC2. May be repeated.";

    /** The end of each node identity flag's description. */
    public static final String NODE_USAGE = "Written as NODE:DATACENTER. May be repeated.";

    private Identities() {}

    /** Parses service identities into their API representation. */
    public static List<Map<String, @Nullable Object>> services(List<String> input) throws AclFailure {
        List<Map<String, @Nullable Object>> identities = new ArrayList<>();
        for (String each : input) {
            String[] parts = each.split(":", -1);
            switch (parts.length) {
                case 1 -> identities.add(Map.of("ServiceName", each));
                case 2 ->
                    identities.add(Map.of("ServiceName", parts[0], "Datacenters", List.of(parts[1].split(",", -1))));
                default -> throw malformed("service", each);
            }
        }
        return identities;
    }

    /** Parses node identities into their API representation. */
    public static List<Map<String, @Nullable Object>> nodes(List<String> input) throws AclFailure {
        List<Map<String, @Nullable Object>> identities = new ArrayList<>();
        for (String each : input) {
            String[] parts = each.split(":", -1);
            if (parts.length != 2) {
                throw malformed("node", each);
            }
            identities.add(Map.of("NodeName", parts[0], "Datacenter", parts[1]));
        }
        return identities;
    }

    private static AclFailure malformed(String kind, String input) {
        return new AclFailure("Malformed -" + kind + "-identity argument: " + GoQuote.quote(input));
    }
}
