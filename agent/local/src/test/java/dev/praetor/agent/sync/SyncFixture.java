package dev.praetor.agent.sync;

import dev.praetor.agent.acl.AclObserver;
import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.local.DefinitionStore;
import dev.praetor.agent.local.FakeRunners;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.agent.local.Registrar;
import dev.praetor.agent.local.SidecarSettings;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import java.util.Map;
import java.util.Random;

/** An agent's local state and its anti-entropy, which has not started. Everything runs on the test thread. */
class SyncFixture {

    static final NodeIdentity NODE = new NodeIdentity("id", "n", "dc1", "127.0.0.1", Map.of(), Map.of(), null);

    final ManualClock clock = new ManualClock();
    final ManualTimers timers = new ManualTimers(clock);
    final LocalState local = new LocalState();
    final AgentTokens tokens = new AgentTokens(null);
    final FakeCatalog catalog;
    final AntiEntropy antiEntropy;
    private final DefinitionStore store;

    SyncFixture() {
        this(new FakeCatalog(), DefinitionStore.NONE);
    }

    /** Creates an agent whose catalog and data directory outlive it. */
    SyncFixture(FakeCatalog catalog, DefinitionStore store) {
        this.catalog = catalog;
        this.store = store;
        antiEntropy = newAntiEntropy();
    }

    final AntiEntropy newAntiEntropy() {
        return new AntiEntropy(
                SyncSettings.DEFAULTS,
                NODE,
                local,
                catalog,
                store,
                tokens,
                AclObserver.NONE,
                timers,
                clock,
                Runnable::run,
                new Random(1),
                () -> 1);
    }

    final Registrar newRegistrar() {
        return newRegistrar(DefinitionStore.NONE, SidecarSettings.DEFAULTS);
    }

    final Registrar newRegistrar(DefinitionStore definitions, SidecarSettings sidecars) {
        return new Registrar(NODE, local, new FakeRunners(), definitions, antiEntropy, sidecars, clock);
    }
}
