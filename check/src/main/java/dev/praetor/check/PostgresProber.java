package dev.praetor.check;

import dev.praetor.base.socket.Deadline;
import dev.praetor.base.time.Timers;
import dev.praetor.base.tls.TlsFailure;
import dev.praetor.check.PostgresUrl.SslMode;
import dev.praetor.check.PostgresWire.Refusal;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.Socket;
import java.time.Duration;
import javax.net.ssl.SSLException;

/** Logs in to a PostgreSQL server, and compares the role that it reports with the check's. */
final class PostgresProber implements Prober {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    private final Probe probe;
    private final int outputMaximum;
    private final Timers timers;
    private final Dialer dialer;

    PostgresProber(Probe probe, int outputMaximum, Timers timers, Dialer dialer) {
        this.probe = probe;
        this.outputMaximum = outputMaximum;
        this.timers = timers;
        this.dialer = dialer;
    }

    @Override
    public CheckResult probe() {
        try (Deadline deadline =
                new Deadline(timers, probe.timeout().isPositive() ? probe.timeout() : DEFAULT_TIMEOUT)) {
            PostgresUrl url = PostgresUrl.parse(probe.postgreSQL());
            CheckResult result = run(url, deadline);
            return new CheckResult(
                    result.status(), Output.truncateHead("PostgreSQL " + url + ": " + result.output(), outputMaximum));
        } catch (MalformedURLException invalid) {
            // A definition from a restored snapshot has not been validated.
            return CheckResult.critical(String.valueOf(invalid.getMessage()));
        }
    }

    private CheckResult run(PostgresUrl url, Deadline deadline) {
        try {
            return compareRole(connect(url, deadline));
        } catch (IOException cause) {
            return CheckResult.critical(deadline.isExpired() ? "i/o timeout" : describe(cause, url.password()));
        }
    }

    /** Logs in as {@code sslmode} prescribes, and returns the server's role. */
    private String connect(PostgresUrl url, Deadline deadline) throws IOException {
        Socket socket = dialer.connect(url.address(), deadline);
        SslMode mode = url.sslMode();
        if (mode == SslMode.DISABLE) {
            return logIn(socket, url);
        }
        if (!new PostgresWire(socket.getInputStream(), socket.getOutputStream()).requestTls()) {
            if (mode != SslMode.PREFER) {
                throw new IOException("the server does not support TLS, which sslmode requires");
            }
            return logIn(socket, url);
        }
        String name = probe.tlsServerName().isEmpty() ? url.address().host() : probe.tlsServerName();
        try {
            return logIn(dialer.secure(socket, name, mode != SslMode.VERIFY_FULL, deadline), url);
        } catch (SSLException | Refusal failure) {
            if (mode != SslMode.PREFER || (failure instanceof Refusal refusal && !refusal.isUnauthorized())) {
                throw failure;
            }
            return retryWithoutTls(url, deadline, failure);
        }
    }

    /** As with libpq's {@code prefer}, a server may offer TLS but admit the user only without it. */
    private String retryWithoutTls(PostgresUrl url, Deadline deadline, IOException tlsFailure) throws IOException {
        try {
            return logIn(dialer.connect(url.address(), deadline), url);
        } catch (Refusal refusal) {
            throw refusal.isUnauthorized() ? tlsFailure : refusal;
        }
    }

    private String logIn(Socket socket, PostgresUrl url) throws IOException {
        var wire = new PostgresWire(new BufferedInputStream(socket.getInputStream()), socket.getOutputStream());
        return new PostgresLogin(wire, url, !probe.role().isEmpty()).run();
    }

    private CheckResult compareRole(String role) {
        if (probe.role().isEmpty() || probe.role().equals(role)) {
            return CheckResult.passing(role.isEmpty() ? "Success" : "Success (" + role + ")");
        }
        return CheckResult.critical("wrong role: the server is a " + role);
    }

    private static String describe(IOException failure, String password) {
        return switch (failure) {
            case SSLException tls -> TlsFailure.describe(tls);
            case EOFException _ -> "the server closed the connection";
            // Only the server's text is masked. A gap in a fixed message would reveal the password.
            case Refusal _
            when !password.isEmpty() -> String.valueOf(failure.getMessage()).replace(password, "hidden");
            default -> String.valueOf(failure.getMessage());
        };
    }
}
