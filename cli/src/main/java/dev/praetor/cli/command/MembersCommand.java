package dev.praetor.cli.command;

import dev.praetor.base.go.GoParseException;
import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.AclFiltering.Listing;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.SplitClusterWarning;
import dev.praetor.cli.format.Table;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.filter.GoRegexp;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code members}: lists the cluster members that the agent knows. */
public final class MembersCommand implements Command {

    private static final int NO_MEMBERS = 2;

    private final FlagSet commandFlags = new FlagSet().withArguments(FlagSet.Arguments.TOLERATED);
    private final Setting<Boolean> detailed = commandFlags.bool("detailed", "Shows each member's tags.");
    private final Setting<Boolean> wan =
            commandFlags.bool("wan", "Lists the WAN pool instead of the LAN pool. Servers only.");
    private final Setting<String> status =
            commandFlags.string("status", ".*", "Lists only members whose status matches this regular expression.");
    private final Setting<String> segment =
            commandFlags.string("segment", "_all", "Network segment, for compatibility with Consul Enterprise.");
    private final Setting<String> filter =
            commandFlags.string("filter", "", "Lists only results that match this filter expression.");
    private final ReportFormat format = ReportFormat.extension(commandFlags);
    private final ScopedRequests requests = ScopedRequests.forGossip(commandFlags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        requests.parse(arguments, terminal);
        GoRegexp statusPattern;
        try {
            statusPattern = GoRegexp.compile(status.get());
        } catch (GoParseException e) {
            return terminal.fail("Failed to compile status regexp: " + e.getMessage());
        }
        ConsulClient agent = requests.connect(terminal);
        Target target = requests.read("/v1/agent/members", terminal).with("segment", segment.get());
        if (wan.get()) {
            target.with("wan", "1");
        }
        target.withIfSet("filter", filter.get());
        List<MemberRow> members = new ArrayList<>();
        AgentResponse response;
        try {
            response = agent.get(target);
            for (Map<String, @Nullable Object> member : response.objects()) {
                members.add(MemberRow.of(member));
            }
        } catch (ClientException e) {
            return terminal.fail("Error retrieving members: " + e.getMessage());
        }
        members.sort(MemberRow.ORDER);
        List<MemberRow> matching = members.stream()
                .filter(member -> statusPattern.isFoundIn(member.status()))
                .toList();
        if (format.isJson()) {
            format.printJson(matching.stream().map(MemberRow::json).toList(), terminal);
        } else if (!matching.isEmpty()) {
            terminal.out().print(table(matching));
        }
        terminal.out().flush();
        AclFiltering filtering = AclFiltering.of(agent, response);
        // An agent is always a member of its own LAN pool, so only ACLs can empty the whole list.
        if (filtering == AclFiltering.NONE
                && members.isEmpty()
                && !wan.get()
                && filter.get().isEmpty()) {
            filtering = AclFiltering.POSSIBLE;
        }
        if (filtering.report(Listing.MEMBERS, terminal) && members.isEmpty()) {
            terminal.error().println("No members are visible.");
        }
        String incomplete = response.headers().get("x-praetor-members-incomplete");
        if (incomplete != null) {
            terminal.error()
                    .println("Warning: this list may be incomplete. Only the servers know all members, and "
                            + (incomplete.equals("denied") ? "they rejected the token." : "none responded."));
        }
        String clusters = response.headers().get("x-praetor-raft-clusters");
        if (clusters != null) {
            terminal.error().println(SplitClusterWarning.of(clusters, serversByCluster(members)));
        }
        return matching.isEmpty() ? NO_MEMBERS : 0;
    }

    private static List<List<String>> serversByCluster(List<MemberRow> members) {
        Map<String, List<String>> names = new LinkedHashMap<>();
        for (MemberRow member : members) {
            String cluster = member.tag("praetor_cluster");
            if (!cluster.isEmpty() && member.status().equals("alive")) {
                names.computeIfAbsent(cluster, _ -> new ArrayList<>()).add(member.name());
            }
        }
        return List.copyOf(names.values());
    }

    private String table(List<MemberRow> members) {
        Table table = new Table();
        if (detailed.get()) {
            table.row("Node", "Address", "Status", "Tags");
            for (MemberRow member : members) {
                table.row(member.name(), member.address(), member.status(), member.allTags());
            }
            return table.toString();
        }
        table.row("Node", "Address", "Status", "Type", "Build", "Protocol", "DC", "Partition", "Segment");
        for (MemberRow member : members) {
            table.row(
                    member.name(),
                    member.address(),
                    member.status(),
                    member.type(),
                    member.build(),
                    member.tag("vsn"),
                    member.tag("dc"),
                    member.partition(),
                    member.segment());
        }
        return table.toString();
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor members [options]

              Lists the cluster members known to the agent, with their addresses and status.
              An agent without gossip has port 0 and the tag gossip=false.\
            """);
    }
}
