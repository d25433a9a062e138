import { useEffect, useMemo, useState } from 'preact/hooks';
import { checkSyntax, type SyntaxProblem } from '../../api/syntax';
import { editedBytes } from '../../text/content';
import type { Format } from '../../text/languages';
import { problemOf } from './syntaxProblems';
import type { Draft } from './useDraft';

/** The debounce delay before validation, in milliseconds. */
const DEBOUNCE_MS = 250;

export interface SyntaxCheck {
    /** The result of the latest finished check. It stays during typing, so that the message does not flicker. */
    readonly problem: SyntaxProblem | undefined;
    /** Whether that check was of the current draft. */
    readonly isCurrent: boolean;
    /** Checks the current draft without the delay. */
    readonly verify: () => Promise<SyntaxProblem | undefined>;
}

/** Checks a draft's syntax whenever typing pauses. Each version of the draft is checked at most once. */
export function useSyntaxCheck(key: string, format: Format, { content, text }: Draft): SyntaxCheck {
    const [result, setResult] = useState<{ of: unknown; problem: SyntaxProblem | undefined }>();
    const check = useMemo(() => {
        const outdated = new AbortController();
        let pending: Promise<SyntaxProblem | undefined> | undefined;
        const run = async () => {
            const problem = problemOf(await checkSyntax(key, editedBytes(content, text)), format, text);
            if (!outdated.signal.aborted) {
                setResult({ of: outdated, problem });
            }
            return problem;
        };
        const verify = () => {
            pending ??= run();
            return pending;
        };
        return { outdated, verify };
    }, [key, format, content, text]);
    useEffect(() => {
        const timer = setTimeout(check.verify, DEBOUNCE_MS);
        return () => {
            clearTimeout(timer);
            check.outdated.abort();
        };
    }, [check]);
    return { problem: result?.problem, isCurrent: result?.of === check.outdated, verify: check.verify };
}
