package dev.praetor.agent.check;

import dev.praetor.agent.local.ExposedCheck;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalState;
import dev.praetor.check.CheckResult;
import dev.praetor.check.CheckType;
import dev.praetor.check.Prober;
import java.util.function.Function;

/** Runs an HTTP or gRPC check directly, or through a proxy while one exposes it. Runs must not overlap. */
final class ExposableProber implements Prober {

    private final LocalCheck check;
    private final LocalState state;
    private final Function<CheckType, Prober> factory;
    private CheckType route;
    private Prober prober;

    ExposableProber(LocalCheck check, LocalState state, Function<CheckType, Prober> factory) {
        this.check = check;
        this.state = state;
        this.factory = factory;
        this.route = check.type();
        this.prober = factory.apply(route);
    }

    @Override
    public CheckResult probe() throws InterruptedException {
        CheckType current = ExposedCheck.route(state.snapshot(), check);
        if (!current.equals(route)) {
            route = current;
            prober = factory.apply(current);
        }
        return prober.probe();
    }
}
