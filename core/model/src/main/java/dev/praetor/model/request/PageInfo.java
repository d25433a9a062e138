package dev.praetor.model.request;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;

/**
 * Describes the result of a request with {@link Paging}.
 *
 * @param count the number of rows on the page, or the requested count
 * @param next the {@code after} of the next page; empty on the last page
 */
@GoStruct("PageInfo")
public record PageInfo(int count, Bytes next) {}
