package dev.praetor.base.syntax;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class SyntaxTest {

    private static final String SECRET = "hunter2";

    private static String check(String key, byte[] value) {
        SyntaxError error = Formats.BY_EXTENSION.check(key, value);
        return error == null ? "valid" : error.line() + ":" + error.column() + " " + error.reason();
    }

    private static String check(String key, String value) {
        return check(key, value.getBytes(UTF_8));
    }

    @Test
    void choosesTheFormatByExtension() {
        assertThat(Syntax.of("shop/a.YAML")).isEqualTo(Syntax.YAML);
        assertThat(Syntax.of("a.json/b")).isNull();
        assertThat(Syntax.of("json")).isNull();
        assertThat(check("shop/notes.txt", "{")).isEqualTo("valid");
        assertThat(Formats.BY_EXTENSION.check("a.json", "{]".getBytes(UTF_8)))
                .extracting(SyntaxError::message)
                .isEqualTo("invalid JSON at line 1, column 2: expected a key in double quotes");
    }

    @Test
    void acceptsFilesAsPeopleSaveThem() {
        for (String key : List.of("a.yml", "a.json", "a.properties", "a.hcl")) {
            assertThat(check(key, "")).isEqualTo(key.equals("a.json") ? "1:1 the text is empty" : "valid");
            assertThat(check(key, "\ufeff{\r\n  \"caf\u00e9\": \"\ud83d\ude00\"\r\n}\r\n"))
                    .isEqualTo("valid");
            assertThat(check(key, "{}".getBytes(UTF_16))).isEqualTo("1:1 the text is UTF-16; save it as UTF-8");
            assertThat(check(key, "{}".getBytes(UTF_16LE))).isEqualTo("1:1 the text is UTF-16; save it as UTF-8");
            assertThat(check(key, "\n# \u00e9".getBytes(ISO_8859_1))).startsWith("2:3 the text is not UTF-8");
        }
    }

    @Test
    void acceptsSpringsYaml() {
        assertThat(check("a.yml", """
            base: &base {size: 1}
            more: &more [1]
            pool:
              <<: *base
              <<: {other: 2}
              size: ${SIZE:5}
              list: *more
            1: number
            "1": string
            ---
            base: again
            """)).isEqualTo("valid");
    }

    @Test
    void acceptsAWordOnlyUnderAPropertyName() {
        assertThat(check("shop/logging.level.org.springframework.http.converter.json", "DEBUG\n"))
                .isEqualTo("valid");
        assertThat(check("shop/media-types.a.json", "application/json")).isEqualTo("valid");
        assertThat(check("shop.eu/flags.json", "undefined")).startsWith("1:1 expected a value");
        assertThat(check("shop/flags.prod.json", "{")).startsWith("1:2 the text ends");
    }

    @Test
    void locatesYamlErrors() {
        assertThat(check("a.yml", "a:\n\tb: 1")).isEqualTo("2:1 indent with spaces, not tabs");
        assertThat(check("a.yml", "v: @project.version@")).startsWith("1:4 a value cannot start with");
        assertThat(check("a.yml", "a: 1\r\n  b: 2")).startsWith("2:4 unexpected ':'");
        assertThat(check("a.yml", "a: 1\nb:2\nc: 3")).startsWith("2:1 expected ':'");
        assertThat(check("a.yml", "a: 'x\nb: 2\n")).isEqualTo("1:4 a quoted string is not closed");
        assertThat(check("a.yml", "a:\n  b: 1\n  'b': 2")).isEqualTo("3:3 this key is already set on line 2");
        assertThat(check("a.yml", "a: &x 1\n---\nb: *x")).startsWith("3:4 this alias has no anchor");
        assertThat(check("a.yml", "a: &x [*x]")).isEqualTo("1:8 this alias is inside its own anchor");
        assertThat(check("a.yml", "\ud83d\ude00: \u0001")).isEqualTo("1:4 control characters are not allowed");
    }

    @Test
    void locatesOtherErrors() {
        assertThat(check("a.json", "{\"a\": {\"b\": 1,\n \"\\u0062\": 1}}")).startsWith("2:2 this key is already set");
        assertThat(check("a.json", "[{\"a\": 1}, {\"a\": 1}]")).isEqualTo("valid");
        assertThat(check("a.json", "\ufeff[1,]")).startsWith("1:4 expected a value");
        assertThat(check("a.properties", "# c:\\users\na=1\na=c:\\users")).startsWith("3:5 \\u needs four");
        assertThat(check("a.hcl", "a {}\na {}\nb = [{\n  c = d\n}]")).startsWith("4:7 expected a value");
        assertThat(check("a.hcl", "{\n\"a\": @}")).startsWith("2:6 invalid character");
    }

    @Test
    void jsonHasNoLimitButItsSizeAndDepth() {
        String digits = "1".repeat(100_000);
        assertThat(check("a.json", "{\"" + digits + "\": [" + digits + ", \"" + digits + "\"]}"))
                .isEqualTo("valid");
        for (String invalid : List.of("{} {}", "1 2", "[NaN]", "[01]", "\"\\q\"", "\"a", "'a'", "[1]\0")) {
            assertThat(check("a.json", invalid)).as(invalid).isNotEqualTo("valid");
        }
    }

    @Test
    void namesTheDialectsThatNeedAnotherFormat() {
        assertThat(check("a.json", "{\n  // a\n}"))
                .isEqualTo("2:3 JSON has no comments; remove them, or select the format jsonc");
        for (String expression : List.of("var.b", "[for c in d : c]", "1 + 2", "file(\"b\")", "true ? 1 : 2")) {
            assertThat(check("a.hcl", "a = " + expression)).contains("HCL 2 cannot be checked");
        }
    }

    @Test
    void jsoncAddsOnlyCommentsAndTrailingCommas() {
        assertThat(check("a.jsonc", "{\"a\\\"/*\": [\"//\", /* \" */ ], // b\r\n} // c"))
                .isEqualTo("valid");
        assertThat(check("a.jsonc", "/*\n\ud83d\ude00*/ [1 2]")).startsWith("2:8 unexpected text; check the commas");
        assertThat(check("a.jsonc", "{} /*/")).startsWith("1:7 the text ends before a string, comment");
        for (String invalid : List.of(" \n", "// a", "[,]", "{,}", "[1,,]", "{\"a\":,}", "1/**/2", "\"\\")) {
            assertThat(check("a.jsonc", invalid)).as(invalid).isNotEqualTo("valid");
        }
    }

    @Test
    void findsMergeConflicts() {
        String conflict = "\n<<<<<<< HEAD\r\na=1\r\n=======\r\na=2\r\n>>>>>>> main\r\n";
        for (Syntax syntax : EnumSet.complementOf(EnumSet.of(Syntax.NONE))) {
            assertThat(syntax.check(conflict.getBytes(UTF_8)))
                    .isEqualTo(new SyntaxError(syntax, 2, 1, "this is a merge conflict marker; resolve the conflict"));
        }
        assertThat(Syntax.NONE.check(conflict.getBytes(UTF_8))).isNull();
        assertThat(Syntax.TEXT.check("{".getBytes(UTF_16))).isNull();
        assertThat(check("a.properties", "<<<<<<<<<\n=======\n>>>>>>>")).isEqualTo("valid");
        assertThat(check("a.yml", "help: |" + conflict.replace("\n", "\n  "))).isEqualTo("valid");
        assertThat(check("a.hcl", "help = <<E" + conflict + "E\n")).isEqualTo("valid");
    }

    @Test
    void acceptsConflictMarkersWithinAYamlString() {
        String markers = "\n<<<<<<< HEAD\n- a\n=======\n- b\n>>>>>>> main\n";
        for (String scalar : List.of("--- !!str text%s", "\"%s\"", "'%s'", "A conflict looks like%s")) {
            assertThat(check("a.yml", scalar.formatted(markers))).as(scalar).isEqualTo("valid");
        }
        assertThat(check("a.yml", "# hosts" + markers)).startsWith("2:1 this is a merge conflict");
    }

    @Test
    void checksXmlInEveryFormOfUtf32() {
        for (String encoding : List.of("UTF-32LE", "UTF-32BE", "X-UTF-32LE-BOM", "X-UTF-32BE-BOM")) {
            Charset charset = Charset.forName(encoding);
            String start = "<?xml version='1.0' encoding='UTF-32'?>\n";
            for (String root : List.of("<a/>", "<a>\u00e9\ud800\udc00</a>")) {
                assertThat(check("a.xml", (start + root).getBytes(charset)))
                        .as(encoding)
                        .isEqualTo("valid");
            }
            assertThat(check("a.xml", (start + "<b></a>").getBytes(charset)))
                    .as(encoding)
                    .startsWith("2:6 this end tag");
        }
    }

    @Test
    void checksToml() {
        assertThat(check("a.toml", "a = {b = inf,\n}\nt = 07:32\n[[c]]\nd = 1979-05-27 07:32:00Z\n[[c]]\n[x.y]\n[x]"))
                .isEqualTo("valid");
        assertThat(check("a.toml", "a = 1\nb = x")).startsWith("2:5 expected a key, '=' or a value");
        assertThat(check("a.toml", "a = 1\na = 2\n\n# b\n  b = 3")).isEqualTo("2:1 this key is already set");
        assertThat(check("a.toml", "=\n".repeat(250_000))).isEqualTo("1:1 unexpected text");
        for (String deep : List.of("a=" + "[".repeat(500_000), "a={".repeat(100_000), "a.".repeat(250_000))) {
            assertThat(check("a.toml", deep)).endsWith("nested more than 200 levels deep");
        }
    }

    @Test
    void checksXmlInTheEncodingThatItDeclares() {
        for (String encoding : List.of("ISO-2022-JP", "UTF-32BE")) {
            String document = "<?xml version='1.0' encoding='" + encoding + "'?><a>\u672c</a>";
            assertThat(check("a.xml", document.getBytes(Charset.forName(encoding))))
                    .as(encoding)
                    .isEqualTo("valid");
        }
        assertThat(check("a.xml", "<a/>".getBytes(UTF_16))).isEqualTo("valid");
        assertThat(check("a.xml", "<?xml version='1.0' encoding='ISO-8859-1'?><l:a>\u00e9</l:a>".getBytes(ISO_8859_1)))
                .isEqualTo("valid");
        assertThat(check("a.xml", "<a>" + "&lt;".repeat(120_000) + "</a>")).isEqualTo("valid");
        assertThat(check("level/javax.xml", "DEBUG")).isEqualTo("valid");
        assertThat(check("a.xml", "<a>\u00e9</a>".getBytes(ISO_8859_1))).contains("not UTF-8");
        assertThat(check("a.xml", "<a>\n<b></a>")).isEqualTo("2:6 this end tag does not match the open element");
        assertThat(check("a.xml", "<a b='c&d=e'/>")).endsWith("write '&' as &amp;");
        assertThat(check("a.xml", "<a>&b;</a>")).endsWith("this entity is not declared");
        assertThat(check("a.xml", "")).isEqualTo("1:1 the text is empty");
    }

    @Test
    void xmlReadsNothingOutsideTheValue(@TempDir Path directory) throws IOException {
        String malformed =
                Files.writeString(directory.resolve("malformed"), "<<").toUri().toString();
        for (String type :
                List.of("SYSTEM 'FILE'", "[<!ENTITY b SYSTEM 'FILE'>]", "[<!ENTITY % c SYSTEM 'FILE'> %c;]")) {
            assertThat(check("a.xml", "<!DOCTYPE a " + type.replace("FILE", malformed) + "><a>&b;</a>"))
                    .as(type)
                    .isEqualTo("valid");
        }
    }

    @Test
    void limitsXmlDepthAndExpansion() {
        assertThat(check("a.xml", "<a>".repeat(1_000) + "</a>".repeat(1_000))).isEqualTo("valid");
        assertThat(check("a.xml", "<a>".repeat(1_001))).endsWith("exceed a limit");
        assertThat(checkDeclared(499, "<!ENTITY e# '&e@;'>", "&e499;")).isEqualTo("valid");
        assertThat(checkDeclared(500, "<!ENTITY e# '&e@;'>", "&e500;")).endsWith("exceed a limit");
        assertThat(checkDeclared(40, "<!ENTITY e# '&e@;&e@;'>", "&e40;")).endsWith("exceed a limit");
        assertThat(checkDeclared(1, "<!ENTITY e# '" + "x".repeat(100_000) + "'>", "&e1;".repeat(11)))
                .endsWith("exceed a limit");
        assertThat(checkDeclared(100, "<!ATTLIST b c# CDATA 'x'>", "<b/>".repeat(1_001)))
                .endsWith("exceed a limit");
    }

    /** In a declaration, {@code #} is its number and {@code @} the previous number. */
    private static String checkDeclared(int count, String declaration, String content) {
        StringBuilder type = new StringBuilder("<!ENTITY e0 'x'>");
        for (int i = 1; i <= count; i++) {
            type.append(declaration.replace("#", "" + i).replace("@", "" + (i - 1)));
        }
        return check("a.xml", "<!DOCTYPE a [" + type + "]><a>" + content + "</a>");
    }

    @Test
    void limitsDepthAndAliases() {
        assertThat(check("a.yml", "[".repeat(200) + "]".repeat(200))).isEqualTo("valid");
        assertThat(check("a.yml", "[".repeat(500_000))).isEqualTo("1:201 nested more than 200 levels deep");
        assertThat(check("a.yml", "- ".repeat(250_000))).isEqualTo("1:401 nested more than 200 levels deep");
        assertThat(check("a.json", "[".repeat(500_000))).isEqualTo("1:1001 nested more than 1000 levels deep");
        assertThat(check("a.hcl", "a=" + "[".repeat(500_000))).isEqualTo("1:203 nested more than 200 levels deep");
        StringBuilder doubling = new StringBuilder("a0: &a0 x\n");
        for (int i = 1; i < 100; i++) {
            doubling.append("a%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1));
        }
        assertThat(check("a.yml", doubling.toString())).endsWith("the aliases expand to more than 1000000 nodes");
    }

    @Test
    void limitsTagsThatADirectiveExpands() {
        for (String node : List.of("!a!b key: 1", "!a!b [1]")) {
            assertThat(check("a.yml", "%TAG !a! " + "x".repeat(199) + "\n---\n" + node))
                    .isEqualTo("valid");
            assertThat(check("a.yml", "%TAG !a! " + "x".repeat(200) + "\n---\n" + node))
                    .isEqualTo("3:1 this tag is longer than 200 characters");
        }
    }

    /** The soak's two million documents need three minutes of CPU time, on cores that other modules' tests share. */
    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void mutatedDocumentsGetAPositionAndNeverAQuotation() {
        Map<String, String> samples = new TreeMap<>(Map.of(
                "a.yml", "%YAML 1.1\n---\nS: &S\n  - \"S\\n\"\n  - {S: !!str S, b: 'S'}\nb: *S\nc: |\n  S\n",
                "a.json", "{\"S\": [\"S\\u00e9\", -1.5e3, true, null, {\"S\": {}}]}",
                "a.hcl", "S \"S\" {\n  S = [\"${S}\", 0x1f, {S = true}] /* S */\n  b = <<S\nS x\nS\n}\n",
                "a.jsonc", "// S\n{\"S\": [\"S//\", /* S */ 1,],}",
                "a.toml", "# S\n[S]\nS = [\"S\\u00e9\", 0x1f, {S = 1.5}]\n[[b.S]]\nc = 2020-01-01\n",
                "a.xml", "<?xml version='1.0'?>\n<!DOCTYPE S [<!ENTITY S 'S'>]>\n<S S='S'><!-- S -->&S;<S/></S>",
                "a.properties", "S=S\\\n  S\\u00e9\n# S\n"));
        String alphabet = "{}[]:,-?&*!|>'\"%@`#\\=<\n\r\t uUx09\u00e9\u0085";
        Random random = new Random(Seed.VALUE);
        samples.forEach((key, sample) -> {
            assertThat(check(key, sample.replace("S", SECRET))).isEqualTo("valid");
            int errors = 0;
            for (int round = 0; round < Seed.rounds(3_000, 300_000); round++) {
                StringBuilder text = new StringBuilder(sample);
                for (int edits = 1 + random.nextInt(4); edits > 0; edits--) {
                    int at = random.nextInt(text.length());
                    text.replace(at, at + random.nextInt(3), "" + alphabet.charAt(random.nextInt(alphabet.length())));
                }
                String value = text.toString().replace("S", SECRET);
                SyntaxError error = Formats.BY_EXTENSION.check(key, value.getBytes(UTF_8));
                if (error != null) {
                    errors++;
                    assertThat(error.message()).as(value).doesNotContain(SECRET.substring(0, 3), "\u00e9", "@");
                    assertThat(error.line()).as(value).isBetween(1, value.split("[\n\r\u0085]", -1).length);
                    assertThat(error.column()).as(value).isPositive();
                }
            }
            assertThat(errors).isPositive();
        });
    }

    @Test
    void propertiesAgreeWithTheJdk() throws IOException {
        List<String> pieces = List.of("a", "=", " ", "#", "!", "\n", "\r\n", "\\\\", "a\\\n b", "\\u00e9", "\\uz", "u");
        Random random = new Random(Seed.VALUE);
        for (int round = 0; round < 3_000; round++) {
            StringBuilder text = new StringBuilder();
            random.ints(8, 0, pieces.size()).forEach(piece -> text.append(pieces.get(piece)));
            boolean valid = true;
            try {
                new Properties().load(new StringReader(text.toString()));
            } catch (IllegalArgumentException malformed) {
                valid = false;
            }
            assertThat(check("a.properties", text.toString()).equals("valid"))
                    .as("%s", text)
                    .isEqualTo(valid);
        }
    }
}
