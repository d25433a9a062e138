package dev.praetor.server.replication;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchDeleteRequest;
import dev.praetor.model.acl.ACLTokenBatchGetRequest;
import dev.praetor.model.acl.ACLTokenBatchSetRequest;
import dev.praetor.model.acl.ACLTokenCodec;
import dev.praetor.model.acl.ACLTokenListRequest;
import dev.praetor.model.acl.ACLTokenListStub;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replicates global tokens. Local tokens in either datacenter are left alone.
 *
 * @param datacenter the primary datacenter
 * @param linksReplicated whether policies and roles have been replicated
 * @param storesIdentities whether this datacenter stores the identities of tokens
 */
record ReplicatedTokens(
        String datacenter, MissingLinks links, BooleanSupplier linksReplicated, BooleanSupplier storesIdentities)
        implements ReplicatedKind<ACLTokenListStub, ACLToken> {

    /** The placeholder for secrets that the requesting token may not read. */
    private static final String HIDDEN = "<hidden>";

    private static final String NO_SECRETS =
            "failed to retrieve unredacted tokens - replication token in use does not grant acl:write";

    @Override
    public String name() {
        return "ACL token";
    }

    @Override
    public String metric() {
        return "acl-tokens";
    }

    /**
     * Servers resolve tokens locally as soon as they have any. The first tokens therefore wait for their policies and
     * roles, without which they would be denied everything, or miss a deny rule. Meanwhile the primary resolves
     * them.
     */
    @Override
    public boolean isReady(StateSnapshot state) {
        return state.table(AclTables.TOKENS).lastChange() != 0 || linksReplicated.getAsBoolean();
    }

    @Override
    public Reply<Listing<ACLTokenListStub>> list(Primary primary, QueryOptions options) {
        ACLTokenListRequest all = new ACLTokenListRequest(false, true, "", "", "", "", datacenter, options);
        return primary.call(AclMethods.TOKEN_LIST, all).map(response -> {
            List<ACLTokenListStub> tokens = orEmpty(response.tokens());
            if (tokens.stream().anyMatch(token -> token.secretId().equals(HIDDEN))) {
                throw new RpcException(NO_SECRETS);
            }
            return new Listing<>(tokens, response.meta().index());
        });
    }

    @Override
    public Entry entry(ACLTokenListStub listed) {
        return new Entry(
                AclRows.key(listed.accessorId()),
                AclRows.content(
                        listed.hash(),
                        listed.serviceIdentities(),
                        listed.nodeIdentities(),
                        unhashed(listed.secretId(), listed.expirationTime(), listed.identity())),
                listed.raftIndex().modifyIndex());
    }

    /** These change if a token is deleted and recreated. A replica can also lack the identity. */
    private String unhashed(String secret, @Nullable Instant expiration, String identity) {
        String fields = expiration == null ? secret : secret + " " + expiration.getEpochSecond();
        return identity.isEmpty() || !storesIdentities.getAsBoolean() ? fields : fields + " " + identity;
    }

    @Override
    public Entry fetchedEntry(ACLToken token) {
        return new Entry(
                AclRows.key(token.accessorId()),
                AclRows.content(
                        token.hash(),
                        token.serviceIdentities(),
                        token.nodeIdentities(),
                        unhashed(token.secretId(), token.expirationTime(), token.identity())),
                token.raftIndex().modifyIndex());
    }

    @Override
    public List<Entry> localEntries(StateSnapshot state) {
        return AclRows.all(state, AclTables.TOKENS).stream()
                .filter(token -> !token.local())
                .map(this::fetchedEntry)
                .toList();
    }

    @Override
    public Reply<List<ACLToken>> fetch(Primary primary, List<ACLTokenListStub> listed, QueryOptions options) {
        List<String> accessors =
                listed.stream().map(ACLTokenListStub::accessorId).toList();
        return primary.call(AclMethods.TOKEN_BATCH_READ, new ACLTokenBatchGetRequest(accessors, datacenter, options))
                .map(response -> {
                    if (response.redacted()) {
                        throw new RpcException(NO_SECRETS);
                    }
                    return orEmpty(response.tokens());
                });
    }

    @Override
    public List<String> nameConflicts(StateSnapshot state, List<ACLToken> written) {
        List<String> keys = new ArrayList<>();
        for (ACLToken token : written) {
            ACLToken existing = state.table(AclTables.TOKENS).rows().get(AclTables.key(token.accessorId()));
            if (existing != null && !existing.secretId().equals(token.secretId())) {
                keys.add(AclRows.key(existing.accessorId()));
            }
            ACLToken sameSecret = state.table(AclTables.TOKENS)
                    .rows(AclTables.TOKENS_BY_SECRET)
                    .get(AclTables.secretKey(token.secretId()));
            if (sameSecret != null && !sameSecret.accessorId().equalsIgnoreCase(token.accessorId())) {
                keys.add(AclRows.key(sameSecret.accessorId()));
            }
        }
        return keys;
    }

    @Override
    public List<Command> commands(List<String> removed, List<ACLToken> written) {
        return Stream.concat(removals(removed), writes(written)).toList();
    }

    @Override
    public String obstacle(StateSnapshot state, ACLToken written) {
        return links.of(state, written);
    }

    private static Stream<Command> removals(List<String> keys) {
        return Batches.ofKeys(keys).stream()
                .map(ids -> new Command(MessageType.ACL_TOKEN_DELETE, new ACLTokenBatchDeleteRequest(ids)));
    }

    private static Stream<Command> writes(List<ACLToken> objects) {
        return Batches.ofObjects(objects, ACLTokenCodec.INSTANCE).stream()
                .map(tokens -> new Command(
                        MessageType.ACL_TOKEN_SET, new ACLTokenBatchSetRequest(tokens, false, true, false, true)));
    }
}
