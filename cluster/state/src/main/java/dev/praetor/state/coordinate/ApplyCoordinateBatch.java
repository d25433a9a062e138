package dev.praetor.state.coordinate;

import dev.praetor.model.catalog.Coordinate;
import dev.praetor.model.coordinate.CoordinateBatch;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.upgrade.ReplayRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Updates node coordinates. Skips unchanged coordinates and unknown nodes, which may have been deregistered in the
 * meantime. Returns nothing.
 */
public final class ApplyCoordinateBatch implements CommandHandler<CoordinateBatch> {

    @Override
    public @Nullable Object apply(CoordinateBatch command, Transaction transaction) {
        for (Coordinate coordinate : command.coordinates()) {
            if (CatalogReads.node(transaction, coordinate.node()) != null && isNew(coordinate, transaction)) {
                removeOtherSpellings(coordinate, transaction);
                transaction.put(CoordinateTables.COORDINATES, coordinate);
            }
        }
        return null;
    }

    private static boolean isNew(Coordinate coordinate, Transaction transaction) {
        return !coordinate.equals(
                transaction.table(CoordinateTables.COORDINATES).rows().get(CoordinateTables.key(coordinate)));
    }

    private static void removeOtherSpellings(Coordinate coordinate, Transaction transaction) {
        List<Coordinate> replaced = CoordinateTables.inOtherCase(transaction, coordinate);
        if (!replaced.isEmpty() && ReplayRule.ID_CASE.appliesTo(transaction)) {
            replaced.forEach(old -> transaction.remove(CoordinateTables.COORDINATES, CoordinateTables.key(old)));
        }
    }
}
