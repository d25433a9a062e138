package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An instance of a built-in policy template.
 *
 * @param templateId set by the server from the template name
 * @param datacenters where the policy applies; empty means everywhere
 */
@GoStruct("ACLTemplatedPolicy")
public record ACLTemplatedPolicy(
        @Key("TemplateID") String templateId,
        String templateName,
        @OmitEmpty @Nullable ACLTemplatedPolicyVariables templateVariables,
        @OmitEmpty @Nullable List<String> datacenters) {}
