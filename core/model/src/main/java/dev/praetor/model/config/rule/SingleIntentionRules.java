package dev.praetor.model.config.rule;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.model.intention.Intention;
import java.util.ArrayList;
import java.util.List;

/** Validates an intention written by ID through the legacy API. Reports all errors at once. */
public final class SingleIntentionRules {

    private SingleIntentionRules() {}

    /**
     * Validates an intention.
     *
     * @throws EntryException if it is invalid
     */
    public static void check(Intention intention) {
        List<String> errors = new ArrayList<>();
        addNameErrors(errors, "SourceName", intention.sourceName());
        addNameErrors(errors, "DestinationName", intention.destinationName());
        if (EntryValidation.utf8Length(intention.description()) > EntryValidation.META_VALUE_BYTES) {
            errors.add("Description exceeds maximum length " + EntryValidation.META_VALUE_BYTES);
        }
        errors.addAll(EntryValidation.metaErrors(intention.meta()));
        if (!IntentionRules.ACTIONS.contains(intention.action())) {
            errors.add("Action must be set to 'allow' or 'deny'");
        }
        if (!orEmpty(intention.permissions()).isEmpty()) {
            errors.add("Permissions must not be set when using the legacy APIs");
        }
        if (!intention.sourceType().equals(Intention.CONSUL)) {
            errors.add("SourceType must be set to 'consul'");
        }
        EntryValidation.requireNoErrors(errors);
    }

    private static void addNameErrors(List<String> errors, String field, String name) {
        if (name.isEmpty()) {
            errors.add(field + " must be set");
        } else if (!name.equals(EntryValidation.ALL) && name.contains(EntryValidation.ALL)) {
            errors.add(field + ": wildcard character '*' cannot be used with partial values");
        }
    }
}
