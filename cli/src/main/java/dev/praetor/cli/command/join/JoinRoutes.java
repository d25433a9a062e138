package dev.praetor.cli.command.join;

import dev.praetor.agent.discover.DiscoverSpec;
import dev.praetor.base.go.GoHostPort;
import dev.praetor.base.go.GoQuote;
import dev.praetor.gossip.swim.JoinAddress;
import dev.praetor.model.join.JoinToken;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The addresses by which a new machine reaches the servers. The token and the response name the servers' advertised
 * addresses, which may be unreachable from behind NAT, so the user can name others, such as a load balancer's. Pure.
 *
 * @param retryJoin the {@code -retry-join} flags: addresses of the server port, or cloud auto-join entries
 * @param https the {@code -join-addr} flag: an address of the servers' HTTPS port, or empty
 */
record JoinRoutes(List<String> retryJoin, String https) {

    /** Checks the flags, before the token is used up. */
    void validate() throws SetupException {
        for (String entry : retryJoin) {
            String problem = DiscoverSpec.isSpec(entry) ? DiscoverSpec.problem(entry) : addressProblem(entry);
            if (problem != null) {
                throw new SetupException("invalid -retry-join: " + problem);
            }
        }
        String problem = https.isEmpty() ? null : addressProblem(https);
        if (problem != null) {
            throw new SetupException("invalid -join-addr: " + problem);
        }
    }

    private static @Nullable String addressProblem(String address) {
        try {
            JoinAddress parsed = JoinAddress.parse(address, 1);
            if (DiscoverSpec.isPlainAddress(address)
                    && !address.contains("/")
                    && !parsed.host().isEmpty()
                    && parsed.port() > 0) {
                return null;
            }
        } catch (IllegalArgumentException malformed) {
            // Reported below.
        }
        return GoQuote.quote(address) + " must be HOST or HOST:PORT";
    }

    /** Returns where to send the join request, in order. A host without an HTTPS port gets the servers' own. */
    List<String> joinAddresses(JoinToken token) {
        int port = JoinAddress.parse(token.addresses().getFirst(), 0).port();
        Stream<JoinAddress> named = https.isEmpty()
                ? retryJoin.stream()
                        .filter(entry -> !DiscoverSpec.isSpec(entry))
                        .map(entry ->
                                new JoinAddress(JoinAddress.parse(entry, 0).host(), port))
                : Stream.of(JoinAddress.parse(https, port));
        return Stream.concat(named.map(each -> GoHostPort.join(each.host(), each.port())), token.addresses().stream())
                .distinct()
                .toList();
    }

    /** Returns the entries of {@code retry_join}, given the addresses in the response. */
    List<String> retryJoin(List<String> servers) {
        if (!retryJoin.isEmpty()) {
            return retryJoin;
        }
        if (https.isEmpty() || servers.isEmpty()) {
            return servers;
        }
        // The host that accepted the join request may be the only one that this machine can reach.
        String named = GoHostPort.join(
                JoinAddress.parse(https, 0).host(),
                JoinAddress.parse(servers.getFirst(), 0).port());
        return Stream.concat(Stream.of(named), servers.stream()).distinct().toList();
    }
}
