package dev.praetor.server.recovery;

import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.acl.rule.RuleSet;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.table.StateReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The check of {@code doctor} for stored policies with a restriction that has no effect. Pure. */
final class PolicyCheck {
    private static final int MAX_NAMED = 5;

    private PolicyCheck() {}

    /** Only a caller with {@code acl:read} learns the names. */
    static Optional<Observation> of(StateReader state, Authorizer caller) {
        List<String> found = new ArrayList<>();
        for (ACLPolicy policy :
                state.table(AclTables.POLICIES).rows().prefix(new byte[0]).toList()) {
            String restriction = RuleSet.ignoredRestrictionOf(policy.rules());
            if (!restriction.isEmpty()) {
                found.add(policy.name() + " (" + restriction + ")");
            }
        }
        if (found.isEmpty()) {
            return Optional.empty();
        }
        String names = caller.allows(Resource.ACL, Access.READ, "")
                ? found.stream().sorted().limit(MAX_NAMED).collect(Collectors.joining(", "))
                : "their names require acl:read";
        return Optional.of(Problem.POLICY_RESTRICTION_IGNORED.observed(
                "ACL policies allow more than their rules say, " + found.size() + " in all: " + names));
    }
}
