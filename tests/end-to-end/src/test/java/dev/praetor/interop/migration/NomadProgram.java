package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Prerequisites;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Nomad with one task, which logs in with its workload identity and serves a template. Owned by the test thread. */
final class NomadProgram implements Program {
    /** Keeps Nomad away from the machine's Unix sockets and cgroups. */
    private static final String HIDE =
            "mount -t tmpfs hidden /run && mount -t tmpfs hidden /sys/fs/cgroup && bash \"$@\"";

    private final String nomad = Prerequisites.variable("NOMAD_BINARY");
    private final Applications applications;
    private final Map<String, String> environment;
    private final int taskPort;
    private int version;

    NomadProgram(Applications applications, int agentPort) throws IOException {
        this.applications = applications;
        List<Integer> ports = Ports.free(4);
        taskPort = ports.getLast();
        String url = "http://127.0.0.1:" + ports.getFirst();
        environment = Map.of(
                "NOMAD_ADDR", url, "CONSUL_HTTP_ADDR", "127.0.0.1:" + agentPort, "CONSUL_HTTP_TOKEN", Machine.TOKEN);
        applications.write(
                "nomad-consul.hcl", """
                    ports { http = %d, rpc = %d, serf = %d }
                    consul {
                      address = "127.0.0.1:%d"
                      token = "%s"
                      service_identity { aud = ["consul.io"], ttl = "1h" }
                      task_identity { aud = ["consul.io"], ttl = "1h" }
                    }
                    """.formatted(ports.get(0), ports.get(1), ports.get(2), agentPort, Machine.TOKEN));
        Path script = Executable.root().resolve("tests/end-to-end/src/test/resources/integrations/run-nomad.sh");
        applications.start(
                "nomad",
                List.of(
                        "env",
                        "-i",
                        "PATH=" + System.getenv("PATH"),
                        "DBUS_SESSION_BUS_ADDRESS=unix:path=/run/no-dbus",
                        "unshare",
                        "-rpf",
                        "--mount-proc",
                        "--kill-child",
                        "sh",
                        "-c",
                        HIDE,
                        "sh",
                        script.toString(),
                        nomad));
        eventually(() ->
                assertThat(applications.get(ports.getFirst(), "/v1/nodes")).contains("\"Status\":\"ready\""));
        ExternalProgram.run(
                applications.directory(),
                environment,
                nomad,
                "setup",
                "consul",
                "-y",
                "-jwks-url=" + url + "/.well-known/jwks.json");
        handOver();
    }

    /** Runs a new version of the job. Its template also shows the version of its registered service. */
    @Override
    public void handOver() throws IOException {
        version++;
        applications.write("page.nomad", """
            job "page" {
              group "page" {
                service {
                  name = "page"
                  tags = ["%1$d"]
                }
                task "serve" {
                  driver = "raw_exec"
                  consul {}
                  config {
                    command = "python3"
                    args    = ["-m", "http.server", "-b", "127.0.0.1", "-d", "local", "%2$d"]
                  }
                  template {
                    destination = "local/%1$d"
                    change_mode = "noop"
                    data        = "{{ key `%3$s` }} {{ range service `page` }}{{ .Tags }}{{ end }}"
                  }
                }
              }
            }
            """.formatted(version, taskPort, KEY));
        ExternalProgram.run(applications.directory(), environment, nomad, "job", "run", "-detach", "page.nomad");
    }

    @Override
    public void assertSees(int value) {
        assertThat(applications.get(taskPort, "/" + version)).isEqualTo("%d [%d]", value, version);
    }
}
