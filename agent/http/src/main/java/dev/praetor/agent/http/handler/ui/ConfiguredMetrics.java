package dev.praetor.agent.http.handler.ui;

import dev.praetor.agent.config.UiConfig;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.LocalHandler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.text.RedactedUrl;
import dev.praetor.protocol.auth.Permissions;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * {@code GET /v1/internal/ui/metrics-proxy/} with the current configuration. The proxy is recreated when a reload
 * changes it. Thread-safe.
 */
final class ConfiguredMetrics implements LocalHandler {

    private record CachedHandler(UiConfig config, LocalHandler handler) {}

    private final Supplier<UiConfig> config;
    private final ProxySettings proxies;
    private final Executor executor;
    private volatile @Nullable CachedHandler cached;

    ConfiguredMetrics(Supplier<UiConfig> config, ProxySettings proxies, Executor executor) {
        this.config = config;
        this.proxies = proxies;
        this.executor = executor;
    }

    @Override
    public Function<Permissions, Reply<Response>> handle(Request request) {
        UiConfig current = config.get();
        CachedHandler last = cached;
        if (last == null || !last.config().equals(current)) {
            last = new CachedHandler(current, handler(current));
            cached = last;
        }
        return last.handler().handle(request);
    }

    private LocalHandler handler(UiConfig ui) {
        if (!ui.isServed() || ui.metricsProxy().baseUrl().isEmpty()) {
            return rejecting(404, ui.isServed() ? "Metrics proxy is not enabled" : "UI is not enabled");
        }
        try {
            return new UiMetricsProxy(ui, proxies, executor);
        } catch (IllegalArgumentException unusable) {
            return rejecting(
                    502,
                    "Invalid ui_config.metrics_proxy.base_url: "
                            + RedactedUrl.of(ui.metricsProxy().baseUrl()));
        }
    }

    private static LocalHandler rejecting(int status, String message) {
        return request -> {
            throw new HttpError(status, message);
        };
    }
}
