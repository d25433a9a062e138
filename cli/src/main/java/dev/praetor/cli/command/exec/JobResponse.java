package dev.praetor.cli.command.exec;

/** An event in a running job: progress from a node, or the end of response collection. */
sealed interface JobResponse {

    /** The node accepted the job. */
    record Acknowledged(String node) implements JobResponse {}

    /** Output from the node's command. An empty string is a heartbeat. */
    record Output(String node, String text) implements JobResponse {}

    /** The node's command exited. */
    record Finished(String node, int code) implements JobResponse {}

    /** A response could not be read. Collection continues. */
    record Unreadable(String error) implements JobResponse {}

    /** The user interrupted the command. */
    record Interrupted() implements JobResponse {}

    /** Collection failed and cannot continue. */
    record Failed(String error) implements JobResponse {}
}
