package dev.praetor.server.route;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Leadership;
import dev.praetor.model.acl.ACLTokenGetRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.rpc.delivery.PeerClient;
import dev.praetor.server.auth.FollowerTokenResolver;
import dev.praetor.server.auth.StateTokenResolver;
import dev.praetor.server.cluster.ServerLinks;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Looks up tokens on the leader for a follower. Thread-safe. */
public final class LeaderTokens implements FollowerTokenResolver.Leader {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final RemoteLeader leader;
    private final PeerClient client;

    private LeaderTokens(RemoteLeader leader, PeerClient client) {
        this.leader = leader;
        this.client = client;
    }

    /**
     * Makes a server wait for tokens that it has not replicated yet.
     *
     * @param links {@code null}, like {@code leader}, for a server that is always alone
     */
    public static TokenResolver wrapResolver(
            StateTokenResolver local, @Nullable ServerLinks links, @Nullable RemoteLeader leader, Timers timers) {
        return links == null || leader == null
                ? local
                : new FollowerTokenResolver(local, new LeaderTokens(leader, new PeerClient(links.calls())), timers);
    }

    @Override
    public boolean isLocal() {
        Leadership leadership = leader.consensus().leadership();
        return leadership.leading()
                || (leadership.leaderId().isEmpty()
                        && leader.consensus().members().isEmpty());
    }

    @Override
    public boolean isRepairing() {
        return !leader.consensus().storage().isIntact();
    }

    @Override
    public Reply<?> find(String secret) {
        QueryOptions options = new QueryOptionsBuilder().token(secret).build();
        ACLTokenGetRequest request = new ACLTokenGetRequest(secret, ACLTokenGetRequest.SECRET, false, "", options);
        return Reply.defer(() -> client.call(leader.server(), AclMethods.TOKEN_READ, request, TIMEOUT));
    }
}
