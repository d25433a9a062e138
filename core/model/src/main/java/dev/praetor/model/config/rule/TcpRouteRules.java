package dev.praetor.model.config.rule;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.model.config.gateway.TCPRouteConfigEntry;
import dev.praetor.model.config.gateway.TCPRouteConfigEntryBuilder;

/** Rules for {@code tcp-route}. */
final class TcpRouteRules {

    private TcpRouteRules() {}

    static TCPRouteConfigEntry validate(TCPRouteConfigEntry input) {
        TCPRouteConfigEntry entry = TCPRouteConfigEntryBuilder.from(input)
                .parents(Routes.normalizeParents(input.parents()))
                .build();
        EntryValidation.require(orEmpty(entry.services()).size() <= 1, "tcp-route currently only supports one service");
        Routes.requireServices(orEmpty(entry.services()));
        Routes.requireParents(entry.parents());
        EntryValidation.requireNoErrors(EntryValidation.metaErrors(entry.meta()));
        return entry;
    }
}
