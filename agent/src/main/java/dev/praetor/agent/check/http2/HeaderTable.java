package dev.praetor.agent.check.http2;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The HPACK static table (RFC 7541, appendix A) and a connection's dynamic table. Not thread-safe. */
final class HeaderTable {

    /** The size of an entry in addition to its name and value (RFC 7541, section 4.1). */
    private static final int OVERHEAD = 32;

    private static final int MAXIMUM = 4096;

    private static final List<Header> STATIC_TABLE = known("""
        :authority|:method=GET|:method=POST|:path=/|:path=/index.html|:scheme=http|:scheme=https|:status=200|:status=204|:status=206|:status=304|
        :status=400|:status=404|:status=500|accept-charset|accept-encoding=gzip, deflate|accept-language|accept-ranges|accept|
        access-control-allow-origin|age|allow|authorization|cache-control|content-disposition|content-encoding|content-language|content-length|
        content-location|content-range|content-type|cookie|date|etag|expect|expires|from|host|if-match|if-modified-since|if-none-match|if-range|
        if-unmodified-since|last-modified|link|location|max-forwards|proxy-authenticate|proxy-authorization|range|referer|refresh|retry-after|
        server|set-cookie|strict-transport-security|transfer-encoding|user-agent|vary|via|www-authenticate\
        """);

    private final Deque<Header> recent = new ArrayDeque<>();
    private int size;
    private int maximum = MAXIMUM;

    private static List<Header> known(String text) {
        List<Header> headers = new ArrayList<>();
        for (String entry : text.replace("\n", "").split("\\|", -1)) {
            int equals = entry.indexOf('=');
            headers.add(
                    equals < 0
                            ? new Header(entry, "")
                            : new Header(entry.substring(0, equals), entry.substring(equals + 1)));
        }
        return List.copyOf(headers);
    }

    /**
     * @throws IOException if the index is out of range
     */
    Header get(int number) throws IOException {
        if (number >= 1 && number <= STATIC_TABLE.size()) {
            return STATIC_TABLE.get(number - 1);
        }
        int left = number - STATIC_TABLE.size() - 1;
        for (Header header : recent) {
            if (left-- == 0) {
                return header;
            }
        }
        throw new IOException("hpack: invalid indexed representation index " + number);
    }

    void add(Header header) {
        recent.addFirst(header);
        size += size(header);
        shrink();
    }

    /**
     * @throws IOException if the size exceeds the advertised limit
     */
    void resize(int wanted) throws IOException {
        if (wanted > MAXIMUM) {
            throw new IOException("hpack: dynamic table size update too large");
        }
        maximum = wanted;
        shrink();
    }

    private void shrink() {
        while (size > maximum) {
            size -= size(recent.removeLast());
        }
    }

    private static int size(Header header) {
        return header.name().length() + header.value().length() + OVERHEAD;
    }
}
