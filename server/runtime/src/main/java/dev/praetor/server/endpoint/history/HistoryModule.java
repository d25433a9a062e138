package dev.praetor.server.endpoint.history;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.history.EraseRequest;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.protocol.CandidateMethods;
import dev.praetor.protocol.HistoryMethods;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.journal.Journal;
import dev.praetor.server.journal.JournalCopier;
import dev.praetor.server.journal.JournalService;
import dev.praetor.server.module.CommitListeners;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.module.ServerTools;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.state.history.HistoryStateModule;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The history journal and its methods, and the sync of keys, which shares the mechanism of a rollback. */
public final class HistoryModule implements ServerModule {

    private static final String DIRECTORY = "history";

    private final JournalService service;

    /** Opens the journal. */
    public HistoryModule(ServerSettings settings, ServerTools tools) {
        Path data = settings.dataDirectory();
        service = JournalService.open(
                settings.history(),
                data == null ? null : data.resolve(DIRECTORY),
                tools.clock(),
                tools.expiry(),
                tools.timers(),
                data == null ? tools.watchExecutor() : diskExecutor());
    }

    /** Deletes a stopped server's journal if the disk is nearly full, and returns whether it did. */
    public static boolean makeRoom(Path dataDirectory) {
        return JournalService.makeRoom(dataDirectory.resolve(DIRECTORY));
    }

    /** Its threads end when they are idle. One serves a peer while the other is busy with maintenance. */
    private static Executor diskExecutor() {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                2,
                2,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name("history-", 0).factory());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    public Journal journal() {
        return service.journal();
    }

    public JournalService journalService() {
        return service;
    }

    @Override
    public void addListeners(CommitListeners listeners) {
        listeners.add("history", journal());
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        JournalReads reads = new JournalReads(journal(), context.consensus(), context.watches());
        context.watches().attach(new PastReads(reads, context.tokens()));
        registry.method(HistoryMethods.LIST, new ListHistory(reads, context));
        registry.method(
                HistoryMethods.ROLLBACK,
                new Rollback(
                        reads,
                        context.proposals(),
                        context.settings().primary(),
                        context.settings().acl().keyList()));
        Sync sync =
                new Sync(reads, context.proposals(), context.settings().acl().keyList());
        registry.method(KvMethods.SYNC, sync);
        registry.method(KvMethods.CHECK_SYNC, sync::check);
        CanarySync canarySync = new CanarySync(sync, context.clock());
        registry.method(CandidateMethods.START, canarySync::start);
        registry.method(CandidateMethods.STORE, canarySync);
        ServiceMethod<EraseRequest, Long> erase =
                (request, permissions) -> erase(context.proposals().by(permissions), request);
        registry.method(HistoryMethods.ERASE, erase);
        registry.method(HistoryMethods.ERASE_OBJECTS, erase);
        String self = context.settings().nodeId();
        JournalCopier copier = service.start(self, new RaftJournalPeers(self, context.consensus(), context.peers()));
        registry.method(
                HistoryMethods.COPY, (request, _) -> copier.serve(request).map(Responses::unshared));
        registry.method(
                HistoryMethods.CONFIRM_COPY, (request, _) -> Reply.of(Responses.unshared(copier.isPending(request))));
        registry.afterRaftStops(service::close);
    }

    private static Reply<RpcResponse<Long>> erase(Proposals proposals, EraseRequest request) {
        HistoryKind kind = request.erasedKind();
        if (kind == null) {
            throw JournalReads.toRpcError(HistoryException.invalid("Invalid kind " + GoQuote.quote(request.kind())
                    + ": only the history of key, config, node, service and check can be erased"));
        }
        boolean keys = kind == HistoryKind.KEY;
        return proposals
                .propose(
                        keys ? HistoryStateModule.ERASE_HISTORY : HistoryStateModule.ERASE_OBJECT_HISTORY,
                        new EraseRequest("", keys ? "" : kind.text(), request.names(), Responses.NO_TOKEN),
                        "")
                .map(applied -> Responses.unshared(applied.index()));
    }
}
