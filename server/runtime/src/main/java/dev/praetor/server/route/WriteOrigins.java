package dev.praetor.server.route;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.model.history.WriteOrigin;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks the node name that an RPC reports for a write against the sender's address in gossip, so that one machine
 * cannot write history in the name of another. Only servers, which forward writes, may name other nodes. Thread-safe.
 */
public final class WriteOrigins {

    private static final String SERVER_ROLE = "consul";

    private final AddressIndex lan;
    private final AddressIndex wan;

    /** Each supplier returns the members of a pool, and the same list for as long as they do not change. */
    public WriteOrigins(Supplier<List<Member>> lan, Supplier<List<Member>> wan) {
        this.lan = new AddressIndex(lan);
        this.wan = new AddressIndex(wan);
    }

    public static WriteOrigins of(Pool lan, @Nullable Pool wan) {
        return new WriteOrigins(lan::members, wan == null ? List::of : wan::members);
    }

    /**
     * Returns the origin to record. If neither a certificate nor gossip identifies the sender, its IP address stands for
     * the node.
     *
     * @param certifiedNode the node whose certificate the sender has presented; empty if none
     */
    public WriteOrigin verify(WriteOrigin reported, InetAddress sender, String certifiedNode) {
        return new WriteOrigin(
                reported.address().isEmpty() ? sender.getHostAddress() : reported.address(),
                !certifiedNode.isEmpty() && certifiedNode.equals(reported.node())
                        ? certifiedNode
                        : node(reported.node(), sender));
    }

    private String node(String reported, InetAddress sender) {
        List<Member> members = lan.at(sender);
        for (Member member : members) {
            if (member.name().equals(reported) || member.tag("role").equals(SERVER_ROLE)) {
                return reported;
            }
        }
        if (sender.isLoopbackAddress() || !wan.at(sender).isEmpty()) {
            return reported;
        }
        return members.size() == 1 ? members.getFirst().name() : sender.getHostAddress();
    }

    /** A pool's members by IP address. Racing threads may each rebuild it. */
    private static final class AddressIndex {

        private record Indexed(List<Member> members, Map<InetAddress, List<Member>> byAddress) {}

        private final Supplier<List<Member>> pool;
        private volatile Indexed latest = new Indexed(List.of(), Map.of());

        AddressIndex(Supplier<List<Member>> pool) {
            this.pool = pool;
        }

        @SuppressWarnings("ReferenceEquality") // the same list means that nothing changed
        List<Member> at(InetAddress address) {
            List<Member> members = pool.get();
            Indexed indexed = latest;
            if (indexed.members() != members) {
                indexed = new Indexed(
                        members,
                        members.stream()
                                .filter(member -> member.status() != MemberStatus.LEFT)
                                .collect(Collectors.groupingBy(
                                        member -> member.address().getAddress())));
                latest = indexed;
            }
            return indexed.byAddress().getOrDefault(address, List.of());
        }
    }
}
