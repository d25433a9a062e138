package dev.praetor.server.stored;

import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.feature.Feature;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.connect.CaTables;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.snapshot.KeptRecordMigration;
import dev.praetor.state.table.Transaction;

/**
 * Whether this server can use a state's Vault CA. The result differs between servers, because each reads its own files.
 *
 * @param index the modify index of the configuration, or 0 if the CA is not Vault
 */
public record VaultCheck(long index, boolean isUnusable) {

    /** Reads the files that the configuration names. */
    public static VaultCheck of(StateSnapshot state, StoredObjects.Host host) {
        Transaction decoded = new Transaction(state.tables());
        decoded.begin(state.index());
        KeptRecordMigration.migrate(StateModules.SCHEMA, Feature.MESH, decoded);
        CAConfiguration config = CaTables.config(decoded);
        if (config == null || !config.provider().equals(CAConfiguration.VAULT)) {
            return new VaultCheck(0, false);
        }
        Problems problems = new Problems();
        TrustObjects.ca(decoded, host, problems);
        return new VaultCheck(Math.max(1, config.raftIndex().modifyIndex()), problems.blocks());
    }
}
