package dev.praetor.agent.definition;

/**
 * A definition in the configuration is invalid, which prevents startup. The message names the definition and the
 * reason.
 */
public final class ConfiguredDefinitionException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public ConfiguredDefinitionException(String message) {
        super(message, null, false, false);
    }
}
