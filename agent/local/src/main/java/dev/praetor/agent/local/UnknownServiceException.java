package dev.praetor.agent.local;

/** A check refers to a service that is not registered on this agent. */
public final class UnknownServiceException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public UnknownServiceException(String serviceId) {
        super("ServiceID \"" + serviceId + "\" does not exist", null, false, false);
    }
}
