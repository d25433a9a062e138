package dev.praetor.agent.acl;

import dev.praetor.agent.config.AclConfig;
import java.time.Duration;

/** ACL configurations for tests. */
final class AclFixture {

    private AclFixture() {}

    /** Returns a configuration whose tokens can be set at runtime. */
    static AclConfig acl(boolean persistence, AclConfig.Tokens tokens) {
        return new AclConfig(
                true,
                false,
                "extend-cache",
                Duration.ofSeconds(30),
                Duration.ofSeconds(30),
                Duration.ZERO,
                false,
                false,
                persistence,
                tokens);
    }

    static AclConfig.Tokens tokens(String defaultToken, String agent, String recovery, String dns) {
        return new AclConfig.Tokens(defaultToken, agent, recovery, "", "", dns, "");
    }
}
