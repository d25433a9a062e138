package dev.praetor.spring;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.client.ConfigReporter;
import dev.praetor.client.Configuration;
import dev.praetor.client.PraetorClient;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the latest report for each watched prefix, and passes it to the client while the application is registered. The
 * client sends and repeats it in the background, so no method here blocks. Thread-safe.
 */
final class ConfigReports {

    private final PraetorClient client;

    @GuardedBy("this")
    private final Map<String, Consumer<ConfigReporter>> latest = new HashMap<>();

    @GuardedBy("this")
    private final Map<String, ConfigReporter> reporters = new HashMap<>();

    @GuardedBy("this")
    private @Nullable String serviceId;

    private volatile Runnable onRegistered = () -> {};

    ConfigReports(PraetorClient client) {
        this.client = client;
    }

    /** Sets the instance that reports, or null after it has deregistered. */
    synchronized void setServiceId(@Nullable String id) {
        reporters.values().forEach(ConfigReporter::close);
        reporters.clear();
        serviceId = id;
        Map.copyOf(latest).forEach(this::report);
        if (id != null) {
            onRegistered.run();
        }
    }

    /** Sets a task that runs whenever the application gets a service ID. It must not block. */
    void onRegistered(Runnable task) {
        onRegistered = task;
    }

    /** Returns a prefix as this instance sees it, which includes its candidates once it has registered. */
    synchronized Configuration configuration(String prefix) {
        Configuration plain = client.configuration(prefix);
        return serviceId == null ? plain : plain.reportingAs(serviceId);
    }

    synchronized void report(String prefix, Consumer<ConfigReporter> report) {
        latest.put(prefix, report);
        String id = serviceId;
        if (id != null) {
            report.accept(reporters.computeIfAbsent(
                    prefix, any -> client.configuration(prefix).reporter(id)));
        }
    }
}
