package dev.praetor.model.config.entry;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/** How paths and headers are normalized before intentions are matched. */
@GoStruct("RequestNormalizationMeshConfig")
public record RequestNormalizationMeshConfig(
        @OmitEmpty boolean insecureDisablePathNormalization,
        @OmitEmpty boolean mergeSlashes,
        @OmitEmpty String pathWithEscapedSlashesAction,
        @OmitEmpty String headersWithUnderscoresAction) {}
