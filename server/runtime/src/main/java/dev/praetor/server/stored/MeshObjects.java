package dev.praetor.server.stored;

import static dev.praetor.base.Lists.orEmpty;
import static dev.praetor.server.stored.Problems.subject;

import dev.praetor.base.pki.PemBlock;
import dev.praetor.model.catalog.EnvoyExtension;
import dev.praetor.model.chain.ChainCompiler;
import dev.praetor.model.chain.ChainException;
import dev.praetor.model.chain.ChainOverrides;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.chain.ServiceResolverConfigEntry;
import dev.praetor.model.config.chain.ServiceRouterConfigEntry;
import dev.praetor.model.config.chain.ServiceSplitterConfigEntry;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ControlledEntry;
import dev.praetor.model.config.entry.ProxyConfigEntry;
import dev.praetor.model.config.entry.ProxyConfigEntryBuilder;
import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntryBuilder;
import dev.praetor.model.config.gateway.BoundAPIGatewayConfigEntry;
import dev.praetor.model.config.gateway.BoundAPIGatewayListener;
import dev.praetor.model.config.gateway.InlineCertificateConfigEntry;
import dev.praetor.server.endpoint.binding.BoundGateways;
import dev.praetor.server.endpoint.config.SubmittedEntries;
import dev.praetor.server.module.ProxySettingsValidator;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.kept.KeptRecord;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.snapshot.KeptIntentions;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import java.security.cert.CertificateException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Checks config entries, the discovery chains and API gateways that they form, and proxy registrations. Pure. */
record MeshObjects(ProxySettingsValidator validator) {
    private static final String REWRITE = "Correct the entry with: consul config write";

    /** A chain's validity and size barely depend on these names. */
    private static final String DATACENTER = "dc1";

    private static final String TRUST_DOMAIN = "00000000-0000-0000-0000-000000000000.consul";

    void entry(ConfigEntry entry, Problems problems) {
        String subject = subject(entry.kind(), entry.name());
        ConfigEntry rest = entry;
        if (entry instanceof ProxyConfigEntry proxies) {
            extensions(subject, proxies.envoyExtensions(), REWRITE, problems);
            rest = ProxyConfigEntryBuilder.from(proxies).envoyExtensions(null).build();
        } else if (entry instanceof ServiceConfigEntry service) {
            extensions(subject, service.envoyExtensions(), REWRITE, problems);
            rest = ServiceConfigEntryBuilder.from(service).envoyExtensions(null).build();
        } else if (entry instanceof InlineCertificateConfigEntry certificate) {
            certificate(subject, certificate, problems);
        }
        // Consul stores escape hatches, routes and permissions that Envoy rejects.
        String error = SubmittedEntries.error(rest, validator);
        if (!error.isEmpty()) {
            problems.warn(subject, "no proxy can use it: " + Problems.withoutValues(error), REWRITE);
        }
    }

    void instance(ServiceInstance instance, Problems problems) {
        List<EnvoyExtension> extensions = instance.service().proxy().envoyExtensions();
        if (extensions != null && !extensions.isEmpty()) {
            String subject = subject("proxy", instance.service().id()) + subject(" on node", instance.node());
            extensions(subject, extensions, "Register the proxy with corrected extensions", problems);
        }
    }

    /** Consul validates extensions when they are written, so one that Praetor cannot parse may work there. */
    private void extensions(String subject, @Nullable List<EnvoyExtension> extensions, String fix, Problems problems) {
        if (extensions == null || extensions.isEmpty()) {
            return;
        }
        String error = SubmittedEntries.error(
                new ServiceConfigEntryBuilder().envoyExtensions(extensions).build(), validator);
        if (!error.isEmpty()) {
            problems.block(subject, Problems.withoutValues(error), fix);
        } else if (extensions.stream()
                .anyMatch(each ->
                        !each.envoyVersion().isEmpty() || !each.consulVersion().isEmpty())) {
            problems.warn(subject, "an extension applies regardless of its EnvoyVersion and ConsulVersion", fix);
        }
    }

