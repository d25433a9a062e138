package dev.praetor.model.query;

import dev.praetor.model.wire.GoStruct;

/**
 * The template settings of a query.
 *
 * @param type {@link #NAME_PREFIX_MATCH}, or empty for a plain query
 * @param regexp matched against the name to supply the groups for {@code match(N)}; may be empty
 * @param removeEmptyTags whether to drop tags that render as empty
 */
@GoStruct("QueryTemplateOptions")
public record QueryTemplateOptions(String type, String regexp, boolean removeEmptyTags) {

    /** The only type: the query matches names that start with its name. */
    public static final String NAME_PREFIX_MATCH = "name_prefix_match";
}
