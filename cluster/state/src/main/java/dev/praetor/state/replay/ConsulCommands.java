package dev.praetor.state.replay;

import dev.praetor.base.Lists;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchSetRequest;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.coordinate.CoordinateBatch;
import dev.praetor.model.migration.ReplayedWrite;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.catalog.CatalogLimits;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.kv.KeyStateModule;
import dev.praetor.state.kv.Tombstones;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.snapshot.IndexRow;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.upgrade.ReplayRule;
import java.util.List;
import java.util.Objects;

/**
 * Applies one of Consul's commands, with Praetor's own handler wherever the two agree. A
 * {@link CommandRejectedException} means that Consul rejects the command too. Runs on the apply thread.
 */
final class ConsulCommands {
    private final Transaction transaction;
    private final LocalCatalog local;
    private final PeerCatalog imported;

    /** @param release see {@link dev.praetor.model.migration.ReplayPosition#release} */
    ConsulCommands(Transaction transaction, int release) {
        this.transaction = transaction;
        ConsulVirtualIps addresses = new ConsulVirtualIps(transaction, release);
        ConsulEquality equality = new ConsulEquality(release);
        local = new LocalCatalog(transaction, addresses, equality);
        imported = new PeerCatalog(transaction, addresses, equality);
    }

    void apply(ReplayedWrite write) {
        if (write.key() != null) {
            KeyStateModule.KVS.apply(write.key(), transaction);
            return;
        }
        transaction.protect();
        if (write.txn() != null) {
            requireWithinLimits(write.txn());
            Objects.requireNonNullElse(write.txn().ops(), List.<TxnOp>of()).forEach(this::run);
        } else if (write.register() != null) {
            register(write.register());
        } else if (write.deregister() != null) {
            deregister(write.deregister());
        } else if (write.session() != null) {
            MessageType.SESSION.apply(write.session(), transaction);
        } else if (write.coordinates() != null) {
            MessageType.COORDINATES.apply(new CoordinateBatch(write.coordinates()), transaction);
        } else if (write.reap() != null) {
            // Consul's clients have seen the index of these prefixes fall back.
            Tombstones.reap(transaction, write.reap().reapIndex(), false);
            MessageType.TOMBSTONE.apply(write.reap(), transaction);
        } else if (write.setTokens() != null) {
            setTokens(write.setTokens());
        } else if (write.deleteTokens() != null) {
            MessageType.ACL_TOKEN_DELETE.apply(write.deleteTokens(), transaction);
        } else if (write.metadata() != null) {
            MessageType.SYSTEM_METADATA.apply(write.metadata(), transaction);
        } else if (write.federation() != null) {
            MessageType.FEDERATION_STATE.apply(write.federation(), transaction);
        } else if (write.caSerial()) {
            takeSerialNumber();
        } else {
            throw new UnknownOutcomeException("an empty command");
        }
        local.finish();
    }

    private void register(RegisterRequest request) {
        requireWithinLimits(request);
        if (request.peerName().isEmpty()) {
            local.register(request);
        } else {
            imported.register(request);
        }
    }

    private void deregister(DeregisterRequest request) {
        if (request.peerName().isEmpty()) {
            local.releasingAddresses(() -> MessageType.DEREGISTER.apply(request, transaction));
        } else {
            imported.deregister(request);
        }
    }

    private void requireWithinLimits(Record request) {
        try {
            CatalogLimits.check(request, transaction);
        } catch (CommandRejectedException onlyInPraetor) {
            throw new UnknownOutcomeException("a catalog write that exceeds Praetor's size limit");
        }
    }

    /** Runs one operation of a transaction. Only their effects matter, so the first failure ends the transaction. */
    private void run(TxnOp operation) {
        if (local.write(operation)) {
            return;
        }
        TxnRequest alone = new TxnRequest("", List.of(operation), new WriteRequest(""));
        local.releasingAddresses(() -> {
            if (MessageType.TXN.apply(alone, transaction) instanceof TxnResponse response
                    && response.errors() != null) {
                throw new CommandRejectedException("an operation failed");
            }
        });
    }

    /** Consul's endpoints check the same rules first, so a rejection here is rare, and Praetor has more rules. */
    private void setTokens(ACLTokenBatchSetRequest request) {
        if (ReplayRule.ID_CASE.appliesTo(transaction)
                && Lists.orEmpty(request.tokens()).stream().anyMatch(this::respellsAccessor)) {
            throw new UnknownOutcomeException("ACLTokenSet with an accessor ID in another letter case");
        }
        try {
            MessageType.ACL_TOKEN_SET.apply(request, transaction);
        } catch (CommandRejectedException rejection) {
            throw new UnknownOutcomeException("ACLTokenSet with a token that Praetor rejects");
        }
    }

    /** Consul logs such an update and then rejects it, whereas Praetor's leader rejects it before the log. */
    private boolean respellsAccessor(ACLToken token) {
        ACLToken stored = transaction.table(AclTables.TOKENS).rows().get(AclTables.key(token.accessorId()));
        return stored != null && !stored.accessorId().equals(token.accessorId());
    }

    /** Praetor does not use the counter, but Consul continues from it after a handback. */
    private void takeSerialNumber() {
        IndexRow last = IndexRow.kept(transaction, IndexRow.CA_SERIAL);
        if (last == null) {
            throw new UnknownOutcomeException("ConnectCA with the first serial number");
        }
        new IndexRow(last.key(), last.value() + 1).keep(transaction);
    }
}
