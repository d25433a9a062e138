package dev.praetor.agent.acl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.server.auth.Permissions;
import java.io.IOException;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class RecoveryTokenTest {

    @Test
    void grantsLocalAgentWriteAndNodeRead() throws IOException {
        AgentTokens tokens = new AgentTokens(null);
        tokens.set(AgentToken.RECOVERY, "secret");
        RecoveryToken token = new RecoveryToken(tokens, "n");

        Permissions rights = Objects.requireNonNull(token.rightsOf("secret"));
        assertThat(rights.allows(Resource.AGENT, Access.WRITE, "n")).isTrue();
        assertThat(rights.allows(Resource.AGENT, Access.READ, "other")).isFalse();
        assertThat(rights.allows(Resource.NODE, Access.READ, "other")).isTrue();
        assertThat(rights.allows(Resource.NODE, Access.WRITE, "n")).isFalse();
        assertThat(rights.allows(Resource.KEY, Access.READ, "k")).isFalse();
        assertThat(rights.accessorId()).isEqualTo("agent-recovery:n");
        assertThat(token.rightsOf("other")).isNull();
    }
}
