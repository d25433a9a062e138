package dev.praetor.agent.config.template;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Special-purpose networks by RFC number, loaded from {@code special-networks.txt}. Immutable after loading. */
final class SpecialNetworks {

    /** The RFC whose networks are considered private. */
    static final String PRIVATE = "6890";

    private static final String UNFORWARDED = "unforwarded";

    private final Map<String, List<IpPrefix>> byRfc = new HashMap<>();

    private SpecialNetworks() {}

    static SpecialNetworks load() {
        SpecialNetworks networks = new SpecialNetworks();
        try (InputStream in = SpecialNetworks.class.getResourceAsStream("special-networks.txt")) {
            if (in == null) {
                throw new IllegalStateException("special-networks.txt is not packaged");
            }
            BufferedReader reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
            reader.lines().filter(line -> !line.startsWith("#")).forEach(networks::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return networks;
    }

    private void add(String line) {
        String[] words = line.split(" ", -1);
        List<IpPrefix> subnets = new ArrayList<>();
        for (int i = 1; i < words.length; i++) {
            IpPrefix subnet = IpPrefix.parse(words[i]);
            if (subnet == null) {
                throw new IllegalStateException("special-networks.txt: " + words[i] + " is not a valid network");
            }
            subnets.add(subnet);
        }
        byRfc.put(words[0], subnets);
    }

    boolean hasRfc(String rfc) {
        return !rfc.equals(UNFORWARDED) && byRfc.containsKey(rfc);
    }

    /** Returns whether one of an RFC's networks contains the entire subnet. */
    boolean contains(String rfc, IpPrefix subnet) {
        return byRfc.getOrDefault(rfc, List.of()).stream().anyMatch(network -> network.contains(subnet));
    }

    boolean isPrivate(IpPrefix subnet) {
        return contains(PRIVATE, subnet);
    }

    /** Returns whether routers forward packets to this address. */
    boolean isForwardable(IpPrefix subnet) {
        return !contains(UNFORWARDED, subnet);
    }
}
