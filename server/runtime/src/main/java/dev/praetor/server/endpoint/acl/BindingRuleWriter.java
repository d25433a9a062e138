package dev.praetor.server.endpoint.acl;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLAuthMethod;
import dev.praetor.model.acl.ACLBindingRule;
import dev.praetor.model.acl.ACLBindingRuleBatchDeleteRequest;
import dev.praetor.model.acl.ACLBindingRuleBatchSetRequest;
import dev.praetor.model.acl.ACLBindingRuleBuilder;
import dev.praetor.model.acl.ACLBindingRuleDeleteRequest;
import dev.praetor.model.acl.ACLBindingRuleSetRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.auth.method.BindingRule;
import dev.praetor.server.auth.method.Bindings;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.modules.MessageType;
import java.util.List;

/** Creates, updates and deletes binding rules (http-api.md rows 18, 20 and 21). Thread-safe. */
final class BindingRuleWriter {

    private final AclTools tools;
    private final Validators validators;

    BindingRuleWriter(AclTools tools, Validators validators) {
        this.tools = tools;
        this.validators = validators;
    }

    Reply<RpcResponse<ACLBindingRule>> set(ACLBindingRuleSetRequest request, Permissions permissions) {
        ACLBindingRule rule = request.bindingRule();
        if (rule.id().isEmpty()) {
            rule = ACLBindingRuleBuilder.from(rule).id(tools.newId()).build();
        } else {
            requireReplaceable(rule);
        }
        if (rule.authMethod().isEmpty()) {
            throw new RpcException("Invalid Binding Rule: no AuthMethod is set");
        }
        ACLAuthMethod method = tools.find(AclTables.AUTH_METHODS, rule.authMethod());
        if (method == null) {
            throw new RpcException("cannot find auth method with name \"" + rule.authMethod() + "\"");
        }
        ACLBindingRule toWrite = rule;
        // An update may keep an expression that only Consul supports.
        ACLBindingRule stored = tools.find(AclTables.BINDING_RULES, rule.id());
        boolean unchanged = stored != null && toBindingRule(stored).equals(toBindingRule(rule));
        return validators
                .runBlocking(() -> {
                    if (!unchanged) {
                        Bindings.check(
                                toBindingRule(toWrite),
                                validators.of(method).emptyIdentity(),
                                PolicyTemplates.INSTANCE);
                    }
                    return toWrite;
                })
                .then(checked -> tools.holding(
                        AclTables.BINDING_RULES, request.bindingRule().id(), checked, held -> {
                            if (!request.bindingRule().id().isEmpty()) {
                                requireReplaceable(checked);
                            }
                            return write(held, checked);
                        }));
    }

    private void requireReplaceable(ACLBindingRule rule) {
        ACLBindingRule existing = tools.find(AclTables.BINDING_RULES, rule.id());
        if (existing == null) {
            throw new RpcException("cannot find binding rule " + rule.id());
        }
        if (!rule.authMethod().isEmpty() && !rule.authMethod().equals(existing.authMethod())) {
            throw new RpcException("the AuthMethod field of an Binding Rule is immutable");
        }
    }

    /** Extracts the fields needed to evaluate a stored rule. */
    static BindingRule toBindingRule(ACLBindingRule rule) {
        return new BindingRule(
                rule.selector(),
                rule.bindType(),
                rule.bindName(),
                rule.bindVars() == null ? null : rule.bindVars().name());
    }

    private static Reply<RpcResponse<ACLBindingRule>> write(AclTools tools, ACLBindingRule rule) {
        return tools.write(
                MessageType.ACL_BINDING_RULE_SET,
                new ACLBindingRuleBatchSetRequest(List.of(rule)),
                "binding rule upsert",
                AclTables.BINDING_RULES,
                rule.id());
    }

    Reply<RpcResponse<Boolean>> delete(ACLBindingRuleDeleteRequest request, Permissions permissions) {
        AclIds.require(request.bindingRuleId(), "binding rule");
        tools.requireExisting(AclTables.BINDING_RULES, request.bindingRuleId(), "binding rule");
        return tools.propose(
                        MessageType.ACL_BINDING_RULE_DELETE,
                        new ACLBindingRuleBatchDeleteRequest(List.of(request.bindingRuleId())),
                        "binding rule delete")
                .map(_ -> Responses.unshared(true));
    }
}
