package dev.praetor.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The ways in which tests damage a stored file. */
public enum FileFault {
    FLIP,
    TRUNCATE,
    ZERO,
    DELETE,
    ROLL_BACK;

    /** Returns the newest file of each kind below a directory. A kind is a relative path with N for each number or hash. */
    public static SortedMap<String, Path> kinds(Path directory) throws IOException {
        SortedMap<String, Path> kinds = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            files.filter(Files::isRegularFile)
                    .sorted()
                    .forEach(file -> kinds.put(
                            directory.relativize(file).toString().replaceAll("[0-9a-f]{32,}|[0-9]+", "N"), file));
        }
        return kinds;
    }

    /**
     * Damages a file in place, so that a process that has it open sees the damage too.
     *
     * @param earlier the contents that a file of this kind once had
     */
    public void inject(Path file, byte[] earlier, RandomGenerator random) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int position = random.nextInt(Math.max(1, bytes.length));
        switch (this) {
            case FLIP -> {
                byte[] flipped = Arrays.copyOf(bytes, Math.max(1, bytes.length));
                flipped[position] ^= (byte) (1 << random.nextInt(Byte.SIZE));
                Files.write(file, flipped);
            }
            case TRUNCATE -> Files.write(file, Arrays.copyOf(bytes, position));
            case ZERO -> Files.write(file, new byte[bytes.length]);
            case DELETE -> Files.delete(file);
            case ROLL_BACK -> Files.write(file, earlier);
        }
    }
}
