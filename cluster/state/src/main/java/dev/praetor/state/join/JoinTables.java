package dev.praetor.state.join;

import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.join.ClusterAuthority;
import dev.praetor.model.join.ClusterAuthorityCodec;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.model.join.EnrolledNodeCodec;
import dev.praetor.model.join.StoredJoinToken;
import dev.praetor.model.join.StoredJoinTokenCodec;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The tables of a cluster that {@code praetor init} created. */
public final class JoinTables {

    private static final byte[] AUTHORITY_KEY = new KeyBuilder().build();

    public static final Table<ClusterAuthority> AUTHORITY = new Table<>(
            29,
            "cluster-ca",
            ClusterVersion.V4,
            RowCodec.of(ClusterAuthorityCodec.INSTANCE),
            _ -> AUTHORITY_KEY,
            ClusterAuthority::modifyIndex);

    public static final Table<StoredJoinToken> TOKENS = new Table<>(
            30,
            "join-tokens",
            ClusterVersion.V4,
            RowCodec.of(StoredJoinTokenCodec.INSTANCE),
            token -> tokenKey(token.id()),
            StoredJoinToken::modifyIndex);

    public static final Table<EnrolledNode> NODES = new Table<>(
            31,
            "enrolled-nodes",
            ClusterVersion.V4,
            RowCodec.of(EnrolledNodeCodec.INSTANCE),
            node -> nodeKey(node.name()),
            EnrolledNode::modifyIndex);

    private JoinTables() {}

    static byte[] tokenKey(String id) {
        return new KeyBuilder().text(id).build();
    }

    public static byte[] nodeKey(String name) {
        return new KeyBuilder().name(name).build();
    }

    /** Returns the CA, or null if the cluster was set up manually. */
    public static @Nullable ClusterAuthority authority(StateReader state) {
        return state.table(AUTHORITY).rows().get(AUTHORITY_KEY);
    }

    public static @Nullable StoredJoinToken token(StateReader state, String id) {
        return state.table(TOKENS).rows().get(tokenKey(id));
    }

    /** Returns all join tokens, including expired ones that have not been deleted yet. */
    public static List<StoredJoinToken> tokens(StateReader state) {
        return state.table(TOKENS).rows().prefix(new byte[0]).toList();
    }

    /** Finds a node by name, ignoring case. */
    public static @Nullable EnrolledNode node(StateReader state, String name) {
        return state.table(NODES).rows().get(nodeKey(name));
    }

    /** Returns a node's ACL token, or null if it was deleted or lost in a restore. */
    public static @Nullable ACLToken aclToken(StateReader state, EnrolledNode node) {
        return state.table(AclTables.TOKENS).rows().get(AclTables.key(node.id()));
    }
}
