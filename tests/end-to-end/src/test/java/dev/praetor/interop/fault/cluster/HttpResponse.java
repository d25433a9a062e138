package dev.praetor.interop.fault.cluster;

import java.util.Map;

/** An HTTP response. Header names are in lower case. */
public record HttpResponse(int status, Map<String, String> headers, String body) {

    public boolean ok() {
        return status == 200;
    }

    /** Returns the value of a numeric header that must be present. */
    public long number(String header) {
        return Long.parseLong(headers.get(header));
    }
}
