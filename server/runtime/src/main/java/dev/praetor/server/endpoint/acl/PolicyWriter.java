package dev.praetor.server.endpoint.acl;

import static dev.praetor.base.Lists.orEmpty;

import com.google.re2j.Pattern;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBatchDeleteRequest;
import dev.praetor.model.acl.ACLPolicyBatchSetRequest;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLPolicyDeleteRequest;
import dev.praetor.model.acl.ACLPolicySetRequest;
import dev.praetor.model.acl.rule.RuleSet;
import dev.praetor.model.acl.rule.RulesException;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.ContentHash;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.Uuids;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.Builtin;
import dev.praetor.state.modules.MessageType;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates, updates and deletes policies (http-api.md rows 6, 8 and 9). Thread-safe. */
final class PolicyWriter {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.acl");
    private static final int MAX_NAME_LENGTH = 128;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]+(/[A-Za-z0-9_-]*)?|/[A-Za-z0-9_-]*");

    private final AclTools tools;

    PolicyWriter(AclTools tools) {
        this.tools = tools;
    }

    Reply<RpcResponse<ACLPolicy>> set(ACLPolicySetRequest request, Permissions permissions) {
        ACLPolicy policy = request.policy();
        requireName(policy.name());
        ACLPolicy sameName = tools.find(AclTables.POLICIES, AclTables.POLICIES_BY_NAME, policy.name());
        if (policy.id().isEmpty()) {
            if (sameName != null) {
                throw new RpcException(
                        "Invalid Policy: A Policy with Name " + GoQuote.quote(policy.name()) + " already exists");
            }
            policy = ACLPolicyBuilder.from(policy).id(tools.newId()).build();
        } else {
            requireReplaceable(policy);
            if (sameName != null && !sameName.id().equals(policy.id())) {
                throw new RpcException(
                        "Invalid Policy: A policy with name " + GoQuote.quote(policy.name()) + " already exists");
            }
        }
        List<String> warnings = parse(policy).warnings();
        ACLPolicy written = ContentHash.with(policy);
        return tools.write(
                        MessageType.ACL_POLICY_SET,
                        new ACLPolicyBatchSetRequest(List.of(written)),
                        "policy upsert",
                        AclTables.POLICIES,
                        written.id())
                .map(response -> {
                    for (String warning : warnings) {
                        LOG.atWarn()
                                .addKeyValue("policy", written.name())
                                .addKeyValue("warning", warning)
                                .log("ACL policy has a rule without effect");
                    }
                    return response;
                });
    }

    private static void requireName(String name) {
        if (name.isEmpty()) {
            throw new RpcException("Invalid Policy: no Name is set");
        }
        if (name.length() > MAX_NAME_LENGTH) {
            throw invalidName("Length must be greater than 0 and less than " + MAX_NAME_LENGTH);
        }
        if (name.startsWith("/") || name.startsWith("builtin/")) {
            throw invalidName("Names cannot be prefixed with '/' or 'builtin/'");
        }
        if (!NAME.matcher(name).matches()) {
            throw invalidName("Only alphanumeric characters, a single '/', '-' and '_' are allowed");
        }
    }

    private static RpcException invalidName(String rule) {
        return new RpcException("Invalid Policy: invalid Name. " + rule);
    }

    private void requireReplaceable(ACLPolicy policy) {
        if (!Uuids.isValid(policy.id())) {
            throw new RpcException("Policy ID invalid UUID");
        }
        ACLPolicy existing = tools.find(AclTables.POLICIES, policy.id());
        if (existing == null) {
            throw new RpcException("cannot find policy " + policy.id());
        }
        if (!Builtin.isPolicy(policy.id())) {
            return;
        }
        if (!Objects.equals(orEmpty(policy.datacenters()), orEmpty(existing.datacenters()))) {
            throw new RpcException("Changing the Datacenters of the " + existing.name() + " policy is not permitted");
        }
        if (!policy.rules().equals(existing.rules())) {
            throw new RpcException(
                    "Changing the Rules for the builtin " + existing.name() + " policy is not permitted");
        }
    }

    /** An update may keep stored rules that a new policy could not have. */
    private RuleSet parse(ACLPolicy policy) {
        String rules = policy.rules();
        ACLPolicy stored = tools.find(AclTables.POLICIES, policy.id());
        RuleSet.requireHeadroom(rules);
        try {
            if (stored != null && stored.rules().equals(rules)) {
                return RuleSet.parseStored(rules);
            }
            RuleSet parsed = RuleSet.parse(rules);
            if (!parsed.ignoredRestriction().isEmpty()) {
                throw new RpcException("Invalid Policy: a restriction would have no effect: "
                        + parsed.ignoredRestriction()
                        + ". Correct or remove that part. Rules must not be inside a partition or namespace block");
            }
            return parsed;
        } catch (RulesException e) {
            throw new RpcException(String.valueOf(e.getMessage()));
        }
    }

    /** Tokens and roles keep their now dangling links to the policy. */
    Reply<RpcResponse<String>> delete(ACLPolicyDeleteRequest request, Permissions permissions) {
        AclIds.require(request.policyId(), "policy");
        ACLPolicy policy = tools.requireExisting(AclTables.POLICIES, request.policyId(), "policy");
        if (Builtin.isPolicy(policy.id())) {
            throw new RpcException("Delete operation not permitted on the builtin " + policy.name() + " policy");
        }
        return tools.propose(
                        MessageType.ACL_POLICY_DELETE,
                        new ACLPolicyBatchDeleteRequest(List.of(policy.id())),
                        "policy delete")
                .map(_ -> Responses.unshared(policy.name()));
    }
}
