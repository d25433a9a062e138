package dev.praetor.server;

import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.jraft.ConsulData;
import dev.praetor.consensus.jraft.JRaftConsensus;
import dev.praetor.consensus.jraft.JRaftSettings;
import dev.praetor.consensus.jraft.rpc.InProcessTransport;
import dev.praetor.consensus.jraft.rpc.RaftTransport;
import dev.praetor.consensus.local.LocalConsensus;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.module.ServerTools;
import dev.praetor.server.settings.ServerSettings;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Selects the Raft log: durable if there is a data directory, otherwise in memory (dev agents). */
final class ConsensusFactories {

    /** Not {@code raft}, where Consul stores its own log. */
    static final String DIRECTORY = "consensus";

    private ConsensusFactories() {}

    /** Returns the directory of the Raft log and related files, or {@code null} if the log is in memory. */
    static @Nullable Path directory(ServerSettings settings) {
        Path dataDirectory = settings.dataDirectory();
        return dataDirectory == null ? null : directory(dataDirectory);
    }

    static Path directory(Path dataDirectory) {
        return dataDirectory.resolve(DIRECTORY);
    }

    static ConsensusFactory of(ServerSettings settings, ServerTools tools, FatalErrorHandler fatal) {
        Member self = new Member(settings.nodeId(), settings.serverAddress(), true);
        Path directory = directory(settings);
        if (directory == null) {
            return (machine, listener) ->
                    LocalConsensus.singleNode(self, machine, listener, tools.clock(), tools.timers());
        }
        ServerLinks links = tools.links();
        RaftTransport transport = links == null ? null : links.raft();
        JRaftSettings raft = new JRaftSettings(
                self,
                settings.bootstrap() ? List.of(self) : List.of(),
                directory,
                JRaftSettings.electionTimeout(settings.raftMultiplier()),
                settings.snapshots().interval(),
                settings.snapshots().threshold(),
                transport != null);
        ConsulData.checkUnused(raft);
        return (machine, listener) -> JRaftConsensus.start(
                raft,
                machine,
                listener,
                transport == null ? new InProcessTransport(tools.timers()) : transport,
                links == null ? id -> "" : links::address,
                tools.timers(),
                tools.logObserver().raft(),
                fatal);
    }
}
