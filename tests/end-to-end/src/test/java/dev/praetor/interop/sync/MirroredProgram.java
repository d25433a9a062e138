package dev.praetor.interop.sync;

import dev.praetor.interop.agent.Executable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A program of docs/develop/nginx.md. The machines share a network, so each has its own {@code $PORT}.
 *
 * @param file the file that the user edits
 * @param config its contents, with the placeholders {@code STOCK} for the package's version, {@code UPSTREAM} for a port,
 *     {@code VERSION} for a number and {@code EXTRA}
 * @param secondFile a file that the package's configuration refers to by its full path
 * @param listen the contents of {@code /run/listen}, with the placeholder {@code PORT}
 * @param probe a command that passes through the program to the upstream, and prints the version
 * @param ignored a valid line that a running program does not load
 * @param dependent a line that is valid only while {@code /run/dependency} exists
 */
record MirroredProgram(
        String name,
        String file,
        String config,
        String secondFile,
        String service,
        String listen,
        String probe,
        String ignored,
        String dependent) {

    private static final String CURL = "curl -fsS --noproxy '*' -u a:b -w '%header{version}' 127.0.0.1:$PORT/private";

    static List<MirroredProgram> all() throws IOException {
        // The workers open the password file, not the master.
        String nginx =
                block("default").replace("10.0.0.5:8080", "127.0.0.1:UPSTREAM").replace("listen 80;", """
                    include /run/listen;
                    add_header version VERSION;
                    location /private { auth_basic on; auth_basic_user_file htpasswd; proxy_pass http://127.0.0.1:UPSTREAM; }
                    EXTRA
                    """);
        String haproxy = """
            STOCK
            listen edge
                retries 0
                bind "127.0.0.1:$PORT"
                http-response set-header version VERSION
                server app 127.0.0.1:UPSTREAM
                EXTRA
            """;
        String pgbouncer = """
            STOCK
            pool_mode = transaction
            server_login_retry = 1
            %include /run/listen
            EXTRA
            [databases]
            app = host=127.0.0.1 port=UPSTREAM dbname=postgres connect_query='SET edge.version = VERSION'
            """;
        return List.of(
                new MirroredProgram(
                        "nginx",
                        "sites-enabled/default",
                        nginx,
                        "mime.types",
                        block("service.hcl"),
                        "listen 127.0.0.1:PORT;",
                        CURL,
                        "listen 127.0.0.1:UPSTREAM;",
                        "include /run/dependency;"),
                new MirroredProgram(
                        "haproxy",
                        "haproxy.cfg",
                        haproxy,
                        "errors/503.http",
                        block("service.hcl"),
                        "",
                        CURL,
                        // A port that is in use would also fail the health check, because HAProxy pauses its listeners.
                        "global\nmaxconn 100\nulimit-n 2147483647",
                        "acl blocked src -f /run/dependency"),
                new MirroredProgram(
                        "pgbouncer",
                        "pgbouncer.ini",
                        pgbouncer,
                        "userlist.txt",
                        block("pgbouncer-service.hcl"),
                        "listen_port = PORT",
                        "timeout 20 psql -XAtc 'SHOW edge.version' postgres://monitor:secret@127.0.0.1:$PORT/app",
                        "pkt_buf = 8192",
                        "%include /run/dependency"));
    }

    /** Returns the guide's block with this {@code file} or {@code step} on its opening fence. */
    static String block(String name) throws IOException {
        return Pattern.compile("(?s)```\\w+ \\w+=" + name + "\n(.*?)```")
                .matcher(Files.readString(Executable.root().resolve("docs/develop/nginx.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    @Override
    public String toString() {
        return name;
    }
}
