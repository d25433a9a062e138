/** Parses HCL 1, the config file language, and HCL's dialect of JSON into maps, lists and values. */
@NullMarked
package dev.praetor.base.hcl;

import org.jspecify.annotations.NullMarked;
