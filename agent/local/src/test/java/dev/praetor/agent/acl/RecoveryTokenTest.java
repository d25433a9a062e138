package dev.praetor.agent.acl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.protocol.auth.Permissions;
import java.io.IOException;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class RecoveryTokenTest {

    @Test
    void grantsLocalAgentWriteAndNodeRead() throws IOException {
        AgentTokens tokens = new AgentTokens(null);
        tokens.set(AgentToken.RECOVERY, "secret");
        RecoveryToken token = new RecoveryToken(tokens, "n");

        Permissions permissions = Objects.requireNonNull(token.permissionsOf("secret"));
        assertThat(permissions.allows(Resource.AGENT, Access.WRITE, "n")).isTrue();
        assertThat(permissions.allows(Resource.AGENT, Access.READ, "other")).isFalse();
        assertThat(permissions.allows(Resource.NODE, Access.READ, "other")).isTrue();
        assertThat(permissions.allows(Resource.NODE, Access.WRITE, "n")).isFalse();
        assertThat(permissions.allows(Resource.KEY, Access.READ, "k")).isFalse();
        assertThat(permissions.accessorId()).isEqualTo("agent-recovery:n");
        assertThat(token.permissionsOf("other")).isNull();
    }
}
