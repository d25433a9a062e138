package dev.praetor.model.history;

import dev.praetor.model.wire.GoStruct;

/**
 * The earlier records that a record of a collapsed page stands for.
 *
 * @param position the record's position in the page
 * @param count the number of omitted records
 * @param firstMillis the time of the oldest one, in epoch milliseconds
 */
@GoStruct("HistoryRepeats")
public record Repeats(int position, int count, long firstMillis) {}
