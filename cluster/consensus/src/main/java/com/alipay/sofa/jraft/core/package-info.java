/** Praetor classes placed in SOFAJRaft's package to access its package-private members. */
@NullMarked
package com.alipay.sofa.jraft.core;

import org.jspecify.annotations.NullMarked;
