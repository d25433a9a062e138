package dev.praetor.model.intention;

import dev.praetor.base.Lists;
import dev.praetor.base.go.GoQuote;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.intention.IntentionJWTRequirement;
import dev.praetor.model.config.intention.IntentionPermission;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.intention.SourceIntention;
import dev.praetor.model.wire.GoTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives intentions and connection decisions from config entries (semantics.md rows 12.6 and 12.7). */
public final class Intentions {

    /** The wildcard service name. */
    public static final String ALL = "*";

    /** Evaluation order: exact names first, wildcards last. */
    public static final Comparator<Intention> ORDER = Comparator.comparingInt(Intention::precedence)
            .reversed()
            .thenComparing(Intention::sourcePeer)
            .thenComparing(Intention::sourceName)
            .thenComparing(Intention::destinationName);

    private static final int EXACT_PRECEDENCE = 9;
    private static final int WILDCARD_PRECEDENCE = 6;

    private Intentions() {}

    /** Returns the precedence of an intention between two services or wildcards. */
    public static int precedence(String source, String destination) {
        int highest = destination.equals(ALL) ? WILDCARD_PRECEDENCE : EXACT_PRECEDENCE;
        return source.equals(ALL) ? highest - 1 : highest;
    }

    /** Returns the intentions in an entry. */
    public static List<Intention> of(ServiceIntentionsConfigEntry entry) {
        return entry.sources() == null
                ? List.of()
                : entry.sources().stream().map(source -> of(entry, source)).toList();
    }

    private static Intention of(ServiceIntentionsConfigEntry entry, SourceIntention source) {
        boolean named = source.legacyId().isEmpty();
        Intention intention = new IntentionBuilder()
                .id(source.legacyId())
                .description(source.description())
                .sourceNamespace(Intention.DEFAULT_NAMESPACE)
                .sourceName(source.name())
                .destinationNamespace(Intention.DEFAULT_NAMESPACE)
                .destinationName(entry.name())
                .sourcePeer(source.peer())
                .sourceSamenessGroup(source.samenessGroup())
                .sourceType(source.type())
                .action(source.action())
                .permissions(source.permissions())
                .jwt(entry.jwt())
                .meta(meta(entry, source))
                .precedence(source.precedence())
                .createdAt(orZero(source.legacyCreateTime()))
                .updatedAt(orZero(source.legacyUpdateTime()))
                .raftIndex(entry.raftIndex())
                .build();
        return named
                ? intention
                : IntentionBuilder.from(intention)
                        .hash(IntentionHash.of(intention))
                        .build();
    }

    /** Returns an intention's own metadata, which outlives its ID, or else that of its entry. */
    public static @Nullable Map<String, String> meta(ServiceIntentionsConfigEntry entry, SourceIntention source) {
        Map<String, String> own = source.legacyMeta();
        return source.legacyId().isEmpty() && (own == null || own.isEmpty()) ? entry.meta() : own;
    }

    /**
     * Returns an error if an entry adds a name with leading or trailing whitespace, or else an empty string. Such a name
     * looks like a service's, but a deny for it denies nothing.
     */
    public static String paddedNameError(ServiceIntentionsConfigEntry entry, @Nullable ConfigEntry stored) {
        Set<String> kept = stored instanceof ServiceIntentionsConfigEntry old
                ? paddedNames(old).collect(Collectors.toSet())
                : Set.of();
        return paddedNames(entry)
                .filter(name -> !kept.contains(name))
                .map(name -> "The service name " + GoQuote.quote(name) + " must not start or end with whitespace")
                .findFirst()
                .orElse("");
    }

    private static Stream<String> paddedNames(ServiceIntentionsConfigEntry entry) {
        return Stream.concat(
                        Stream.of(entry.name()),
                        Lists.orEmpty(entry.sources()).stream().map(SourceIntention::name))
                .filter(name -> !name.equals(name.strip()));
    }

    private static Instant orZero(@Nullable Instant time) {
        return time == null ? GoTime.ZERO : time;
    }

    /**
     * Returns whether a local service may connect to a destination. An intention with per-request permissions does not
     * allow the connection as a whole.
     *
     * @param toDestination all intentions that match the destination, in {@link #ORDER}
     * @param source the source service name
     * @param byDefault the result if none matches
     */
    public static boolean isAllowed(List<Intention> toDestination, String source, boolean byDefault) {
        for (Intention intention : toDestination) {
            if (intention.sourcePeer().isEmpty() && matches(intention.sourceName(), source)) {
                return intention.action().equals(Intention.ALLOW);
            }
        }
        return byDefault;
    }

    /**
     * Returns whether an intention admits a connection whose requests are not inspected. Permissions and JWTs cannot be
     * checked there, so they deny it. Envoy's TCP listeners, {@code authorize} and the built-in proxy all use this rule.
     */
    public static boolean admitsConnection(
            String action, @Nullable List<IntentionPermission> permissions, @Nullable IntentionJWTRequirement jwt) {
        return action.equals(Intention.ALLOW)
                && (permissions == null || permissions.isEmpty())
                && (jwt == null || jwt.providers() == null || jwt.providers().isEmpty());
    }

    /** Returns whether a name or wildcard in an intention matches a service. */
    public static boolean matches(String pattern, String service) {
        return pattern.equals(ALL) || pattern.equals(service);
    }
}
