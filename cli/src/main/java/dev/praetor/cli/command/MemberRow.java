package dev.praetor.cli.command;

import dev.praetor.base.go.GoHostPort;
import dev.praetor.cli.format.Fields;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One row of {@code members} output.
 *
 * @param address includes the gossip port
 * @param status alive, leaving, left, failed or none
 */
record MemberRow(String name, String address, String status, Map<String, String> tags) {

    /** Sorts by partition, then servers before clients, then segment and name. */
    static final Comparator<MemberRow> ORDER = (left, right) -> Arrays.compare(left.sortKey(), right.sortKey());

    static MemberRow of(Map<String, @Nullable Object> member) {
        Map<String, String> tags = new TreeMap<>();
        Fields.object(member.get("Tags")).forEach((key, value) -> tags.put(key, String.valueOf(value)));
        String address = GoHostPort.join(Fields.text(member, "Addr"), Fields.number(member, "Port"));
        String status = switch (Fields.number(member, "Status")) {
            case "1" -> "alive";
            case "2" -> "leaving";
            case "3" -> "left";
            case "4" -> "failed";
            default -> "none";
        };
        return new MemberRow(Fields.text(member, "Name"), address, status, tags);
    }

    /** Returns the row for {@code -format=json}. */
    Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("Name", name);
        json.put("Address", address);
        json.put("Status", status);
        json.put("Type", type());
        json.put("Build", build());
        json.put("Protocol", tag("vsn"));
        json.put("Datacenter", tag("dc"));
        json.put("Partition", partition());
        json.put("Tags", tags);
        return json;
    }

    private String[] sortKey() {
        return new String[] {partition(), type().equals("server") ? "" : segment(), name};
    }

    String tag(String name) {
        return tags.getOrDefault(name, "");
    }

    String type() {
        return switch (tag("role")) {
            case "consul" -> "server";
            case "node" -> "client";
            // A live server with this role serves no agents yet. One that stopped meanwhile keeps the role.
            case "praetor-reserved" -> status.equals("alive") ? "unknown" : "server";
            default -> "unknown";
        };
    }

    /** The version without its revision suffix. */
    String build() {
        String build = tag("build");
        int colon = build.indexOf(':');
        return colon < 0 ? build : build.substring(0, colon);
    }

    String partition() {
        return tags.getOrDefault("ap", "default");
    }

    String segment() {
        if (type().equals("server")) {
            return "<all>";
        }
        return tag("segment").isEmpty() ? "<default>" : tag("segment");
    }

    /** All tags, including the displayed partition and segment, as comma-separated {@code k=v} pairs. */
    String allTags() {
        Map<String, String> all = new TreeMap<>(tags);
        all.put("ap", partition());
        all.put("segment", segment());
        return all.entrySet().stream()
                .map(tag -> tag.getKey() + "=" + tag.getValue())
                .collect(Collectors.joining(","));
    }
}
