package dev.praetor.protocol;

/** An empty request or response, encoded as an empty map. */
public record Nothing() {

    public static final Nothing INSTANCE = new Nothing();
}
