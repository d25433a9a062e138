package dev.praetor.agent.local;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.text.RedactedUrl;
import dev.praetor.check.CheckDefinition;
import dev.praetor.check.Probe;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Formats a check definition as Consul does in startup errors: all field values in struct order, without names. Pure.
 */
public final class CheckDefinitionFormat {

    /** The default output limit, in bytes. */
    private static final int DEFAULT_OUTPUT = 4096;

    /** Printed in place of tokens and other secrets. */
    private static final String HIDDEN = "<hidden>";

    /** Substrings of header names whose values are treated as secrets. */
    private static final List<String> SECRET = List.of("auth", "token", "cookie", "key", "secret");

    private CheckDefinitionFormat() {}

    public static String of(CheckDefinition check) {
        Probe probe = check.probe();
        return "&{"
                + String.join(
                        " ",
                        check.id(),
                        check.name(),
                        check.notes(),
                        check.serviceId(),
                        check.token().isEmpty() ? "" : HIDDEN,
                        check.status(),
                        list(probe.scriptArgs()),
                        RedactedUrl.of(probe.http()),
                        probe.h2Ping(),
                        String.valueOf(h2PingUseTls(probe)),
                        header(probe.header()),
                        probe.method(),
                        probe.body(),
                        String.valueOf(check.disableRedirects()),
                        probe.tcp(),
                        String.valueOf(probe.tcpUseTLS()),
                        probe.udp(),
                        GoDuration.format(probe.interval()),
                        probe.dockerContainerId(),
                        probe.shell(),
                        probe.grpc(),
                        String.valueOf(probe.grpcUseTLS()),
                        probe.osService(),
                        probe.tlsServerName(),
                        String.valueOf(probe.tlsSkipVerify()),
                        probe.aliasNode(),
                        probe.aliasService(),
                        GoDuration.format(probe.timeout()),
                        GoDuration.format(probe.ttl()),
                        String.valueOf(probe.successBeforePassing()),
                        String.valueOf(failuresBeforeWarning(probe)),
                        String.valueOf(probe.failuresBeforeCritical()),
                        GoDuration.format(probe.deregisterCriticalServiceAfter()),
                        String.valueOf(probe.outputMaxSize() == 0 ? DEFAULT_OUTPUT : probe.outputMaxSize()),
                        "{}}");
    }

    private static boolean h2PingUseTls(Probe probe) {
        Boolean configured = probe.h2PingUseTLS();
        return configured == null ? !probe.h2Ping().isEmpty() : configured;
    }

    private static int failuresBeforeWarning(Probe probe) {
        return probe.failuresBeforeWarning() == 0 ? probe.failuresBeforeCritical() : probe.failuresBeforeWarning();
    }

    private static String list(@Nullable List<String> items) {
        return "[" + (items == null ? "" : String.join(" ", items)) + "]";
    }

    private static String header(@Nullable Map<String, List<String>> header) {
        StringBuilder out = new StringBuilder("map[");
        new TreeMap<>(header == null ? Map.of() : header)
                .forEach((name, values) -> out.append(out.length() > 4 ? " " : "")
                        .append(name)
                        .append(':')
                        .append(isSecret(name) ? "[" + HIDDEN + "]" : list(values)));
        return out.append(']').toString();
    }

    private static boolean isSecret(String header) {
        String name = header.toLowerCase(Locale.ROOT);
        return SECRET.stream().anyMatch(name::contains);
    }
}
