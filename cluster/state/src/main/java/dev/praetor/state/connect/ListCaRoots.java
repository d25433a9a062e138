package dev.praetor.state.connect;

import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.CARootBuilder;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.request.QueryMetaCodec;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import java.util.List;
import java.util.Objects;

/** Lists the roots without any secrets. The trust domain is empty until the CA is initialized. */
public record ListCaRoots() implements Query<IndexedCARoots> {

    @Override
    public Indexed<IndexedCARoots> run(StateSnapshot snapshot) {
        List<CARoot> roots = CaTables.roots(snapshot).stream()
                .map(root -> CARootBuilder.from(root)
                        .rootCert(root.rootCert().endsWith("\n") ? root.rootCert() : root.rootCert() + "\n")
                        .signingCert("")
                        .signingKey("")
                        .build())
                .toList();
        CARoot active = CaTables.activeRoot(snapshot);
        return snapshot.indexed(
                snapshot.table(CaTables.ROOTS).lastChange(),
                new IndexedCARoots(
                        active == null ? "" : active.id(),
                        Objects.requireNonNullElse(CaTables.trustDomain(snapshot), ""),
                        roots,
                        QueryMetaCodec.ZERO));
    }

    @Override
    public Interest interest() {
        return CaTables.ROOTS.interest(Scope.LOCAL);
    }
}
