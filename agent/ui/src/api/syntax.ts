import { ApiError, read, withQuery } from './client';
import { pathOfKey } from './keyPaths';

/** The agent's syntax check. It uses the same parsers as `kv sync` and key rules: /v1/praetor/kv-check. */

export interface SyntaxProblem {
    /** The name of the format, such as "YAML". */
    readonly format: string;
    /** The line and column are 1-based. The column counts code points. */
    readonly line: number;
    readonly column: number;
    readonly text: string;
}

/** `skipped` concerns only this key. `unavailable` means that other keys cannot be checked either. */
export type Verdict = SyntaxProblem | 'valid' | 'skipped' | 'unavailable';

interface CheckResponse {
    readonly Format: string;
    readonly Valid: boolean;
    readonly Line: number;
    readonly Column: number;
    readonly Reason: string;
}

const CHECKED = /\.(?:jsonc?|ya?ml|properties|hcl|toml|xml)$/i;

/** Saving waits for the check, so it must not wait long. */
const TIMEOUT_MS = 5_000;

/** The statuses for a key that the token may not write, and for a value that is too large. */
const SKIPPED = [403, 413];

export const hasCheckedSyntax = (key: string) => CHECKED.test(key);

/** Without a `chosen` format, the extension decides. Never fails, because a value can be saved without the check. */
export async function checkSyntax(
    key: string,
    value: Uint8Array,
    chosen?: string,
    cancel?: AbortSignal,
): Promise<Verdict> {
    const path =
        (chosen !== undefined || hasCheckedSyntax(key)) &&
        key !== '' &&
        pathOfKey(key)?.replace('/v1/kv/', '/v1/praetor/kv-check/');
    if (!path) {
        return 'skipped';
    }
    try {
        const timeout = AbortSignal.timeout(TIMEOUT_MS);
        const signal = cancel ? AbortSignal.any([cancel, timeout]) : timeout;
        const call = { method: 'POST', body: value, signal } as const;
        const { Format, Valid, Line, Column, Reason } = (
            await read<CheckResponse>(withQuery(path, { format: chosen }), call)
        ).value;
        const format = ['properties', 'text'].includes(Format) ? Format : Format.toUpperCase();
        return Valid ? 'valid' : { format, line: Line, column: Column, text: Reason };
    } catch (error) {
        return error instanceof ApiError && SKIPPED.includes(error.status) ? 'skipped' : 'unavailable';
    }
}
