package dev.praetor.testing.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds a JDK that can run the servers when the tests run on an older one. */
final class JavaHome {

    private static final String VARIABLE = "PRAETOR_JAVA_HOME";

    private static final Pattern VERSION = Pattern.compile("JAVA_VERSION=\"?(\\d{1,4})\\b.*");

    /** Directories that contain JDK installations, each paired with the path from an installation to its home. */
    private static final List<String[]> DIRECTORIES = List.of(
            new String[] {"/usr/lib/jvm", ""},
            new String[] {"/Library/Java/JavaVirtualMachines", "Contents/Home"},
            new String[] {System.getProperty("user.home") + "/Library/Java/JavaVirtualMachines", "Contents/Home"},
            new String[] {"/opt/homebrew/opt", "libexec/openjdk.jdk/Contents/Home"},
            new String[] {"C:/Program Files/Java", ""},
            new String[] {"C:/Program Files/Eclipse Adoptium", ""},
            new String[] {"C:/Program Files/Microsoft", ""},
            new String[] {System.getProperty("user.home") + "/.sdkman/candidates/java", ""},
            new String[] {System.getProperty("user.home") + "/.jdks", ""},
            new String[] {System.getProperty("user.home") + "/.gradle/jdks", ""});

    private JavaHome() {}

    static Path find() {
        return find(System.getenv(), candidates());
    }

    /**
     * Returns the first suitable JDK from PRAETOR_JAVA_HOME, the JAVA_HOME variables, or the installed JDKs, in that
     * order.
     *
     * @throws IllegalStateException if there is none
     */
    static Path find(Map<String, String> environment, List<Path> installed) {
        String configured = environment.get(VARIABLE);
        if (configured != null) {
            if (!isNewEnough(Path.of(configured))) {
                throw new IllegalStateException(
                        VARIABLE + " is set to " + configured + ", which is not Java " + Host.JAVA + " or newer");
            }
            return Path.of(configured);
        }
        List<Path> all = new ArrayList<>();
        // CI systems set a variable for each installed version, such as JAVA_HOME_25_X64.
        new TreeMap<>(environment).forEach((name, value) -> {
            if (name.startsWith("JAVA_HOME") && !value.isBlank()) {
                all.add(Path.of(value));
            }
        });
        all.addAll(installed);
        return all.stream()
                .filter(JavaHome::isNewEnough)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("Praetor's test server requires Java " + Host.JAVA
                        + " or newer. It can be installed alongside the Java "
                        + Runtime.version().feature()
                        + " that runs the tests. None was found: install one, or set its directory in "
                        + VARIABLE + "."));
    }

    private static List<Path> candidates() {
        List<Path> found = new ArrayList<>();
        for (String[] directory : DIRECTORIES) {
            Path parent = Path.of(directory[0]);
            if (Files.isDirectory(parent)) {
                try (Stream<Path> entries = Files.list(parent)) {
                    entries.sorted().map(entry -> entry.resolve(directory[1])).forEach(found::add);
                } catch (IOException unreadable) {
                    // Try the other directories.
                }
            }
        }
        return found;
    }

    /** Reads the version from the {@code release} file, which every JDK has. */
    private static boolean isNewEnough(Path home) {
        try (Stream<String> lines = Files.lines(home.resolve("release"))) {
            return lines.map(VERSION::matcher)
                    .filter(Matcher::matches)
                    .anyMatch(version -> Integer.parseInt(version.group(1)) >= Host.JAVA);
        } catch (IOException | UncheckedIOException none) {
            return false;
        }
    }
}
