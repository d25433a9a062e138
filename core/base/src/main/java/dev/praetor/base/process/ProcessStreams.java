package dev.praetor.base.process;

/** The standard input, output and error of a child process. */
public sealed interface ProcessStreams {

    /** Receives chunks of a program's output on the waiting thread. */
    interface OutputConsumer {

        /** The caller reuses the array after this method returns. */
        void accept(byte[] bytes, int length);
    }

    /**
     * Pipes to this process.
     *
     * @param input the program's standard input, followed by end of file
     * @param errors receives standard error; pass the same object as {@code output} to keep the two in order
     */
    record Piped(byte[] input, OutputConsumer output, OutputConsumer errors) implements ProcessStreams {

        /** Merges standard output and error. */
        public Piped(byte[] input, OutputConsumer output) {
            this(input, output, output);
        }

        @SuppressWarnings("ReferenceEquality") // identity is intended
        boolean isMerged() {
            return output == errors;
        }
    }

    /**
     * This process's own output and error stream.
     *
     * @param inheritInput whether the program reads this process's standard input; otherwise {@code input}
     */
    record Inherited(boolean inheritInput, byte[] input) implements ProcessStreams {}
}
