package dev.praetor.server.auth;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Looks up, by ID, the policies and roles that tokens link to. */
public interface AclLookup {

    /** An empty lookup. */
    AclLookup EMPTY = new AclLookup() {
        @Override
        public @Nullable ACLPolicy policy(String id) {
            return null;
        }

        @Override
        public @Nullable ACLRole role(String id) {
            return null;
        }
    };

    /** Returns the policy, or {@code null} if it does not exist. */
    @Nullable
    ACLPolicy policy(String id);

    /** Returns the role, or {@code null} if it does not exist. */
    @Nullable
    ACLRole role(String id);

    /** Whether every policy and role linked to the token exists, including the policies of its roles. */
    default boolean hasAll(ACLToken token) {
        return hasPolicies(token.policies())
                && orEmpty(token.roles()).stream()
                        .map(link -> role(link.id()))
                        .allMatch(role -> role != null && hasPolicies(role.policies()));
    }

    private boolean hasPolicies(@Nullable List<ACLLink> links) {
        return orEmpty(links).stream().allMatch(link -> policy(link.id()) != null);
    }

    /** Returns a lookup backed by a state snapshot. */
    static AclLookup in(StateSnapshot state) {
        return new AclLookup() {
            @Override
            public @Nullable ACLPolicy policy(String id) {
                return state.table(AclTables.POLICIES).rows().get(AclTables.key(id));
            }

            @Override
            public @Nullable ACLRole role(String id) {
                return state.table(AclTables.ROLES).rows().get(AclTables.key(id));
            }
        };
    }
}
