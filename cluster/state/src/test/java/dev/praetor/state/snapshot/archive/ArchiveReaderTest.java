package dev.praetor.state.snapshot.archive;

import static dev.praetor.state.snapshot.archive.Variants.ascii;
import static dev.praetor.state.snapshot.archive.Variants.end;
import static dev.praetor.state.snapshot.archive.Variants.gzip;
import static dev.praetor.state.snapshot.archive.Variants.join;
import static dev.praetor.state.snapshot.archive.Variants.member;
import static dev.praetor.state.snapshot.archive.Variants.sum;
import static dev.praetor.state.snapshot.archive.Variants.sums;
import static dev.praetor.state.snapshot.archive.Variants.truncate;
import static dev.praetor.state.snapshot.archive.Variants.vector;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.build.Seed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import org.apache.commons.io.input.BrokenInputStream;
import org.junit.jupiter.api.Test;

/** Tests the errors for invalid archives (wire-rpc.md section 8.1).  */
class ArchiveReaderTest {

    private static final String FILE = "failed to read snapshot file: ";
    private static final String INTEGRITY = FILE + "failed checking integrity of snapshot: ";
    private static final String DECOMPRESS = "failed to decompress snapshot: ";
    private static final String READING = FILE + "failed reading snapshot: ";
    private static final String METADATA = FILE + "failed to decode snapshot metadata: ";
    private static final String INVALID_TAR = READING + "Corrupted TAR archive.";
    private static final String NOT_GZIP = DECOMPRESS + "Input is not in the .gz format.";
    private static final String TRAILING = READING + "Unexpected data after a valid .gz stream.";
    private static final String TRUNCATED = "unexpected EOF";

    private static final byte[] META = Variants.meta(1, 5);
    private static final byte[] STATE = ascii("state");
    private static final byte[] TAR = Variants.tar(META, STATE);
    private static final byte[] GOOD = gzip(TAR);

    @Test
    void readsWhatConsulWrote() throws IOException {
        ArchiveReader.Contents contents = read(vector("full-1.21.4.snap"));
        assertThat(contents.meta().version()).isEqualTo(1);
        assertThat(contents.meta().id()).isEqualTo("2-308-1795249658517");
        assertThat(contents.meta().index()).isEqualTo(308);
        assertThat(contents.meta().term()).isEqualTo(2);
        assertThat(contents.meta().size()).isEqualTo(137_814);
        assertThat(contents.stateSize()).isEqualTo(137_814);
        assertThat(read(vector("full-1.10.11.snap")).stateSize()).isEqualTo(102_519);
    }

    @Test
    void readsAnyOrderAndTarFormat() throws IOException {
        byte[] meta = member("meta.json", META);
        byte[] state = member("state.bin", STATE);
        byte[] list = member("SHA256SUMS", sums(META, STATE));
        for (byte[] tar : new byte[][] {
            join(list, state, meta, end()),
            join(meta, state, list),
            truncate(join(meta, state, list), meta.length + state.length + list.length - 1),
            join(meta, state, list, new byte[512]),
            join(list, meta, state, list, end()),
            join(member("x", ascii("18 path=meta.json\n"), 'x'), member("other", META), state, list, end()),
            join(member("././@LongLink", ascii("meta.json\0"), 'L'), member("other", META), state, list, end()),
            join(member("meta.json", META, '7'), state, list, end()),
            join(member("meta.json", META, '\0'), state, list, end())
        }) {
            assertThat(read(gzip(tar)).stateSize()).isEqualTo(5);
        }
        assertThat(read(join(GOOD, gzip(new byte[0]))).stateSize()).isEqualTo(5);
        assertThat(read(join(gzip(truncate(TAR, 700)), gzip(Arrays.copyOfRange(TAR, 700, TAR.length))))
                        .stateSize())
                .isEqualTo(5);
    }

