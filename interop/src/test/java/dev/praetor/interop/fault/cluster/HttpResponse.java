package dev.praetor.interop.fault.cluster;

/** An HTTP response. */
public record HttpResponse(int status, String body) {

    public boolean ok() {
        return status == 200;
    }
}
