package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import dev.praetor.base.Bytes;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.consensus.Commands;
import dev.praetor.consensus.CommitListener;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.RaftObserver;
import dev.praetor.consensus.StorageStatus;
import dev.praetor.consensus.Submission;
import dev.praetor.consensus.jraft.rpc.ClusterIdentity;
import dev.praetor.consensus.jraft.rpc.InProcessTransport;
import dev.praetor.consensus.jraft.rpc.Peers;
import dev.praetor.consensus.jraft.rpc.RaftMessage;
import dev.praetor.consensus.jraft.rpc.RaftTransport;
import dev.praetor.consensus.jraft.storage.Position;
import dev.praetor.state.command.Command;
import dev.praetor.state.kv.ListEntries;
import dev.praetor.state.machine.StateMachine;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;

/** Durable members in one JVM, which take snapshots only on request. Owned by the test thread. */
final class DurableCluster implements AutoCloseable {
    final List<String> fatalErrors = new CopyOnWriteArrayList<>();

    /** The members that have asked for a restart. */
    final Set<String> restarting = ConcurrentHashMap.newKeySet();

    private final SleepingTimers timers = new SleepingTimers("timers");
    final InProcessTransport transport = new InProcessTransport(timers);
    private final Map<String, JRaftConsensus> nodes = new ConcurrentHashMap<>();
    private final Path directory;

    /** Whether the network flips a bit in each snapshot that a member downloads. */
    volatile boolean corruptDownloads;

    /** The commit listeners of the members that need one, by ID. */
    final Map<String, CommitListener> journals = new ConcurrentHashMap<>();

    volatile Loss loss = (_, _, _, _) -> false;

    /** Selects the requests that the network drops silently. */
    interface Loss {
        boolean drops(String from, String to, RaftMessage kind, int bytes);
    }

    volatile NoticeLoss noticeLoss = (_, _, _) -> false;

    /** Selects the commit notices that the network drops. */
    interface NoticeLoss {
        boolean drops(String from, String to, AppendEntriesRequest notice);
    }

    /** Sees each append request before the network decides whether to drop it. */
    volatile Consumer<AppendEntriesRequest> onAppend = _ -> {};

    /** Carries the requests that the network does not drop. */
    volatile Carrier carrier = transport::send;

    interface Carrier {
        void send(
                String from,
                String to,
                RaftMessage kind,
                byte[] request,
                Duration timeout,
                RaftTransport.ResponseCallback response);
    }

    /** The election timeout of the members that start from now on. */
    Duration electionTimeout = JRaftSettings.electionTimeout(1);

    DurableCluster(Path directory) {
        this.directory = directory;
    }

    JRaftConsensus start(String id, String... initial) {
        JRaftSettings settings = new JRaftSettings(
                member(id),
                Stream.of(initial).map(DurableCluster::member).toList(),
                files(id),
                electionTimeout,
                Duration.ofHours(1),
                1_000_000);
        FatalErrorHandler fatal = new FatalErrorHandler() {
            @Override
            public void fatal(String message, Throwable cause) {
                fatalErrors.add(message);
            }

            @Override
            public void restart(String reason) {
                restarting.add(id);
            }
        };
        nodes.put(
                id,
                JRaftConsensus.start(
                        settings,
                        new StateMachine(),
                        journals.getOrDefault(id, DurableNode.NO_OP_LISTENER),
                        new Network(),
                        other -> other,
                        timers,
                        RaftObserver.NONE,
                        fatal));
        return node(id);
    }

    static Member member(String id) {
        return new Member(id, id, true);
    }

    /** Starts the voters a, b and c, with a as the leader. */
    void startThree() {
        Stream.of("a", "b", "c").forEach(id -> start(id, "a", "b", "c"));
        elect("a");
    }

    void elect(String id) {
        await().ignoreExceptions().until(() -> {
            if (!node(id).leadership().leading()) {
                Commands.await(leader().transferLeadership(id));
            }
            return node(id).leadership().leading();
        });
    }

    void stop(String... ids) {
        Stream.of(ids).forEach(id -> nodes.remove(id).close());
    }

    /** Waits until a member asks for a restart, and restarts it as its agent would. */
    void restartOnRequest(String id) {
        await().until(() -> restarting.contains(id));
        stop(id);
        restarting.remove(id);
        start(id);
    }

    JRaftConsensus node(String id) {
        return nodes.get(id);
    }

    Path files(String id) {
        return directory.resolve(id).resolve("consensus");
    }

