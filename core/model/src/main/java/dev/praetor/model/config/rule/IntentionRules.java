package dev.praetor.model.config.rule;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.config.intention.IntentionHTTPHeaderPermission;
import dev.praetor.model.config.intention.IntentionHTTPPermission;
import dev.praetor.model.config.intention.IntentionJWTRequirement;
import dev.praetor.model.config.intention.IntentionPermission;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntryBuilder;
import dev.praetor.model.config.intention.SourceIntention;
import dev.praetor.model.config.intention.SourceIntentionBuilder;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.Intentions;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rules for {@code service-intentions}. */
final class IntentionRules {

    static final Set<String> ACTIONS = Set.of(Intention.ALLOW, Intention.DENY);

    private IntentionRules() {}

    /**
     * @param withIds whether the entry was written through the legacy API, where each source has its own ID and
     *     timestamps
     */
    static ServiceIntentionsConfigEntry validate(ServiceIntentionsConfigEntry input, boolean withIds) {
        EntryValidation.require(!input.name().isEmpty(), "Name is required");
        requireName("", input.name());
        requireProviders(input.jwt());
        EntryValidation.requireNoErrors(EntryValidation.metaErrors(input.meta()));
        List<SourceIntention> sources = orEmpty(input.sources()).stream()
                .map(source -> normalize(source, input.name()))
                .map(source -> withIds ? source : withoutId(source))
                .sorted(Comparator.comparingInt(SourceIntention::precedence).reversed())
                .toList();
        EntryValidation.require(!sources.isEmpty(), "At least one source is required");
        Set<List<String>> seen = new HashSet<>();
        for (int index = 0; index < sources.size(); index++) {
            SourceIntention source = sources.get(index);
            String location = "Sources[" + index + "]";
            require(location, source, input.name().equals(EntryValidation.ALL));
            String peer = source.peer().isEmpty() ? "" : "peer(" + GoQuote.quote(source.peer()) + ") ";
            EntryValidation.require(
                    seen.add(List.of(source.peer(), source.name())),
                    location + " defines " + peer + GoQuote.quote(source.name()) + " more than once");
        }
        return ServiceIntentionsConfigEntryBuilder.from(input).sources(sources).build();
    }

    private static SourceIntention normalize(SourceIntention source, String destination) {
        return SourceIntentionBuilder.from(source)
                .type(source.type().isEmpty() ? Intention.CONSUL : source.type())
                .precedence(Intentions.precedence(source.name(), destination))
                .permissions(EntryValidation.mapEach(source.permissions(), IntentionRules::normalize))
                .build();
    }

    private static SourceIntention withoutId(SourceIntention source) {
        return SourceIntentionBuilder.from(source)
                .legacyId("")
                .legacyCreateTime(null)
                .legacyUpdateTime(null)
                .build();
    }

    private static IntentionPermission normalize(IntentionPermission permission) {
        IntentionHTTPPermission http = permission.http();
        return http == null
                ? permission
                : new IntentionPermission(
                        permission.action(),
                        new IntentionHTTPPermission(
                                http.pathExact(),
                                http.pathPrefix(),
                                http.pathRegex(),
                                http.header(),
                                HttpMethods.normalize(http.methods())),
                        permission.jwt());
    }

    private static void requireName(String location, String name) {
        EntryValidation.require(
                name.equals(EntryValidation.ALL) || !name.contains(EntryValidation.ALL),
                location + "Name: wildcard character '*' cannot be used with partial values");
    }

    private static void requireProviders(@Nullable IntentionJWTRequirement tokens) {
        if (tokens != null) {
            EntryValidation.requireNoErrors(orEmpty(tokens.providers()).stream()
                    .filter(provider -> provider.name().isEmpty())
                    .map(_ -> "JWT provider name is required")
                    .toList());
        }
    }

    private static void require(String location, SourceIntention source, boolean wildcardDestination) {
        List<IntentionPermission> permissions = orEmpty(source.permissions());
        EntryValidation.require(!source.name().isEmpty(), location + ".Name is required");
        EntryValidation.require(
                source.samenessGroup().isEmpty(),
                location + ".SamenessGroup: Sameness groups are a Consul Enterprise feature. ");
        requireName(location + ".", source.name());
        EntryValidation.require(
                !source.peer().contains(EntryValidation.ALL), location + ".Peer: cannot use wildcard '*' in peer");
        EntryValidation.require(
                EntryValidation.utf8Length(source.description()) <= EntryValidation.META_VALUE_BYTES,
                location + ".Description exceeds maximum length " + EntryValidation.META_VALUE_BYTES);
        EntryValidation.requireNoErrors(EntryValidation.metaErrors(source.legacyMeta()).stream()
                .map(error -> location + ".LegacyMeta: " + error)
                .toList());
        if (permissions.isEmpty()) {
            EntryValidation.require(
                    ACTIONS.contains(source.action()), location + ".Action must be set to 'allow' or 'deny'");
        } else {
            EntryValidation.require(
                    source.action().isEmpty(), location + ".Action must be omitted if Permissions are specified");
            EntryValidation.require(
                    !wildcardDestination,
                    location + ".Permissions cannot be specified on intentions with wildcarded destinations");
        }
        EntryValidation.require(source.type().equals(Intention.CONSUL), location + ".Type must be set to 'consul'");
        for (int index = 0; index < permissions.size(); index++) {
            require(location + ".Permissions[" + index + "]", permissions.get(index));
        }
    }

    private static void require(String location, IntentionPermission permission) {
        IntentionHTTPPermission http = permission.http();
        EntryValidation.require(
                ACTIONS.contains(permission.action()), location + ".Action must be set to 'allow' or 'deny'");
        if (http == null) {
            throw new EntryException(location + ".HTTP is required");
        }
        String at = location + ".HTTP";
        boolean path = HttpMethods.requirePath(at, ".", http.pathExact(), http.pathPrefix(), http.pathRegex());
        List<IntentionHTTPHeaderPermission> headers = orEmpty(http.header());
        for (int index = 0; index < headers.size(); index++) {
            requireHeader(at + ".Header[" + index + "]", headers.get(index));
        }
        HttpMethods.require(at + ".", http.methods());
        EntryValidation.require(
                path || !headers.isEmpty() || !orEmpty(http.methods()).isEmpty(), at + " should not be empty");
        requireProviders(permission.jwt());
    }

    private static void requireHeader(String location, IntentionHTTPHeaderPermission header) {
        int strings = EntryValidation.count(
                !header.exact().isEmpty(),
                !header.prefix().isEmpty(),
                !header.suffix().isEmpty(),
                !header.contains().isEmpty());
        EntryValidation.require(!header.name().isEmpty(), location + " missing required Name field");
        EntryValidation.require(
                strings
                                + EntryValidation.count(
                                        header.present(), !header.regex().isEmpty())
                        == 1,
                location + " should only contain one of Present, Exact, Prefix, Suffix, Contains, or Regex");
        EntryValidation.require(
                !header.ignoreCase() || strings == 1,
                location + " should set one of Exact, Prefix, Suffix, or Contains when using IgnoreCase");
    }
}
