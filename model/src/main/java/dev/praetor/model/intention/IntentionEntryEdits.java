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
     * @param present {@code null} if the service has no entry yet
     * @param destination the service name
     */
    public static ServiceIntentionsConfigEntry adding(
            @Nullable ServiceIntentionsConfigEntry present, String destination, SourceIntention source) {
        return replacing(present, destination, _ -> false, source);
    }

    /** Replaces the first matching source, or adds the source if none matches. */
    public static ServiceIntentionsConfigEntry replacing(
            @Nullable ServiceIntentionsConfigEntry present,
            String destination,
            Predicate<SourceIntention> like,
            SourceIntention source) {
        if (present == null) {
            return new ServiceIntentionsConfigEntryBuilder()
                    .name(destination)
                    .sources(List.of(source))
                    .build();
        }
        List<SourceIntention> sources = sources(present);
        int position = place(sources, like);
        if (position < 0) {
            sources.add(source);
        } else {
            sources.set(position, source);
        }
        return ServiceIntentionsConfigEntryBuilder.from(present)
                .sources(sources)
                .build();
    }

    /** Removes the first matching source. The caller must delete an entry that has no sources left. */
    public static ServiceIntentionsConfigEntry without(
            ServiceIntentionsConfigEntry present, Predicate<SourceIntention> like) {
        List<SourceIntention> sources = sources(present);
        int position = place(sources, like);
        if (position >= 0) {
            sources.remove(position);
        }
        return ServiceIntentionsConfigEntryBuilder.from(present)
                .sources(sources)
                .build();
    }

    private static List<SourceIntention> sources(ServiceIntentionsConfigEntry entry) {
        return entry.sources() == null ? new ArrayList<>() : new ArrayList<>(entry.sources());
    }

    private static int place(List<SourceIntention> sources, Predicate<SourceIntention> like) {
        for (int position = 0; position < sources.size(); position++) {
            if (like.test(sources.get(position))) {
                return position;
            }
        }
        return -1;
    }
}
