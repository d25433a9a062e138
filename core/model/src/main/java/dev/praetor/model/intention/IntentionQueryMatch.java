package dev.praetor.model.intention;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Requests the intentions that match some services.
 *
 * @param type whether to match them as {@link #SOURCE} or {@link #DESTINATION}
 * @param withSamenessGroups ignored; sameness groups exist only in Consul Enterprise
 */
@GoStruct("IntentionQueryMatch")
public record IntentionQueryMatch(
        String type, @Nullable List<IntentionMatchEntry> entries, boolean withSamenessGroups) {

    public static final String SOURCE = "source";
    public static final String DESTINATION = "destination";
}
