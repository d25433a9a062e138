package dev.praetor.check;

import dev.praetor.base.socket.Deadline;
import dev.praetor.base.time.Timers;
import dev.praetor.check.PostgresUrl.SslMode;
import dev.praetor.check.PostgresWire.Refusal;
import dev.praetor.model.catalog.DatabaseReport;
import dev.praetor.model.catalog.OtherRole;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.Socket;
import javax.net.ssl.SSLException;

/** Logs in to a PostgreSQL server, compares its role with the check's, and reports its state of replication. */
record PostgresProber(Probe check, int outputMaximum, Timers timers, Dialer dialer) implements Prober {

    static final String FULL = "no connection slot is free for the check (SQLSTATE 53300)";

    @Override
    public CheckResult probe() {
        try (Deadline deadline = new Deadline(timers, check.effectiveTimeout())) {
            PostgresUrl url = PostgresUrl.parse(check.postgreSQL());
            CheckResult result = run(url, deadline);
            String output = "PostgreSQL " + url + ": " + result.output();
            boolean parsed = output.endsWith(FULL) || DatabaseReport.isConclusive(output);
            return new CheckResult(result.status(), parsed ? output : Output.truncateHead(output, outputMaximum));
        } catch (MalformedURLException invalid) {
            // A definition from a restored snapshot has not been validated.
            return CheckResult.critical(String.valueOf(invalid.getMessage()));
        }
    }

    private CheckResult run(PostgresUrl url, Deadline deadline) {
        try {
            return connect(url, deadline);
        } catch (IOException cause) {
            return CheckResult.critical(deadline.isExpired() ? "i/o timeout" : describe(cause, url.password()));
        }
    }

    /** Logs in as {@code sslmode} prescribes. */
    private CheckResult connect(PostgresUrl url, Deadline deadline) throws IOException {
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
        String name = check.serverName(url.address());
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
    private CheckResult retryWithoutTls(PostgresUrl url, Deadline deadline, IOException tlsFailure) throws IOException {
        try {
            return logIn(dialer.connect(url.address(), deadline), url);
        } catch (Refusal refusal) {
            throw refusal.isUnauthorized() ? tlsFailure : refusal;
        }
    }

    private CheckResult logIn(Socket socket, PostgresUrl url) throws IOException {
        var wire = new PostgresWire(new BufferedInputStream(socket.getInputStream()), socket.getOutputStream());
        PostgresLogin session = new PostgresLogin(wire, url);
        session.logIn();
        CheckResult result = inspect(session);
        wire.sendTerminate();
        return result;
    }

    private CheckResult inspect(PostgresLogin session) throws IOException {
        String inRecovery =
                session.query(PostgresQueries.IN_RECOVERY, check.role().isEmpty());
        if (inRecovery == null) {
            return CheckResult.passing("Success");
        }
        String role = switch (inRecovery) {
            case "f" -> "primary";
            case "t" -> "replica";
            default -> throw PostgresWire.invalidResponse();
        };
        String success = "Success (" + role + ")";
        if (check.role().isEmpty()) {
            return CheckResult.passing(success);
        }
        if (!check.role().equals(role)) {
            return CheckResult.critical(OtherRole.reason(role));
        }
        String report = session.query(PostgresQueries.report(role, check.maxLag()), true);
        return CheckResult.passing(
                success + ", " + (report == null ? "but the server hides its replication state" : report));
    }

    private static String describe(IOException failure, String password) {
        return switch (failure) {
            case EOFException _ -> "the server closed the connection";
            case Refusal refusal when refusal.isTooManyConnections() -> FULL;
            // Only the server's text is masked. A gap in a fixed message would reveal the password.
            case Refusal _
            when !password.isEmpty() -> String.valueOf(failure.getMessage()).replace(password, "hidden");
            default -> Dialer.describe(failure);
        };
    }
}
