package dev.praetor.state.peering;

import static dev.praetor.state.peering.PeeringTables.key;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringBuilder;
import dev.praetor.model.peering.PeeringErrors;
import dev.praetor.model.peering.PeeringId;
import dev.praetor.model.peering.PeeringSecrets;
import dev.praetor.model.peering.PeeringSync;
import dev.praetor.model.peering.PeeringWrite;
import dev.praetor.model.peering.SecretsWrite;
import dev.praetor.model.peering.TrustBundle;
import dev.praetor.model.peering.TrustBundleBuilder;
import dev.praetor.model.peering.TrustBundleWrite;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.Transaction;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Applies the peering commands. They may reject a command after a write, because the state machine enables rollback for
 * them.
 */
final class PeeringStore {

    private PeeringStore() {}

    static Object write(PeeringWrite command, Transaction transaction) {
        Peering given = command.peering();
        switch (command.op()) {
            case PeeringWrite.GENERATE -> {
                return generate(given, command.secret(), transaction);
            }
            case PeeringWrite.ESTABLISH -> {
                return establish(given, command.secret(), transaction);
            }
            case PeeringWrite.ADDRESSES -> {
                Peering stored = live(transaction, given.id());
                if (!stored.dials() || !given.dials()) {
                    throw new CommandRejectedException(
                            "only a dialing peering has server addresses, and it needs at least one");
                }
                put(transaction, PeeringBuilder.from(stored).peerServerAddresses(given.peerServerAddresses()));
            }
            case PeeringWrite.MARK_DELETED -> {
                Peering stored = PeeringTables.byId(transaction, given.id());
                if (stored != null && !stored.state().equals(Peering.DELETING)) {
                    end(
                            transaction,
                            PeeringBuilder.from(stored)
                                    .state(Peering.DELETING)
                                    .deletedAt(given.deletedAt())
                                    .build());
                }
            }
            default -> throw new CommandRejectedException("invalid peering operation: " + command.op());
        }
        return given.id();
    }

    private static String generate(Peering given, String secret, Transaction transaction) {
        Peering stored = replaced(transaction, given, false);
        Peering peering = stored == null
                ? PeeringBuilder.from(given).createIndex(transaction.index()).build()
                : stored;
        put(transaction, PeeringBuilder.from(peering).state(Peering.PENDING));
        PeeringSecrets secrets = PeeringTables.secrets(transaction, peering.id());
        transaction.put(
                PeeringTables.SECRETS, new PeeringSecrets(peering.id(), secret, secrets.active(), secrets.pending()));
        return peering.id();
    }

    /**
     * Stores a dialing peering, which is written once before the secret exchange and once with the secret. The first
     * write leaves an established peering unchanged, so that a failed exchange does not break it.
     */
    private static String establish(Peering given, String secret, Transaction transaction) {
        Peering stored = replaced(transaction, given, true);
        if (stored == null && !secret.isEmpty()) {
            throw new CommandRejectedException("the peering was deleted while it was being established");
        }
        String id = stored == null ? given.id() : stored.id();
        if (secret.isEmpty() && !PeeringTables.secrets(transaction, id).active().isEmpty()) {
            return id;
        }
        put(
                transaction,
                PeeringBuilder.from(given)
                        .id(id)
                        .state(secret.isEmpty() ? Peering.PENDING : Peering.ESTABLISHING)
                        .createIndex(stored == null ? transaction.index() : stored.createIndex()));
        if (!secret.isEmpty()) {
            transaction.put(PeeringTables.SECRETS, new PeeringSecrets(id, "", secret, ""));
        }
        return id;
    }

    /** Returns the peering with the same name, after checking that it may be written. */
    private static @Nullable Peering replaced(Transaction transaction, Peering given, boolean dials) {
        Peering stored = PeeringTables.byName(transaction, given.name());
        if (given.id().isEmpty()
                || given.name().isEmpty()
                || (stored == null && PeeringTables.byId(transaction, given.id()) != null)) {
            throw new CommandRejectedException("a peering needs a name and an unused ID");
        }
        if (stored != null && stored.state().equals(Peering.DELETING)) {
            throw new CommandRejectedException(
                    "failed to write peering: cannot write to peering that is marked for deletion");
        }
        if (stored != null && stored.dials() != dials) {
            throw new CommandRejectedException("cannot create peering with name: " + GoQuote.quote(stored.name())
                    + (dials
                            ? "; there is an existing peering expecting to be dialed"
                            : "; there is already an established peering"));
        }
        return stored;
    }

