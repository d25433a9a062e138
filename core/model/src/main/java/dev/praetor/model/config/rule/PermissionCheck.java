package dev.praetor.model.config.rule;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.memory.Budget;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.intention.IntentionHTTPHeaderPermission;
import dev.praetor.model.config.intention.IntentionHTTPPermission;
import dev.praetor.model.config.intention.IntentionPermission;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.intention.SourceIntention;
import dev.praetor.model.filter.EnvoyRegexp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the permissions of one service's intentions that Envoy would reject. Stored data may have them, so
 * this applies to new writes and to proxy configuration, but never to the log. Not thread-safe.
 */
public final class PermissionCheck {
    private static final int MAX_REGEX_MIB = 64;

    private final Budget expressions = new Budget(
            (long) MAX_REGEX_MIB << 20,
            () -> new GoParseException("the regular expressions in one service's intentions exceed the limit of "
                    + MAX_REGEX_MIB + " MiB when compiled"));

    /** An invalid permission and its position. */
    public record Invalid(int index, String message) {}

    /** Returns the first error in an entry, or an empty string. */
    public static String error(ServiceIntentionsConfigEntry entry) {
        return error(entry, null);
    }

    /** Returns the first error in the sources that are not stored, or an empty string. All count toward the limit. */
    public static String error(ServiceIntentionsConfigEntry entry, @Nullable ConfigEntry stored) {
        PermissionCheck check = new PermissionCheck();
        StoredParts<SourceIntention> kept = new StoredParts<>(
                stored instanceof ServiceIntentionsConfigEntry old ? orEmpty(old.sources()) : List.of(),
                source -> List.of(source.name(), source.peer(), orEmpty(source.permissions())));
        List<SourceIntention> added = new ArrayList<>();
        for (SourceIntention source : orEmpty(entry.sources())) {
            if (kept.claim(source)) {
                check.firstInvalid(source.name(), source.permissions());
            } else {
                added.add(source);
            }
        }
        return added.stream()
                .flatMap(source -> check.firstInvalid(source.name(), source.permissions()).stream())
                .map(Invalid::message)
                .findFirst()
                .orElse("");
    }

    public Optional<Invalid> firstInvalid(String source, @Nullable List<IntentionPermission> permissions) {
        List<IntentionPermission> all = orEmpty(permissions);
        for (int index = 0; index < all.size(); index++) {
            try {
                require(all.get(index).http());
            } catch (EntryException e) {
                return Optional.of(new Invalid(
                        index, "source " + GoQuote.quote(source) + ": Permissions[" + index + "].HTTP." + e.message()));
            }
        }
        return Optional.empty();
    }

    private void require(@Nullable IntentionHTTPPermission http) {
        if (http == null) {
            return;
        }
        requireRegex("PathRegex", http.pathRegex());
        List<IntentionHTTPHeaderPermission> headers = orEmpty(http.header());
        for (int index = 0; index < headers.size(); index++) {
            String name = headers.get(index).name();
            if (name.chars().anyMatch(c -> c == 0 || c == '\r' || c == '\n')) {
                throw new EntryException("Header[" + index + "].Name " + GoQuote.quote(name) + " is invalid");
            }
            requireRegex("Header[" + index + "].Regex", headers.get(index).regex());
        }
    }

    private void requireRegex(String field, String regex) {
        if (regex.isEmpty()) {
            return;
        }
        try {
            expressions.charge(regex.length());
            expressions.charge(EnvoyRegexp.check(regex));
        } catch (GoParseException e) {
            throw new EntryException(field + " " + GoQuote.quote(regex) + " is invalid: " + e.getMessage());
        }
    }
}
