package dev.praetor.interop.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/**
 * A PostgreSQL server under Patroni.
 *
 * @param control the port of Patroni's API
 */
public record PatroniNode(String name, int port, int control) {
    private static final String OWNER = "postgres";

    /**
     * Writes {@code NAME.yml}, and creates the node's directory.
     *
     * @param settings YAML with the keys {@code scope} and {@code consul}
     * @param timing the value of {@code bootstrap.dcs}
     */
    public Path configure(Path directory, String settings, String timing) throws IOException {
        ExternalProgram.require("patroni");
        Path home = Files.createDirectory(directory.resolve(name));
        return Files.writeString(directory.resolve(name + ".yml"), """
            name: %1$s
            restapi: {listen: "127.0.0.1:%3$d", connect_address: "127.0.0.1:%3$d"}
            %4$s
            bootstrap:
              dcs: %7$s
              initdb: [{encoding: UTF8}, {locale: C}, no-sync]
            postgresql:
              listen: "127.0.0.1:%2$d"
              connect_address: "127.0.0.1:%2$d"
              data_dir: %5$s/data
              bin_dir: %6$s
              pgpass: %5$s/pass
              parameters: {unix_socket_directories: "", fsync: "off", shared_buffers: 16MB}
              pg_hba: ["host all all 127.0.0.0/8 trust", "host replication all 127.0.0.0/8 trust"]
              authentication: {superuser: {username: postgres}, replication: {username: copier}}
            """.formatted(
                        name, port, control, settings, home, Postgres.binDirectory(), timing));
    }

    /** {@linkplain #configure Configures} and starts Patroni, which shuts down PostgreSQL when it gets SIGTERM. */
    public Process start(Path directory, String settings, String timing) throws IOException {
        Path configuration = configure(directory, settings, timing);
        Path home = directory.resolve(name);
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            // PostgreSQL refuses to run as root.
            command.addAll(List.of("setpriv", "--reuid=" + OWNER, "--regid=" + OWNER, "--clear-groups"));
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
            Files.setOwner(
                    home, home.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(OWNER));
        }
        command.addAll(List.of("patroni", configuration.toString()));
        return new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(name + ".log").toFile())
                .start();
    }
}