    static @Nullable Object delete(PeeringId command, Transaction transaction) {
        Peering stored = PeeringTables.byId(transaction, command.id());
        if (stored != null) {
            if (!stored.state().equals(Peering.DELETING)) {
                throw new CommandRejectedException("cannot delete a peering without first marking for deletion");
            }
            end(transaction, stored);
            transaction.remove(PeeringTables.PEERINGS, key(stored.name()));
        }
        return null;
    }

    static @Nullable Object terminate(PeeringId command, Transaction transaction) {
        Peering stored = PeeringTables.byId(transaction, command.id());
        if (stored != null && stored.isLive()) {
            end(
                    transaction,
                    PeeringBuilder.from(stored).state(Peering.TERMINATED).build());
        }
        return null;
    }

    /** Stores a peering that has ended, and removes its secrets and everything that the peer sent. */
    private static void end(Transaction transaction, Peering peering) {
        put(transaction, PeeringBuilder.from(peering));
        transaction.remove(PeeringTables.SECRETS, key(peering.id()));
        transaction.remove(PeeringTables.BUNDLES, key(peering.name()));
        ImportStore.retain(transaction, peering.name(), List.of());
    }

    static @Nullable Object writeBundle(TrustBundleWrite command, Transaction transaction) {
        Peering peering = live(transaction, command.peeringId());
        TrustBundle stored = PeeringTables.bundle(transaction, peering.name());
        transaction.put(
                PeeringTables.BUNDLES,
                TrustBundleBuilder.from(command.bundle())
                        .peerName(peering.name())
                        .createIndex(stored == null ? transaction.index() : stored.createIndex())
                        .modifyIndex(transaction.index())
                        .build());
        put(
                transaction,
                PeeringBuilder.from(peering).peerCaPems(command.bundle().roots()));
        return null;
    }

    static @Nullable Object writeSecrets(SecretsWrite command, Transaction transaction) {
        Peering peering = live(transaction, command.peeringId());
        PeeringSecrets secrets = PeeringTables.secrets(transaction, peering.id());
        if (!command.issued().isEmpty()) {
            if (!PeeringSecrets.matches(secrets.establishment(), command.presented())) {
                throw new CommandRejectedException(
                        ErrorCode.PEERING_SECRET_INVALID, PeeringErrors.BAD_ESTABLISHMENT_SECRET);
            }
            transaction.put(
                    PeeringTables.SECRETS, new PeeringSecrets(peering.id(), "", secrets.active(), command.issued()));
            return null;
        }
        if (!PeeringSecrets.matches(secrets.pending(), command.presented())) {
            throw new CommandRejectedException(PeeringErrors.BAD_STREAM_SECRET);
        }
        transaction.put(
                PeeringTables.SECRETS,
                new PeeringSecrets(peering.id(), secrets.establishment(), secrets.pending(), ""));
        put(transaction, PeeringBuilder.from(peering).remote(command.remote()));
        return null;
    }

    static @Nullable Object sync(PeeringSync command, Transaction transaction) {
        switch (command.op()) {
            case PeeringSync.SERVICE ->
                ImportStore.put(
                        transaction, live(transaction, command.peeringId()).name(), required(command.service()));
            case PeeringSync.INSTANCES ->
                ImportStore.update(
                        transaction, live(transaction, command.peeringId()).name(), required(command.changes()));
            case PeeringSync.LIST ->
                ImportStore.retain(
                        transaction,
                        live(transaction, command.peeringId()).name(),
                        Objects.requireNonNullElse(command.names(), List.of()));
            case PeeringSync.CERTIFICATE -> transaction.put(PeeringTables.CERTIFICATE, required(command.certificate()));
            case PeeringSync.ADOPT -> {}
            default -> throw new CommandRejectedException("invalid peering operation: " + command.op());
        }
        return null;
    }

    private static Peering live(Transaction transaction, String id) {
        Peering peering = PeeringTables.byId(transaction, id);
        if (peering == null || !peering.isLive()) {
            throw new CommandRejectedException("peering is marked as deleted: " + id);
        }
        return peering;
    }

    private static void put(Transaction transaction, PeeringBuilder peering) {
        transaction.put(
                PeeringTables.PEERINGS, peering.modifyIndex(transaction.index()).build());
    }

    private static <T> T required(@Nullable T part) {
        if (part == null) {
            throw new CommandRejectedException("the peering command is incomplete");
        }
        return part;
    }
}
