package dev.praetor.agent.start;

import dev.praetor.base.Digests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Locale;
import java.util.UUID;

/**
 * Derives the node ID from the host ID, so that it survives loss of the data directory ({@code disable_host_node_id =
 * false}; config.md section 2). Consul derives the same ID on the same machine. Pure apart from reading files.
 */
public final class HostId {

    private static final int MACHINE_ID_LENGTH = 32;

    private HostId() {}

    /** Returns this machine's ID, or a random ID if it has none. */
    public static String ofThisMachine() {
        return of(Path.of("/"));
    }

    /** Returns the ID of the machine with the given file system root. */
    static String of(Path root) {
        String hardware = firstLine(root.resolve("sys/class/dmi/id/product_uuid"));
        if (!hardware.isEmpty()) {
            return hashed(hardware.toLowerCase(Locale.ROOT));
        }
        String installation = firstLine(root.resolve("etc/machine-id"));
        if (installation.length() == MACHINE_ID_LENGTH) {
            return hashed(dashed(installation.toLowerCase(Locale.ROOT)));
        }
        String boot = firstLine(root.resolve("proc/sys/kernel/random/boot_id"));
        return boot.isEmpty() ? UUID.randomUUID().toString() : hashed(boot.toLowerCase(Locale.ROOT));
    }

    private static String firstLine(Path file) {
        try {
            return Files.readString(file).lines().findFirst().orElse("").strip();
        } catch (IOException e) {
            return "";
        }
    }

    /** Hashes the host ID, because machines of the same model have similar IDs. */
    private static String hashed(String name) {
        byte[] hash = Digests.of("SHA-512").digest(name.getBytes(StandardCharsets.UTF_8));
        return dashed(HexFormat.of().formatHex(hash, 0, 16));
    }

    private static String dashed(String hex) {
        return String.join(
                "-",
                hex.substring(0, 8),
                hex.substring(8, 12),
                hex.substring(12, 16),
                hex.substring(16, 20),
                hex.substring(20));
    }
}
