/** Flag parsing with the syntax and error messages of Go's {@code flag} package (cli.md section 1). */
@NullMarked
package dev.praetor.cli.flag;

import org.jspecify.annotations.NullMarked;
