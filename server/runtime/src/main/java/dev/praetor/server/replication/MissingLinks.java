package dev.praetor.server.replication;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.Bytes;
import dev.praetor.base.Lists;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLRoleBatchGetRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchGetRequest;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.auth.AclLookup;
import dev.praetor.server.auth.PermissionsFactory;
import dev.praetor.server.settings.PrimarySettings;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.table.Table;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a token or role waits for a policy or role that it links to. Each method returns the reason, or an
 * empty string. Thread-safe.
 *
 * <p>The kinds replicate independently, and a link to a missing policy is ignored, including its deny rules. So a change
 * waits for its links. The exception is a change that only revokes even without them, such as the replacement of a broad
 * policy with a narrow one: waiting would keep the broad one in effect. A removed link alone does not show that, because
 * removing a deny grants access. So the permissions are compared, and nothing that the old version denies is allowed before
 * the new one is complete. For the same reason, the deletion of a policy or role waits for the changes of the tokens and
 * roles that it restricts: one of them may link to its replacement. The primary drops links to deleted objects from its responses, so nothing waits for those.
 */
final class MissingLinks {
    private final PrimarySettings settings;
    private final PermissionsFactory tokens;

    /** A role's rules may also restrict what a token's other policies grant, which a default of allow stands for. */
    private final List<PermissionsFactory> roles;

    MissingLinks(PrimarySettings settings, boolean allowByDefault) {
        this.settings = settings;
        String datacenter = settings.localDatacenter();
        roles = List.of(new PermissionsFactory(datacenter, false), new PermissionsFactory(datacenter, true));
        tokens = allowByDefault ? roles.getLast() : roles.getFirst();
    }

    String of(StateSnapshot state, ACLToken written) {
        String policy = firstMissing(state, AclTables.POLICIES, written.policies());
        String reason = policy.isEmpty() ? firstMissing(state, AclTables.ROLES, written.roles()) : policy;
        ACLToken stored = state.table(AclTables.TOKENS).rows().get(AclTables.key(written.accessorId()));
        return reason.isEmpty() || stored == null || !onlyRevokes(state, stored, written, List.of(tokens))
                ? reason
                : "";
    }

    String of(StateSnapshot state, ACLRole written) {
        String reason = firstMissing(state, AclTables.POLICIES, written.policies());
        ACLRole stored = state.table(AclTables.ROLES).rows().get(AclTables.key(written.id()));
        return reason.isEmpty() || stored == null || !onlyRevokes(state, asToken(stored), asToken(written), roles)
                ? reason
                : "";
    }

    /** Returns the deleted policies or roles that restrict a replica which the primary has changed. */
    Reply<Set<String>> stillNeeded(Primary primary, StateSnapshot state, Set<String> removed, QueryOptions options) {
        if (removed.isEmpty()) {
            return Reply.of(Set.of());
        }
        List<ACLToken> restrictedTokens = AclRows.all(state, AclTables.TOKENS).stream()
                .filter(token -> settings.replicatesTokens() && !token.local())
                .filter(token -> isRestricted(state, token, removed, List.of(tokens)))
                .toList();
        List<ACLToken> restrictedRoles = AclRows.all(state, AclTables.ROLES).stream()
                .map(MissingLinks::asToken)
                .filter(role -> isRestricted(state, role, removed, roles))
                .toList();
        Reply<List<ACLToken>> currentTokens = restrictedTokens.isEmpty()
                ? Reply.of(List.of())
                : primary.call(
                                AclMethods.TOKEN_BATCH_READ,
                                new ACLTokenBatchGetRequest(accessors(restrictedTokens), settings.name(), options))
                        .map(response -> orEmpty(response.tokens()));
        Reply<List<ACLToken>> currentRoles = restrictedRoles.isEmpty()
                ? Reply.of(List.of())
                : primary.call(
                                AclMethods.ROLE_BATCH_READ,
                                new ACLRoleBatchGetRequest(accessors(restrictedRoles), settings.name(), options))
                        .map(response -> orEmpty(response.roles()).stream()
                                .map(MissingLinks::asToken)
                                .toList());
        return currentTokens.then(some -> currentRoles.map(more -> {
            Map<String, @Nullable Bytes> hashes = new HashMap<>();
            Lists.concat(some, more).forEach(current -> hashes.put(current.accessorId(), current.hash()));
            return Lists.concat(restrictedTokens, restrictedRoles).stream()
                    .filter(stored -> !Objects.equals(stored.hash(), hashes.get(stored.accessorId())))
                    .flatMap(MissingLinks::links)
                    .filter(removed::contains)
                    .collect(Collectors.toSet());
        }));
    }

    private static boolean isRestricted(
            StateSnapshot state, ACLToken token, Set<String> removed, List<PermissionsFactory> factories) {
        if (links(token).noneMatch(removed::contains)) {
            return false;
        }
        UnaryOperator<List<ACLLink>> remaining = links -> links.stream()
                .filter(link -> !removed.contains(AclRows.key(link.id())))
                .toList();
        ACLToken without = ACLTokenBuilder.from(token)
                .policies(remaining.apply(orEmpty(token.policies())))
                .roles(remaining.apply(orEmpty(token.roles())))
                .build();
        return !isWithin(state, without, token, factories);
    }

    /** A token that is recreated revokes its secret. */
    private static boolean onlyRevokes(
            StateSnapshot state, ACLToken stored, ACLToken written, List<PermissionsFactory> factories) {
        return isWithin(state, written, stored, factories)
                && !(stored.secretId().equals(written.secretId()) && isWithin(state, stored, written, factories));
    }

    private static boolean isWithin(
            StateSnapshot state, ACLToken narrow, ACLToken broad, List<PermissionsFactory> factories) {
        AclLookup lookup = AclLookup.in(state);
        try {
            return factories.stream()
                    .allMatch(factory -> factory.of(lookup, narrow)
                            .authorizer()
                            .isWithin(factory.of(lookup, broad).authorizer()));
        } catch (RpcException invalidRules) {
            return false;
        }
    }

    private static Stream<String> links(ACLToken token) {
        return Stream.concat(ids(token.policies()).stream(), ids(token.roles()).stream());
    }

    private static List<String> accessors(List<ACLToken> tokens) {
        return tokens.stream().map(ACLToken::accessorId).toList();
    }

    private static String firstMissing(StateSnapshot state, Table<?> table, @Nullable List<ACLLink> links) {
        return ids(links).stream()
                .filter(id -> state.table(table).rows().get(AclTables.key(id)) == null)
                .map(id -> "it links to " + id + ", which has not been replicated")
                .findFirst()
                .orElse("");
    }

    private static ACLToken asToken(ACLRole role) {
        return new ACLTokenBuilder()
                .accessorId(role.id())
                .hash(role.hash())
                .policies(role.policies())
                .serviceIdentities(role.serviceIdentities())
                .nodeIdentities(role.nodeIdentities())
                .templatedPolicies(role.templatedPolicies())
                .build();
    }

    private static List<String> ids(@Nullable List<ACLLink> links) {
        return orEmpty(links).stream().map(link -> AclRows.key(link.id())).toList();
    }
}
