package dev.praetor.server.endpoint.follow;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.follow.FollowTarget;
import dev.praetor.model.request.HealthFilter;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.server.auth.AclLookup;
import dev.praetor.server.endpoint.history.JournalReads;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.Builtin;
import dev.praetor.state.config.FindPolicies;
import dev.praetor.state.kv.KeyReads;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this server can tell which rows a stream's client saw at an index. If not, the client gets a
 * snapshot.
 */
record ResumeRules(JournalReads reads, boolean aclsEnabled) {

    /**
     * Returns whether a token certainly has the permissions that it had at an index, or at its creation if that came
     * later.
     */
    boolean hasSamePermissions(String secret, @Unsigned long index) {
        if (!aclsEnabled) {
            return true;
        }
        StateSnapshot state = reads.consensus().snapshot();
        ACLToken token = state.table(AclTables.TOKENS)
                .rows(AclTables.TOKENS_BY_SECRET)
                .get(AclTables.secretKey(secret.isEmpty() ? Builtin.ANONYMOUS_SECRET : secret));
        AclLookup lookup = AclLookup.in(state);
        // A link to a deleted policy or role does not say when that was deleted.
        if (token == null || isEditedAfter(token.raftIndex(), index) || !lookup.hasAll(token)) {
            return false;
        }
        List<ACLRole> roles = links(token.roles())
                .map(lookup::role)
                .map(Objects::requireNonNull)
                .toList();
        Stream<RaftIndex> policies = Stream.concat(
                        links(token.policies()), roles.stream().flatMap(role -> links(role.policies())))
                .map(id -> Objects.requireNonNull(lookup.policy(id)).raftIndex());
        return Stream.concat(roles.stream().map(ACLRole::raftIndex), policies)
                .noneMatch(row -> isEditedAfter(row, index));
    }

    private static Stream<String> links(@Nullable List<ACLLink> links) {
        return links == null ? Stream.empty() : links.stream().map(ACLLink::id);
    }

    private static boolean isEditedAfter(RaftIndex row, @Unsigned long index) {
        return row.modifyIndex() != row.createIndex() && Long.compareUnsigned(row.modifyIndex(), index) > 0;
    }

    /** A past read ignores protect thresholds, so it may lack instances that the client saw. */
    private boolean mayHaveBeenProtected(FollowTarget target, @Unsigned long index) {
        List<String> services;
        if (target.service() != null && target.service().healthFilterType() != HealthFilter.NONE) {
            services = List.of(target.service().serviceName());
        } else if (target.health() != null && target.health().passing()) {
            services = Objects.requireNonNullElse(target.health().services(), List.of());
        } else {
            return false;
        }
        StateSnapshot state = reads.consensus().snapshot();
        return Long.compareUnsigned(FindPolicies.lastThresholdChange(state), index) > 0
                || !FindPolicies.thresholds(state, services).isEmpty();
    }

    /** Returns whether the journal records every kind of change that can have added or removed a row since an index. */
    Reply<Boolean> isRecorded(FollowTarget target, String filter, @Unsigned long index) {
        if (!target.isKeys()) {
            // The journal has neither the services of peers nor changes to only the output of a check.
            ServiceSpecificRequest service = target.service();
            return Reply.of(!filter.contains("Output")
                    && !mayHaveBeenProtected(target, index)
                    && (service == null || service.peerName().isEmpty()));
        }
        if (!target.recurse()) {
            // The past read of an excluded key fails by itself.
            return Reply.of(true);
        }
        return reads.read(
                false,
                view -> view.excludedAfter(index).stream()
                        .filter(excluded -> excluded.startsWith(target.key())
                                || target.key().startsWith(excluded))
                        .map(excluded -> excluded.startsWith(target.key()) ? excluded : target.key())
                        .allMatch(
                                prefix -> Long.compareUnsigned(KeyReads.lastChange(view.state(), prefix), index) <= 0));
    }
}
