package dev.praetor.gossip.serf.message;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * A query filter on a tag.
 *
 * @param expression a regular expression that must match part of the tag's value
 */
@GoStruct("serf.filterTag")
public record TagFilter(String tag, @Key("Expr") String expression) {}
