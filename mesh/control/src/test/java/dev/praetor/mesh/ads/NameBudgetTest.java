package dev.praetor.mesh.ads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NameBudgetTest {

    private final NameBudget budget = new NameBudget(1000, 100);
    private final List<String> evicted = new ArrayList<>();

    private NameBudget.Holder open(String name, boolean authorized, long bytes) {
        NameBudget.Holder holder = _ -> evicted.add(name);
        assertThat(budget.resize(holder, authorized, bytes)).isNull();
        return holder;
    }

    @Test
    void unauthorizedStreamsCannotLockOutANewProxy() {
        open("idle", false, 0);
        open("first", false, 60);
        open("second", false, 40);
        NameBudget.Holder proxy = open("proxy", false, 50);
        assertThat(evicted).containsExactly("first");

        assertThat(budget.resize(proxy, true, 1000)).isNull();
        open("large", false, 500);
        assertThat(evicted).containsExactly("first", "second");
    }

    @Test
    void rejectsAnAuthorizedStreamUntilThereIsRoom() {
        NameBudget.Holder first = open("first", true, 1000);
        assertThat(budget.resize(open("second", true, 0), true, 1))
                .asString()
                .contains("all xDS streams may hold 1000 bytes");

        budget.release(first);
        open("third", true, 1000);
    }
}
