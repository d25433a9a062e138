package dev.praetor.server.auth;

import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.protocol.auth.ContentHash;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.Builtin;
import java.util.ArrayList;
import java.util.List;

/** The built-in policies of every cluster with ACLs enabled. Pure. */
public final class BuiltinPolicies {

    private BuiltinPolicies() {}

    /** Returns the built-in policies that are missing or have another version's rules, ready to be stored. */
    public static List<ACLPolicy> missing(StateSnapshot state) {
        List<ACLPolicy> missing = new ArrayList<>();
        for (ACLPolicy builtin : Builtin.POLICIES) {
            ACLPolicy existing = state.table(AclTables.POLICIES).rows().get(AclTables.key(builtin.id()));
            if (existing == null || !existing.rules().equals(builtin.rules())) {
                missing.add(ContentHash.with(builtin));
            }
        }
        return List.copyOf(missing);
    }
}
