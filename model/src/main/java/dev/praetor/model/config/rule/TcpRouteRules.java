package dev.praetor.model.config.rule;

import dev.praetor.model.config.gateway.TCPRouteConfigEntry;
import dev.praetor.model.config.gateway.TCPRouteConfigEntryBuilder;

/** Rules for {@code tcp-route}. */
final class TcpRouteRules {

    private TcpRouteRules() {}

    static TCPRouteConfigEntry checked(TCPRouteConfigEntry given) {
        TCPRouteConfigEntry entry = TCPRouteConfigEntryBuilder.from(given)
                .parents(Routes.normalParents(given.parents()))
                .build();
        EntryValidation.require(
                EntryValidation.list(entry.services()).size() <= 1, "tcp-route currently only supports one service");
        Routes.requireParents(entry.parents());
        EntryValidation.requireNone(EntryValidation.metaErrors(entry.meta()));
        return entry;
    }
}
