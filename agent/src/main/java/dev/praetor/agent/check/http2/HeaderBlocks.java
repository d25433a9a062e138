package dev.praetor.agent.check.http2;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Encodes and decodes HPACK header blocks (RFC 7541). Owned by one connection; not thread-safe. */
final class HeaderBlocks {

    private static final int HUFFMAN = 0x80;

    private final HeaderTable table = new HeaderTable();
    private byte[] block = new byte[0];
    private int at;

    /** Encodes headers as literals without indexing, so that neither side needs a dynamic table. */
    static byte[] encode(List<Header> headers) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        for (Header header : headers) {
            block.write(0);
            writeText(block, header.name());
            writeText(block, header.value());
        }
        return block.toByteArray();
    }

    private static void writeText(ByteArrayOutputStream block, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        int rest = bytes.length;
        if (rest < 127) {
            block.write(rest);
        } else {
            block.write(127);
            for (rest -= 127; rest >= 128; rest >>= 7) {
                block.write(rest & 127 | 128);
            }
            block.write(rest);
        }
        block.writeBytes(bytes);
    }

    /**
     * @throws IOException if the block is malformed
     */
    List<Header> decode(byte[] bytes) throws IOException {
        block = bytes;
        at = 0;
        List<Header> headers = new ArrayList<>();
        while (at < block.length) {
            int first = block[at] & 0xff;
            if (first >= 0x80) {
                headers.add(table.get(number(7)));
            } else if (first >= 0x40) {
                Header header = literal(6);
                table.add(header);
                headers.add(header);
            } else if (first >= 0x20) {
                table.resize(number(5));
            } else {
                headers.add(literal(4));
            }
        }
        return headers;
    }

    private Header literal(int prefix) throws IOException {
        int name = number(prefix);
        return new Header(name == 0 ? text() : table.get(name).name(), text());
    }

    private int next() throws IOException {
        if (at >= block.length) {
            throw new IOException("hpack: truncated headers");
        }
        return block[at++] & 0xff;
    }

    /** Reads a prefixed integer (RFC 7541, section 5.1). */
    private int number(int prefix) throws IOException {
        int mask = (1 << prefix) - 1;
        int value = next() & mask;
        if (value < mask) {
            return value;
        }
        for (int shift = 0; shift <= 21; shift += 7) {
            int more = next();
            value += (more & 127) << shift;
            if (more < 128) {
                return value;
            }
        }
        throw new IOException("hpack: variable integer overflow");
    }

    private String text() throws IOException {
        boolean packed = at < block.length && (block[at] & HUFFMAN) != 0;
        int length = number(7);
        if (length > block.length - at) {
            throw new IOException("hpack: truncated headers");
        }
        int from = at;
        at += length;
        return packed ? Huffman.decode(block, from, length) : new String(block, from, length, StandardCharsets.UTF_8);
    }
}