    /** A gateway parses the first certificate to learn its host names. */
    private static void certificate(String subject, InlineCertificateConfigEntry entry, Problems problems) {
        try {
            var _ = PemBlock.all(entry.certificate()).stream()
                    .filter(PemBlock::isCertificate)
                    .findFirst()
                    .orElseThrow(() -> new CertificateException("no PEM-encoded certificate found"))
                    .certificate()
                    .getSubjectAlternativeNames();
        } catch (CertificateException invalid) {
            problems.block(subject, "cannot parse the certificate: " + invalid.getMessage(), REWRITE);
        }
    }

    static void legacyIntentions(StateReader state, Problems problems) {
        for (KeptRecord record : KeptTables.ofType(state, RecordType.INTENTION.number())) {
            if (KeptIntentions.decode(record) == null) {
                problems.block(
                        "a legacy intention",
                        "its record is malformed",
                        "Compare the intentions with Consul's, and create the missing one");
            }
        }
    }

    static void chains(StateReader state, Problems problems) {
        Set<String> seen = new HashSet<>();
        for (String kind : List.of(
                ServiceRouterConfigEntry.KIND, ServiceSplitterConfigEntry.KIND, ServiceResolverConfigEntry.KIND)) {
            for (ConfigEntry entry : FindEntries.ofKind(state, kind)) {
                if (seen.add(Names.lower(entry.name()))) {
                    chain(ConfigTables.lookup(state), entry.name(), problems);
                }
            }
        }
    }

    private static void chain(EntryLookup entries, String service, Problems problems) {
        String subject = subject("discovery chain", service);
        String fix = "Correct the service's router, splitter or resolver";
        try {
            ChainCompiler.compile(entries, service, DATACENTER, TRUST_DOMAIN, ChainOverrides.NONE);
        } catch (ChainException invalid) {
            if (invalid.isOverLimit()) {
                problems.block(subject, invalid.text(), fix);
            } else {
                problems.warn(subject, "it does not compile, as in Consul: " + invalid.text(), fix);
            }
        }
    }

    /** Finds the routes that Consul has bound to a listener, but Praetor's leader would unbind. */
    static void apiGateways(StateReader state, Problems problems) {
        List<ConfigEntry> stored = FindEntries.ofKind(state, BoundAPIGatewayConfigEntry.KIND);
        if (stored.isEmpty()) {
            return;
        }
        EntryLookup rebound = BoundGateways.applyTo(state);
        for (ConfigEntry entry : stored) {
            if (entry instanceof BoundAPIGatewayConfigEntry before
                    && rebound.find(entry.kind(), entry.name()) instanceof BoundAPIGatewayConfigEntry after) {
                for (String route : lostRoutes(before, after, rebound)) {
                    problems.block(
                            route,
                            subject("it would be unbound from the API gateway", entry.name()),
                            "Check that all of the route's services use its protocol, and that its host names match the"
                                    + " listener's");
                }
            }
        }
    }

    private static Set<String> lostRoutes(
            BoundAPIGatewayConfigEntry before, BoundAPIGatewayConfigEntry after, EntryLookup entries) {
        Set<List<String>> kept = new HashSet<>();
        for (BoundAPIGatewayListener listener : orEmpty(after.listeners())) {
            orEmpty(listener.routes()).forEach(route -> kept.add(List.of(listener.name(), route.kind(), route.name())));
        }
        Set<String> lost = new TreeSet<>();
        for (BoundAPIGatewayListener listener : orEmpty(before.listeners())) {
            for (ResourceReference route : orEmpty(listener.routes())) {
                if (!kept.contains(List.of(listener.name(), route.kind(), route.name()))
                        && isAccepted(entries.find(route.kind(), route.name()))) {
                    lost.add(subject(route.kind(), route.name()));
                }
            }
        }
        return lost;
    }

    private static boolean isAccepted(@Nullable ConfigEntry route) {
        return route instanceof ControlledEntry controlled
                && orEmpty(controlled.status().conditions()).stream()
                        .anyMatch(each ->
                                each.type().equals("Accepted") && each.status().equals("True"));
    }
}
