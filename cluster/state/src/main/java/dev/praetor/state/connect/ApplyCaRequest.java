package dev.praetor.state.connect;

import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CAConsulProviderState;
import dev.praetor.model.connect.CARequest;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.RaftIndexCodec;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.Transaction;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Replaces the configuration, roots and key in one step. Rows that do not change keep their indexes. */
final class ApplyCaRequest implements CommandHandler<CARequest> {

    @Override
    public Object apply(CARequest command, Transaction transaction) {
        CAConfiguration config = command.config();
        List<CARoot> roots = command.roots() == null ? List.of() : command.roots();
        if (!command.op().equals(CARequest.SET_ROOTS_AND_CONFIG) || config == null) {
            throw new CommandRejectedException("invalid CA operation: " + command.op());
        }
        if (!roots.isEmpty() && roots.stream().filter(CARoot::active).count() != 1) {
            throw new CommandRejectedException("there must be exactly one active CA");
        }
        if (command.index() != CaTables.version(transaction)) {
            return false;
        }
        CAConfiguration stored = CaTables.config(transaction);
        RaftIndex indexes = stored == null ? RaftIndexCodec.ZERO : stored.raftIndex();
        if (!config.at(indexes).equals(stored)) {
            transaction.put(CaTables.CONFIG, config.at(modified(indexes, transaction)));
        }
        replaceRoots(roots, transaction);
        replaceProviderState(command.providerState(), transaction);
        return true;
    }

    private static void replaceRoots(List<CARoot> roots, Transaction transaction) {
        Map<String, CARoot> previous = new TreeMap<>();
        CaTables.roots(transaction).forEach(root -> previous.put(root.id(), root));
        for (CARoot root : roots) {
            CARoot stored = previous.remove(root.id());
            RaftIndex indexes = stored == null ? RaftIndexCodec.ZERO : stored.raftIndex();
            if (!root.at(indexes).equals(stored)) {
                transaction.put(CaTables.ROOTS, root.at(modified(indexes, transaction)));
            }
        }
        previous.keySet().forEach(id -> transaction.remove(CaTables.ROOTS, CaTables.key(id)));
    }

    private static void replaceProviderState(@Nullable CAConsulProviderState state, Transaction transaction) {
        for (CAConsulProviderState stored : transaction
                .table(CaTables.PROVIDER_STATES)
                .rows()
                .prefix(new byte[0])
                .toList()) {
            if (state == null || !stored.id().equals(state.id())) {
                transaction.remove(CaTables.PROVIDER_STATES, CaTables.key(stored.id()));
            }
        }
        if (state == null) {
            return;
        }
        CAConsulProviderState stored = CaTables.providerState(transaction, state.id());
        RaftIndex indexes = stored == null ? RaftIndexCodec.ZERO : stored.raftIndex();
        if (!state.at(indexes).equals(stored)) {
            transaction.put(CaTables.PROVIDER_STATES, state.at(modified(indexes, transaction)));
        }
    }

    private static RaftIndex modified(RaftIndex stored, Transaction transaction) {
        return new RaftIndex(
                stored.createIndex() == 0 ? transaction.index() : stored.createIndex(), transaction.index());
    }
}
