package dev.praetor.agent.join;

import dev.praetor.agent.cluster.GossipPools;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenGetRequest;
import dev.praetor.model.join.DnsPolicy;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.Caller;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Uses the agent's token for DNS while it has the {@link DnsPolicy}. It polls, because a blocking query would wake every
 * agent for each login. Owned by one thread.
 */
final class DnsAccess implements Routine {

    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

    /** Limits a cluster of any size to 50 requests per second. */
    private static final Duration INTERVAL_PER_MEMBER = Duration.ofMillis(20);

    private final EnrolledAgent agent;
    private final MembershipFiles files;
    private final GossipPools gossip;
    private Duration interval = Duration.ZERO;

    DnsAccess(EnrolledAgent agent, MembershipFiles files, GossipPools gossip) {
        this.agent = agent;
        this.files = files;
        this.gossip = gossip;
    }

    @Override
    public Duration runOnce() throws IOException, InterruptedException {
        ACLToken token = readToken(true);
        if (token != null && !hasPolicy(token) && files.isDnsEnabled()) {
            // A restarted server may still have the token from before DNS was enabled.
            token = readToken(false);
        }
        if (token != null) {
            boolean enabled = hasPolicy(token);
            agent.tokens().useEnrolledForDns(enabled);
            files.setDnsEnabled(enabled);
        }
        interval = nextInterval(interval, gossip.pools().lan().aliveMembers());
        return interval;
    }

    /**
     * Starts short and doubles, because a new node's token gets the policy a moment after its enrollment, and the final
     * interval of a large fleet is many minutes.
     */
    static Duration nextInterval(Duration previous, int members) {
        Duration longest = MIN_INTERVAL.plus(INTERVAL_PER_MEMBER.multipliedBy(members));
        return Duration.ofMillis(Math.clamp(2 * previous.toMillis(), MIN_INTERVAL.toMillis(), longest.toMillis()));
    }

    private static boolean hasPolicy(ACLToken token) {
        return Stream.ofNullable(token.policies())
                .flatMap(List::stream)
                .anyMatch(link -> link.name().equalsIgnoreCase(DnsPolicy.NAME));
    }

    private @Nullable ACLToken readToken(boolean allowStale) throws InterruptedException {
        String secret = agent.tokens().enrolled();
        if (secret.isEmpty() || gossip.servers().alive().isEmpty()) {
            return null;
        }
        ACLTokenGetRequest request = new ACLTokenGetRequest(
                secret,
                ACLTokenGetRequest.SECRET,
                false,
                agent.config().get().node().datacenter(),
                new QueryOptionsBuilder().token(secret).allowStale(allowStale).build());
        try {
            return agent.router()
                    .call(AclMethods.TOKEN_READ, request, Caller.SELF)
                    .await()
                    .value()
                    .token();
        } catch (IOException e) {
            // Other components report unreachable servers and replace a lost token.
            return null;
        }
    }
}
