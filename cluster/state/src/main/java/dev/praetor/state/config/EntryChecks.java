package dev.praetor.state.config;

import dev.praetor.base.go.GoErrors;
import dev.praetor.base.go.GoQuote;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.MeshConfigEntry;
import dev.praetor.model.config.entry.ProxyConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.gateway.IngressGatewayConfigEntry;
import dev.praetor.model.config.gateway.TerminatingGatewayConfigEntry;
import dev.praetor.model.config.intention.JWTProviderConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.StateReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Validates an entry against the entries that it depends on or that depend on it (semantics.md row 12.9). Throws a
 * {@link CommandRejectedException} with Consul's message.
 */
final class EntryChecks {

    private static final String PERMISSIVE = "permissive";

    private EntryChecks() {}

    /**
     * @param existing the entry being replaced; {@code null} for a new entry
     */
    static void validate(StateReader state, ConfigEntry entry, @Nullable ConfigEntry existing) {
        validate(state, entry, existing, ChainChecks.forSingleWrite(state));
    }

    static void validate(StateReader state, ConfigEntry entry, @Nullable ConfigEntry existing, ChainChecks chains) {
        Entries entries = new Entries(state, entry, false);
        switch (entry) {
            case ServiceConfigEntry service ->
                requirePermissiveAllowed(
                        entries,
                        service.mutualTlsMode(),
                        existing instanceof ServiceConfigEntry before ? before.mutualTlsMode() : "");
            case ProxyConfigEntry proxies ->
                requirePermissiveAllowed(
                        entries,
                        proxies.mutualTlsMode(),
                        existing instanceof ProxyConfigEntry before ? before.mutualTlsMode() : "");
            case IngressGatewayConfigEntry gateway ->
                requireNoConflictingGateway(entries, gateway, TerminatingGatewayConfigEntry.KIND);
            case TerminatingGatewayConfigEntry gateway ->
                requireNoConflictingGateway(entries, gateway, IngressGatewayConfigEntry.KIND);
            case ServiceIntentionsConfigEntry intentions -> requireProviders(entries, intentions);
            default -> {}
        }
        ServiceGraph.validate(entries, chains, entry, false);
    }

    static void requireUnused(StateReader state, ConfigEntry entry) {
        Entries entries = new Entries(state, entry, true);
        if (entry instanceof JWTProviderConfigEntry provider) {
            for (ServiceIntentionsConfigEntry intentions :
                    entries.all(ServiceIntentionsConfigEntry.class, ServiceIntentionsConfigEntry.KIND)) {
                if (intentions.providers().contains(provider.name())) {
                    throw new CommandRejectedException(
                            "cannot delete jwt provider config entry referenced by an intention. Provider name: "
                                    + provider.name() + ", intention name: " + intentions.name());
                }
            }
        }
        ServiceGraph.validate(entries, ChainChecks.forSingleWrite(state), entry, true);
    }

    /**
     * Rejects a switch to permissive mode unless the mesh config entry allows it. An entry that is already permissive
     * may stay so.
     */
    private static void requirePermissiveAllowed(Entries entries, String mode, String before) {
        if (!mode.equals(PERMISSIVE) || before.equals(PERMISSIVE)) {
            return;
        }
        MeshConfigEntry mesh = entries.get(MeshConfigEntry.class, MeshConfigEntry.KIND, MeshConfigEntry.KIND);
        if (mesh == null || !mesh.allowEnablingPermissiveMutualTls()) {
            throw new CommandRejectedException(
                    "cannot set MutualTLSMode=permissive because AllowEnablingPermissiveMutualTLS=false"
                            + " in the mesh config entry");
        }
    }

    private static void requireNoConflictingGateway(Entries entries, ConfigEntry gateway, String otherKind) {
        if (entries.get(ConfigEntry.class, otherKind, gateway.name()) != null) {
            throw new CommandRejectedException(
                    "cannot create a " + GoQuote.quote(gateway.kind()) + " config entry with name "
                            + GoQuote.quote(gateway.name()) + ", a " + GoQuote.quote(otherKind)
                            + " config entry with that name already exists");
        }
    }

    private static void requireProviders(Entries entries, ServiceIntentionsConfigEntry intentions) {
        List<String> errors = intentions.providers().stream()
                .filter(name -> entries.get(JWTProviderConfigEntry.class, JWTProviderConfigEntry.KIND, name) == null)
                .map(name -> "Referenced JWT Provider does not exist. Provider Name: " + name)
                .toList();
        if (!errors.isEmpty()) {
            throw new CommandRejectedException(GoErrors.format(errors));
        }
    }
}
