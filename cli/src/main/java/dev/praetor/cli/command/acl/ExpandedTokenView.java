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
            Description: These settings come from the agent below and can vary between agents
            """);
        out.append("Resolved By Agent: ").append(GoQuote.quote(Fields.text(token, "ResolvedByAgent")));
        out.append("\n\nDefault Policy: ").append(Fields.text(token, "AgentACLDefaultPolicy"));
        out.append("\n\tDescription: Applies when no rule above matches (acl.default_policy)");
        out.append("\n\nDown Policy: ").append(Fields.text(token, "AgentACLDownPolicy"));
        out.append(
                "\n\tDescription: Applies when the primary datacenter cannot resolve the token (acl.down_policy)\n\n");
    }

    @Override
    public void appendPrettyListItem(StringBuilder out, Map<String, @Nullable Object> token, boolean meta) {
        appendPretty(out, token, meta);
    }
}
