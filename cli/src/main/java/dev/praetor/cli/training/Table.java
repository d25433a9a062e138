package dev.praetor.cli.training;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads the text files that list the steps of a training run. */
final class Table {

    private Table() {}

    /** Returns the lines of a resource, without blank lines and comments. */
    static List<String> read(String name) throws IOException {
        try (InputStream table = Table.class.getResourceAsStream(name)) {
            return new String(table.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        }
    }
}
