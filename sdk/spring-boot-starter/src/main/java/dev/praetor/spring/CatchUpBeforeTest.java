package dev.praetor.spring;

import org.springframework.context.ApplicationContext;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Brings a cached application up to date before each test. The test server has just been reset, and watches report that
 * a moment later, so a test could otherwise see the previous test's keys and instances. Only Spring's test framework
 * loads this class.
 */
final class CatchUpBeforeTest implements TestExecutionListener {

    @Override
    public void beforeTestExecution(TestContext test) {
        // The test library sets this property while its server runs.
        if (System.getProperty("praetor.addresses") != null && test.hasApplicationContext()) {
            ApplicationContext context = test.getApplicationContext();
            context.getBeanProvider(ConfigRefresher.class).ifAvailable(ConfigRefresher::catchUp);
            context.getBeanProvider(LoadBalancingInterceptor.class).ifAvailable(LoadBalancingInterceptor::close);
            context.getBeanProvider(WatchedCatalog.class).ifAvailable(WatchedCatalog::close);
        }
    }
}
