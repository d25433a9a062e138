package dev.praetor.state.snapshot;

import dev.praetor.base.Lists;
import dev.praetor.base.go.GoQuote;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ControlledEntry;
import dev.praetor.model.config.gateway.BoundAPIGatewayConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntryBuilder;
import dev.praetor.model.config.intention.SourceIntention;
import dev.praetor.model.config.intention.SourceIntentionBuilder;
import dev.praetor.model.migration.ConsulRelease;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.mesh.VirtualIpTables;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import dev.praetor.state.tree.Cursor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a state to the release of Consul that will restore it.
 *
 * <p>An older Consul skips the fields that it does not know, so most records need no change. It cannot restore an
 * unknown record type, an unknown config entry kind, or an unknown map whose keys are structs. A failed restore is
 * worse than a gap: the server has already stored the snapshot, and fails again at every start. So those are omitted.
 *
 * <p>Skipped fields can change routes and permissions. {@link #losses} names them, so that Consul is not put in charge
 * of such a state. Its servers may still serve stale reads from it, so an intention that would lose a condition is
 * exported as a denial. A gateway or route is omitted if it would lose TLS, or match the opposite requests. Thread-safe.
 */
public final class TargetRelease {

    private static final int MAX_NAMED_LOSSES = 20;

    private final ConsulRelease release;
    private final EntryHistory entries;

    public TargetRelease(ConsulRelease release) {
        this.release = release;
        this.entries = new EntryHistory(release);
    }

    public ConsulRelease release() {
        return release;
    }

    boolean has(RecordType type) {
        return type != RecordType.RESOURCE || !isBefore(16);
    }

    /** Returns the entry to export in place of a stored one, or null to omit it. */
    @Nullable
    ConfigEntry adapt(ConfigEntry entry) {
        if (!entries.hasKind(entry.kind()) || isUnsafeWithoutItsOptions(entry)) {
            return null;
        }
        if (entry instanceof BoundAPIGatewayConfigEntry bound
                && release.isBefore(BoundAPIGatewayConfigEntry.SERVICES_SINCE)) {
            return bound.withoutServices();
        }
        if (entry instanceof ServiceIntentionsConfigEntry intentions
                && !entries.missingOptions(entry).isEmpty()) {
            return withSources(
                    intentions,
                    Lists.orEmpty(intentions.sources()).stream()
                            .map(source -> enforceable(intentions, source))
                            .toList());
        }
        return entry;
    }

    private boolean isUnsafeWithoutItsOptions(ConfigEntry entry) {
        return entry instanceof ControlledEntry
                && entries.missingOptions(entry).stream()
                        .anyMatch(option -> option.endsWith("Invert") || option.contains("TLS"));
    }

    private SourceIntention enforceable(ServiceIntentionsConfigEntry intentions, SourceIntention source) {
        return entries.missingOptions(withSources(intentions, List.of(source))).isEmpty()
                ? source
                : SourceIntentionBuilder.from(source)
                        .action("deny")
                        .permissions(null)
                        .build();
    }

    private static ConfigEntry withSources(ServiceIntentionsConfigEntry intentions, List<SourceIntention> sources) {
        return ServiceIntentionsConfigEntryBuilder.from(intentions)
                .sources(sources)
                .build();
    }

    /**
     * Names the data that affects routing or authorization and that the release lacks.
     *
     * @return a list for a message, which is empty if the release has all of it
     */
    public String losses(StateReader state) {
        Losses losses = new Losses();
        forEach(state, ConfigTables.ENTRIES, entry -> {
            String name = entry.kind() + " " + GoQuote.quote(entry.name());
            if (entries.hasKind(entry.kind())) {
                entries.missingOptions(entry).forEach(option -> losses.addIf(true, () -> option + " of " + name));
            } else {
                losses.addIf(true, () -> name);
            }
        });
        if (isBefore(18)) {
            findAclLosses(state, losses);
        }
        if (isBefore(22)) {
            findCatalogLosses(state, losses);
        }
        return losses.toString();
    }

    private void findAclLosses(StateReader state, Losses losses) {
        forEach(
                state,
                AclTables.BINDING_RULES,
                rule -> losses.addIf(
                        rule.bindType().equals("policy")
                                || (isBefore(17) && rule.bindType().equals("templated-policy")),
                        () -> "BindType = " + rule.bindType() + " of binding rule " + rule.id()));
        if (isBefore(17)) {
            forEach(
                    state,
                    AclTables.ROLES,
                    role -> losses.addIf(
                            isSet(role.templatedPolicies()),
                            () -> "TemplatedPolicies of role " + GoQuote.quote(role.name())));
            forEach(
                    state,
                    AclTables.TOKENS,
                    token -> losses.addIf(
                            isSet(token.templatedPolicies()),
                            () -> "TemplatedPolicies of token " + token.accessorId()));
        }
    }

    private void findCatalogLosses(StateReader state, Losses losses) {
        forEach(state, CatalogTables.SERVICES, instance -> {
            NodeService service = instance.service();
            losses.addIf(isSet(service.ports()), () -> "Ports of " + describe(instance));
            losses.addIf(
                    isBefore(16) && service.proxy().mutualTlsMode().equals("permissive"),
                    () -> "Proxy.MutualTLSMode = permissive of " + describe(instance));
        });
        if (isBefore(21)) {
            forEach(
                    state,
                    CatalogTables.CHECKS,
                    check -> losses.addIf(
                            !check.definition().sessionName().isEmpty(),
                            () -> "SessionName of check " + GoQuote.quote(check.checkId()) + " on " + check.node()));
        }
        if (isBefore(16)) {
            forEach(
                    state,
                    VirtualIpTables.ASSIGNED,
                    ip -> losses.addIf(
                            isSet(ip.manualIps()),
                            () -> "manual virtual IPs of service "
                                    + GoQuote.quote(ip.service().serviceName().name())));
        }
    }

    private static String describe(ServiceInstance instance) {
        return "service " + GoQuote.quote(instance.service().id()) + " on " + instance.node();
    }

    private boolean isBefore(int minor) {
        return release.isBefore(new ConsulRelease(1, minor));
    }

    private static boolean isSet(@Nullable List<?> values) {
        return values != null && !values.isEmpty();
    }

    private static <R> void forEach(StateReader state, Table<R> table, Consumer<R> action) {
        Cursor<R> rows = state.table(table).rows().prefix(new byte[0]);
        while (rows.next()) {
            action.accept(rows.value());
        }
    }

    /** Names the first losses, and counts the rest. */
    private static final class Losses {
        private final List<String> named = new ArrayList<>();
        private long others;

        void addIf(boolean lost, Supplier<String> name) {
            if (lost && named.size() < MAX_NAMED_LOSSES) {
                named.add(name.get());
            } else if (lost) {
                others++;
            }
        }

        @Override
        public String toString() {
            return String.join(", ", named) + (others == 0 ? "" : " and " + others + " more");
        }
    }
}
