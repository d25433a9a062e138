package dev.praetor.mesh.leaf;

import dev.praetor.base.memory.BoundedCache;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.SerialExecutor;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.protocol.LostIndexCheck;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Obtains, shares and renews an agent's leaf certificates (semantics.md 12.4).
 *
 * <p>All readers of a {@link LeafKey} share one certificate and private key, so a reader's permissions are checked
 * every time it receives one. Thread-safe; the mailbox owns all state, including that of the leaves.
 */
public final class LeafManager implements AutoCloseable {

    /** The maximum number of certificates, each of which takes a few kilobytes. */
    public static final int MAX_LEAVES = 8192;

    private static final Duration PERMISSION_RETRY = Duration.ofSeconds(5);

    private final RootsWatch roots;
    private final Function<String, Reply<Permissions>> permissions;
    private final Executor mailbox = SerialExecutor.draining("leaf_certificates", Runnable::run);
    private final Leaf.Context context;

    private final BoundedCache<LeafKey, Leaf> leaves = new BoundedCache<>(MAX_LEAVES, Long.MAX_VALUE);

    /** The certificates from before a restart that no reader has requested yet. */
    private final Map<LeafKey, SavedLeaf> unclaimed = new HashMap<>();

    private @Nullable Roots followed;
    private boolean closed;

    /**
     * @param permissions resolves a token
     */
    public LeafManager(
            RootsWatch roots,
            LeafSigner signer,
            Function<String, Reply<Permissions>> permissions,
            Clock clock,
            Timers timers,
            RandomGenerator random) {
        this.roots = roots;
        this.permissions = permissions;
        Timers serialized = (delay, task) -> timers.schedule(delay, () -> mailbox.execute(task));
        this.context = new Leaf.Context(signer, mailbox, clock, serialized, random, unclaimed::remove, this::remove);
    }

    /**
     * Reports a certificate and each renewal. Reports a failure if the token lacks {@code service:write}, or if signing
     * fails and there is no valid certificate.
     *
     * @param token called for each permission check and signing request
     */
    public Watch watch(LeafKey key, Supplier<String> token, Watch.Listener<IssuedCert> listener) {
        Reader reader = new Reader(key, token, listener);
        mailbox.execute(reader::refresh);
        return () -> mailbox.execute(reader::close);
    }

    /**
     * Returns a certificate, as a blocking query does.
     *
     * @param index the certificate's {@code ModifyIndex} must exceed this; 0 does not block
     * @param wait the time after which the current certificate is returned regardless
     */
    public Reply<IssuedCert> read(LeafKey key, String token, long index, Duration wait) {
        Read read = new Read(key, token, index);
        mailbox.execute(() -> read.start(wait));
        return read.reply;
    }

    /** Adopts a certificate that was obtained by other means under the given roots, to renew it when it is due. */
    public void adopt(LeafKey key, IssuedCert certificate, IndexedCARoots issuedUnder) {
        mailbox.execute(() -> leaf(key).adopt(certificate, issuedUnder));
    }

    /** Returns the certificates that {@link #resume} needs after a restart. */
    public Reply<List<SavedLeaf>> saved() {
        return Reply.by(
                mailbox,
                () -> Stream.concat(
                                leaves.values().stream().map(Leaf::saved).filter(Objects::nonNull),
                                unclaimed.values().stream())
                        .limit(MAX_LEAVES)
                        .toList());
    }

    /**
     * Uses certificates from before a restart instead of requesting new ones, if they are still valid and from the active
     * CA. A certificate is part of a proxy's listener, and Envoy drains the connections of a listener that changes.
     * Must be called before the first read.
     */
    public void resume(List<SavedLeaf> saved) {
        mailbox.execute(() -> {
            saved.forEach(leaf -> unclaimed.put(leaf.key(), leaf));
            context.timers().schedule(Leaf.IDLE_LIMIT, unclaimed::clear);
        });
    }

    /** Returns the certificates in use whose last renewal failed. */
    public Reply<List<LeafKey>> failingRenewals() {
        return Reply.by(
                mailbox,
                () -> leaves.values().stream()
                        .map(Leaf::status)
                        .filter(leaf -> leaf.failing() && leaf.timeLeft() != null)
                        .map(LeafStatus::key)
                        .toList());
    }

    void measure(Consumer<List<LeafStatus>> meter) {
        mailbox.execute(
                () -> meter.accept(leaves.values().stream().map(Leaf::status).toList()));
    }

    /** Stops all renewals and the roots watch. */
    @Override
    public void close() {
        mailbox.execute(() -> {
            closed = true;
            leaves.values().forEach(Leaf::drop);
        });
    }

    private Leaf leaf(LeafKey key) {
        Leaf leaf = leaves.get(key);
        if (leaf != null) {
            return leaf;
        }
        if (closed) {
            throw new RpcException("the agent is shutting down");
        }
        List<Leaf> evicted = new ArrayList<>(0);
        if (!leaves.makeRoom(key, 0, oldest -> oldest.isUnused() && evicted.add(oldest))) {
            throw new RpcException("cannot issue a leaf certificate for \"" + key.name()
                    + "\": this agent has reached its limit of " + MAX_LEAVES + " certificates in use");
        }
        evicted.forEach(Leaf::drop);
        if (followed == null) {
            followed = new Roots();
        }
        leaf = new Leaf(key, context, followed.current);
        leaves.put(key, leaf, 0);
        return leaf;
    }

