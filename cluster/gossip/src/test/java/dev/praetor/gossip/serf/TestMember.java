package dev.praetor.gossip.serf;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.gossip.codec.Keyring;
import dev.praetor.gossip.serf.message.JoinIntent;
import dev.praetor.gossip.serf.message.JoinIntentCodec;
import dev.praetor.gossip.serf.message.LeaveIntent;
import dev.praetor.gossip.serf.message.LeaveIntentCodec;
import dev.praetor.gossip.serf.message.MessageType;
import dev.praetor.gossip.serf.message.Messages;
import dev.praetor.gossip.swim.Delegate;
import dev.praetor.gossip.swim.GossipTuning;
import dev.praetor.gossip.swim.Node;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/** A member named {@code me} at 127.0.0.1:7000, on a fake memberlist that the test controls. */
final class TestMember {

    static final InetSocketAddress ADDRESS = new InetSocketAddress("127.0.0.1", 7000);

    final TestThread thread = new TestThread();
    final FakeMemberlist memberlist = new FakeMemberlist("me");
    final List<String> memberEvents = new ArrayList<>();
    final List<UserEvent> events = new ArrayList<>();
    final SerfPool pool;
    final Delegate delegate;

    TestMember() {
        this(settings -> settings, null);
    }

    TestMember(UnaryOperator<SerfSettings> change, Keyring keyring) {
        Delegate[] created = new Delegate[1];
        SerfSettings settings =
                change.apply(SerfSettings.of("me", Map.of("role", "node"), GossipTuning.LAN, "agent.client.serf.lan"));
        PoolRuntime runtime = new PoolRuntime(
                thread, new SplittableRandom(1), SerfMetrics.NONE, Runnable::run, Runnable::run, () -> {});
        try {
            pool = new SerfPool(
                    settings,
                    keyring,
                    runtime,
                    listener(),
                    delegate -> {
                        created[0] = delegate;
                        return memberlist;
                    },
                    new Member("me", ADDRESS, settings.tags(), MemberStatus.ALIVE, FakeMemberlist.VERSIONS));
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
        delegate = created[0];
        memberlist.nodes.put("me", FakeMemberlist.node("me", 7000, delegate.meta(512)));
        pool.start();
        thread.run();
        delegate.joined(memberlist.nodes.get("me"));
    }

    private PoolListener listener() {
        return new PoolListener() {
            @Override
            public void member(MemberEvent event) {
                memberEvents.add(event.kind() + " " + event.member().name());
            }

            @Override
            public void event(UserEvent event) {
                events.add(event);
            }
        };
    }

    /** Simulates memberlist discovering a node. */
    void join(String name, int port) {
        join(name, port, Map.of());
    }

    void join(String name, int port, Map<String, String> tags) {
        Node node = FakeMemberlist.node(name, port, Tags.encode(tags));
        memberlist.nodes.put(name, node);
        delegate.joined(node);
    }

    /** Simulates memberlist declaring a node dead. */
    void lose(String name) {
        Node node = memberlist.nodes.get(name);
        Node dead = new Node(name, node.address(), node.meta(), Node.State.DEAD, node.versions());
        memberlist.nodes.put(name, dead);
        delegate.left(dead);
    }

    void receive(byte[] message) {
        delegate.message(message, new InetSocketAddress("127.0.0.1", 9999));
    }

    void joinIntent(String name, long time) {
        receive(Messages.encode(MessageType.JOIN, new JoinIntent(time, name), JoinIntentCodec.INSTANCE));
    }

    void leaveIntent(String name, long time, boolean prune) {
        receive(Messages.encode(MessageType.LEAVE, new LeaveIntent(time, name, prune), LeaveIntentCodec.INSTANCE));
    }

    /** Returns the broadcasts for one packet. */
    List<byte[]> gossip() {
        return delegate.broadcasts(3, 1400);
    }

    /** Empties the broadcast queues and returns the distinct messages. */
    List<byte[]> drain() {
        List<byte[]> all = new ArrayList<>();
        for (List<byte[]> batch = gossip(); !batch.isEmpty(); batch = gossip()) {
            for (byte[] message : batch) {
                if (all.stream().noneMatch(known -> Arrays.equals(known, message))) {
                    all.add(message);
                }
            }
        }
        return all;
    }

    Member member(String name) {
        return pool.members().stream()
                .filter(member -> member.name().equals(name))
                .findAny()
                .orElse(null);
    }

    MemberStatus status(String name) {
        Member member = member(name);
        return member == null ? null : member.status();
    }

    void advance(Duration time) {
        thread.advance(time);
    }
}
