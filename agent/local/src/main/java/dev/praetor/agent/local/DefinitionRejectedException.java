package dev.praetor.agent.local;

/** This agent cannot run a definition. The message matches Consul's. Retrying fails until the configuration changes. */
public final class DefinitionRejectedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public DefinitionRejectedException(String message) {
        super(message, null, false, false);
    }
}
