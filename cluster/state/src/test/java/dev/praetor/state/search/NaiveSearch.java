package dev.praetor.state.search;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.ServiceNode;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.session.Session;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.ListInstances;
import dev.praetor.state.catalog.ListNodes;
import dev.praetor.state.kv.ListEntries;
import dev.praetor.state.session.ListSessions;
import dev.praetor.state.table.Scope;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A brute-force reference model for {@link Search}. A match is identified by its kind, name and ID, if any. */
record NaiveSearch(StateSnapshot state, String text, Authorizer authorizer) {

    /** Returns the matches by quality, then by kind and position. */
    List<String> matches() {
        return Stream.of(services(), nodes(), instances(), sessions(), keys(), values())
                .flatMap(List::stream)
                .sorted(Comparator.comparing(Match::quality))
                .map(Match::name)
                .toList();
    }

    private record Match(MatchQuality quality, String name) {}

    private List<Match> matches(String name, String... strings) {
        return matches(name, List.of(strings), true, List.of());
    }

    private List<Match> matches(String name, List<String> strings, boolean typos, List<String> context) {
        List<String> words = List.of(text.split(" ", -1));
        List<MatchQuality> qualities = new ArrayList<>();
        for (String word : words) {
            qualities.add(MatchQuality.better(best(word, strings, typos), best(word, context, true)));
        }
        if (qualities.contains(null) || words.stream().allMatch(word -> best(word, strings, typos) == null)) {
            return List.of();
        }
        if (words.size() == 1) {
            return List.of(new Match(best(text, strings, typos), name));
        }
        qualities.add(MatchQuality.WORD);
        return List.of(new Match(MatchQuality.better(Collections.max(qualities), best(text, strings, false)), name));
    }

    private static @Nullable MatchQuality best(String word, List<String> strings, boolean typos) {
        boolean approximate = typos
                && word.matches("[A-Za-z_./-]{5,}")
                && strings.stream().anyMatch(each -> occursWithTypo(word, each));
        return strings.stream()
                .map(each -> matchQuality(word, each))
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder())
                .orElse(approximate ? MatchQuality.APPROXIMATE : null);
    }

    /** Tries every variant of the word with one edit. */
    static boolean occursWithTypo(String word, String text) {
        String in = lower(text);
        String lower = lower(word);
        for (int i = 0; i < lower.length(); i++) {
            String before = lower.substring(0, i);
            String after = lower.substring(i + 1);
            if (in.contains(before + after)
                    || (!after.isEmpty()
                            && in.contains(before + after.charAt(0) + lower.charAt(i) + after.substring(1)))) {
                return true;
            }
            for (int at = 0; at < in.length(); at++) {
                char any = in.charAt(at);
                if (in.contains(before + any + after) || in.contains(before + any + lower.substring(i))) {
                    return true;
                }
            }
        }
        return false;
    }

    private List<Match> services() {
        Map<String, TreeSet<String>> strings = new TreeMap<>();
        for (ServiceNode each : visibleInstances()) {
            TreeSet<String> serviceStrings = strings.computeIfAbsent(each.serviceName(), _ -> new TreeSet<>());
            serviceStrings.add(each.serviceName());
            serviceStrings.addAll(each.serviceTags() == null ? List.of() : each.serviceTags());
        }
        List<Match> found = new ArrayList<>();
        strings.forEach((name, serviceStrings) ->
                found.addAll(matches("service " + name, serviceStrings.toArray(String[]::new))));
        return found;
    }

    private List<ServiceNode> visibleInstances() {
        return new ListInstances(Scope.LOCAL, Map.of())
                .run(state).value().stream()
                        .filter(each ->
                                canRead(Resource.SERVICE, each.serviceName()) && canRead(Resource.NODE, each.node()))
                        .toList();
    }

    private boolean canRead(Resource resource, String name) {
        return authorizer.allows(resource, Access.READ, name);
    }

    private List<Match> nodes() {
        List<Match> found = new ArrayList<>();
        for (Node node : new ListNodes(Scope.LOCAL).run(state).value()) {
            if (canRead(Resource.NODE, node.node())) {
                found.addAll(matches("node " + node.node(), node.node(), node.address(), node.id()));
            }
        }
        return found;
    }

    private List<Match> instances() {
        List<Match> found = new ArrayList<>();
        for (ServiceNode each : visibleInstances()) {
            String address = each.serviceAddress().isEmpty() ? each.address() : each.serviceAddress();
            found.addAll(matches(
                    "instance " + each.serviceName() + " " + each.node() + " " + each.serviceId(),
                    List.of(
                            each.serviceId(),
                            address,
                            address + (each.servicePort() == 0 ? "" : ":" + each.servicePort())),
                    true,
                    List.of(each.serviceName(), each.node())));
        }
        return found;
    }

    private List<Match> sessions() {
        List<Match> found = new ArrayList<>();
        for (Session session : new ListSessions().run(state).value()) {
            if (canRead(Resource.SESSION, session.node())) {
                found.addAll(matches("session " + session.id(), session.id(), session.name()));
            }
        }
        return found;
    }

    private List<DirEntry> visibleEntries() {
        return new ListEntries(Bytes.EMPTY, Bytes.EMPTY)
                .run(state).value().stream()
                        .filter(entry -> canRead(Resource.KEY, entry.key().utf8()))
                        .toList();
    }

    private List<Match> keys() {
        return visibleEntries().stream()
                .flatMap(entry -> matches("key " + entry.key(), entry.key().utf8()).stream())
                .toList();
    }

    private List<Match> values() {
        return visibleEntries().stream()
                .filter(entry -> entry.value() != null)
                .flatMap(entry -> matches(
                        "value " + entry.key(),
                        List.of(Objects.requireNonNull(entry.value()).utf8()),
                        false,
                        List.of(entry.key().utf8()))
                        .stream())
                .toList();
    }

    /** Returns the quality of the match, or {@code null} if there is none. */
    static @Nullable MatchQuality matchQuality(String text, String haystack) {
        String lower = lower(text);
        String in = lower(haystack);
        if (in.startsWith(lower)) {
            return in.equals(lower) ? MatchQuality.EQUAL : MatchQuality.BEGINNING;
        }
        MatchQuality quality = null;
        for (int offset = in.indexOf(lower); offset >= 0; offset = in.indexOf(lower, offset + 1)) {
            if (!Character.isLetterOrDigit(in.charAt(offset - 1))) {
                return MatchQuality.WORD;
            }
            quality = MatchQuality.INSIDE;
        }
        return quality;
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
