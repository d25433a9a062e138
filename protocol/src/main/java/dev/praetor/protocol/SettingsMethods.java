package dev.praetor.protocol;

import dev.praetor.model.feature.Feature;
import dev.praetor.model.settings.SettingsOffer;
import dev.praetor.model.settings.SettingsOfferCodec;
import dev.praetor.model.wire.Codecs;

/** The RPC methods with which servers share the settings that the cluster owns. */
public final class SettingsMethods {

    /**
     * Tells the leader about a server's files, and returns whether the stored settings changed. No token can authorize
     * this, because settings make servers write files and open connections. Instead, the leader calls {@link #CONFIRM}
     * at the address of the named Raft peer.
     */
    public static final Method<SettingsOffer, Boolean> OFFER = new Method<>(
            "Praetor.OfferSettings",
            Feature.SETTINGS,
            PermissionRules.none(),
            RateClass.WRITE,
            Routing.open(_ -> ""),
            SettingsOfferCodec.INSTANCE,
            Codecs.BOOL);

    /** Returns whether an offer is the receiving server's current one. */
    public static final Method<SettingsOffer, Boolean> CONFIRM = new Method<>(
            "Praetor.ConfirmSettings",
            Feature.SETTINGS,
            PermissionRules.none(),
            RateClass.READ,
            Routing.open(_ -> ""),
            SettingsOfferCodec.INSTANCE,
            Codecs.BOOL);

    private SettingsMethods() {}
}
