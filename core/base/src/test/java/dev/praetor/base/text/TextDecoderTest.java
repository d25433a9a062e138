package dev.praetor.base.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TextDecoderTest {

    private static final String TEXT = "name = \"Zoë 😀\"\r\nport = 1\r\n";

    private static byte[] encode(String text, Charset charset) {
        return text.getBytes(charset);
    }

    private static String read(byte[] bytes) throws TextException {
        return new String(TextDecoder.utf8(bytes), StandardCharsets.UTF_8);
    }

    @Test
    void readsUtf8AndUtf16WithBom() throws TextException {
        assertThat(read(encode(TEXT, StandardCharsets.UTF_8))).isEqualTo(TEXT);
        assertThat(read(encode("\ufeff" + TEXT, StandardCharsets.UTF_8))).isEqualTo(TEXT);
        assertThat(read(encode("\ufeff" + TEXT, StandardCharsets.UTF_16LE))).isEqualTo(TEXT);
        assertThat(read(encode("\ufeff" + TEXT, StandardCharsets.UTF_16BE))).isEqualTo(TEXT);
        assertThat(read(new byte[0])).isEmpty();
        assertThat(read(encode("\ufeff", StandardCharsets.UTF_8))).isEmpty();
        assertThat(read(encode("\ufeff", StandardCharsets.UTF_16LE))).isEmpty();
    }

    @Test
    void reportsThePositionOfInvalidUtf8() {
        byte[] windows = encode("a = 1\nb = \"Zoë\"\n", Charset.forName("windows-1252"));
        assertThatThrownBy(() -> TextDecoder.utf8(windows))
                .isInstanceOf(TextException.class)
                .hasMessage("line 2, column 8: the byte 0xeb is not UTF-8 (in Windows-1252 it is ë); save the text as"
                        + " UTF-8");
        assertThatThrownBy(() -> TextDecoder.utf8(new byte[] {'a', (byte) 0x81}))
                .hasMessage("line 1, column 2: the byte 0x81 is not UTF-8; save the text as UTF-8");
    }

    @Test
    void countsColumnsInCharacters() {
        byte[] text = encode("ä😀x", StandardCharsets.UTF_8);
        assertThat(TextPosition.of(text, text.length - 1)).isEqualTo(new TextPosition(1, 3));
        assertThat(TextPosition.of(text, text.length)).hasToString("line 1, column 4");
    }

    @Test
    void rejectsTruncatedUtf16AndLoneSurrogates() {
        assertThatThrownBy(() -> TextDecoder.utf8(new byte[] {(byte) 0xff, (byte) 0xfe, 'a', 0, 'b'}))
                .hasMessageStartingWith("line 1, column 2: invalid UTF-16LE");
        assertThatThrownBy(() -> TextDecoder.utf8(new byte[] {(byte) 0xfe, (byte) 0xff, (byte) 0xdc, 0, 0, 'b'}))
                .hasMessageStartingWith("line 1, column 1: invalid UTF-16BE");
    }

    @Test
    void decodesClientInputLeniently() {
        byte[] withBom = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf, '"', (byte) 0xeb, '"'};
        assertThat(TextDecoder.withoutMark(withBom)).containsExactly('"', 0xeb, '"');
        byte[] withoutBom = {'"', (byte) 0xeb, '"'};
        assertThat(TextDecoder.withoutMark(withoutBom)).isSameAs(withoutBom);
        assertThat(TextDecoder.withoutMark(encode("\ufeff{}", StandardCharsets.UTF_16LE)))
                .containsExactly('{', '}');
    }

    @Test
    void rejectsFilesThatAreTooLong(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("long.json");
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            out.setLength(TextDecoder.MAX_LENGTH + 1L);
        }
        assertThatThrownBy(() -> TextDecoder.read(file))
                .isInstanceOf(TextException.class)
                .hasMessage("longer than 16777216 bytes");
    }
}
