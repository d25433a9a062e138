package dev.praetor.base.reply;

/** The success or failure of a request. */
public sealed interface Outcome<T> {

    record Success<T>(T value) implements Outcome<T> {}

    record Failure<T>(Throwable cause) implements Outcome<T> {}

    /** Returns a success without a value. Its value is null, the only value of {@link Void}. */
    @SuppressWarnings("NullAway") // Void has no other value
    static Outcome<Void> done() {
        return new Success<>(null);
    }
}
