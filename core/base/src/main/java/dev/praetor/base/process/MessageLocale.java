package dev.praetor.base.process;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.util.List;
import java.util.Map;

/**
 * Keeps the C library's error messages in English, whatever the system's language is.
 *
 * <p>The JDK, Netty and RocksDB report most system errors only as text. Praetor has to recognize some of them, such as
 * the refused connection that proves that the leader has exited, and clients expect Go's messages, which are English.
 *
 * <p>Setting {@code LC_MESSAGES} in the launcher would not be enough: {@code LC_ALL} overrides it, {@code java -jar}
 * skips the launcher, and script checks and other child processes would lose the user's language.
 */
public final class MessageLocale {

    /** The category's number on Linux. */
    private static final int LC_MESSAGES = 5;

    private static final List<String> VARIABLES = List.of("LANGUAGE", "LC_ALL", "LC_MESSAGES", "LANG");
    private static final List<String> UNTRANSLATED = List.of("", "C", "POSIX", "en", "en_US", "en_US:en");

    private MessageLocale() {}

    /** Call it before other threads start, and before Netty is loaded, which stores the messages. */
    public static void configure() {
        // The first native call is slow compared with a short command.
        if ("Linux".equals(System.getProperty("os.name")) && mayTranslate(System.getenv())) {
            useEnglish();
        }
    }

    private static boolean mayTranslate(Map<String, String> environment) {
        for (String variable : VARIABLES) {
            String language = environment.getOrDefault(variable, "").split("\\.", 2)[0];
            if (!UNTRANSLATED.contains(language)) {
                return true;
            }
        }
        return false;
    }

    @SuppressWarnings("restricted") // the JDK has no other way to call setlocale(3)
    private static void useEnglish() {
        try (Arena arena = Arena.ofConfined()) {
            Linker linker = Linker.nativeLinker();
            linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("setlocale"),
                            FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT, ValueLayout.ADDRESS))
                    .invokeExact(LC_MESSAGES, arena.allocateFrom("C"));
        } catch (Throwable failure) {
            System.err.println("praetor: cannot switch system errors to English; set LC_MESSAGES=C: " + failure);
        }
    }
}
