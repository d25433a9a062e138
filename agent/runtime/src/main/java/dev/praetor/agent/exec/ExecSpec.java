package dev.praetor.agent.exec;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A remote exec job.
 *
 * @param command a shell command; used if there are neither arguments nor a script
 * @param args a program and its arguments, run without a shell
 * @param heartbeatNanos how long the job may be silent before it must show that it is still running
 */
@GoStruct("remoteExecSpec")
record ExecSpec(
        String command,
        @Nullable List<String> args,
        @Nullable Bytes script,
        @Key("Wait") long heartbeatNanos) {}
