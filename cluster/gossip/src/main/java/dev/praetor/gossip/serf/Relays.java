package dev.praetor.gossip.serf;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoAddress;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.serf.message.Messages;
import dev.praetor.gossip.serf.message.QueryMessage;
import dev.praetor.gossip.serf.message.RelayAddress;
import dev.praetor.gossip.serf.message.RelayHeader;
import dev.praetor.model.wire.MsgpackException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Relays query responses through other members in case the direct path is blocked (wire-gossip.md section 7, Queries).
 * Confined to the pool's thread.
 */
final class Relays {

    private static final int LIMIT = 1024;

    /** The first memberlist protocol version whose members can relay. */
    private static final int MIN_VERSION = 5;

    private final SerfContext core;

    Relays(SerfContext core) {
        this.core = core;
    }

    /** Sends a response through as many members as the query's relay factor. */
    void send(QueryMessage query, InetSocketAddress source, byte[] response) {
        int count = query.relayFactor();
        if (count <= 0 || core.members.size() < count + 1) {
            return;
        }
        RelayAddress address = new RelayAddress(Bytes.wrap(source.getAddress().getAddress()), source.getPort(), "");
        byte[] message = Messages.encodeRelay(new RelayHeader(address, query.sourceNode()), response);
        if (message.length > LIMIT) {
            core.log.error("serf: Failed to relay response: relayed response exceeds limit of {} bytes", LIMIT);
            return;
        }
        for (KnownMember each : pickRelays(count)) {
            core.membership().send(each.name(), each.member.address(), message);
        }
    }

    private List<KnownMember> pickRelays(int count) {
        List<KnownMember> eligible = new ArrayList<>();
        for (KnownMember each : core.members.all()) {
            if (each.status() == MemberStatus.ALIVE
                    && each.member.versions().protocolMax() >= MIN_VERSION
                    && !each.name().equals(core.self())) {
                eligible.add(each);
            }
        }
        Collections.shuffle(eligible, Random.from(core.random));
        return eligible.subList(0, Math.min(count, eligible.size()));
    }

    /**
     * Forwards a message on behalf of another member.
     *
     * @throws MsgpackException if the message is malformed
     */
    void forward(byte[] relay) {
        Messages.Relayed relayed = Messages.decodeRelay(relay);
        RelayAddress to = relayed.header().address();
        Bytes ip = to.ip();
        if (ip == null || to.port() <= 0 || to.port() > 0xffff || relayed.message().length == 0) {
            throw new MsgpackException("no address to relay to");
        }
        try {
            InetSocketAddress address = new InetSocketAddress(InetAddress.getByAddress(ip.array()), to.port());
            core.log.debug("serf: Relaying response to addr: {}", GoAddress.text(address));
            core.membership().send(relayed.header().name(), address, relayed.message());
        } catch (UnknownHostException invalid) {
            throw new MsgpackException("no address to relay to");
        }
    }
}
