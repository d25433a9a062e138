package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.UnlockedNode;
import com.alipay.sofa.jraft.core.Voters;
import com.alipay.sofa.jraft.entity.PeerId;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.jraft.rpc.Peers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reads and changes the Raft configuration, one change at a time. Each change is committed by both the old and the new
 * voters (joint consensus), so losing the leader midway leaves a valid configuration, and the next leader finishes the
 * change. Thread-safe.
 */
final class Membership {

    private final NodeImpl node;
    private final PeerId self;
    private final Member selfMember;
    private final AddressBook addresses;
    /** Changes queued behind the one in progress. */
    @GuardedBy("this")
    private final Queue<Runnable> waiting = new ArrayDeque<>();

    @GuardedBy("this")
    private boolean changing;

    Membership(NodeImpl node, Member self, AddressBook addresses) {
        this.node = node;
        this.self = Peers.peer(self.id());
        this.selfMember = self;
        this.addresses = addresses;
    }

    /**
     * Returns the members of the latest configuration in the local log, committed or not. Empty until the log has been
     * read.
     */
    List<Member> members() {
        Configuration configuration = new UnlockedNode(node).configuration().getConf();
        List<Member> members = new ArrayList<>();
        configuration.getPeers().forEach(peer -> members.add(member(peer, true)));
        configuration.getLearners().forEach(peer -> members.add(member(peer, false)));
        return List.copyOf(members);
    }

    private Member member(PeerId peer, boolean voter) {
        String id = Peers.memberId(peer);
        String address = peer.equals(self) ? selfMember.address() : addresses.address(id);
        return new Member(id, address, voter);
    }

    boolean isOnlyVoter() {
        return Voters.of(node).all().equals(Set.of(self)) && node.getNodeState().isActive();
    }

    Reply<Void> add(Member member) {
        return serialized(() -> {
            boolean alreadyVoter = member.voter() && isVoter(current(), member.id());
            return alreadyVoter ? Reply.done() : change(next -> addTo(next, member));
        });
    }

    private static void addTo(Configuration next, Member member) {
        removeFrom(next, member.id());
        if (member.voter()) {
            next.addPeer(Peers.peer(member.id()));
            return;
        }
        next.addLearner(Peers.nonVoter(member.id()));
    }

    Reply<Void> demote(String id) {
        return serialized(() ->
                isVoter(current(), id) ? change(next -> addTo(next, new Member(id, "", false))) : unknownMember(id));
    }

    Reply<Void> remove(String id) {
        return serialized(() -> {
            Configuration configuration = current();
            boolean isMember =
                    isVoter(configuration, id) || configuration.getLearners().contains(Peers.nonVoter(id));
            return isMember ? change(next -> removeFrom(next, id)) : unknownMember(id);
        });
    }

    private static boolean isVoter(Configuration configuration, String id) {
        return configuration.contains(Peers.peer(id));
    }

    private static void removeFrom(Configuration next, String id) {
        next.removePeer(Peers.peer(id));
        next.removeLearner(Peers.nonVoter(id));
    }

    private Reply<Void> serialized(Supplier<Reply<Void>> change) {
        PendingReply<Void> reply = new PendingReply<>();
        Runnable run = () -> start(change).whenDone(outcome -> {
            next();
            reply.complete(outcome);
        });
        synchronized (this) {
            if (changing) {
                waiting.add(run);
                return reply;
            }
            changing = true;
        }
        run.run();
        return reply;
    }

    private static Reply<Void> start(Supplier<Reply<Void>> change) {
        try {
            return change.get();
        } catch (RuntimeException e) {
            return Reply.failed(e);
        }
    }

    private void next() {
        Runnable next;
        synchronized (this) {
            next = waiting.poll();
            changing = next != null;
        }
        if (next != null) {
            next.run();
        }
    }

    private Configuration current() {
        Configuration configuration = node.getCurrentConf();
        if (configuration == null) {
            throw new IllegalStateException("the Raft log has not been read yet");
        }
        return configuration;
    }

    private static Reply<Void> unknownMember(String id) {
        return Reply.failed(new IllegalArgumentException("no member has the ID " + id));
    }

    private Reply<Void> change(Consumer<Configuration> mutation) {
        Configuration next = current();
        mutation.accept(next);
        if (next.getPeers().isEmpty()) {
            return Reply.failed(new IllegalArgumentException("need at least one voter in configuration"));
        }
        PendingReply<Void> reply = new PendingReply<>();
        node.changePeers(next, status -> Statuses.finish(status, reply));
        return reply;
    }
}
