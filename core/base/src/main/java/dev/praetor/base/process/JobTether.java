package dev.praetor.base.process;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Stops a job, which is a program and the processes that it starts, if this process dies first. Linux only. Not
 * thread-safe.
 *
 * <p>As in {@link TetheredProcess}, a shell reads a pipe that the kernel closes when this process gets SIGKILL. This job
 * shares its process group with the caller's script, so the shell cannot kill the group. It searches {@code /proc} for the
 * program, for the processes that have the job's {@link #variable} in their environment, and for all their descendants. They
 * get SIGTERM, and SIGKILL five seconds later.
 *
 * <p>The shell is an orphan from the start, so that a {@link Subreaper} does not take it for a part of the job. The JDK
 * closes its end of the pipe when the shell's parent exits, so that parent waits until this process has opened the pipe again
 * through {@code /proc}. A {@link NativePipe} would need no such step, but loading it costs as much as the rest of a command.
 */
public final class JobTether {

    private static final String WATCHER = """
        search() {
            roots=" $job $(grep -l -s "$1=" /proc/[0-9]*/environ | cut -d/ -f3 | tr '\\n' ' ') "
            job=' ' previous=
            while [ "$job" != "$previous" ]; do
                previous=$job
                for file in /proc/[0-9]*/stat; do
                    read -r stat <"$file" || continue
                    id=${stat%% *} stat=${stat##*) }
                    parent=${stat#* } && parent=${parent%% *}
                    case $stat in Z*) continue ;; esac
                    case $job in *" $id "*) continue ;; esac
                    case $roots in *" $id "*) job="$job$id " && continue ;; esac
                    case $job in *" $parent "*) job="$job$id " ;; esac
                done
            done
            [ "$job" != ' ' ]
        }
        watch() {
            trap '' HUP INT QUIT TERM
            while read -r line; do
                [ "$line" = release ] && exit
                job=$line
            done
            search "$1" && kill -TERM $job
            for _ in 1 2 3 4 5; do search "$1" && sleep 1; done
            for _ in 1 2 3 4 5; do search "$1" && kill -STOP $job && search "$1" && kill -KILL $job; done
        }
        read -r id _ </proc/self/stat && echo "$id" && read -r _ || exit
        cd / && job=
        exec 3<&0 >/dev/null
        watch "$1" <&3 &
        """;

    private final OutputStream pipe;
    private final String variable;

    private JobTether(OutputStream pipe, String variable) {
        this.pipe = pipe;
        this.variable = variable;
    }

    /**
     * Starts the shell. Call it before {@link Subreaper#become}.
     *
     * @throws IOException if the system lacks {@code /proc} or a shell
     */
    public static JobTether start() throws IOException {
        // Each job has its own name, so that a nested job keeps the outer one's.
        String variable = "PRAETOR_JOB_" + ProcessHandle.current().pid() + "_" + System.currentTimeMillis();
        Process parent = new ProcessBuilder(Launcher.grouped(List.of("/bin/sh", "-c", WATCHER, "sh", variable)))
                .redirectError(Redirect.DISCARD)
                .start();
        try (OutputStream input = parent.getOutputStream()) {
            // In another PID namespace than that of /proc, this ID differs from the JDK's.
            String id = parent.inputReader(StandardCharsets.US_ASCII).readLine();
            if (id == null) {
                throw new IOException("cannot read /proc");
            }
            OutputStream pipe = new FileOutputStream("/proc/" + id + "/fd/0", true);
            input.write('\n');
            return new JobTether(pipe, variable);
        } finally {
            parent.onExit().join();
        }
    }

    /** Returns the name of the variable to set in the program's environment. */
    public String variable() {
        return variable;
    }

    /** Names the program, in case it clears its environment. */
    public void attach(long id) {
        send(Long.toString(id));
    }

    /** Ends the shell, and lets the job's remaining processes run. */
    public void release() {
        send("release");
    }

    private void send(String line) {
        try {
            pipe.write((line + "\n").getBytes(StandardCharsets.US_ASCII));
        } catch (IOException gone) {
            // Someone has killed the shell, so it needs no instructions.
        }
    }
}
