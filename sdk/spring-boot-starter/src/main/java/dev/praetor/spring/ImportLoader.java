package dev.praetor.spring;

import dev.praetor.client.PraetorClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationContextInitializedEvent;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartingEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.logging.DeferredLog;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Adds the imported keys to the environment, once Spring has read all configuration files and before it sets up logging.
 * No bean exists yet, so it uses a client of its own, and leaves the result in the context for {@link ConfigRefresher}.
 * It also records whether the start succeeds. Each {@link SpringApplication} has one instance, which is confined to
 * the thread that starts it.
 */
final class ImportLoader implements ApplicationListener<SpringApplicationEvent>, Ordered {

    private static final String BEAN = "praetorImports";

    /** The imports that an application starts with, in order of precedence. */
    record Loaded(List<ImportedProperties> imports, StartupReads reads) {

        static Loaded in(ConfigurableApplicationContext context) {
            return context.getBeanFactory().getSingleton(BEAN) instanceof Loaded loaded
                    ? loaded
                    : new Loaded(List.of(), new StartupReads());
        }
    }

    private final DeferredLog log = new DeferredLog();
    private @Nullable SpringApplication application;
    private boolean pending;
    private @Nullable Loaded loaded;
    private @Nullable String lastKnown;

    /** Runs right after the listener that calls the environment's post-processors. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE + 11;
    }

    @Override
    public void onApplicationEvent(SpringApplicationEvent event) {
        if (event instanceof ApplicationStartingEvent) {
            application = event.getSpringApplication();
            pending = true;
            loaded = null;
        } else if (!event.getSpringApplication().equals(application)) {
            // A child context passes its events on to its parent.
            return;
        }
        if (event instanceof ApplicationEnvironmentPreparedEvent prepared) {
            load(prepared.getEnvironment());
        } else if (event instanceof ApplicationContextInitializedEvent initialized && loaded != null) {
            log.switchTo(ImportLoader.class);
            initialized.getApplicationContext().getBeanFactory().registerSingleton(BEAN, loaded);
        } else if (event instanceof ApplicationReadyEvent && loaded != null) {
            new LastKnownFiles(lastKnown, log).save(LastKnownConfig.Copy.STARTED, loaded.imports());
        } else if (event instanceof ApplicationFailedEvent && loaded != null) {
            log.switchTo(ImportLoader.class);
            LastKnownFiles files = new LastKnownFiles(lastKnown, log);
            loaded.imports().forEach(each -> files.suspect(each.location(), each.keys()));
        }
    }

    /** Does nothing the second time in a start, such as when Spring Cloud refreshes a copy of the environment. */
    void load(ConfigurableEnvironment environment) {
        List<Import> locations = pending ? ImportAnchor.importsIn(environment.getPropertySources()) : List.of();
        pending = false;
        if (locations.isEmpty()) {
            return;
        }
        PraetorProperties properties = Binder.get(environment)
                .bindOrCreate(
                        "praetor", Bindable.of(PraetorProperties.class), new UnrelatedVariables(BindHandler.DEFAULT));
        if (!properties.enabled()) {
            return;
        }
        lastKnown = properties.lastKnown();
        List<ImportedProperties> imports;
        try (PraetorClient client = Clients.builder(properties).build()) {
            ImportReader reader =
                    new ImportReader(client, locations, environment, new LastKnownFiles(lastKnown, log), log);
            imports = locations.stream().map(reader::read).toList();
        }
        ImportedProperties.install(imports, environment.getPropertySources());
        imports.forEach(each -> Overrides.ofProfileDocuments(each, environment).forEach(log::warn));
        loaded = new Loaded(imports, new StartupReads());
        loaded.reads().start(environment);
    }
}
