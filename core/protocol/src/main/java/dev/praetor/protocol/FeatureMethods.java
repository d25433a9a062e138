package dev.praetor.protocol;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.feature.FeatureUsage;
import dev.praetor.model.feature.FeatureUsageCodec;
import dev.praetor.model.feature.FinishUpgradeRequest;
import dev.praetor.model.feature.FinishUpgradeRequestCodec;
import dev.praetor.model.feature.SupportedFeatures;
import dev.praetor.model.feature.SupportedFeaturesCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.wire.Codecs;
import java.util.List;

/** The RPC methods of the cluster version. */
public final class FeatureMethods {

    /** Lists the features that every server supports, sorted by name. */
    public static final Method<DCSpecificRequest, List<String>> LIST = new Method<>(
            "Praetor.Features",
            PermissionRules.none(),
            RateClass.READ,
            Routing.openRead(),
            DCSpecificRequestCodec.INSTANCE,
            Codecs.list(Codecs.STRING));

    /** Returns the datacenter's cluster version. */
    public static final Method<DCSpecificRequest, FeatureUsage> USED = new Method<>(
            "Praetor.UsedFeatures",
            PermissionRules.of(PermissionRule.require(Resource.OPERATOR, Access.READ)),
            RateClass.READ,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            FeatureUsageCodec.INSTANCE);

    /** Returns the features that the receiving server supports. */
    public static final Method<DCSpecificRequest, SupportedFeatures> SUPPORTED = new Method<>(
            "Praetor.SupportedFeatures",
            PermissionRules.none(),
            RateClass.EXEMPT,
            Routing.open(_ -> ""),
            DCSpecificRequestCodec.INSTANCE,
            SupportedFeaturesCodec.INSTANCE);

    /** Raises the cluster version to the newest. Returns false if the cluster already had it. */
    public static final Method<FinishUpgradeRequest, Boolean> FINISH_UPGRADE = new Method<>(
            "Praetor.FinishUpgrade",
            PermissionRules.of(PermissionRule.require(Resource.OPERATOR, Access.WRITE)),
            RateClass.WRITE,
            Routing.write(),
            FinishUpgradeRequestCodec.INSTANCE,
            Codecs.BOOL);

    private FeatureMethods() {}
}
