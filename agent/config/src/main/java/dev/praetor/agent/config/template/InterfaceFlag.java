package dev.praetor.agent.config.template;

/** Interface flags, in Go's order. */
public enum InterfaceFlag {
    UP("up"),
    BROADCAST("broadcast"),
    LOOPBACK("loopback"),
    POINT_TO_POINT("pointtopoint"),
    MULTICAST("multicast");

    private final String goName;

    InterfaceFlag(String goName) {
        this.goName = goName;
    }

    String goName() {
        return goName;
    }
}
