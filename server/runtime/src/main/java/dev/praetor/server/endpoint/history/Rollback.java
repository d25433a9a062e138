package dev.praetor.server.endpoint.history;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.config.AnyEntryCodec;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.history.Author;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryObjects;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.RollbackRequest;
import dev.praetor.model.history.RollbackResponse;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.config.EntryRevisions;
import dev.praetor.server.journal.JournalView;
import dev.praetor.server.journal.PastStates;
import dev.praetor.server.journal.Selection;
import dev.praetor.server.settings.PrimarySettings;
import dev.praetor.state.command.Command;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.precondition.Precondition;
import java.util.Collection;

/**
 * Restores keys or a config entry to their content at a point, in one write. Other writes to the selection
 * wait while the final plan is made and applied. It uses commands that every release knows.
 */
record Rollback(JournalReads reads, Proposals proposals, PrimarySettings primary, boolean keyList)
        implements ServiceMethod<RollbackRequest, RollbackResponse> {

    @Override
    public Reply<RpcResponse<RollbackResponse>> call(RollbackRequest request, Permissions permissions) {
        return WritePlan.execute(
                        reads,
                        proposals.by(permissions, Author.ROLLBACK),
                        request,
                        view -> plan(view, request, permissions),
                        command -> unchanged(request, command),
                        Rollback::apply)
                .map(Responses::unshared);
    }

    private static Precondition unchanged(RollbackRequest request, Command command) {
        ConfigEntry entry = command.request() instanceof ConfigEntryRequest write ? write.entry() : null;
        return entry == null ? Precondition.onKeys(request.names()) : Precondition.onEntry(entry.kind(), entry.name());
    }

    private static Reply<RollbackResponse> apply(Proposals proposals, WritePlan plan) {
        Command command = plan.command();
        if (command == null) {
            return Reply.of(new RollbackResponse(plan.index(), 0, plan.excluded(), plan.expired()));
        }
        return proposals.propose(command.type(), command.request(), "").map(applied -> {
            if (Boolean.FALSE.equals(applied.result())
                    || (applied.result() instanceof TxnResponse response && response.errors() != null)) {
                throw JournalReads.toRpcError(HistoryException.conflict(
                        "Nothing was rolled back: the objects changed after the rollback was planned"));
            }
            return new RollbackResponse(applied.index(), plan.changed(), plan.excluded(), plan.expired());
        });
    }

    private WritePlan plan(JournalView view, RollbackRequest request, Permissions permissions) {
        if (request.kind().equals(HistoryKind.KEY.text())) {
            return new KeyRollback(view, request, permissions, keyList).plan();
        }
        if (!request.kind().equals(HistoryKind.CONFIG.text())) {
            throw HistoryException.invalid(
                    "Invalid kind " + GoQuote.quote(request.kind()) + ": only key and config can be rolled back");
        }
        if (!primary.isPrimary()) {
            throw HistoryException.invalid(
                    "Config entries are written in the primary datacenter; roll back there with the dc parameter,"
                            + " to a point in its history");
        }
        return planEntry(view, request, permissions);
    }

    private static WritePlan planEntry(JournalView view, RollbackRequest request, Permissions permissions) {
        String[] parts = request.names().name().utf8().split("/", 2);
        EntryKind kind = EntryKind.of(parts[0]);
        if (request.names().prefix() || kind == null || parts.length < 2) {
            throw HistoryException.invalid(
                    "Config entries are rolled back one at a time: pass name=KIND/NAME with a valid kind, not "
                            + GoQuote.quote(request.names().name().utf8()));
        }
        EntryRevisions.requireWrite(permissions, kind, parts[1]);
        Selection selection = Selection.of(request.names(), HistoryKind.CONFIG);
        @Unsigned long to = view.resolveTarget(request.to(), selection.sections());
        view.requireNoRestore(to);
        CasGuard.requireUnchanged(view, request, selection, _ -> true);
        WritePlan nothing = new WritePlan(view.index(), 0, null);
        Collection<HistoryRecord> changes = view.firstChanges(selection, to).values();
        if (changes.isEmpty()) {
            return nothing;
        }
        PastStates.requireValues(view, selection, changes, permissions.authorizer());
        Bytes before = changes.iterator().next().before();
        ConfigEntryRequest write = EntryRevisions.revert(
                ConfigTables.lookup(view.state()).find(parts[0], parts[1]),
                before == null ? null : HistoryObjects.decode(before, AnyEntryCodec.INSTANCE),
                permissions,
                view.state());
        return write == null ? nothing : new WritePlan(view.index(), 1, new Command(MessageType.CONFIG_ENTRY, write));
    }
}
