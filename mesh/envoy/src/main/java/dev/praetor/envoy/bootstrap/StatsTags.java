package dev.praetor.envoy.bootstrap;

import dev.praetor.envoy.type.Message;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The rules that turn the parts of cluster and listener names into metric tags. In each regular expression, Envoy
 * removes the first group from the metric's name and takes the second as the tag's value.
 */
final class StatsTags {
    // In these templates, <tag> stands for one label of the name.
    private static final String TARGET =
            "(?:<custom_hash>~)?(?:<service_subset>\\.)?<service>\\.<namespace>\\.(?:<partition>\\.)?<datacenter>";
    private static final String CLUSTER = "(" + TARGET + "\\.<routing_type>\\.<trust_domain>\\.consul\\.)";
    private static final String LOCAL_CLUSTER = CLUSTER.replace("<routing_type>", "internal[^.]*");
    private static final String PEER_CLUSTER =
            "(<service>\\.(?:<namespace>\\.)?<peer>\\.external\\.<trust_domain>\\.consul\\.)";
    private static final String UPSTREAM = "(<service>(?:\\.<namespace>)?(?:\\.<partition>)?\\.<datacenter>\\.)";
    private static final String PEER_UPSTREAM = "(<service>(?:\\.<namespace>)?\\.<peer>\\.)";

    private static final List<String> CLUSTER_TAGS = List.of(
            "custom_hash",
            "service_subset",
            "service",
            "namespace",
            "partition",
            "datacenter",
            "peer",
            "routing_type",
            "trust_domain",
            "target",
            "full_target");
    private static final List<String> UPSTREAM_TAGS =
            List.of("service", "datacenter", "peer", "namespace", "partition");

    private StatsTags() {}

    /**
     * Returns the user's tags, followed by the built-in ones that they do not replace.
     *
     * @param userTags each {@code NAME=VALUE}, or {@code NAME} for the value 1
     */
    static List<Message> of(BootstrapOptions options, List<String> userTags) {
        Map<String, Message> tags = new LinkedHashMap<>();
        Consumer<Message> add = tag -> tags.putIfAbsent(tag.string("tag_name").toLowerCase(Locale.ROOT), tag);
        for (String tag : userTags) {
            String[] parts = tag.split("=", 2);
            add.accept(fixed(parts[0].toLowerCase(Locale.ROOT), parts.length == 2 ? parts[1] : "1"));
        }
        CLUSTER_TAGS.forEach(tag -> add.accept(rule("consul.destination.", tag, cluster(tag, "(?:passthrough~)?"))));
        UPSTREAM_TAGS.forEach(tag -> add.accept(rule("consul.upstream.", tag, upstream(tag))));
        if (!options.omitDeprecatedTags()) {
            CLUSTER_TAGS.stream()
                    .filter(tag -> !tag.equals("partition") && !tag.equals("peer"))
                    .forEach(tag -> add.accept(rule("consul.", tag, cluster(tag, ""))));
        }
        add.accept(fixed("local_cluster", options.cluster()));
        add.accept(fixed("consul.source.service", options.service()));
        add.accept(fixed("consul.source.namespace", "default"));
        add.accept(fixed("consul.source.partition", "default"));
        if (!options.datacenter().isEmpty()) {
            add.accept(fixed("consul.source.datacenter", options.datacenter()));
        }
        return List.copyOf(tags.values());
    }

    private static String cluster(String tag, String prefix) {
        return "^cluster\\."
                + switch (tag) {
                    case "peer" -> PEER_CLUSTER;
                    case "partition", "datacenter" -> prefix + LOCAL_CLUSTER;
                    case "target" -> prefix + CLUSTER.replace(TARGET, "(" + TARGET + ")");
                    case "full_target" -> prefix + "(" + CLUSTER.replace("<trust_domain>", "<trust_domain>)");
                    default -> prefix + CLUSTER;
                };
    }

    private static String upstream(String tag) {
        return "^(?:tcp|http)\\.upstream"
                + switch (tag) {
                    case "peer" -> "_peered\\." + PEER_UPSTREAM;
                    case "service", "namespace" -> "(?:_peered)?\\." + UPSTREAM;
                    default -> "\\." + UPSTREAM;
                };
    }

    private static Message rule(String prefix, String tag, String template) {
        String regex = template.replace("<" + tag + ">", "([^.]+)").replaceAll("<\\w+>", "[^.]+");
        return Message.of("tag_name", prefix + tag).with("regex", regex);
    }

    private static Message fixed(String name, String value) {
        return Message.of("tag_name", name).with("fixed_value", value);
    }
}
