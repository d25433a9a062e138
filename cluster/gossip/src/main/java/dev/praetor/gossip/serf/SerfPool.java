package dev.praetor.gossip.serf;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.KeyringResult;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.codec.Keyring;
import dev.praetor.gossip.swim.Delegate;
import dev.praetor.gossip.swim.ManagedMembership;
import dev.praetor.gossip.swim.PoolThread;
import dev.praetor.model.catalog.Coord;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A pool backed by memberlist and serf. Operations run on the pool's thread, and reads return the state that thread
 * last published. Thread-safe.
 */
public final class SerfPool implements Pool {

    private final Serf serf;
    private final PoolRuntime runtime;
    private final PoolThread thread;
    private final ManagedMembership memberlist;
    private final Member initialSelf;
    private final AtomicBoolean closed = new AtomicBoolean();

    /**
     * Creates a pool and reads its snapshot. Nothing is sent before {@link #start}.
     *
     * @param keyring {@code null} if encryption is disabled
     * @param listener receives member and user events on the pool's thread
     * @param memberlistFactory creates an unstarted memberlist for the given delegate
     * @param self the local member as reported until memberlist starts
     * @throws IOException if the snapshot cannot be read or written
     */
    @SuppressWarnings("this-escape") // quit() is not called until after construction
    public SerfPool(
            SerfSettings settings,
            @Nullable Keyring keyring,
            PoolRuntime runtime,
            PoolListener listener,
            Function<Delegate, ManagedMembership> memberlistFactory,
            Member self)
            throws IOException {
        this.runtime = runtime;
        this.thread = runtime.thread();
        this.initialSelf = self;
        this.serf = new Serf(settings, keyring, runtime, listener, this::quit);
        this.memberlist = memberlistFactory.apply(serf.delegate());
        serf.attach(memberlist);
    }

    /** Starts gossiping. Call once. */
    public void start() {
        thread.execute(() -> {
            memberlist.start();
            serf.start();
        });
    }

    @Override
    public Member self() {
        Member self = serf.members().published(initialSelf.name());
        return self == null ? initialSelf : self;
    }

    @Override
    public List<Member> members() {
        return serf.members().view();
    }

    @Override
    public List<String> previousMembers() {
        return serf.previousMembers();
    }

    @Override
    public List<Member> membersNamed(String name) {
        return serf.members().named(name);
    }

    @Override
    public int aliveMembers() {
        return serf.members().aliveCount();
    }

    private <T> Reply<T> onThread(Supplier<Reply<T>> task) {
        PendingReply<T> reply = new PendingReply<>();
        thread.execute(() -> {
            try {
                task.get().whenDone(reply::complete);
            } catch (RuntimeException cause) {
                reply.fail(cause);
            }
        });
        return reply;
    }

    @Override
    public Reply<Integer> join(List<String> addresses, boolean ignoreOldEvents) {
        return onThread(() -> serf.join(addresses, ignoreOldEvents));
    }

    @Override
    public Reply<Void> leave() {
        return onThread(serf::leave);
    }

    @Override
    public void setVisible(boolean visible) {
        thread.execute(() -> serf.setVisible(visible));
    }

    @Override
    public Reply<Boolean> forceLeave(String name, boolean prune) {
        return onThread(() -> serf.forceLeave(name, prune));
    }

    @Override
    public Reply<Duration> timeUntilReaped(String name) {
        return onThread(() -> Reply.of(serf.timeUntilReaped(name)));
    }

    @Override
    public Reply<Void> event(String name, byte[] payload, boolean coalesce) {
        return onThread(() -> serf.event(name, payload, coalesce));
    }

    @Override
    public Reply<Void> tags(Map<String, String> tags) {
        return onThread(() -> serf.tags(tags));
    }

    @Override
    public Coord coordinate() {
        return serf.coordinates().local();
    }

    @Override
    public @Nullable Coord coordinate(String name) {
        return serf.coordinates().of(name);
    }

    @Override
    public Reply<KeyringResult> installKey(String key, int relayFactor) {
        return onThread(() -> serf.keyring(KeyringOperation.INSTALL, key, relayFactor));
    }

    @Override
    public Reply<KeyringResult> useKey(String key, int relayFactor) {
        return onThread(() -> serf.keyring(KeyringOperation.USE, key, relayFactor));
    }

    @Override
    public Reply<KeyringResult> removeKey(String key, int relayFactor) {
        return onThread(() -> serf.keyring(KeyringOperation.REMOVE, key, relayFactor));
    }

    @Override
    public Reply<KeyringResult> listKeys(int relayFactor) {
        return onThread(() -> serf.keyring(KeyringOperation.LIST, "", relayFactor));
    }

    @Override
    public boolean encrypted() {
        return serf.isEncrypted();
    }

    @Override
    public List<String> keys() {
        return serf.localKeys().keys();
    }

    @Override
    public Reply<Boolean> replaceKeys(List<String> expected, List<String> keys) {
        return onThread(() -> serf.localKeys().replace(expected, keys));
    }

    @Override
    public Map<String, String> stats() {
        return serf.stats();
    }

    /** Shuts down the pool while the process keeps running. Runs on the pool's thread. */
    private void quit() {
        serf.close();
        runtime.background().execute(this::close);
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        memberlist.close();
        thread.execute(serf::close);
        runtime.onClose().run();
    }
}