    JRaftConsensus leader() {
        return await().pollDelay(Duration.ZERO)
                .until(
                        () -> nodes.values().stream()
                                .filter(node -> node.leadership().leading())
                                .findAny(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** Writes keys one at a time, so that each has its own append on the leader. */
    void write(String prefix, int count) {
        for (int number = 0; number < count; number++) {
            Command command = Commands.set(prefix + "/" + number, "v");
            await().pollDelay(Duration.ZERO)
                    .until(() ->
                            Commands.await(leader().apply(command, Consensus.ANY_TERM)) instanceof Submission.Applied);
        }
    }

    /** Writes keys, and has every running member take a snapshot with them. */
    void writeAndSnapshot(String prefix, int count) {
        write(prefix, count);
        awaitKeys(prefix, count);
        nodes.values().forEach(node -> Commands.await(node.takeSnapshot()));
    }

    int count(String id, String prefix) {
        return new ListEntries(Bytes.of(prefix + "/"), Bytes.EMPTY)
                .run(node(id).snapshot())
                .value()
                .size();
    }

    /** Waits until every running member is intact and has exactly this many keys. */
    void awaitKeys(String prefix, int count) {
        await().untilAsserted(() -> assertThat(nodes.keySet()).allSatisfy(id -> {
            assertThat(count(id, prefix)).as(prefix).isEqualTo(count);
            assertThat(node(id).storage().phase()).isEqualTo(StorageStatus.Phase.INTACT);
        }));
    }

    /** Returns whether a member grants its vote to a candidate that claims the newest possible log. */
    boolean votesFor(String id, String candidate) throws IOException {
        long term = node(id).leadership().term() + 100;
        return votesFor(id, candidate, term, new Position(1, term));
    }

    /** Returns whether a member grants its vote to a candidate whose log ends with this entry. */
    boolean votesFor(String id, String candidate, long term, Position last) throws IOException {
        RequestVoteRequest request = RequestVoteRequest.newBuilder()
                .setGroupId(ReplicatorWakeUps.group())
                .setServerId(Peers.peer(candidate).toString())
                .setPeerId(Peers.peer(id).toString())
                .setPreVote(false)
                .setTerm(term)
                .setLastLogTerm(last.term())
                .setLastLogIndex(last.index())
                .build();
        ByteBuffer response = call(candidate, id, RaftMessage.VOTE, request.toByteArray());
        return response.get() == 0 && RequestVoteResponse.parseFrom(response).getGranted();
    }

    /** Sends a request in a member's name, and returns the encoded response. */
    ByteBuffer call(String from, String to, RaftMessage kind, byte[] request) {
        CompletableFuture<byte[]> result = new CompletableFuture<>();
        transport.send(from, to, kind, request, Duration.ofMinutes(1), new RaftTransport.ResponseCallback() {
            @Override
            public void received(byte[] response) {
                result.complete(response);
            }

            @Override
            public void failed(String reason, boolean timedOut) {
                result.completeExceptionally(new IOException(reason));
            }
        });
        return ByteBuffer.wrap(result.join());
    }

    /** Replaces a directory. The copy of an idle member's directory is what a crash would leave. */
    static void copy(Path from, Path to) throws IOException {
        FileUtils.deleteDirectory(to.toFile());
        FileUtils.copyDirectory(from.toFile(), to.toFile());
    }

    /** Returns the checksum of every file, by relative path. */
    static Map<Path, Long> checksums(Path root) throws IOException {
        Map<Path, Long> checksums = new TreeMap<>();
        for (File file : FileUtils.listFiles(root.toFile(), null, true)) {
            checksums.put(root.relativize(file.toPath()), FileUtils.checksumCRC32(file));
        }
        return checksums;
    }

    static AppendEntriesRequest parseAppend(byte[] request) {
        try {
            return AppendEntriesRequest.parseFrom(request);
        } catch (IOException malformed) {
            throw new AssertionError(malformed);
        }
    }

    private final class Network implements RaftTransport {
        @Override
        public RaftTransport.Registration serve(String id, ClusterIdentity identity, RaftTransport.Handler handler) {
            return transport.serve(
                    id,
                    identity,
                    (from, kind, request, respond) -> handler.handle(from, kind, request, response -> {
                        int body = new String(response, StandardCharsets.ISO_8859_1).indexOf("praetor-state");
                        if (corruptDownloads && body >= 0) {
                            response[body] ^= 1;
                        }
                        respond.accept(response);
                    }));
        }

        @Override
        public void send(
                String from,
                String to,
                RaftMessage kind,
                byte[] request,
                Duration timeout,
                RaftTransport.ResponseCallback response) {
            AppendEntriesRequest append = kind == RaftMessage.APPEND ? parseAppend(request) : null;
            if (append != null) {
                onAppend.accept(append);
            }
            if (loss.drops(from, to, kind, request.length) || (append != null && dropsNotice(from, to, append))) {
                timers.schedule(timeout, () -> response.failed("lost", true));
                return;
            }
            carrier.send(from, to, kind, request, timeout, response);
        }

        /** A probe has no entries either, but it has an empty data field. */
        private boolean dropsNotice(String from, String to, AppendEntriesRequest append) {
            return append.getEntriesCount() == 0 && !append.hasData() && noticeLoss.drops(from, to, append);
        }

        @Override
        public boolean connected(String from, String to) {
            return transport.connected(from, to);
        }

        @Override
        public void disconnect(String from, String to) {}
    }

    @Override
    public void close() {
        nodes.values().forEach(JRaftConsensus::close);
        timers.close();
    }
}
