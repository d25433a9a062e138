package dev.praetor.cli.command.acl;

import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.JsonLayout;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Formats a token with all rules that apply to it, as resolved by the agent, followed by the default and down policies.
 */
public final class ExpandedTokenView implements AclView {

    private static final JsonLayout LAYOUT = JsonLayout.ofStrings()
            .list("ExpandedPolicies", new PolicyView().jsonLayout())
            .list("ExpandedRoles", new RoleView().jsonLayout())
            .with(null, "NamespaceDefaultPolicyIDs", "NamespaceDefaultRoleIDs")
            .with("", "AgentACLDefaultPolicy", "AgentACLDownPolicy", "ResolvedByAgent")
            .and(TokenView.LAYOUT);

    @Override
    public JsonLayout jsonLayout() {
        return LAYOUT;
    }

    @Override
    public void appendPretty(StringBuilder out, Map<String, @Nullable Object> token, boolean meta) {
        TokenView.appendHeader(out, token, meta);
        new ExpandedGrants(out, token).append();
        out.append("""
            === End of Authorizer Layer 0: Token ===
            === Start of Authorizer Layer 2: Agent Configuration Defaults (Inherited) ===
            Description: Defined at request-time by the agent that resolves the ACL token; other agents may have \
            different configuration defaults
            """);
        out.append("Resolved By Agent: ").append(GoQuote.quote(Fields.text(token, "ResolvedByAgent")));
        out.append("\n\nDefault Policy: ").append(Fields.text(token, "AgentACLDefaultPolicy"));
        out.append("\n\tDescription: Backstop rule used if no preceding layer has a matching rule (refer to"
                + " default_policy option in agent configuration)");
        out.append("\n\nDown Policy: ").append(Fields.text(token, "AgentACLDownPolicy"));
        out.append("\n\tDescription: Defines what to do if this Token's information cannot be read from the"
                + " primary_datacenter (refer to down_policy option in agent configuration)\n\n");
    }

    @Override
    public void appendPrettyListItem(StringBuilder out, Map<String, @Nullable Object> token, boolean meta) {
        appendPretty(out, token, meta);
    }
}
