package dev.praetor.state.acl;

import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLRoleBuilder;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.StateReader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Resolves links from tokens and roles to policies and roles. Renaming or deleting a target does not rewrite stored
 * rows. Instead, reads fill in current names and drop dangling links.
 */
public final class Links {

    private Links() {}

    /** Returns the token with current link names and without dangling links. */
    public static ACLToken resolve(StateReader state, ACLToken token) {
        List<ACLLink> policies = resolve(state, token.policies(), Links::policyName);
        List<ACLLink> roles = resolve(state, token.roles(), Links::roleName);
        if (isSame(policies, token.policies()) && isSame(roles, token.roles())) {
            return token;
        }
        return ACLTokenBuilder.from(token).policies(policies).roles(roles).build();
    }

    /** Returns the role with current link names and without dangling links. */
    public static ACLRole resolve(StateReader state, ACLRole role) {
        List<ACLLink> policies = resolve(state, role.policies(), Links::policyName);
        return isSame(policies, role.policies())
                ? role
                : ACLRoleBuilder.from(role).policies(policies).build();
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged list is returned as the same instance
    private static boolean isSame(@Nullable List<ACLLink> links, @Nullable List<ACLLink> before) {
        return links == before;
    }

    private static @Nullable List<ACLLink> resolve(
            StateReader state,
            @Nullable List<ACLLink> links,
            BiFunction<StateReader, String, @Nullable String> nameOf) {
        if (links == null) {
            return null;
        }
        List<ACLLink> resolvedLinks = new ArrayList<>(links.size());
        for (ACLLink link : links) {
            String name = nameOf.apply(state, link.id());
            if (name != null) {
                resolvedLinks.add(name.equals(link.name()) ? link : new ACLLink(link.id(), name));
            }
        }
        return resolvedLinks.equals(links) ? links : List.copyOf(resolvedLinks);
    }

    /**
     * Checks that the linked policies exist.
     *
     * @throws CommandRejectedException for the first missing policy
     */
    static void requirePolicies(StateReader state, @Nullable List<ACLLink> links) {
        require(state, links, Links::policyName, "policy");
    }

    /** Checks that the linked roles exist. */
    static void requireRoles(StateReader state, @Nullable List<ACLLink> links) {
        require(state, links, Links::roleName, "role");
    }

    private static void require(
            StateReader state,
            @Nullable List<ACLLink> links,
            BiFunction<StateReader, String, @Nullable String> nameOf,
            String kind) {
        if (links == null) {
            return;
        }
        for (ACLLink link : links) {
            if (nameOf.apply(state, link.id()) == null) {
                throw new CommandRejectedException("No such " + kind + " with ID: " + link.id());
            }
        }
    }

    private static @Nullable String policyName(StateReader state, String id) {
        ACLPolicy policy = state.table(AclTables.POLICIES).rows().get(AclTables.key(id));
        return policy == null ? null : policy.name();
    }

    private static @Nullable String roleName(StateReader state, String id) {
        ACLRole role = state.table(AclTables.ROLES).rows().get(AclTables.key(id));
        return role == null ? null : role.name();
    }
}
