package dev.praetor.interop.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Prerequisites;
import dev.praetor.interop.agent.TestAgent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cases of {@code kv mirror} that need a process of its own: signals, the lock, the umask and a failing disk. */
@Tag("slow")
@Tag("soak")
final class MirrorProcessTest {

    private static final String FUNCTIONS = """
        put() { curl -sSf -o /dev/null -X PUT --data-binary "$2" "$CONSUL_HTTP_ADDR/v1/$1"; }
        store() { put "kv/$NAME/conf" "$1"; }
        mirror() { exec "$PRAETOR" kv mirror -reload='echo "reload $(cat d/current/conf)"' "$@" "$NAME/" d; }
        show() { echo "$1: $(cat d/current/conf)"; }
        await() { until eval "$1"; do sleep 0.1; done; }
        """;

    private static TestAgent agent;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start(@TempDir Path data) {
        ExternalProgram.require("curl");
        agent = TestAgent.dev(data);
    }

    @Test
    void killedCanaryReturnsToTheStoredVersionWithoutAnAgent() {
        assertThat(run("""
            store one
            put agent/service/register '{"Name": "edge"}'
            mirror -service-id=edge &
            reports() { curl -s "$CONSUL_HTTP_ADDR/v1/praetor/config-reports"; }
            await 'reports | grep -q applied'
            (mirror -once)
            node=$(reports | grep -o '"Node": *"[^"]*"')
            id=7b0c6f0e-5d0b-4c57-9a53-0d5c1e1f3a42
            put "praetor/candidates?id=$id&prefix=$NAME/" \\
                '{"Set": [{"Key": "'$NAME'/conf", "Value": "dHdv"}], "Canaries": [{'"$node"', "ServiceID": "edge"}]}' &&
                await 'reports | grep -q $id'
            kill -9 $!; wait $!; show "exit $?"
            (mirror -once -http-addr="unix://$PWD/none"); show "exit $?"
            """))
                .containsSubsequence(
                        "another mirror is using",
                        "reload two",
                        "exit 137: two",
                        "reload one",
                        "Cannot read",
                        "exit 1: one");
    }

    @Test
    void undoesAReloadThatASignalInterrupts() {
        assertThat(run("""
            store one; (mirror -once); store two
            (mirror -reload='kill -9 $PPID'); show "exit $?"
            (mirror -reload='grep one d/current/conf || { kill $PPID; sleep 600; }'); show "exit $?"
            """))
                .containsSubsequence("exit 137: two", "Returning", "\none\n", "Returning", "\none\n", "exit 0: one");
    }

    @Test
    void readersKeepTheirAccess() {
        Prerequisites.assume(run("id -u").strip().equals("0"), "this test needs root");
        assertThat(run("""
            umask 077
            access() { echo "$1:" $(stat -Lc %a:%g d d/.praetor d/current/conf); }
            store one; (mirror -once -perms=0640); access created
            chgrp 4242 d; chmod 2750 d
            (mirror -once -perms=0640); access setgid
            store two
            mirror -perms=0640 2>log &
            await 'grep -qs Applied log'; access changed
            # Without -f, rm fails on a file of the old version that the mirror deletes first.
            rm -rf d; store three
            await 'grep -qs three d/current/conf'; access deleted
            kill $!; wait $!
            """))
                .contains(
                        "created: 755:0 755:0 640:0",
                        "setgid: 2750:4242 2755:4242 640:4242",
                        "changed: 2750:4242 2755:4242 640:4242",
                        "deleted: 2750:4242 2755:4242 640:4242");
    }

    @Test
    void keepsTheFilesOnAFullOrReadOnlyDisk() {
        ExternalProgram.require("unshare");
        List<String> probe = List.of("unshare", "-rm", "mount", "-t", "tmpfs", "none", ".");
        Prerequisites.assume(
                ExternalProgram.runToExit(Duration.ofMinutes(1), directory, Map.of(), probe)
                                .status()
                        == 0,
                "this user cannot mount a file system in a namespace");
        assertThat(run("""
            mkdir d && mount -t tmpfs -o size=256k none d || exit
            store one
            mirror 2>log &
            await 'grep -qs Applied log'
            head -c 256k /dev/zero >d/filler
            store two
            await 'grep Rejected log'; show full
            rm d/filler
            await '[ $(grep -c Applied log) = 2 ]'
            kill $!; wait $!; show "exit $?"
            mount -o remount,ro,bind d
            store three
            (mirror); show "exit $?"
            """, "unshare", "-rm"))
                .containsSubsequence(
                        "no space left on device",
                        "full: one",
                        "exit 0: two",
                        "Cannot write to d: read-only file system",
                        "exit 1: two");
    }

    /** The shell is that of a service account, which the mirror must not use. */
    private String run(String script, String... wrapper) {
        return ExternalProgram.run(
                directory,
                Map.of(
                        "PRAETOR",
                        Executable.path(),
                        "CONSUL_HTTP_ADDR",
                        agent.url(),
                        "NAME",
                        UUID.randomUUID().toString(),
                        "SHELL",
                        "/bin/false"),
                Stream.concat(Stream.of(wrapper), Stream.of("sh", "-c", FUNCTIONS + script))
                        .toArray(String[]::new));
    }
}
