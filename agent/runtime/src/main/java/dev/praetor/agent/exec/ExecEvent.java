package dev.praetor.agent.exec;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;

/** The payload of a remote exec event, which locates the job in the KV store. */
@GoStruct("remoteExecEvent")
record ExecEvent(String prefix, String session) {

    /** Returns the key of one of the job's entries. */
    Bytes key(String name) {
        return Bytes.of(((prefix.isEmpty() ? "" : prefix + "/") + session + "/" + name).replaceAll("/+", "/"));
    }
}
