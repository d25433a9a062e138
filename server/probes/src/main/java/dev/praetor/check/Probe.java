package dev.praetor.check;

import dev.praetor.base.Lists;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.socket.HostPort;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.Alias;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The probe settings shared by standalone checks and service checks. If several types are set, {@link CheckKind}
 * decides which runs. The aliases are alternative field names in the HTTP API (semantics.md A.4).
 *
 * @param scriptArgs the command and its arguments
 * @param interval the time from the end of one run to the start of the next
 * @param timeout the timeout per run; zero for the type's default
 * @param ttl how long a status update is valid
 * @param successBeforePassing consecutive successes before the check passes
 * @param failuresBeforeWarning consecutive failures before the check warns; zero means {@code failuresBeforeCritical}
 * @param failuresBeforeCritical consecutive failures before the check is critical
 * @param deregisterCriticalServiceAfter how long the check may be critical before its service is deregistered; zero for
 *     no limit
 * @param outputMaxSize the output limit in bytes; zero for the agent's setting
 * @param expectStatus the only HTTP status codes that pass; null or empty for the default rule
 * @param expectBody an RE2 expression that the HTTP response body must match, or empty
 * @param postgreSQL the URL of a database to log in to, which may contain a password
 * @param role {@code primary} or {@code replica} if the database must have that role, or empty
 * @param maxLag how far a replica may be behind; null or zero for no limit
 */
@GoStruct("CheckType")
public record Probe(
        @Alias({"args", "script_args"}) @Nullable List<String> scriptArgs,
        @Key("HTTP") String http,
        @Key("H2PING") String h2Ping,
        @Alias("h2ping_use_tls") @Nullable Boolean h2PingUseTLS,
        @Nullable Map<String, List<String>> header,
        String method,
        String body,
        @Key("TCP") String tcp,
        @Key("TCPUseTLS") @Alias("tcp_use_tls") boolean tcpUseTLS,
        @Key("UDP") String udp,
        Duration interval,
        String aliasNode,
        String aliasService,

        @Key("DockerContainerID") @Alias("docker_container_id")
        String dockerContainerId,

        String shell,
        @Key("GRPC") String grpc,
        @Key("GRPCUseTLS") @Alias("grpc_use_tls") boolean grpcUseTLS,
        @Key("OSService") String osService,
        @Key("TLSServerName") @Alias("tls_server_name") String tlsServerName,
        @Key("TLSSkipVerify") @Alias("tls_skip_verify") boolean tlsSkipVerify,
        Duration timeout,
        @Key("TTL") Duration ttl,
        int successBeforePassing,
        int failuresBeforeWarning,
        int failuresBeforeCritical,
        @Alias("deregister_critical_service_after") Duration deregisterCriticalServiceAfter,
        int outputMaxSize,

        @Addition(json = true) @OmitEmpty @Alias("expect_status") @Nullable
        List<Integer> expectStatus,

        @Addition(json = true) @OmitEmpty @Alias("expect_body")
        String expectBody,

        @Addition(json = true) @OmitEmpty String postgreSQL,
        @Addition(json = true) @OmitEmpty String role,

        @Addition(json = true) @OmitEmpty @Alias("max_lag") @Nullable
        Duration maxLag) {

    private static final Duration EARLY_UDP_TIMEOUT = Duration.ofMillis(500);

    /** Whether a command is set, for a script or Docker check. */
    public boolean hasScript() {
        return scriptArgs != null && !scriptArgs.isEmpty();
    }

    /** Returns the timeout per run: 30 seconds for a command and 10 for the other types, unless one is set. */
    Duration effectiveTimeout() {
        return timeout.isPositive()
                ? timeout
                : Duration.ofSeconds(CheckKind.running(this).runsCommand() ? 30 : 10);
    }

    /**
     * Returns how long the slowest of some checks can take to change its status after the service has broken or recovered.
     * A broken service may hang, so each failure can take the whole timeout. An alias check counts as zero.
     */
    public static Duration longestDelay(Stream<Probe> probes) {
        return Duration.ofNanos(probes.mapToLong(Probe::delayNanos).max().orElse(0));
    }

    private long delayNanos() {
        if (!CheckKind.running(this).isProbe()) {
            return GoDuration.nanoseconds(ttl);
        }
        // No check runs more than once a second. The conversion from double saturates.
        double pause = Math.max(1e9, (double) GoDuration.nanoseconds(interval));
        double run = (double) GoDuration.nanoseconds(effectiveTimeout());
        return (long) Math.max(Math.max(1, failuresBeforeCritical) * (pause + run), successBeforePassing * pause + run);
    }

    /** Returns whether another probe tests the same endpoint, whatever its timing and thresholds are. */
    public boolean hasSameTarget(Probe other) {
        return target().equals(other.target());
    }

    private List<Object> target() {
        return List.of(
                http,
                h2Ping,
                tcp,
                udp,
                grpc,
                postgreSQL,
                aliasNode,
                aliasService,
                dockerContainerId,
                Lists.orEmpty(scriptArgs));
    }

    /** Returns the settings for an early probe. A closed UDP port is reported at once, whereas a success may take the whole timeout. */
    public Probe early() {
        return CheckKind.running(this) == CheckKind.UDP && effectiveTimeout().compareTo(EARLY_UDP_TIMEOUT) > 0
                ? ProbeBuilder.from(this).timeout(EARLY_UDP_TIMEOUT).build()
                : this;
    }

    /** Returns the settings for a single probe, whose result is not compared with others. */
    public Probe withoutThresholds() {
        return ProbeBuilder.from(this)
                .successBeforePassing(0)
                .failuresBeforeWarning(0)
                .failuresBeforeCritical(0)
                .build();
    }

    /** Returns whether an agent saves whether this check was healthy, because one probe after a crash may not show that. */
    public boolean needsHealthMemory() {
        return successBeforePassing > 1 || CheckKind.running(this) == CheckKind.POSTGRESQL;
    }

    /** Returns the name to send with SNI and to verify. */
    String serverName(HostPort target) {
        return tlsServerName.isEmpty() ? target.host() : tlsServerName;
    }

    /** Omits the settings, because URLs, headers and bodies may hold secrets. */
    @Override
    public String toString() {
        return "Probe[" + CheckKind.running(this).apiName() + "]";
    }
}
