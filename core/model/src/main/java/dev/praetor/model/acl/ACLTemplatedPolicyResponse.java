package dev.praetor.model.acl;

import dev.praetor.model.acl.rule.PolicyTemplate;
import dev.praetor.model.wire.GoStruct;

/** The API representation of a {@link PolicyTemplate}. */
@GoStruct("ACLTemplatedPolicyResponse")
public record ACLTemplatedPolicyResponse(String templateName, String schema, String template, String description) {

    public static ACLTemplatedPolicyResponse of(PolicyTemplate template) {
        return new ACLTemplatedPolicyResponse(
                template.templateName(), template.schema(), template.template(), template.description());
    }
}