    private void remove(LeafKey key) {
        leaves.remove(key);
        if (leaves.size() == 0 && followed != null) {
            followed.watch.close();
            followed = null;
        }
    }

    /** The roots, which are watched while there are leaves. */
    private final class Roots implements Watch.Listener<IndexedCARoots> {

        private @Nullable IndexedCARoots current;
        private @Nullable Throwable failure;
        private final Watch watch = roots.watch(this);

        @Override
        public void changed(IndexedCARoots value) {
            mailbox.execute(() -> {
                if (equals(followed)) {
                    current = value;
                    failure = null;
                    leaves.values().forEach(leaf -> leaf.rootsChanged(value));
                }
            });
        }

        @Override
        public void failed(Throwable cause) {
            mailbox.execute(() -> {
                if (equals(followed)) {
                    failure = cause;
                    leaves.values().forEach(leaf -> leaf.report(cause));
                }
            });
        }
    }

    /** A listener, which is attached to its leaf only while its token has permission. */
    private final class Reader implements Leaf.Reader {

        private final LeafKey key;
        private final Supplier<String> token;
        private final Watch.Listener<IssuedCert> listener;
        private @Nullable Leaf leaf;
        private @Nullable IssuedCert delivered;
        private Timers.@Nullable Timeout retry;
        private boolean open = true;

        Reader(LeafKey key, Supplier<String> token, Watch.Listener<IssuedCert> listener) {
            this.key = key;
            this.token = token;
            this.listener = listener;
        }

        @Override
        public String token() {
            return token.get();
        }

        @Override
        public void refresh() {
            if (!open) {
                return;
            }
            if (key.kind() == LeafKey.Kind.AGENT) {
                // Only the agent itself reads this one, and it needs the certificate to resolve tokens.
                deliver();
                return;
            }
            permissions
                    .apply(token.get())
                    .map(granted -> {
                        if (key.kind() == LeafKey.Kind.MESH_GATEWAY) {
                            granted.require(Resource.MESH, Access.WRITE);
                        } else {
                            granted.require(Resource.SERVICE, Access.WRITE, key.name());
                        }
                        return granted;
                    })
                    .whenDone(outcome -> mailbox.execute(() -> {
                        if (outcome instanceof Outcome.Failure<Permissions>(Throwable cause)) {
                            reject(cause);
                        } else {
                            deliver();
                        }
                    }));
        }

        private void deliver() {
            if (!open) {
                return;
            }
            if (leaf == null) {
                try {
                    leaf = leaf(key);
                } catch (RpcException e) {
                    reject(e);
                    return;
                }
                leaf.attach(this);
            }
            IssuedCert certificate = leaf.available(delivered != null);
            if (certificate == null && followed != null && followed.failure != null) {
                listener.failed(followed.failure);
            } else if (certificate != null && !certificate.equals(delivered)) {
                delivered = certificate;
                listener.changed(certificate);
            }
        }

        private void reject(Throwable cause) {
            if (open) {
                detach();
                delivered = null;
                retry = context.timers().schedule(PERMISSION_RETRY, this::refresh);
                listener.failed(cause);
            }
        }

        @Override
        public void failed(Throwable cause) {
            listener.failed(cause);
        }

        void close() {
            open = false;
            detach();
        }

        private void detach() {
            if (retry != null) {
                retry.cancel();
            }
            if (leaf != null) {
                leaf.detach(this);
                leaf = null;
            }
        }
    }

    /** One blocking query. */
    private final class Read implements Watch.Listener<IssuedCert> {

        private final PendingReply<IssuedCert> reply = new PendingReply<>(() -> mailbox.execute(this::release));
        private final Reader reader;
        private long index;
        private Timers.@Nullable Timeout timeout;

        Read(LeafKey key, String token, long index) {
            this.reader = new Reader(key, () -> token, this);
            this.index = index;
        }

        void start(Duration wait) {
            if (index != 0) {
                respondAfter(wait);
            }
            reader.refresh();
        }

        private void respondAfter(Duration wait) {
            if (timeout != null) {
                timeout.cancel();
            }
            timeout = context.timers().schedule(wait, () -> {
                index = 0;
                reader.delivered = null;
                reader.refresh();
            });
        }

        @Override
        public void changed(IssuedCert certificate) {
            if (index == 0 || Long.compareUnsigned(certificate.raftIndex().modifyIndex(), index) > 0) {
                release();
                reply.succeed(certificate);
            } else {
                if (Long.compareUnsigned(index - 1, certificate.raftIndex().modifyIndex()) > 0) {
                    // The caller's index is from a lost history. The delay keeps a caller that ignores ours from
                    // spinning.
                    respondAfter(LostIndexCheck.DELAY);
                }
                // The next certificate may come from a rebuilt cluster, so its index does not matter.
                index = 0;
            }
        }

        @Override
        public void failed(Throwable cause) {
            release();
            reply.fail(cause);
        }

        private void release() {
            reader.close();
            if (timeout != null) {
                timeout.cancel();
            }
        }
    }
}
