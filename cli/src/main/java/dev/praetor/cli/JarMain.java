package dev.praetor.cli;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;

/** The entry point of {@code java -jar praetor.jar}, which needs no shell. */
public final class JarMain {

    private JarMain() {}

    /** Sets the system properties that the shell launcher would pass, except those that the user has set. */
    public static void main(String[] arguments) throws IOException {
        Properties defaults = new Properties();
        try (InputStream in = JarMain.class.getResourceAsStream("/launcher.properties")) {
            defaults.load(in);
        }
        defaults.forEach(System.getProperties()::putIfAbsent);
        Main.main(arguments);
    }
}
