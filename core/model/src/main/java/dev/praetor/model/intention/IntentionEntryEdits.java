package dev.praetor.model.intention;

import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntryBuilder;
import dev.praetor.model.config.intention.SourceIntention;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Applies a change to one intention to its {@code service-intentions} entry. The caller must validate the result. */
public final class IntentionEntryEdits {

    private IntentionEntryEdits() {}

    /**
     * Returns the entry with a source added.
     *
     * @param existing {@code null} if the service has no entry yet
     * @param destination the service name
     */
    public static ServiceIntentionsConfigEntry withSource(
            @Nullable ServiceIntentionsConfigEntry existing, String destination, SourceIntention source) {
        return withSourceReplaced(existing, destination, _ -> false, source);
    }

    /** Replaces the first matching source, or adds the source if none matches. */
    public static ServiceIntentionsConfigEntry withSourceReplaced(
            @Nullable ServiceIntentionsConfigEntry existing,
            String destination,
            Predicate<SourceIntention> matcher,
            SourceIntention source) {
        if (existing == null) {
            return new ServiceIntentionsConfigEntryBuilder()
                    .name(destination)
                    .sources(List.of(source))
                    .build();
        }
        List<SourceIntention> sources = sources(existing);
        int position = indexOf(sources, matcher);
        if (position < 0) {
            sources.add(source);
        } else {
            sources.set(position, source);
        }
        return ServiceIntentionsConfigEntryBuilder.from(existing)
                .sources(sources)
                .build();
    }

    /** Removes the first matching source. The caller must delete an entry that has no sources left. */
    public static ServiceIntentionsConfigEntry withoutSource(
            ServiceIntentionsConfigEntry existing, Predicate<SourceIntention> matcher) {
        List<SourceIntention> sources = sources(existing);
        int position = indexOf(sources, matcher);
        if (position >= 0) {
            sources.remove(position);
        }
        return ServiceIntentionsConfigEntryBuilder.from(existing)
                .sources(sources)
                .build();
    }

    private static List<SourceIntention> sources(ServiceIntentionsConfigEntry entry) {
        return entry.sources() == null ? new ArrayList<>() : new ArrayList<>(entry.sources());
    }

    private static int indexOf(List<SourceIntention> sources, Predicate<SourceIntention> matcher) {
        for (int position = 0; position < sources.size(); position++) {
            if (matcher.test(sources.get(position))) {
                return position;
            }
        }
        return -1;
    }
}
