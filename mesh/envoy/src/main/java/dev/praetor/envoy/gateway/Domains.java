package dev.praetor.envoy.gateway;

import dev.praetor.envoy.common.EnvoyRanges;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Assigns the domains of one listener to its virtual hosts. Envoy rejects all routes if a domain occurs twice, in any
 * letter case, so the first host that asks for one gets it. Not thread-safe.
 */
final class Domains {

    private final int port;
    private final Set<String> explicit = new HashSet<>();
    private final Set<String> taken = new HashSet<>();

    /** @param hostNames those of all virtual hosts */
    Domains(Collection<String> hostNames, int port) {
        this.port = port;
        hostNames.forEach(name -> explicit.add(name.toLowerCase(Locale.ROOT)));
    }

    /**
     * Returns the domains of a virtual host, which may be none. Clients may send the listener's port as part of the host
     * name, so that spelling is included, unless it is a host name itself.
     */
    List<String> claim(List<String> hostNames) {
        Stream<String> withPort = hostNames.stream()
                .filter(name -> !name.contains(":"))
                .map(name -> name + ":" + port)
                .filter(name -> !explicit.contains(name.toLowerCase(Locale.ROOT)));
        return Stream.concat(hostNames.stream(), withPort)
                .filter(name -> EnvoyRanges.isHeaderText(name) && taken.add(name.toLowerCase(Locale.ROOT)))
                .toList();
    }
}