    @Test
    void rejectsCorruptGzip() {
        assertRejected(new byte[0], NOT_GZIP);
        assertRejected(truncate(GOOD, 1), NOT_GZIP);
        assertRejected(truncate(GOOD, 5), DECOMPRESS + "unexpected EOF");
        assertRejected(ascii("notanarch"), NOT_GZIP);
        assertRejected(ascii("not an archive"), NOT_GZIP);
        assertRejected(TAR, NOT_GZIP);
        assertRejected(flipBits(GOOD, 2, 7), DECOMPRESS + "Unsupported compression method 15 in the .gz header");
        assertRejected(
                join(flipBits(truncate(GOOD, 10), 3, 4), new byte[] {-1, -1, 0, 0}), DECOMPRESS + "unexpected EOF");
        assertRejected(truncate(GOOD, 10), READING + "unexpected EOF");
        assertRejected(truncate(GOOD, 12), READING + "unexpected EOF");
        assertRejected(truncate(GOOD, GOOD.length - 8), READING + "unexpected EOF");
        assertRejected(truncate(GOOD, GOOD.length - 3), READING + "unexpected EOF");
        assertRejected(flipBits(GOOD, GOOD.length - 6, 1), READING + "Gzip-compressed data is corrupt (CRC32 error).");
        assertRejected(
                flipBits(GOOD, GOOD.length - 2, 1),
                READING + "Gzip-compressed data is corrupt (uncompressed size mismatch).");
        assertRejected(join(GOOD, ascii("abc")), TRAILING);
        assertRejected(join(GOOD, ascii("x".repeat(20))), TRAILING);
        assertRejected(join(GOOD, new byte[20]), TRAILING);
        assertRejected(join(GOOD, gzip(ascii("abc"))), "3 unread uncompressed bytes remain");
        assertRejected(join(GOOD, GOOD), TAR.length + " unread uncompressed bytes remain");
        assertRejected(
                vector("damaged-truncated.snap"), FILE + "failed to read or write snapshot data: unexpected EOF");
        assertRejected(vector("damaged-flipped-byte.snap"), INTEGRITY + "hash check failed for \"state.bin\"");
        assertRejected(vector("damaged-missing-state.snap"), INTEGRITY + "hash check failed for \"state.bin\"");
    }

    private static byte[] flipBits(byte[] content, int offset, int bits) {
        byte[] changed = content.clone();
        changed[offset] ^= (byte) bits;
        return changed;
    }

    @Test
    void rejectsCorruptTar() {
        byte[] meta = member("meta.json", META);
        byte[] state = member("state.bin", STATE);
        byte[] list = member("SHA256SUMS", sums(META, STATE));
        assertTarRejected(new byte[0], INTEGRITY + "file missing for \"meta.json\"");
        // Truncated within a member and within its padding.
        assertTarRejected(truncate(meta, 512), FILE + "failed to read snapshot metadata: " + TRUNCATED);
        assertTarRejected(truncate(meta, 513), FILE + "failed to read snapshot metadata: " + TRUNCATED);
        assertTarRejected(truncate(meta, 1023), INTEGRITY + "file missing for \"meta.json\"");
        assertTarRejected(
                join(meta, truncate(state, 514)), FILE + "failed to read or write snapshot data: " + TRUNCATED);
        assertTarRejected(
                join(meta, state, truncate(list, 512)), FILE + "failed to read snapshot hashes: " + TRUNCATED);
        assertTarRejected(new byte[512], INTEGRITY + "file missing for \"meta.json\"");
        assertTarRejected(new byte[1024], INTEGRITY + "file missing for \"meta.json\"");
        assertTarRejected(ascii("q".repeat(100)), READING + "unexpected EOF");
        assertTarRejected(ascii("q".repeat(512)), INVALID_TAR);
        assertTarRejected(ascii("q".repeat(1024)), INVALID_TAR);
        assertTarRejected(
                join(meta, state, list, new byte[512], ascii("q".repeat(512))),
                READING + "data follows the end of the tar archive");
        assertTarRejected(join(meta, state, list, ascii("q")), READING + "unexpected EOF");
        assertTarRejected(join(meta, state, list, new byte[513]), READING + "unexpected EOF");
        assertTarRejected(
                join(meta, flipBits(state, 148, 1), list, end()),
                READING + "a tar header is corrupt, or describes a sparse file");
        assertTarRejected(join(meta, state, list, new byte[1536]), "512 unread uncompressed bytes remain");
        assertTarRejected(join(meta, state, list, end(), new byte[100]), "100 unread uncompressed bytes remain");
        assertTarRejected(
                join(meta, state, list, member("note.txt", ascii("x")), end()),
                FILE + "unexpected file \"note.txt\" in snapshot");
        assertTarRejected(
                join(meta, member("x/", new byte[0], '5'), end()), FILE + "unexpected file \"x/\" in snapshot");
        assertTarRejected(
                join(meta, member("g", ascii("x"), 'g'), end()),
                READING + "Failed to read Paxheader. Encountered a non-number while reading length");
        assertTarRejected(
                join(member("./meta.json", META), end()), FILE + "unexpected file \"./meta.json\" in snapshot");
        assertTarRejected(join(meta, state, end()), INTEGRITY + "file missing for \"meta.json\"");
        assertTarRejected(join(meta, list, end()), INTEGRITY + "hash check failed for \"state.bin\"");
        assertTarRejected(join(state, list, end()), INTEGRITY + "hash check failed for \"meta.json\"");
        assertTarRejected(join(meta, meta, state, list, end()), INTEGRITY + "hash check failed for \"meta.json\"");
        assertTarRejected(
                join(meta, member("state.bin", new byte[0], '2'), list, end()),
                INTEGRITY + "hash check failed for \"state.bin\"");
    }

