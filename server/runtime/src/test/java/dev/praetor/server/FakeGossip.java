package dev.praetor.server;

import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.KeyringResult;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.PoolHub;
import dev.praetor.gossip.UserEvent;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.model.catalog.Coord;
import dev.praetor.model.coordinate.Coordinates;
import dev.praetor.server.members.ServerTags;
import dev.praetor.server.settings.ServerSettings;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A test-controlled LAN pool in which all servers see every change immediately. Not thread-safe. */
public final class FakeGossip {

    private final Map<String, Member> members = new LinkedHashMap<>();
    private final List<PoolHub> hubs = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final Map<String, Integer> healthScores = new TreeMap<>();
    private long clock;

    /** Joins a server and returns its view of the pools. */
    public Pools join(ServerSettings settings) {
        Pools standalone = ServerTags.standalone(settings);
        Member self = standalone.lan().self();
        PoolHub hub = new PoolHub();
        hubs.add(hub);
        alive(self);
        return new Pools(new View(self.name()), hub, standalone.wan(), standalone.wanEvents());
    }

    /** Returns a member's view of the pools. */
    public Pools pools(String name) {
        return new Pools(new View(name), new PoolHub(), null, new PoolHub());
    }

    /** Returns the member for a client agent. */
    public static Member client(String name, String id) {
        Map<String, String> tags = new TreeMap<>(Map.of("role", "node", "dc", "dc1", "id", id, "vsn", "2"));
        return ServerTags.member(name, new InetSocketAddress("127.0.0.9", 8301), tags);
    }

    /** Returns the member for a remote server, with the standard tags plus extra ones. */
    public static Member server(String name, String id, int port, Map<String, String> extraTags) {
        Map<String, String> tags = new ServerTags("dc1", id, port, 0, 0, 0, false, 0, false, false).lan();
        tags.putAll(extraTags);
        tags = PraetorTag.addTo(tags);
        return ServerTags.member(name, new InetSocketAddress("127.0.0.1", 8301), tags);
    }

    public void alive(Member member) {
        change(member, MemberStatus.ALIVE, MemberEvent.Kind.JOINED);
    }

    public void suspect(String name) {
        hubs.forEach(hub -> hub.suspected(name));
    }

    public void refute(String name) {
        hubs.forEach(hub -> hub.refuted(name));
    }

    public void failed(String name) {
        change(member(name), MemberStatus.FAILED, MemberEvent.Kind.FAILED);
    }

    public void left(String name) {
        change(member(name), MemberStatus.LEFT, MemberEvent.Kind.LEFT);
    }

    /** Sets a member's own health score, which is above zero while its probes fail. */
    public void healthScore(String name, int score) {
        healthScores.put(name, score);
    }

    /** Reaps a member. */
    public void reaped(String name) {
        Member member = member(name);
        members.remove(name);
        publish(new MemberEvent(MemberEvent.Kind.REAPED, member));
    }

    /** Removes a member without publishing an event. */
    public void removeSilently(String name) {
        members.remove(name);
    }

    /** Returns the name and payload of each broadcast event. */
    public List<String> events() {
        return events;
    }

    public MemberStatus status(String name) {
        return member(name).status();
    }

    private Member member(String name) {
        Member member = members.get(name);
        if (member == null) {
            throw new AssertionError("no member " + name);
        }
        return member;
    }

    private void change(Member member, MemberStatus status, MemberEvent.Kind kind) {
        Member changed = new Member(member.name(), member.address(), member.tags(), status, member.versions());
        members.put(member.name(), changed);
        publish(new MemberEvent(kind, changed));
    }

    private void publish(MemberEvent event) {
        List.copyOf(hubs).forEach(hub -> hub.member(event));
    }

    private final class View implements Pool {

        private final String name;

        View(String name) {
            this.name = name;
        }

        @Override
        public Member self() {
            return member(name);
        }

        @Override
        public List<Member> members() {
            return List.copyOf(members.values());
        }

        @Override
        public int aliveMembers() {
            return (int) members.values().stream()
                    .filter(member -> member.status() == MemberStatus.ALIVE)
                    .count();
        }

        @Override
        public Reply<Integer> join(List<String> addresses, boolean ignoreOldEvents) {
            return Reply.of(addresses.size());
        }

        @Override
        public Reply<Void> leave() {
            left(name);
            return Reply.done();
        }

        @Override
        public void setVisible(boolean present) {}

        @Override
        public Reply<Boolean> forceLeave(String other, boolean prune) {
            Member member = members.get(other);
            if (member != null && member.status() == MemberStatus.FAILED) {
                left(other);
            }
            if (member != null && prune) {
                reaped(other);
            }
            return Reply.of(member != null);
        }

        @Override
        public Reply<Duration> timeUntilReaped(String other) {
            Member member = members.get(other);
            return Reply.of(
                    member != null && member.status() == MemberStatus.FAILED ? Duration.ofDays(3) : Duration.ZERO);
        }

        @Override
        public Reply<Void> event(String event, byte[] payload, boolean coalesce) {
            events.add(event + " " + new String(payload, StandardCharsets.UTF_8));
            UserEvent sent = new UserEvent(event, payload, ++clock, coalesce);
            List.copyOf(hubs).forEach(hub -> hub.event(sent));
            return Reply.done();
        }

        @Override
        public Reply<Void> tags(Map<String, String> tags) {
            return Reply.done();
        }

        @Override
        public Coord coordinate() {
            return Coordinates.origin();
        }

        @Override
        public @Nullable Coord coordinate(String other) {
            return null;
        }

        @Override
        public Reply<KeyringResult> installKey(String key, int relayFactor) {
            return listKeys(relayFactor);
        }

        @Override
        public Reply<KeyringResult> useKey(String key, int relayFactor) {
            return listKeys(relayFactor);
        }

        @Override
        public Reply<KeyringResult> removeKey(String key, int relayFactor) {
            return listKeys(relayFactor);
        }

        @Override
        public Reply<KeyringResult> listKeys(int relayFactor) {
            return Reply.of(new KeyringResult(1, 1, 0, Map.of(), Map.of("key", 1), Map.of("key", 1), ""));
        }

        @Override
        public boolean encrypted() {
            return false;
        }

        @Override
        public Map<String, String> stats() {
            return Map.of("health_score", Integer.toString(healthScores.getOrDefault(name, 0)));
        }

        @Override
        public void close() {}
    }
}
