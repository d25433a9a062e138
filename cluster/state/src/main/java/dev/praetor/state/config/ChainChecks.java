package dev.praetor.state.config;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.chain.ChainCompiler;
import dev.praetor.model.chain.ChainException;
import dev.praetor.model.chain.LegacyChainGraph;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.upgrade.ReplayRule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Validates the discovery chains that a write results in, each at most once. The rules are those of compilation once
 * {@link ReplayRule#CHAIN_RULES} applies. Its name is in the log, so all servers switch at the same entry.
 */
final class ChainChecks {

    private final boolean legacy;
    private final EntryLookup before;
    private final String remedy;
    private final Map<String, ChainCompiler.Summary> valid = new HashMap<>();

    /** @param remedy how to change the protocol of services that a resolver links */
    private ChainChecks(StateReader state, EntryLookup before, String remedy) {
        this.legacy = !ReplayRule.CHAIN_RULES.appliesTo(state);
        this.before = before;
        this.remedy = remedy;
    }

    /** @param state does not have the write yet */
    static ChainChecks forSingleWrite(StateReader state) {
        return new ChainChecks(
                state,
                ConfigTables.lookup(state),
                "delete it, change the protocol of each service, then write it again");
    }

    /** @param state already has the written entries instead of the replaced ones */
    static ChainChecks forBatch(StateReader state, List<ConfigEntry> written, List<@Nullable ConfigEntry> replaced) {
        EntryLookup changed = EntryLookup.of(written);
        EntryLookup earlier =
                EntryLookup.of(replaced.stream().flatMap(Stream::ofNullable).toList());
        EntryLookup stored = ConfigTables.lookup(state);
        return new ChainChecks(
                state,
                (kind, name) -> (changed.find(kind, name) == null ? stored : earlier).find(kind, name),
                "change the protocol of all of them in the same write");
    }

    /** @throws CommandRejectedException with Consul's message if the service's chain is invalid */
    ChainCompiler.Summary require(Entries entries, String service) {
        try {
            return valid.computeIfAbsent(service, _ -> validate(entries, service));
        } catch (ChainException invalid) {
            String link = invalid.linkingResolver();
            throw new CommandRejectedException(
                    link.isEmpty() || !entries.changesDefaults()
                            ? invalid.text()
                            : invalid.text() + "; service-resolver " + GoQuote.quote(link) + " links these services: "
                                    + remedy);
        }
    }

    private ChainCompiler.Summary validate(Entries entries, String service) {
        if (legacy) {
            return LegacyChainGraph.validate(entries, service);
        }
        try {
            return ChainCompiler.validate(entries, service);
        } catch (ChainException invalid) {
            // A stored chain that only LegacyChainGraph accepts must not start to block writes, such as proxy-defaults.
            if (!passes(() -> ChainCompiler.validate(before, service))
                    && passes(() -> LegacyChainGraph.validate(before, service))) {
                return LegacyChainGraph.validate(entries, service);
            }
            throw invalid;
        }
    }

    private static boolean passes(Runnable validation) {
        try {
            validation.run();
            return true;
        } catch (ChainException invalid) {
            return false;
        }
    }
}
