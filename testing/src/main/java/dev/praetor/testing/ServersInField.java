package dev.praetor.testing;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Has servers in a field of a test class live as JUnit wants extensions there to live: in a static field as long as the class, in another one as long as a test. */
abstract class ServersInField
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback, AutoCloseable {

    private enum Role {
        OUTERMOST,
        NESTED
    }

    final Servers servers;

    /** The outermost classes that use the servers now: more than one if subclasses run in parallel. */
    private final AtomicInteger classes = new AtomicInteger();

    ServersInField(Servers servers) {
        this.servers = servers;
    }

    /** The namespace is not a constant: without JUnit, its platform classes are not on the class path. */
    private static ExtensionContext.Store store(ExtensionContext context) {
        return context.getStore(ExtensionContext.Namespace.create(ServersInField.class));
    }

    /** Ends all that runs. Idempotent. */
    @Override
    public final void close() {
        servers.close();
    }

    /** For JUnit, which calls it for static fields only: for their class, and for each nested class. */
    @Override
    public final void beforeAll(ExtensionContext context) {
        ExtensionContext.Store store = store(context);
        if (store.get(this) == null) {
            classes.incrementAndGet();
            store.put(this, Role.OUTERMOST);
            servers.start();
        } else {
            servers.beginNestedClass();
            store.put(this, Role.NESTED);
        }
    }

    /** For JUnit. */
    @Override
    public final void beforeEach(ExtensionContext context) {
        if (classes.get() > 0) {
            servers.beginTest();
        } else {
            servers.start();
        }
    }

    /** For JUnit. */
    @Override
    public final void afterEach(ExtensionContext context) {
        if (classes.get() == 0) {
            close();
        }
    }

    /** For JUnit. */
    @Override
    public final void afterAll(ExtensionContext context) {
        Role role = store(context).remove(this, Role.class);
        if (role == Role.NESTED) {
            servers.endNestedClass();
        } else if (role == Role.OUTERMOST && classes.decrementAndGet() == 0) {
            close();
        }
    }
}