    @Test
    void boundsWhatHeadersCanDemand() {
        String tooLarge = READING + "a header exceeds the limit of 65536 bytes";
        byte[] large = ascii("1".repeat(2 << 20));
        byte[][] chained = new byte[10_000][];
        Arrays.fill(chained, member("x", new byte[0], 'x'));

        assertTarRejected(join(member("././@LongLink", large, 'L'), TAR), tooLarge);
        assertTarRejected(
                join(member("x", join(ascii((large.length + 11) + " a="), large, ascii("\n")), 'x'), TAR), tooLarge);
        assertTarRejected(join(join(chained), TAR), tooLarge);
        assertTarRejected(
                join(member("x", ascii("30 GNU.sparse.size=1000000000\n"), 'x'), TAR),
                READING + "a tar header is corrupt, or describes a sparse file");
        // The flag announces a file name.
        assertRejected(
                join(flipBits(truncate(GOOD, 10), 3, 8), large),
                DECOMPRESS + "a header exceeds the limit of 1048576 bytes");
    }

    @Test
    void aFailingSourceIsNoCorruptArchive() {
        IOException failure = new IOException("connection reset");
        InputStream source = new SequenceInputStream(
                new ByteArrayInputStream(vector("full-1.21.4.snap"), 0, 9_000), new BrokenInputStream(() -> failure));

        assertThatThrownBy(() -> ArchiveReader.read(source, _ -> {})).isSameAs(failure);
    }

    private static void assertTarRejected(byte[] tar, String message) {
        assertRejected(gzip(tar), message);
    }

    @Test
    void rejectsCorruptMetadata() {
        Map<String, String> cases = new LinkedHashMap<>();
        cases.put("", "unexpected end of JSON input");
        cases.put("{\"Index\":", "unexpected end of JSON input");
        cases.put("{\"Index\":}", "invalid character '}' looking for beginning of value");
        cases.put("{} garbage", "invalid character 'g' after top-level value");
        cases.put("[]\n", "json: cannot unmarshal array into Go value of type raft.SnapshotMeta");
        cases.put(
                "{\"Index\":\"x\"}",
                "json: cannot unmarshal string into Go struct field SnapshotMeta.Index of type uint64");
        cases.put(
                "{\"Configuration\":{\"Servers\":[{\"Suffrage\":7,\"ID\":1}]}}",
                "json: cannot unmarshal number into Go struct field Server.Configuration.Servers.ID of type"
                        + " raft.ServerID");
        cases.put("{\"Peers\":\"***\"}", "illegal base64 data at input byte 0");
        cases.forEach((meta, message) -> assertRejected(Variants.archive(ascii(meta), STATE), METADATA + message));
    }

