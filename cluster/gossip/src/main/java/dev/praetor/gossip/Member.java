package dev.praetor.gossip;

import java.net.InetSocketAddress;
import java.util.Map;

/**
 * A snapshot of a pool member.
 *
 * @param address the resolved gossip address
 * @param tags the tags that the member advertises (wire-gossip.md section 10)
 * @param versions the unsigned protocol versions: memberlist's minimum, maximum and current, then serf's
 */
public record Member(
        String name, InetSocketAddress address, Map<String, String> tags, MemberStatus status, Versions versions) {

    /** The protocol versions that a member supports. */
    public record Versions(
            int protocolMin,
            int protocolMax,
            int protocolCurrent,
            int delegateMin,
            int delegateMax,
            int delegateCurrent) {}

    /** Returns the value of a tag, or an empty string if it is not set. */
    public String tag(String name) {
        return tags.getOrDefault(name, "");
    }

    /** Returns a copy with a different status. */
    public Member with(MemberStatus changed) {
        return new Member(name, address, tags, changed, versions);
    }
}
