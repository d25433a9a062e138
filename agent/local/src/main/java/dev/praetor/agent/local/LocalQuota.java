package dev.praetor.agent.local;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.state.table.HeapSize;
import java.util.List;

/**
 * Limits the memory of an agent's own services and checks, which it keeps even if the catalog rejects them. Configured
 * and persisted definitions always load.
 *
 * @param limit in bytes
 */
record LocalQuota(long limit) {

    static final LocalQuota PROCESS = new LocalQuota(HeapShare.LOCAL_STATE.bytes());

    /** Throws {@link DefinitionRejectedException} if the registrations would grow the state beyond the limit. */
    void requireRoom(LocalSnapshot state, List<Registration> registrations) {
        long growth = 0;
        for (Registration registration : registrations) {
            LocalService before = state.service(registration.service().id());
            growth += HeapSize.growth(before, registration.service().replacing(before));
            require(state, growth);
            for (LocalCheck check : registration.checks()) {
                growth += growth(state, check);
                require(state, growth);
            }
        }
    }

    void requireRoom(LocalSnapshot state, LocalCheck check) {
        require(state, growth(state, check));
    }

    private static long growth(LocalSnapshot state, LocalCheck check) {
        LocalCheck before = state.check(check.id());
        return HeapSize.growth(before, check.replacing(before));
    }

    private void require(LocalSnapshot state, long growth) {
        if (growth > 0 && state.heapBytes() + growth > limit) {
            throw new DefinitionRejectedException("This agent's services and checks would exceed the limit of " + limit
                    + " bytes; " + HeapShare.REMEDY);
        }
    }
}
