package dev.praetor.agent.http;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.model.request.PageInfo;
import dev.praetor.model.request.Paging;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * The parameters {@code limit}, {@code after} and {@code count}, and their responses.
 *
 * <p>A cursor is safe in a header and in a URL. It is the position itself if that consists of plain characters, as most
 * keys do, and otherwise {@code ~} followed by the position in base64url.
 */
public final class Pages {

    private static final char ENCODED = '~';

    private Pages() {}

    /**
     * Returns the paging of a request, which is {@link Paging#NONE} if it has none.
     *
     * @throws HttpError 400 if a parameter is invalid
     */
    public static Paging parse(Parameters parameters) {
        byte[] after = parameters.firstBytes("after");
        return new Paging(
                after == null ? Bytes.EMPTY : position(Bytes.wrap(after)),
                limit(parameters, 0),
                parameters.has("count"));
    }

    /**
     * Returns the page size of a request.
     *
     * @throws HttpError 400 if it is invalid
     */
    public static int limit(Parameters parameters, int defaultLimit) {
        String text = parameters.first("limit");
        if (text == null) {
            return defaultLimit;
        }
        int limit = text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
        if (limit < 1 || limit > Paging.MAX_LIMIT) {
            throw new HttpError(
                    400, "Invalid limit " + GoQuote.quote(text) + ": must be between 1 and " + Paging.MAX_LIMIT);
        }
        return limit;
    }

    /** Returns {@code {"Count":N}}. */
    public static Response count(long count) {
        return Response.json(("{\"Count\":" + count + "}").getBytes(StandardCharsets.US_ASCII));
    }

    /** Adds the cursor of the next page, if there is one. */
    public static Response withNext(Response response, PageInfo page) {
        return page.next().isEmpty() ? response : response.with("X-Praetor-Next", cursor(page.next()));
    }

    private static String cursor(Bytes position) {
        String text = position.utf8();
        return text.matches("[A-Za-z0-9/._-]+")
                ? text
                : ENCODED + Base64.getUrlEncoder().withoutPadding().encodeToString(position.array());
    }

    private static Bytes position(Bytes cursor) {
        if (cursor.isEmpty() || cursor.at(0) != ENCODED) {
            return cursor;
        }
        try {
            return Bytes.wrap(Base64.getUrlDecoder()
                    .decode(cursor.slice(1, cursor.length()).array()));
        } catch (IllegalArgumentException malformed) {
            throw new HttpError(
                    400, "Invalid after " + GoQuote.quote(cursor.utf8()) + ": pass the value of X-Praetor-Next");
        }
    }
}
