/** Praetor classes that replace SOFAJRaft classes of the same name by coming first on the class path. */
@NullMarked
package com.alipay.sofa.jraft.util;

import org.jspecify.annotations.NullMarked;
