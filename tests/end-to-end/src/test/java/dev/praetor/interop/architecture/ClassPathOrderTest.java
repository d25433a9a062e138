package dev.praetor.interop.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** Praetor replaces some Raft engine classes, so its jars must come first on the packaged class path. */
class ClassPathOrderTest {

    @Test
    void regeneratedClassesShadowTheLibrary() throws IOException {
        Path home = Executable.root().resolve("packaging/distribution/target/praetor");
        Map<String, String> first = new HashMap<>();
        Map<String, String> hidden = new HashMap<>();
        for (String jar :
                Files.readString(home.resolve("lib/classpath")).strip().split(":", -1)) {
            for (String name : classes(home.resolve(jar))) {
                String other = first.putIfAbsent(name, jar);
                if (other != null) {
                    hidden.put(name, other);
                }
            }
        }
        assertThat(hidden)
                .containsKeys(
                        "com/alipay/sofa/jraft/entity/RaftOutter.class",
                        "com/alipay/sofa/jraft/util/CrcUtil.class",
                        "com/alipay/sofa/jraft/util/SignalHelper.class",
                        "com/alipay/sofa/jraft/util/ThreadHelper.class")
                .allSatisfy((name, winner) -> assertThat(winner).as(name).startsWith("lib/praetor-"));
    }

    private static List<String> classes(Path jar) throws IOException {
        try (ZipFile file = new ZipFile(jar.toFile())) {
            return file.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.endsWith(".class")
                            && !name.startsWith("META-INF/")
                            && !name.equals("module-info.class"))
                    .toList();
        }
    }
}
