package dev.praetor.cli.command.debug;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/** Packs a directory into a gzipped tar archive in POSIX ustar format. */
final class Tar {

    private static final int BLOCK = 512;
    private static final int NAME_BYTES = 100;
    private static final int CHECKSUM_OFFSET = 148;

    private Tar() {}

    /**
     * Archives a directory recursively. Entry names start with the directory's own name.
     *
     * @throws IOException on I/O errors, or if a name exceeds the format's limit of 100 bytes
     */
    static void gzip(Path directory, OutputStream out) throws IOException {
        Path parent = directory.toAbsolutePath().normalize().getParent();
        Path top = directory.toAbsolutePath().normalize();
        List<Path> entries;
        try (Stream<Path> all = Files.walk(top)) {
            entries = all.sorted().toList();
        }
        try (GZIPOutputStream zipped = new GZIPOutputStream(out)) {
            for (Path entry : entries) {
                String name = parent == null
                        ? entry.toString()
                        : parent.relativize(entry).toString();
                write(zipped, entry, name);
            }
            zipped.write(new byte[2 * BLOCK]);
        }
    }

    private static void write(OutputStream out, Path entry, String name) throws IOException {
        boolean directory = Files.isDirectory(entry);
        byte[] content = directory ? new byte[0] : Files.readAllBytes(entry);
        byte[] header = new byte[BLOCK];
        byte[] nameBytes = name.getBytes(StandardCharsets.UTF_8);
        if (nameBytes.length > NAME_BYTES) {
            throw new IOException("file name is too long for a tar archive: " + name);
        }
        System.arraycopy(nameBytes, 0, header, 0, nameBytes.length);
        putOctal(header, 100, 8, directory ? 0755 : 0644);
        putOctal(header, 108, 8, 0);
        putOctal(header, 116, 8, 0);
        putOctal(header, 124, 12, content.length);
        putOctal(header, 136, 12, Files.getLastModifiedTime(entry).toMillis() / 1000);
        putAscii(header, CHECKSUM_OFFSET, "        ");
        header[156] = (byte) (directory ? '5' : '0');
        putAscii(header, 257, "ustar\00000");
        putAscii(header, 265, "root");
        putAscii(header, 297, "root");
        long sum = 0;
        for (byte b : header) {
            sum += b & 0xff;
        }
        putOctal(header, CHECKSUM_OFFSET, 7, sum);
        out.write(header);
        out.write(content);
        out.write(new byte[(BLOCK - content.length % BLOCK) % BLOCK]);
    }

    /** Writes a zero-padded, NUL-terminated octal number. */
    private static void putOctal(byte[] header, int offset, int length, long number) {
        String digits = Long.toOctalString(number);
        putAscii(header, offset, "0".repeat(length - 1 - digits.length()) + digits + "\0");
    }

    private static void putAscii(byte[] header, int offset, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(bytes, 0, header, offset, bytes.length);
    }
}
