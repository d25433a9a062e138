package dev.praetor.agent.http.page;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.UiConfig;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.LiveSettings;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.reply.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the web UI under {@code ui_config.content_path}. Its files are loaded on a blocking thread at first use, and
 * again after a reload changes {@code ui_config}. Thread-safe.
 */
public final class WebUi {

    private static final Logger LOG = LoggerFactory.getLogger("agent.http");

    private static final String FILES = "dev/praetor/ui/";

    private static final String ROBOTS = "robots.txt";
    private static final String NO_ROBOTS = "# http://www.robotstxt.org\nUser-agent: *\nDisallow: /\n";

    /** The sites built for one configuration. */
    private record CachedSites(UiConfig config, boolean aclsEnabled, Site files, Site scripts) {

        Site siteFor(PageAddress address) {
            return address.name().equals(ProviderScripts.NAME) ? scripts : files;
        }
    }

    private final RuntimeConfig agent;
    private final Supplier<UiConfig> ui;
    private final BooleanSupplier aclsEnabled;
    private final UiResponses responses;
    private final Executor blocking;
    private volatile @Nullable CachedSites cached;

    private WebUi(
            RuntimeConfig agent,
            Supplier<UiConfig> ui,
            BooleanSupplier aclsEnabled,
            LiveSettings settings,
            Executor blocking) {
        this.agent = agent;
        this.ui = ui;
        this.aclsEnabled = aclsEnabled;
        this.responses = new UiResponses(settings, blocking);
        this.blocking = blocking;
    }

    /**
     * Registers the web UI if it is enabled.
     *
     * @param agent the startup configuration; a reload cannot enable, disable or move the UI
     * @param ui supplies the current UI configuration
     */
    public static void register(
            Routes routes,
            RuntimeConfig agent,
            Supplier<UiConfig> ui,
            BooleanSupplier aclsEnabled,
            LiveSettings settings,
            Executor blocking) {
        if (agent.ui().isServed()) {
            String address = agent.ui().address();
            WebUi webUi = new WebUi(agent, ui, aclsEnabled, settings, blocking);
            routes.uiRoute(address, request -> webUi.response(request, PageAddress.of(request.argumentText())))
                    .uiRoute("/" + ROBOTS, webUi::robots)
                    .home(address);
        }
    }

    /** Disallows all crawlers, unless a custom UI has its own robots.txt. */
    private Reply<Response> robots(Request request) {
        return ui.get().directory().isEmpty()
                ? Reply.of(Response.text(200, NO_ROBOTS))
                : response(request, PageAddress.of(ROBOTS));
    }

    private Reply<Response> response(Request request, PageAddress address) {
        UiConfig current = ui.get();
        CachedSites last = cached;
        if (last != null
                && last.config().equals(current)
                && last.aclsEnabled() == aclsEnabled.getAsBoolean()
                && last.siteFor(address).isInMemory()) {
            return Reply.of(find(request, address, last.siteFor(address)));
        }
        return Reply.by(blocking, () -> find(request, address, cached(current).siteFor(address)));
    }

    private Response find(Request request, PageAddress address, Site site) {
        try {
            return responses.response(request, site.find(address), site.headers());
        } catch (IOException e) {
            LOG.atError().addKeyValue("error", e.getMessage()).log("Failed to read a web UI file");
            throw new HttpError(500, "UI server is misconfigured.\n");
        }
    }

    private CachedSites cached(UiConfig current) throws IOException {
        CachedSites last = cached;
        boolean acls = aclsEnabled.getAsBoolean();
        if (last == null || !last.config().equals(current) || last.aclsEnabled() != acls) {
            last = new CachedSites(
                    current, acls, buildSite(current, acls), new ProviderScripts(current.metricsProviderFiles()));
            cached = last;
        }
        return last;
    }

    private Site buildSite(UiConfig current, boolean acls) throws IOException {
        IndexHtml document = new IndexHtml(agent, current, acls);
        if (current.directory().isEmpty()) {
            return new BuiltInSite(BuiltInFiles.read(FILES), document);
        }
        Path directory = Path.of(current.directory());
        if (!Files.exists(directory.resolve(Site.DOCUMENT))) {
            LOG.warn("ui_config.dir does not contain an index.html, so only its files are served: dir={}", directory);
        }
        return new DirectorySite(directory, document);
    }
}
