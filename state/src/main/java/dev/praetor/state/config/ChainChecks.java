package dev.praetor.state.config;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.chain.ChainCompiler;
import dev.praetor.model.chain.ChainException;
import dev.praetor.state.command.CommandRejectedException;
import java.util.HashMap;
import java.util.Map;

/** Validates the discovery chains of one state, each at most once. */
final class ChainChecks {

    private final String remedy;
    private final Map<String, ChainCompiler.Summary> valid = new HashMap<>();

    /** @param remedy how to change the protocol of services that a resolver links */
    private ChainChecks(String remedy) {
        this.remedy = remedy;
    }

    static ChainChecks forSingleWrite() {
        return new ChainChecks("delete it, change the protocol of each service, then write it again");
    }

    static ChainChecks forBatch() {
        return new ChainChecks("change the protocol of all of them in the same write");
    }

    /** @throws CommandRejectedException with Consul's message if the service's chain is invalid */
    ChainCompiler.Summary require(Entries entries, String service) {
        try {
            return valid.computeIfAbsent(service, _ -> ChainCompiler.validate(entries, service));
        } catch (ChainException invalid) {
            String link = invalid.linkingResolver();
            throw new CommandRejectedException(
                    link.isEmpty() || !entries.changesDefaults()
                            ? invalid.text()
                            : invalid.text() + "; service-resolver " + GoQuote.quote(link) + " links these services: "
                                    + remedy);
        }
    }
}
