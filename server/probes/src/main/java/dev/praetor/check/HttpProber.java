package dev.praetor.check;

import dev.praetor.base.socket.Deadline;
import dev.praetor.base.time.Timers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;

/** Runs an HTTP check. By default, 2xx is passing, 429 is warning, and anything else is critical (semantics.md 5.2). */
public final class HttpProber implements Prober {

    static final int TOO_MANY_REQUESTS = 429;

    private final Timers timers;
    private final HttpCaller caller;
    private final HttpCaller.Call call;
    private final UrlDisplay display;
    private final String displayUrl;
    private final HttpExpectation expected;

    public HttpProber(CheckType type, int outputMaximum, Timers timers, Dialer dialer) {
        this(type, outputMaximum, timers, dialer, UrlDisplay.REDACTED);
    }

    HttpProber(CheckType type, int outputMaximum, Timers timers, Dialer dialer, UrlDisplay display) {
        Probe probe = type.probe();
        Map<String, List<String>> headers = probe.header() == null ? Map.of() : probe.header();
        this.display = display;
        displayUrl = display.of(probe.http());
        expected = HttpExpectation.of(probe);
        this.timers = timers;
        caller = new HttpCaller(timers, dialer, display);
        call = new HttpCaller.Call(
                probe.method().isEmpty() ? "GET" : probe.method(),
                probe.http(),
                headers,
                probe.body(),
                probe.tlsServerName(),
                probe.tlsSkipVerify(),
                !type.disableRedirects(),
                probe.effectiveTimeout(),
                outputMaximum);
    }

    @Override
    public CheckResult probe() {
        return switch (caller.call(call, expected)) {
            case HttpCaller.Result.Failed(String message) -> CheckResult.critical(message);
            case HttpCaller.Result.Responded response -> toCheckResult(response);
        };
    }

    private CheckResult toCheckResult(HttpCaller.Result.Responded response) {
        boolean listed = expected.codes().contains(response.code());
        if (!listed && !expected.codes().isEmpty()) {
            return CheckResult.critical(output(response, " (status is not in ExpectStatus)"));
        }
        if (!expected.expression().isEmpty()) {
            try (Deadline deadline = new Deadline(timers, call.timeout())) {
                if (!new BodySearch(expected.expression(), response.prefix(), deadline).find()) {
                    return CheckResult.critical(output(response, " (body does not match ExpectBody)"));
                }
            } catch (CancellationException tooSlow) {
                return CheckResult.critical(output(response, " (ExpectBody timed out; simplify the expression)"));
            }
        }
        String output = output(response, "");
        if (listed || (response.code() >= 200 && response.code() <= 299)) {
            return CheckResult.passing(output);
        }
        return response.code() == TOO_MANY_REQUESTS ? CheckResult.warning(output) : CheckResult.critical(output);
    }

    private String output(HttpCaller.Result.Responded response, String remark) {
        return "HTTP " + call.method() + " " + displayUrl + ": " + response.status() + remark + " Output: "
                + (display.showsBody(call.url(), response.code()) ? response.body() : "(hidden)");
    }
}
