import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { checkSyntax, type SyntaxProblem } from '../../api/syntax';
import { editedBytes } from '../../text/content';
import type { Format } from '../../text/languages';
import { formatToCheck, problemOf } from './syntaxProblems';
import type { Draft } from './useDraft';

/** The debounce delay before validation, in milliseconds. */
const DEBOUNCE_MS = 250;

export interface SyntaxCheck {
    /** The result of the latest finished check. It stays during typing, so that the message does not flicker. */
    readonly problem: SyntaxProblem | undefined;
    /** Whether that check was of the current draft. */
    readonly isCurrent: boolean;
    /** Whether the agent failed to check the current draft. */
    readonly hasFailed: boolean;
    /**
     * Checks the current draft without the delay. The result is `outdated` if the draft changes or its page closes first.
     * The caller must not save then, because that would discard the newer text.
     */
    readonly verify: () => Promise<SyntaxProblem | 'outdated' | undefined>;
}

/** Checks a draft's syntax whenever typing pauses. Only a failed check is repeated for the same version of the draft. */
export function useSyntaxCheck(key: string, format: Format, { content, text }: Draft): SyntaxCheck {
    const [result, setResult] = useState<{ of: unknown; problem: SyntaxProblem | undefined; hasFailed: boolean }>();
    const check = useMemo(() => {
        const outdated = new AbortController();
        let pending: ReturnType<SyntaxCheck['verify']> | undefined;
        const run: SyntaxCheck['verify'] = async () => {
            const verdict = await checkSyntax(
                key,
                editedBytes(content, text),
                formatToCheck(key, format, text),
                outdated.signal,
            );
            if (outdated.signal.aborted) {
                return 'outdated';
            }
            const hasFailed = verdict === 'unavailable';
            if (hasFailed) {
                pending = undefined;
            }
            const problem = problemOf(verdict, format, text);
            setResult({ of: outdated, problem, hasFailed });
            return problem;
        };
        const verify = () => {
            pending ??= run();
            return pending;
        };
        return { outdated, verify };
    }, [key, format, content, text]);
    // A plain effect would let a response that arrives before the next paint pass for the new text.
    useLayoutEffect(() => {
        const timer = setTimeout(check.verify, DEBOUNCE_MS);
        return () => {
            clearTimeout(timer);
            check.outdated.abort();
        };
    }, [check]);
    const isCurrent = result?.of === check.outdated;
    return { problem: result?.problem, isCurrent, hasFailed: isCurrent && result.hasFailed, verify: check.verify };
}
