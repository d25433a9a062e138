package dev.praetor.gossip.serf;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All known members, with the failed and left members also listed in order of departure. Written on the pool's thread;
 * {@link #view} and the counts are thread-safe.
 */
final class MemberTable {

    /** An immutable view for other threads, built on demand. */
    private record View(long version, List<Member> members, int alive, int failed, int left) {}

    private final Map<String, KnownMember> all = new LinkedHashMap<>();
    private final Map<String, KnownMember> failed = new LinkedHashMap<>();
    private final Map<String, KnownMember> left = new LinkedHashMap<>();
    private final Map<String, Member> published = new ConcurrentSkipListMap<>();

    /** The names that differ only in case, sorted, by any of them. */
    private final Map<String, List<String>> spellings = new ConcurrentSkipListMap<>(String.CASE_INSENSITIVE_ORDER);

    private final AtomicLong version = new AtomicLong();
    private volatile View view = new View(-1, List.of(), 0, 0, 0);

    @Nullable
    KnownMember get(String name) {
        return all.get(name);
    }

    Collection<KnownMember> all() {
        return all.values();
    }

    int size() {
        return all.size();
    }

    /** Returns the failed members, oldest first. */
    Collection<KnownMember> failed() {
        return failed.values();
    }

    /** Returns the left members, oldest first. */
    Collection<KnownMember> left() {
        return left.values();
    }

    void add(KnownMember member) {
        all.put(member.name(), member);
        spellings.merge(
                member.name(),
                List.of(member.name()),
                (known, added) ->
                        Stream.concat(known.stream(), added.stream()).sorted().toList());
        update(member, member.member);
    }

    /** Replaces a member's state and updates the failed and left lists. */
    void update(KnownMember known, Member now) {
        known.member = now;
        MemberStatus status = now.status();
        setMembership(failed, known, status == MemberStatus.FAILED);
        setMembership(left, known, status == MemberStatus.LEFT);
        published.put(now.name(), now);
        version.incrementAndGet();
    }

    private static void setMembership(Map<String, KnownMember> list, KnownMember known, boolean included) {
        if (included) {
            list.putIfAbsent(known.name(), known);
        } else {
            list.remove(known.name());
        }
    }

    /** Changes only the status of a member. */
    void status(KnownMember known, MemberStatus status) {
        update(known, known.member.with(status));
    }

    void remove(KnownMember known) {
        String name = known.name();
        all.remove(name);
        failed.remove(name);
        left.remove(name);
        published.remove(name);
        spellings.computeIfPresent(name, (key, names) -> {
            List<String> others =
                    names.stream().filter(other -> !other.equals(name)).toList();
            return others.isEmpty() ? null : others;
        });
        version.incrementAndGet();
    }

    /** Returns a member, or {@code null} if it is unknown. Thread-safe. */
    @Nullable
    Member published(String name) {
        return published.get(name);
    }

    /** Returns the members that have a name, ignoring case, sorted by name. Thread-safe. */
    List<Member> named(String name) {
        List<Member> members = new ArrayList<>(1);
        for (String spelling : spellings.getOrDefault(name, List.of())) {
            Member member = published.get(spelling);
            if (member != null) {
                members.add(member);
            }
        }
        return members;
    }

    /** Returns an immutable list of all members, sorted by name. Thread-safe. */
    List<Member> view() {
        return current().members();
    }

    /** Returns the number of alive or leaving members. Thread-safe. */
    int aliveCount() {
        return current().alive();
    }

    /** Thread-safe. */
    int failedCount() {
        return current().failed();
    }

    /** Thread-safe. */
    int leftCount() {
        return current().left();
    }

    private View current() {
        // Read the version first, so that a concurrent change makes the view look stale rather than current.
        long now = version.get();
        View known = view;
        if (known.version() == now) {
            return known;
        }
        List<Member> members = List.copyOf(published.values());
        int failedNow = count(members, MemberStatus.FAILED);
        int leftNow = count(members, MemberStatus.LEFT);
        View created = new View(now, members, members.size() - failedNow - leftNow, failedNow, leftNow);
        view = created;
        return created;
    }

    private static int count(List<Member> members, MemberStatus status) {
        int count = 0;
        for (Member member : members) {
            if (member.status() == status) {
                count++;
            }
        }
        return count;
    }
}
