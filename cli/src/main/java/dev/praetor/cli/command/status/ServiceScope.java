package dev.praetor.cli.command.status;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.history.Change;
import dev.praetor.cli.format.Fields;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which changes concern a service.
 *
 * @param word finds the service's name in a key, a name or a rule
 * @param proxies the service names of its sidecars
 * @param prefixes the key prefixes that it reports on
 */
record ServiceScope(String name, Pattern word, Set<String> proxies, Set<String> nodes, List<String> prefixes) {

    private static final int MAX_PREFIXES = 5;

    /** The lists hold the entries of {@code health/service} and {@code health/connect}. */
    static ServiceScope read(
            Reads reads,
            String name,
            List<Map<String, @Nullable Object>> instances,
            List<Map<String, @Nullable Object>> proxies) {
        return new ServiceScope(
                name,
                Pattern.compile("(?<![\\w-])" + Pattern.quote(name) + "(?![\\w-])", Pattern.CASE_INSENSITIVE),
                proxies.stream().map(each -> field(each, "Service", "Service")).collect(Collectors.toSet()),
                instances.stream().map(each -> field(each, "Node", "Node")).collect(Collectors.toSet()),
                instances.isEmpty() ? List.of() : prefixes(reads, instances.getFirst()));
    }

    /** The instances of a service follow the same keys, so one is enough. */
    private static List<String> prefixes(Reads reads, Map<String, @Nullable Object> instance) {
        Target reports = new Target("/v1/praetor/config-reports")
                .with("node", field(instance, "Node", "Node"))
                .with("service-id", field(instance, "Service", "ID"));
        try {
            return reads.start(reports).get().objects().stream()
                    .map(report -> Fields.text(report, "Prefix"))
                    .limit(MAX_PREFIXES)
                    .toList();
        } catch (ClientException e) {
            // The request for rejected configuration has the same failure, and reports it.
            return List.of();
        }
    }

    private static String field(Map<String, @Nullable Object> entry, String object, String name) {
        return Fields.text(Fields.object(entry.get(object)), name);
    }

    /** Returns requests that find the service's own changes, however many other changes have followed them. */
    Stream<Target> narrow(Supplier<Target> history) {
        return Stream.concat(
                Stream.of(history.get().with("name", name)),
                Stream.concat(prefixes.stream(), Stream.of(name + "/"))
                        .distinct()
                        .map(prefix -> history.get().with("prefix", prefix)));
    }

    boolean concerns(Change change) {
        Map<String, @Nullable Object> record = change.fields();
        String subject = Fields.text(record, "Name");
        return switch (Fields.text(record, "Kind")) {
            case "restore" -> true;
            case "node" -> nodes.contains(subject);
            case "service", "check" ->
                subject.isEmpty()
                        ? nodes.contains(Fields.text(record, "Node"))
                        : subject.equalsIgnoreCase(name) || proxies.contains(subject);
            case "key" -> isNamedIn(subject) || prefixes.stream().anyMatch(subject::startsWith);
            case "trial" ->
                isNamedIn(subject)
                        || prefixes.stream().anyMatch(each -> subject.startsWith(each) || each.startsWith(subject));
            case "config" ->
                isNamedIn(subject)
                        || (!proxies.isEmpty() && subject.matches("proxy-defaults/.*|mesh/.*|service-intentions/\\*"));
            default ->
                isNamedIn(subject)
                        || Stream.of("Before", "After")
                                .map(side -> Fields.object(record.get(side)))
                                .anyMatch(this::grantsAccess);
        };
    }

    private boolean grantsAccess(Map<String, @Nullable Object> aclObject) {
        return isNamedIn(Fields.text(aclObject, "Rules"))
                || Fields.objects(aclObject.get("ServiceIdentities")).stream()
                        .anyMatch(
                                identity -> Fields.text(identity, "ServiceName").equalsIgnoreCase(name));
    }

    private boolean isNamedIn(String text) {
        return word.matcher(text).find();
    }
}
