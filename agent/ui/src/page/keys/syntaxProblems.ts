import { hasCheckedSyntax, type SyntaxProblem, type Verdict } from '../../api/syntax';
import { fromBase64 } from '../../text/bytes';
import { guessFormat } from '../../text/guessFormat';
import { findJsonError } from '../../text/json';
import type { Change } from '../../text/keyTransactions';
import type { Format } from '../../text/languages';

/** Interprets the agent's syntax checks. Pure. */

const CHECKED: readonly Format[] = ['json', 'jsonc', 'yaml', 'hcl', 'toml', 'xml'];

/** HTML is only highlighted as XML, and these files are HCL 2. */
const OTHER_DIALECT = /\.(?:html|tf|tfvars|nomad)$/i;

/** The agent's name for the format that the editor shows, or undefined if the key's extension decides. */
export function formatToCheck(key: string, shown: Format, text: string | undefined): string | undefined {
    const isByExtension = shown === guessFormat(key, '');
    if (text === undefined || (isByExtension && (hasCheckedSyntax(key) || OTHER_DIALECT.test(key)))) {
        return undefined;
    }
    if (CHECKED.includes(shown)) {
        return shown;
    }
    return hasCheckedSyntax(key) || text.includes('<<<<<<<') ? 'text' : undefined;
}

/** The agent's verdict decides. Without one, a value that is shown as JSON is still checked here. */
export function problemOf(verdict: Verdict, format: Format, text: string | undefined): SyntaxProblem | undefined {
    if (typeof verdict === 'object') {
        return verdict;
    }
    const error = verdict !== 'valid' && format === 'json' && text?.trim() ? findJsonError(text) : undefined;
    return error && { format: 'JSON', ...error };
}

export const problemText = ({ format, line, column, text }: SyntaxProblem) =>
    `Invalid ${format} at line ${line}, column ${column}: ${text}`;

/**
 * The part of a text to underline: the word at the problem's position, or the last word before it if only whitespace
 * follows on its line. An unclosed bracket, for example, is reported at the end of the text.
 */
export function rangeOf(text: string, { line, column }: SyntaxProblem): { at: number; end: number } {
    const lines = text.split('\n');
    const mark = line === 1 && text.startsWith('\ufeff') ? 1 : 0;
    const before = [...(lines[line - 1] ?? '')].slice(0, mark + Math.max(0, column - 1)).join('');
    const at = Math.min(text.length, [...lines.slice(0, line - 1), before].join('\n').length);
    const word = /^[ \t]*\S+/.exec(text.slice(at))?.[0];
    if (word !== undefined) {
        return { at, end: at + word.length };
    }
    const end = text.slice(0, at).trimEnd().length;
    return { at: Math.max(...[' ', '\n'].map((space) => text.lastIndexOf(space, end - 1) + 1)), end };
}

/** Browsers allow six connections to the agent, and the page's blocking queries hold some of them. */
const PARALLEL_CHECKS = 3;

export interface Findings {
    /** By key. */
    readonly problems: ReadonlyMap<string, SyntaxProblem>;
    /** False if a check failed. The remaining values are then not checked either. */
    readonly isComplete: boolean;
}

/** Checks the values that the changes write. */
export async function problemsIn(
    changes: readonly Change[],
    check: (key: string, value: Uint8Array) => Promise<Verdict>,
    onProgress: (done: number, of: number) => void,
): Promise<Findings> {
    const writes = changes.flatMap(({ write }) => (write && hasCheckedSyntax(write.key) ? [write] : []));
    const problems = new Map<string, SyntaxProblem>();
    for (let start = 0; start < writes.length; start += PARALLEL_CHECKS) {
        onProgress(start, writes.length);
        const batch = writes.slice(start, start + PARALLEL_CHECKS);
        const verdicts = await Promise.all(batch.map(({ key, value }) => check(key, fromBase64(value))));
        for (const [index, { key }] of batch.entries()) {
            const verdict = verdicts[index];
            if (typeof verdict === 'object') {
                problems.set(key, verdict);
            }
        }
        if (verdicts.includes('unavailable')) {
            return { problems, isComplete: false };
        }
    }
    return { problems, isComplete: true };
}
