package dev.praetor.agent.config;

/**
 * Security settings that are not implemented. Enabling one prevents startup, so that the agent is never silently less
 * secure than configured (docs/divergence.md).
 */
final class UnsupportedKeys {

    private static final String[] SWITCHES = {
        "auto_config.authorization.enabled", "auto_config.enabled", "auto_encrypt.allow_tls", "auto_encrypt.tls",
    };

    private UnsupportedKeys() {}

    /** Rejects the first such key that is enabled. */
    static void check(Settings settings) throws ConfigException {
        for (String key : SWITCHES) {
            if (settings.flag(key, false)) {
                throw new ConfigException(key + " = true is not supported yet");
            }
        }
    }
}
