package dev.praetor.state.chain;

import dev.praetor.model.chain.ChainCompiler;
import dev.praetor.model.chain.ChainException;
import dev.praetor.model.chain.ChainOverrides;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.chain.CompiledDiscoveryChainBuilder;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.RecordingLookup;
import dev.praetor.model.mesh.ServiceVirtualIp;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.config.Tracked;
import dev.praetor.state.connect.CaTables;
import dev.praetor.state.interest.Query;
import dev.praetor.state.mesh.VirtualIpTables;
import dev.praetor.state.mesh.VirtualIps;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Compiles a service's discovery chain, with its virtual IPs. An error is a result like any other, so that a watch
 * continues until the entries are fixed.
 *
 * @param datacenter the datacenter of targets that name none
 */
public record CompileChain(String service, String datacenter, ChainOverrides overrides)
        implements Query<Tracked<CompileChain.Outcome>> {

    /** A chain, or the reason why there is none. */
    public record Outcome(@Nullable CompiledDiscoveryChain chain, String error) {}

    @Override
    public Indexed<Tracked<Outcome>> run(StateSnapshot snapshot) {
        RecordingLookup entries = new RecordingLookup(ConfigTables.lookup(snapshot));
        String trustDomain = CaTables.trustDomain(snapshot);
        Outcome outcome = trustDomain == null
                ? new Outcome(null, "no cluster ca config setup")
                : compile(snapshot, entries, trustDomain);
        return snapshot.indexed(
                sharedIndex(snapshot), Tracked.of(outcome, entries, interest(), VirtualIps.interest(service)));
    }

    /** Compiles the chain from the given entries and trust domain. */
    public Outcome compile(StateSnapshot snapshot, EntryLookup entries, String trustDomain) {
        CompiledDiscoveryChain chain;
        try {
            chain = ChainCompiler.compile(entries, service, datacenter, trustDomain, overrides);
        } catch (ChainException invalid) {
            return new Outcome(null, "failed to compile discovery chain: " + invalid.text());
        }
        ServiceVirtualIp addresses = VirtualIps.get(snapshot, service);
        if (addresses != null) {
            chain = CompiledDiscoveryChainBuilder.from(chain)
                    .autoVirtualIps(addresses.addresses())
                    .manualVirtualIps(Objects.requireNonNullElse(addresses.manualIps(), List.of()))
                    .build();
        }
        return new Outcome(chain, "");
    }

    /** The trust domain changes only together with the roots. */
    @Override
    public Interest interest() {
        return new Interest.Table(Scope.LOCAL, CaTables.ROOTS.name());
    }

    @Override
    public Interest interestOf(Tracked<Outcome> result) {
        return result.interest();
    }

    @Override
    public @Unsigned long sharedIndex(StateSnapshot snapshot) {
        return Math.max(
                snapshot.table(ConfigTables.ENTRIES).lastChange(),
                Math.max(
                        snapshot.table(CaTables.ROOTS).lastChange(),
                        snapshot.table(VirtualIpTables.ASSIGNED).lastChange()));
    }
}
