package dev.praetor.interop.fault.cluster;

/** An HTTP response. */
public record HttpAnswer(int status, String body) {

    public boolean ok() {
        return status == 200;
    }
}
