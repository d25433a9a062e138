package dev.praetor.bench.scenario;

/**
 * The cost of an expensive request.
 *
 * @param nanos the median latency
 * @param cpuMicros the server's CPU time per request, or NaN if unknown
 * @param bytes the growth of the server's resident memory during the requests, or NaN if unknown
 * @param status the HTTP status of the last response
 */
record Cost(double nanos, double cpuMicros, double bytes, int status) {

    /** Returns whether the server processed the request (200 or 404) instead of rejecting it. */
    boolean responded() {
        return responded(status);
    }

    static boolean responded(int status) {
        return status == 200 || status == 404;
    }
}
