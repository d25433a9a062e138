package dev.praetor.check;

/** The check types and their names in the API. */
public enum CheckKind {
    HTTP("http"),
    TCP("tcp"),
    UDP("udp"),
    GRPC("grpc"),
    OS_SERVICE("os_service"),
    DOCKER("docker"),
    SCRIPT("script"),
    H2PING("h2ping"),
    POSTGRESQL("postgresql"),
    ALIAS("alias"),
    TTL("ttl"),
    /** Created by an operator, and critical for as long as it exists. */
    MAINTENANCE("maintenance");

    private final String apiName;

    CheckKind(String apiName) {
        this.apiName = apiName;
    }

    public String apiName() {
        return apiName;
    }

    /** Returns the type that runs. If a definition sets several, the first in this order wins (semantics.md 5.6). */
    public static CheckKind running(Probe probe) {
        if (!probe.http().isEmpty()) {
            return HTTP;
        }
        if (!probe.tcp().isEmpty()) {
            return TCP;
        }
        if (!probe.udp().isEmpty()) {
            return UDP;
        }
        if (!probe.grpc().isEmpty()) {
            return GRPC;
        }
        if (!probe.osService().isEmpty()) {
            return OS_SERVICE;
        }
        if (!probe.dockerContainerId().isEmpty() && probe.hasScript()) {
            return DOCKER;
        }
        if (probe.hasScript()) {
            return SCRIPT;
        }
        if (!probe.h2Ping().isEmpty()) {
            return H2PING;
        }
        if (!probe.postgreSQL().isEmpty()) {
            return POSTGRESQL;
        }
        if (isAlias(probe)) {
            return ALIAS;
        }
        return TTL;
    }

    /** Returns the type that the API reports. Here gRPC takes precedence, whichever type runs. */
    public static CheckKind reported(Probe probe) {
        return probe.grpc().isEmpty() ? running(probe) : GRPC;
    }

    public static boolean isAlias(Probe probe) {
        return !probe.aliasNode().isEmpty() || !probe.aliasService().isEmpty();
    }

    /** Returns whether the check runs periodically. */
    public boolean isProbe() {
        return this != ALIAS && this != TTL && this != MAINTENANCE;
    }

    /** Returns whether the check runs a command, which requires script checks to be enabled. */
    public boolean runsCommand() {
        return this == DOCKER || this == SCRIPT;
    }
}
