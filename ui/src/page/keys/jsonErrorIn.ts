import { findJsonError, type JsonError } from '../../text/json';
import type { Format } from '../../text/languages';

/** Returns the syntax error of a value that is meant to be JSON. Empty and binary values have none. */
export function jsonErrorIn(format: Format, text: string | undefined): JsonError | undefined {
    return format === 'json' && text?.trim() ? findJsonError(text) : undefined;
}
