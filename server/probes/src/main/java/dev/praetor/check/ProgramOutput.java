package dev.praetor.check;

import dev.praetor.base.process.ProcessStreams;

/** Keeps the tail of a process's output. Owned by the thread that waits for the process. */
public final class ProgramOutput implements ProcessStreams.OutputConsumer {

    private final Tail tail;

    /**
     * Creates an empty buffer.
     *
     * @param maximum the number of bytes to keep; at least 1
     */
    public ProgramOutput(int maximum) {
        tail = new Tail(maximum);
    }

    @Override
    public void accept(byte[] bytes, int length) {
        tail.write(bytes, 0, length);
    }

    /** Returns the captured output, preceded by the total size if it was truncated. */
    public String text() {
        return Output.formatTail(tail);
    }
}
