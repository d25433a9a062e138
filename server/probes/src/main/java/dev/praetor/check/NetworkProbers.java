package dev.praetor.check;

import dev.praetor.base.time.Timers;

/** Creates the probers that need only the network, for both agents and servers. Thread-safe. */
public record NetworkProbers(Timers timers, Dialer dialer, UrlDisplay display) {

    /** Creates the probers of an agent. */
    public NetworkProbers(Timers timers, Dialer dialer) {
        this(timers, dialer, UrlDisplay.REDACTED);
    }

    /**
     * Returns the prober for a definition.
     *
     * @param outputMaximum the number of response bytes to keep
     * @throws IllegalArgumentException if the check is not a network probe
     */
    public Prober create(CheckType type, int outputMaximum, CheckLog log) {
        Probe probe = type.probe();
        CheckKind kind = CheckKind.running(probe);
        return switch (kind) {
            case HTTP -> new HttpProber(type, outputMaximum, timers, dialer, display);
            case TCP -> new TcpProber(probe, timers, dialer, log);
            case UDP -> new UdpProber(probe, timers, dialer, log);
            case GRPC -> new GrpcProber(probe, timers, dialer);
            case H2PING -> new H2PingProber(probe, timers, dialer);
            case POSTGRESQL -> new PostgresProber(probe, outputMaximum, timers, dialer);
            case OS_SERVICE, DOCKER, SCRIPT, ALIAS, TTL, MAINTENANCE ->
                throw new IllegalArgumentException("a check of type " + kind.apiName() + " is not a network probe");
        };
    }
}
