package dev.praetor.server.members;

import dev.praetor.gossip.AdmissionRule;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.agentless.Agentless;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Admission rule for the LAN pool. Agents must belong to this datacenter, have unique IDs and use no Consul Enterprise
 * features (wire-gossip.md section 10). Members that are not agents, such as plain Serf nodes, are also admitted.
 *
 * @param nodeName this agent's node name
 * @param nodeId this agent's node ID
 * @param agentlessReserved whether this agent knows that the node name {@code agentless} is reserved
 */
public record LanRule(String datacenter, String nodeName, String nodeId, BooleanSupplier agentlessReserved)
        implements AdmissionRule {

    private static final Pattern VERSION = Pattern.compile("(\\d+)\\.(\\d+)\\.(\\d+)");

    /** The first version whose agents generate unique IDs. */
    private static final int[] UNIQUE_ID_VERSION = {0, 8, 5};

    @Override
    public @Nullable String reject(List<Member> members) {
        // Each member of a merge is also checked alone, so one such agent does not keep the others out.
        if (members.size() == 1 && Agentless.isNode(members.getFirst().name()) && agentlessReserved.getAsBoolean()) {
            return Agentless.RESERVED_NAME;
        }
        Map<String, String> names = new HashMap<>();
        for (Member member : members) {
            String reason = duplicateId(member, names);
            if (reason == null) {
                reason = otherDatacenter(member);
            }
            if (reason == null) {
                reason = enterprise(member);
            }
            if (reason != null) {
                return "Member '" + member.name() + "' " + reason;
            }
        }
        return null;
    }

    private static @Nullable String enterprise(Member member) {
        if (!member.tag("fips").isEmpty()) {
            return "is FIPS Consul; FIPS Consul is only available in Consul Enterprise";
        }
        if (!member.tag("ap").isEmpty()) {
            return "part of partition '" + member.tag("ap") + "'; Partitions are a Consul Enterprise feature";
        }
        if (!member.tag("segment").isEmpty()) {
            return "part of segment '" + member.tag("segment") + "'; Network Segments are a Consul Enterprise feature";
        }
        return null;
    }

    private @Nullable String duplicateId(Member member, Map<String, String> names) {
        String id = member.tag("id");
        if (id.isEmpty() || member.status() == MemberStatus.LEFT) {
            return null;
        }
        if (id.equals(nodeId) && !member.name().equalsIgnoreCase(nodeName)) {
            return "has conflicting node ID '" + id + "' with this agent's ID";
        }
        if (!hasUniqueId(member)) {
            return null;
        }
        String other = names.putIfAbsent(id, member.name());
        return other == null ? null : "has conflicting node ID '" + id + "' with member '" + other + "'";
    }

    private static boolean hasUniqueId(Member member) {
        Matcher version = VERSION.matcher(member.tag("build"));
        if (!version.find()) {
            return false;
        }
        for (int part = 0; part < UNIQUE_ID_VERSION.length; part++) {
            String digits = version.group(part + 1);
            int number = digits.length() > 6 ? Integer.MAX_VALUE : Integer.parseInt(digits);
            if (number != UNIQUE_ID_VERSION[part]) {
                return number > UNIQUE_ID_VERSION[part];
            }
        }
        return true;
    }

    private @Nullable String otherDatacenter(Member member) {
        boolean isAgent = member.tag("role").equals("node") || ServerMember.ofPeer(member) != null;
        String other = member.tag("dc");
        return !isAgent || other.equals(datacenter) ? null : "part of wrong datacenter '" + other + "'";
    }
}
