package dev.praetor.gossip.serf;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoErrors;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.PoolException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Contacts other members: explicit joins, rejoins after a restart, and reconnects to failed members (wire-gossip.md
 * 7.2, 7.9, Snapshot). Confined to the pool's thread.
 */
final class Joins {

    private final SerfContext core;
    private final Intents intents;
    private final StateExchange exchange;

    Joins(SerfContext core, Intents intents, StateExchange exchange) {
        this.core = core;
        this.intents = intents;
        this.exchange = exchange;
    }

    /** See {@link dev.praetor.gossip.Pool#join}. */
    Reply<Integer> join(List<String> addresses, boolean ignoreOldEvents) {
        if (core.phase() != Phase.ALIVE) {
            return Reply.failed(new PoolException("Serf can't Join after Leave or Shutdown"));
        }
        if (addresses.isEmpty()) {
            return Reply.of(0);
        }
        PendingReply<Integer> reply = new PendingReply<>();
        if (ignoreOldEvents) {
            exchange.beginIgnoringEvents();
        }
        core.membership().join(addresses, result -> {
            if (ignoreOldEvents) {
                exchange.endIgnoringEvents();
            }
            if (result.reached() == 0) {
                reply.fail(new PoolException(GoErrors.format(result.failures())));
                return;
            }
            if (core.phase() == Phase.ALIVE) {
                intents.announce(core.clock.time());
            }
            reply.succeed(result.reached());
        });
        return reply;
    }

    /** Tries the previously known members in random order until one responds. */
    void rejoin(Map<String, String> known) {
        List<Map.Entry<String, String>> others = new ArrayList<>(known.entrySet());
        others.removeIf(each -> each.getKey().equals(core.self()));
        Collections.shuffle(others, Random.from(core.random));
        if (!known.isEmpty()) {
            rejoinNext(new ArrayDeque<>(others));
        }
    }

    private void rejoinNext(Deque<Map.Entry<String, String>> remaining) {
        Map.Entry<String, String> next = remaining.poll();
        if (core.phase() != Phase.ALIVE) {
            return;
        }
        if (next == null) {
            core.log.warn("serf: Failed to re-join any previously known node");
            return;
        }
        core.log.info("serf: Attempting re-join to previously known node: {}: {}", next.getKey(), next.getValue());
        core.membership().join(List.of(next.getKey() + "/" + next.getValue()), result -> {
            if (result.reached() > 0) {
                core.log.info("serf: Re-joined to previously known node: {}: {}", next.getKey(), next.getValue());
            } else {
                rejoinNext(remaining);
            }
        });
    }

    /** Tries to reconnect to a random failed member, with a probability that grows with the share of failed members. */
    void reconnect() {
        int failed = core.members.failed().size();
        if (failed == 0 || core.phase() != Phase.ALIVE) {
            return;
        }
        int alive = core.members.size() - failed - core.members.left().size();
        if (core.random.nextDouble() > failed / (double) Math.max(1, alive)) {
            core.log.debug("serf: forgoing reconnect for random throttling");
            return;
        }
        Member member = new ArrayList<>(core.members.failed()).get(core.random.nextInt(failed)).member;
        String address = GoAddress.text(member.address());
        core.log.info("serf: attempting reconnect to {} {}", member.name(), address);
        core.membership().join(List.of(member.name() + "/" + address), result -> {});
    }
}
