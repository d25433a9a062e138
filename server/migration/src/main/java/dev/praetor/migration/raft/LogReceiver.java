package dev.praetor.migration.raft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.task.Tasks;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.ChannelTakeover;
import dev.praetor.rpc.SnapshotExchange;
import dev.praetor.rpc.stream.SnapshotChannel;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the Raft requests of Consul's leader to a {@link ConsulLog} while that is open. The server port has already
 * applied the TLS rules for Raft connections. Each connection has a virtual thread, which handles pipelined requests in
 * order. Thread-safe.
 *
 * <p>An error in a pipeline can deadlock Consul's leader. It stops reading responses, and if it then sends another
 * request, it replicates no more to this server and hangs at shutdown. A pipelined request looks like any other, and the
 * next one may still be in transit. So when an AppendEntries fails, the connection is reset instead, which makes the
 * leader's next send fail. Heartbeats are never pipelined, so they still report the error for Consul's log.
 *
 * <p>A log mismatch is not an error, and gets its usual rejection. The leader needs those to find the matching index,
 * and starts a pipeline only after it has found it.
 */
public final class LogReceiver {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.migration");

    /** A leader uses up to four. Beyond this, the one that was idle for longest is closed. */
    private static final int MAX_CONNECTIONS = 8;

    /** Consul sends up to 64 entries at once, and splits commands into entries of 512 KiB. */
    private static final long MAX_REQUEST_BYTES = 40 << 20;

    private static final long STALL_SECONDS = 5;

    /** Decides whether a request may be acknowledged. */
    @FunctionalInterface
    public interface Guard {
        /** Blocks, and throws unless the server may be treated as Consul's leader in this term. */
        void confirm(String leaderId, long term) throws IOException;
    }

    private record Session(ConsulLog log, Set<String> senders, Guard guard) {}

    /** Held while a request is read and decoded, so that only one is in memory. */
    private final Lock reading = new ReentrantLock(true);

    @GuardedBy("this")
    private final SequencedSet<SnapshotExchange> connections = new LinkedHashSet<>();

    @GuardedBy("this")
    private @Nullable Session session;

    private volatile @Nullable SnapshotExchange reader;

    /**
     * Accepts requests until the log is closed or replaced.
     *
     * @param senders the IDs of Consul's voters. Another cluster may still list a former server at this address, and
     *     its entries and terms must not reach the log
     */
    public synchronized void follow(ConsulLog log, Set<String> senders, Guard guard) {
        if (log.closedBecause().isEmpty()) {
            stop();
            session = new Session(log, Set.copyOf(senders), guard);
        }
    }

    /** Closes the log and the connections. */
    public synchronized void stop() {
        if (session != null) {
            session.log().close("the attempt has ended");
        }
        session = null;
        connections.forEach(SnapshotExchange::close);
        connections.clear();
    }

    /** Returns the handler for Raft connections, which leaves Praetor's own to {@code local}. */
    public ChannelTakeover raftPort(ChannelTakeover local) {
        return (channel, origin) -> {
            if (current() == null) {
                local.takeOver(channel, origin);
            } else {
                channel.pipeline().addLast(new FirstBytes(local, origin));
            }
        };
    }

    private synchronized @Nullable Session current() {
        if (session != null && !session.log().closedBecause().isEmpty()) {
            stop();
        }
        return session;
    }

    private synchronized void accept(SnapshotExchange connection) {
        Session following = current();
        if (following == null) {
            connection.close();
            return;
        }
        connections.add(connection);
        if (connections.size() > MAX_CONNECTIONS) {
            connections.removeFirst().close();
        }
        Thread.ofVirtual().name("consul-log").start(() -> Tasks.run("migration", () -> serve(following, connection)));
    }

    /** Marks a connection as used, and returns whether it is still served. */
    private synchronized boolean touch(SnapshotExchange connection) {
        return current() != null && connections.remove(connection) && connections.add(connection);
    }

    private synchronized void forget(SnapshotExchange connection) {
        connections.remove(connection);
    }

    private void serve(Session following, SnapshotExchange connection) {
        try (connection) {
            for (int type = connection.input().read();
                    type >= 0 && touch(connection);
                    type = connection.input().read()) {
                connection.output().write(handle(following, type, connection));
                connection.output().flush();
            }
        } catch (IOException failure) {
            LOG.atDebug().addKeyValue("error", failure.getMessage()).log("closed a Raft connection from Consul");
        } finally {
            forget(connection);
        }
    }

    private byte[] handle(Session following, int type, SnapshotExchange connection) throws IOException {
        LeaderMessage message = read(type, connection);
        if (message instanceof LeaderMessage.Snapshot snapshot) {
            // The leader reads no response until it has sent everything.
            connection.input().skipNBytes(snapshot.size());
        }
        if (!following.senders().contains(message.leaderId())) {
            return LeaderCodec.error("the sender is not one of this datacenter's voters");
        }
        try {
            // Store the entries even if they get no acknowledgment: those that race with the fence are in the tail.
            RaftResponse response = following.log().receive(message);
            following.guard().confirm(message.leaderId(), message.term());
            return LeaderCodec.response(response);
        } catch (IOException refused) {
            if (message instanceof LeaderMessage.Entries request && !request.isHeartbeat()) {
                storeWaiting(following, connection);
                throw refused;
            }
            return LeaderCodec.error(String.valueOf(refused.getMessage()));
        }
    }

    /** Stores the entries of the requests that have already arrived, which a reset would discard. */
    private void storeWaiting(Session following, SnapshotExchange connection) throws IOException {
        while (connection.input().available() > 0
                && read(connection.input().read(), connection) instanceof LeaderMessage.Entries request
                && following.senders().contains(request.leaderId())) {
            following.log().receive(request);
        }
    }

    private LeaderMessage read(int type, SnapshotExchange connection) throws IOException {
        try {
            while (!reading.tryLock(STALL_SECONDS, TimeUnit.SECONDS)) {
                SnapshotExchange stalled = reader;
                if (stalled != null) {
                    stalled.close();
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", stopped);
        }
        try {
            reader = connection;
            int limit = (int) Math.min(MAX_REQUEST_BYTES, HeapShare.CONSUL_LOG.bytes());
            return LeaderCodec.decode(type, connection.readValue(limit));
        } finally {
            reader = null;
            reading.unlock();
        }
    }

    /** Assigns a connection by its first two bytes, and passes them on. Confined to the event loop. */
    @SuppressWarnings("FutureReturnValueIgnored") // There is no need to wait for a close.
    private final class FirstBytes extends ByteToMessageDecoder {
        private final ChannelTakeover local;
        private final CallOrigin origin;

        FirstBytes(ChannelTakeover local, CallOrigin origin) {
            this.local = local;
            this.origin = origin;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            Runnable closeIfSilent = () -> {
                if (!context.isRemoved()) {
                    context.close();
                }
            };
            context.executor().schedule(closeIfSilent, STALL_SECONDS, TimeUnit.SECONDS);
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf input, List<Object> output) {
            if (input.readableBytes() < 2) {
                return;
            }
            int at = input.readerIndex();
            if (LeaderCodec.startsRequest(input.getUnsignedByte(at), input.getUnsignedByte(at + 1))) {
                accept(SnapshotChannel.over(context.channel(), origin));
            } else {
                local.takeOver(context.channel(), origin);
            }
            context.pipeline().remove(this);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
