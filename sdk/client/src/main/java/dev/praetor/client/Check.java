package dev.praetor.client;

import dev.praetor.client.json.DurationText;
import dev.praetor.client.json.JsonText;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * A health check for a service instance.
 *
 * {@snippet lang = java :
 * Service web = Service.named("web").port(8080).check(Check.http("/health").every(Duration.ofSeconds(5)));
 * Service cache = Service.named("cache").port(6379).check(Check.tcp().timeout(Duration.ofSeconds(1)));
 * Service worker = Service.named("worker").check(Check.heartbeat(() -> true));
 * }
 *
 * <p>The agent runs a check every 10 seconds by default. Network checks connect to the instance's address and port
 * unless {@link #at} is set. Immutable: each setter returns a copy.
 */
public final class Check {
    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(10);
    private static final Pattern URL = Pattern.compile("(?is)[a-z][a-z0-9+.-]*://.*");

    /** The TTL, in heartbeat intervals. */
    private static final int HEARTBEATS = 3;

    /** The network checks are named after the field that holds their target. */
    private enum Type {
        HTTP,
        TCP,
        UDP,
        GRPC,
        H2PING,
        POSTGRESQL,
        SCRIPT,
        ALIAS,
        HEARTBEAT
    }

    /** A heartbeat's condition that also gives the reason for a failure. */
    private record Diagnosis(Supplier<Optional<String>> problem) implements BooleanSupplier {
        @Override
        public boolean getAsBoolean() {
            return problem.get().isEmpty();
        }
    }

    private final Type type;
    private final String path;
    private final Optional<BooleanSupplier> healthy;
    private final Duration interval;
    private final String address;
    private final boolean tls;
    private final Map<String, Object> options;

    private Check(
            Type type,
            String path,
            Optional<BooleanSupplier> healthy,
            Duration interval,
            String address,
            boolean tls,
            Map<String, Object> options) {
        this.type = type;
        this.path = path;
        this.healthy = healthy;
        this.interval = interval;
        this.address = address;
        this.tls = tls;
        this.options = options;
    }

    private static Check of(Type type, String name, String path) {
        return new Check(type, path, Optional.empty(), DEFAULT_INTERVAL, "", false, Map.of("Name", name));
    }

    /**
     * Returns a check in which the agent sends an HTTP request. A 2xx status passes, 429 is a warning, and anything
     * else is critical.
     *
     * @param target a path on the instance, such as {@code /health}, or a full URL
     * @return the check
     */
    public static Check http(String target) {
        if (!URL.matcher(target).matches()) {
            return of(Type.HTTP, "HTTP " + target, target);
        }
        if (!target.matches("(?is)https?://[^/].*")) {
            throw new IllegalArgumentException("An HTTP check needs a path, or an http or https URL with a host.");
        }
        return of(Type.HTTP, "HTTP", target);
    }

    /**
     * Returns a check that passes if the agent can open a TCP connection.
     *
     * @return the check
     */
    public static Check tcp() {
        return of(Type.TCP, "TCP", "");
    }

    /**
     * Returns a check that passes unless sending a UDP datagram fails.
     *
     * @return the check
     */
    public static Check udp() {
        return of(Type.UDP, "UDP", "");
    }

    /**
     * Returns a check that uses the gRPC health checking protocol.
     *
     * @param service the gRPC service to check, or an empty string for the whole server
     * @return the check
     */
    public static Check grpc(String service) {
        return of(Type.GRPC, "gRPC", service);
    }

    /**
     * Returns a check that passes if the instance responds to an HTTP/2 ping.
     *
     * @return the check
     */
    public static Check h2ping() {
        return of(Type.H2PING, "HTTP/2 ping", "");
    }

    /**
     * Returns a check that passes if the agent can log in to a PostgreSQL server. Consul agents reject it.
     *
     * @param url such as {@code postgres://user:password@host:5432/db?sslmode=require}
     * @return the check
     */
    public static Check postgres(URI url) {
        if (!url.toString().matches("(?i)postgres(ql)?://[^/]+@.+")) {
            throw new IllegalArgumentException("A PostgreSQL check needs a URL like postgres://user:password@host/db.");
        }
        return of(Type.POSTGRESQL, "PostgreSQL", "").option("PostgreSQL", url.toString());
    }

    /**
     * Returns a check in which the agent runs a command. Exit status 0 passes, 1 is a warning, and anything else is
     * critical. The agent needs {@code enable_script_checks}.
     *
     * @param command the program and its arguments
     * @return the check
     */
    public static Check script(String... command) {
        if (command.length == 0) {
            throw new IllegalArgumentException("A script check needs a command.");
        }
        return of(Type.SCRIPT, "script", "").option("Args", List.of(command));
    }

    /**
     * Returns a check like {@link #script} that runs its command in a Docker container.
     *
     * @param container the container ID or name
     * @param command the program and its arguments
     * @return the check
     */
    public static Check docker(String container, String... command) {
        return script(command).named("Docker").option("DockerContainerID", container);
    }

    /**
     * Returns a check that passes while a Windows service is running.
     *
     * @param name the name of the Windows service
     * @return the check
     */
    public static Check osService(String name) {
        return of(Type.SCRIPT, "OS service " + name, "").option("OSService", name);
    }

    /**
     * Returns a check that mirrors the health of another instance on the same agent.
     *
     * @param serviceId the ID of the other instance
     * @return the check
     */
    public static Check alias(String serviceId) {
        return of(Type.ALIAS, "alias of " + serviceId, "").option("AliasService", serviceId);
    }

    /**
     * Returns a TTL check in which the client reports its own health, every 4 seconds by default. Use it for instances
     * that no agent can reach. The check turns critical after three intervals without a report.
     *
     * @param healthy called before each report; an exception counts as {@code false}
     * @return the check
     */
    public static Check heartbeat(BooleanSupplier healthy) {
        return new Check(
                Type.HEARTBEAT,
                "",
                Optional.of(healthy),
                Duration.ofSeconds(4),
                "",
                false,
                Map.of("Name", "heartbeat"));
    }

    /**
     * Returns a {@linkplain #heartbeat heartbeat check} that tells operators why it fails.
     *
     * {@snippet lang = java :
     * Check disk = Check.heartbeatUnless(() -> Optional.of("The disk is full."));
     * }
     *
     * @param problem called before each report. An empty result passes. Otherwise the check is critical, and the first
     *     1,000 characters become its output. An exception also counts as a failure
     * @return the check
     */
    public static Check heartbeatUnless(Supplier<Optional<String>> problem) {
        return heartbeat(new Diagnosis(problem));
    }

    /**
     * Sets the interval.
     *
     * @param time the interval, at least one second
     * @return a modified copy
     */
    public Check every(Duration time) {
        if (time.compareTo(Duration.ofSeconds(1)) < 0) {
            throw new IllegalArgumentException("The check interval must be at least one second, got " + time + ".");
        }
        return new Check(type, path, healthy, time, address, tls, options);
    }

    /**
     * Sets how long the agent waits for the result of a network or script check.
     *
     * @param time the timeout
     * @return a modified copy
     */
    public Check timeout(Duration time) {
        require(type != Type.HEARTBEAT && type != Type.ALIAS, "timeout");
        if (time.isNegative() || time.isZero()) {
            throw new IllegalArgumentException("The check timeout must be positive, got " + time + ".");
        }
        return option("Timeout", time);
    }

    /**
     * Sets the name that operators see.
     *
     * @param name the check name
     * @return a modified copy
     */
    public Check named(String name) {
        return option("Name", name);
    }

    /**
     * Directs a network check to another address than that of the instance, such as a management port.
     *
     * @param host the IP address or host name, as the agent sees it
     * @param port the port
     * @return a modified copy
     */
    public Check at(String host, int port) {
        require(isNetwork() && !isUrl(), "at");
        if (host.isEmpty() || port < 1 || port > 65_535) {
            throw new IllegalArgumentException(
                    "Expected a host and a port from 1 to 65535, got " + host + ":" + port + ".");
        }
        return new Check(type, path, healthy, interval, authority(host, port), tls, options);
    }

    /**
     * Makes an HTTP, TCP, gRPC or HTTP/2 check use TLS.
     *
     * {@snippet lang = java :
     * Check https = Check.http("/health").tls().option("TLSServerName", "web.internal");
     * }
     *
     * @return a modified copy
     */
    public Check tls() {
        require(isNetwork() && type != Type.UDP && !isUrl(), "tls");
        return new Check(type, path, healthy, interval, address, true, options);
    }

    /**
     * Makes an HTTP check pass with exactly these status codes. All others are critical. Consul agents reject it.
     *
     * @param codes at least one code from 100 to 599
     * @return a modified copy
     */
    public Check expectStatus(int... codes) {
        require(type == Type.HTTP, "expectStatus");
        List<Integer> list = Arrays.stream(codes).boxed().toList();
        if (list.isEmpty() || list.stream().anyMatch(code -> code < 100 || code > 599)) {
            throw new IllegalArgumentException("Expected status codes from 100 to 599, got " + list + ".");
        }
        return option("ExpectStatus", list);
    }

    /**
     * Makes an HTTP check critical unless an expression matches within the first 64 KiB of the response body. Consul
     * agents reject it.
     *
     * @param expression an RE2 expression of at most 1,024 bytes, which the agent validates during registration
     * @return a modified copy
     */
    public Check expectBody(String expression) {
        require(type == Type.HTTP, "expectBody");
        return option("ExpectBody", expression);
    }

    /**
     * Makes a PostgreSQL check critical while the server has the other role. The instance stays registered meanwhile.
     *
     * @param role the required role
     * @return a modified copy
     */
    public Check role(Role role) {
        require(type == Type.POSTGRESQL, "role");
        return option("Role", role.name().toLowerCase(Locale.ROOT));
    }

    /**
     * Keeps a replica out of discovery while it lags by more than a limit, as long as a primary and another replica serve.
     * The check also needs {@link Role#REPLICA}.
     *
     * @param limit the greatest age of the last replayed transaction while newer WAL is waiting
     * @return a modified copy
     */
    public Check maxLag(Duration limit) {
        require(type == Type.POSTGRESQL, "maxLag");
        return option("MaxLag", limit);
    }

    /**
     * Sets any field of the agent's check definition, such as {@code Method}, {@code Header}, {@code TLSSkipVerify},
     * {@code FailuresBeforeCritical} or {@code DeregisterCriticalServiceAfter}.
     *
     * @param field the JSON name
     * @param value a duration, string, number, boolean, list or map
     * @return a modified copy
     */
    public Check option(String field, Object value) {
        Map<String, Object> more = new LinkedHashMap<>(options);
        more.put(field, value instanceof Duration duration ? DurationText.write(duration) : value);
        if (field.equalsIgnoreCase("CheckID")) {
            throw new IllegalArgumentException("The client assigns the CheckID. Use named(…) to label a check.");
        }
        // Fails here, instead of during registration, if the value is not JSON.
        JsonText.write(more);
        return new Check(type, path, healthy, interval, address, tls, more);
    }

    /**
     * Returns the path or URL of an HTTP check, or the service of a gRPC check.
     *
     * @return the path, or an empty string for other checks
     */
    public String path() {
        return path;
    }

    /**
     * Returns the function that the client calls before each report.
     *
     * @return the function, or empty unless this is a heartbeat check
     */
    public Optional<BooleanSupplier> healthy() {
        return healthy;
    }

    /**
     * Evaluates a heartbeat check. Other checks run on the agent, so they never have a problem here.
     *
     * @return empty if the check passes, and otherwise its output, which may be an empty string
     */
    public Optional<String> problem() {
        BooleanSupplier condition = healthy.orElse(() -> true);
        if (condition instanceof Diagnosis diagnosis) {
            return diagnosis.problem().get();
        }
        return condition.getAsBoolean() ? Optional.empty() : Optional.of("");
    }

    /**
     * Returns the time between two checks.
     *
     * @return the interval
     */
    public Duration interval() {
        return interval;
    }

    /**
     * Returns the check definition that the client sends to the agent.
     *
     * @param service the instance to check
     * @return the fields, by JSON name
     * @throws IllegalArgumentException if the check needs a port and the instance has none
     */
    public Map<String, Object> definition(Service service) {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (isNetwork()) {
            fields.put(type.name(), isUrl() ? path : target(service));
        }
        if (type == Type.HEARTBEAT) {
            fields.put("TTL", DurationText.write(interval.multipliedBy(HEARTBEATS)));
        } else if (type != Type.ALIAS) {
            fields.put("Interval", DurationText.write(interval));
        }

        // Of all checks, only HTTP/2 pings use TLS by default.
        if (type == Type.H2PING || tls && type != Type.HTTP) {
            fields.put(type.name() + "UseTLS", tls);
        }
        fields.putAll(options);
        return fields;
    }

    private String target(Service service) {
        if (address.isEmpty() && service.port() == 0) {
            throw new IllegalArgumentException("The " + type + " check of " + service.name()
                    + " needs a port. Set one with Service.port or Check.at.");
        }
        // A service without an address runs on the agent's host.
        String host = service.address().isEmpty() ? "127.0.0.1" : service.address();
        String authority = address.isEmpty() ? authority(host, service.port()) : address;
        if (type == Type.HTTP) {
            return (tls ? "https://" : "http://") + authority + (path.startsWith("/") ? path : "/" + path);
        }
        return path.isEmpty() ? authority : authority + "/" + path;
    }

    private static String authority(String host, int port) {
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }

    private boolean isNetwork() {
        return type != Type.POSTGRESQL && type != Type.SCRIPT && type != Type.ALIAS && type != Type.HEARTBEAT;
    }

    private boolean isUrl() {
        return type == Type.HTTP && URL.matcher(path).matches();
    }

    private void require(boolean applies, String setter) {
        if (!applies) {
            throw new IllegalStateException(
                    setter + " does not apply to " + (isUrl() ? "a check with a full URL" : type + " checks") + ".");
        }
    }
}