    @Test
    void acceptsSparseMetadata() throws IOException {
        for (String meta : new String[] {"{}", "null", "{\"Zork\":1}", "{\"Size\":-1,\"Version\":-3}"}) {
            assertThat(read(Variants.archive(ascii(meta), STATE)).stateSize()).isEqualTo(5);
        }
    }

    @Test
    void parsesChecksumListsLikeGo() throws IOException {
        String meta = sum(META);
        String list = meta + "  meta.json\n" + sum(STATE) + "  state.bin\n";
        for (String good : new String[] {
            list,
            list.strip(),
            list.replace("  ", " "),
            list.replace("  ", "\t"),
            list.replace("  ", "    "),
            list.replace("\n", "\r\n"),
            list.toUpperCase(java.util.Locale.ROOT)
                    .replace("META.JSON", "meta.json")
                    .replace("STATE.BIN", "state.bin"),
            list + list,
            " " + list,
            list.replace("meta.json", "meta.json x")
        }) {
            assertThat(read(withList(good)).stateSize()).as(good).isEqualTo(5);
        }
        Map<String, String> cases = new LinkedHashMap<>();
        cases.put("", "file missing for \"meta.json\"");
        cases.put(meta + "  meta.json\n", "file missing for \"state.bin\"");
        cases.put(list + "\n", "EOF");
        cases.put(meta + "\n" + list, "EOF");
        cases.put(list.substring(1), "illegal hex digit");
        cases.put("0x" + list, "illegal hex digit");
        cases.put(list.substring(2), "hash check failed for \"meta.json\"");
        cases.put(list + "00  meta.json\n", "hash check failed for \"meta.json\"");
        cases.put(list.replace("  ", " *"), "list missing hash for \"*meta.json\"");
        cases.put(list.replace("  ", ""), "expected space in input to match format");
        cases.put("zz  meta.json\n", "no hex data for %x string");
        cases.put("a".repeat(70_000) + "  meta.json\n", "bufio.Scanner: token too long");
        cases.forEach((bad, message) -> assertRejected(withList(bad), INTEGRITY + message));
    }

    private static byte[] withList(String list) {
        return gzip(
                join(member("meta.json", META), member("state.bin", STATE), member("SHA256SUMS", ascii(list)), end()));
    }

    @Test
    void anyCorruptionIsRejectedOrHarmless() {
        long seed = Seed.VALUE;
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        byte[] archive = vector("full-1.10.11.snap");
        byte[] tar = Variants.gunzip(archive);
        for (int round = 0; round < Integer.getInteger("praetor.rounds", 300); round++) {
            byte[] bad = random.nextBoolean() ? corrupt(archive, random) : gzip(corrupt(tar, random));
            ByteArrayOutputStream state = new ByteArrayOutputStream();
            try {
                ArchiveReader.read(new ByteArrayInputStream(bad), in -> in.transferTo(state));
                assertThat(sum(state.toByteArray())).as("round %d", round).isEqualTo(sum(Variants.stateOf(archive)));
            } catch (ArchiveException rejection) {
                assertThat(rejection.text()).isNotEmpty();
            } catch (IOException other) {
                throw new AssertionError("round " + round, other);
            }
        }
    }

    private static byte[] corrupt(byte[] good, Random random) {
        byte[] bad = good.clone();
        switch (random.nextInt(3)) {
            case 0 -> bad[random.nextInt(bad.length)] ^= (byte) (1 << random.nextInt(8));
            case 1 -> bad = truncate(bad, random.nextInt(bad.length));
            default -> {
                int offset = random.nextInt(bad.length);
                for (int i = offset; i < Math.min(bad.length, offset + 20); i++) {
                    bad[i] = (byte) random.nextInt();
                }
            }
        }
        return bad;
    }

    private static void assertRejected(byte[] archive, String message) {
        assertThatThrownBy(() -> read(archive))
                .isInstanceOf(ArchiveException.class)
                .hasMessage(message);
    }

    private static ArchiveReader.Contents read(byte[] archive) throws IOException {
        return ArchiveReader.read(new ByteArrayInputStream(archive), state -> {});
    }
}
