package dev.praetor.cli.command.connect.envoy;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.envoy.bootstrap.BootstrapOptions;
import dev.praetor.envoy.common.Authority;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The flags for Envoy's Prometheus and readiness listeners. */
final class MetricsFlags {
    private final Setting<String> backendPort;
    private final Setting<String> scrapePath;
    private final Setting<String> caFile;
    private final Setting<String> caPath;
    private final Setting<String> certificateFile;
    private final Setting<String> keyFile;
    private final Setting<String> readyAddress;
    private final Setting<Long> readyPort;

    MetricsFlags(FlagSet flags) {
        backendPort = flags.string(
                "prometheus-backend-port",
                "",
                "Local port to which the listener at envoy_prometheus_bind_addr forwards scrapes, instead of serving"
                        + " Envoy's own metrics.");
        scrapePath = flags.string("prometheus-scrape-path", "/metrics", "Path at which that listener serves metrics.");
        caFile = flags.string("prometheus-ca-file", "", "CA file for serving Prometheus metrics over TLS.");
        caPath = flags.string(
                "prometheus-ca-path", "", "Directory of CA files for serving Prometheus metrics over TLS.");
        certificateFile =
                flags.string("prometheus-cert-file", "", "Certificate file for serving Prometheus metrics over TLS.");
        keyFile = flags.string("prometheus-key-file", "", "Private key file for serving Prometheus metrics over TLS.");
        readyAddress = flags.string("envoy-ready-bind-address", "", "IP address at which Envoy serves /ready.");
        readyPort = flags.integer("envoy-ready-bind-port", 0, "Port at which Envoy serves /ready.");
    }

    BootstrapOptions.Prometheus prometheus() throws ClientException {
        long given = Stream.of(caFile.get() + caPath.get(), certificateFile.get(), keyFile.get())
                .filter(value -> !value.isEmpty())
                .count();
        if (given == 1 || given == 2) {
            throw new ClientException("Must provide a CA (-prometheus-ca-file or -prometheus-ca-path) as well as"
                    + " -prometheus-cert-file and -prometheus-key-file to enable TLS for prometheus metrics");
        }
        int port = backendPort.get().isEmpty() ? 0 : Ports.parse("-prometheus-backend-port", backendPort.get());
        return new BootstrapOptions.Prometheus(
                scrapePath.get(),
                port,
                XdsFlags.readPem(caFile.get(), caPath.get()),
                certificateFile.get(),
                keyFile.get());
    }

    /** Returns the address of the readiness listener, which needs both of its flags. */
    @Nullable
    Authority ready() throws ClientException {
        return readyAddress.get().isEmpty() || readyPort.get() == 0
                ? null
                : new Authority(readyAddress.get(), Ports.parse("-envoy-ready-bind-port", readyPort.get()));
    }
}
