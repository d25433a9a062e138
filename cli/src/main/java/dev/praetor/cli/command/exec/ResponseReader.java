package dev.praetor.cli.command.exec;

import dev.praetor.cli.client.ClientException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Watches a job's keys and reports each new key as a {@link JobResponse}. Confined to the thread that runs it. */
final class ResponseReader {

    private static final String ACK = "/ack";
    private static final String EXIT = "/exit";
    private static final String OUT = "/out/";

    private final JobKeys keys;
    private final Consumer<JobResponse> listener;
    private final Set<String> seen = new HashSet<>();

    ResponseReader(JobKeys keys, Consumer<JobResponse> listener) {
        this.keys = keys;
        this.listener = listener;
    }

    /** Runs until the thread is interrupted or listing the keys fails. */
    void run(Duration wait) {
        String index = "";
        while (!Thread.currentThread().isInterrupted()) {
            try {
                JobKeys.Names names = keys.list(index, Math.max(1, wait.toMillis()));
                index = names.index();
                names.names().stream().filter(seen::add).forEach(this::dispatch);
            } catch (ClientException e) {
                listener.accept(new JobResponse.Failed("Failed to list responses: " + e.getMessage()));
                return;
            }
        }
    }

    private void dispatch(String name) {
        if (name.endsWith(ACK)) {
            listener.accept(new JobResponse.Acknowledged(name.substring(0, name.length() - ACK.length())));
        } else if (name.endsWith(EXIT)) {
            finished(name);
        } else if (name.contains(OUT)) {
            listener.accept(new JobResponse.Output(name.substring(0, name.lastIndexOf(OUT)), read(name)));
        }
    }

    private void finished(String name) {
        String text = read(name);
        try {
            int code = Integer.parseInt(text);
            listener.accept(new JobResponse.Finished(name.substring(0, name.length() - EXIT.length()), code));
        } catch (NumberFormatException e) {
            listener.accept(new JobResponse.Unreadable("Failed to parse exit code '" + text + "'"));
        }
    }

    /** Reads a key. On failure, reports the error and returns an empty string. */
    private String read(String name) {
        try {
            return keys.read(name);
        } catch (ClientException e) {
            listener.accept(
                    new JobResponse.Unreadable("Failed to read key '" + keys.path(name) + "': " + e.getMessage()));
            return "";
        }
    }
}
