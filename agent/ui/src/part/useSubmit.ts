import { useCallback, useRef, useState } from 'preact/hooks';

/** The state of a form submission. */
export interface Submission {
    readonly isBusy: boolean;
    /** The error from the last attempt. */
    readonly error: unknown;
    /** Runs the submission, unless one is still running. Returns whether it succeeded. */
    readonly run: (work: () => Promise<unknown>) => Promise<boolean>;
    /** Clears the error once it no longer applies. */
    readonly forget: () => void;
}

/**
 * Keeps a form's error for display in the form. Notices appear behind an open dialog, and the form is where the user
 * can fix the problem.
 */
export function useSubmit(): Submission {
    const [isBusy, setBusy] = useState(false);
    const [error, setError] = useState<unknown>(undefined);
    // A second event can arrive before the render that disables the button.
    const isRunning = useRef(false);
    const run = useCallback(async (work: () => Promise<unknown>) => {
        if (isRunning.current) {
            return false;
        }
        isRunning.current = true;
        setBusy(true);
        setError(undefined);
        try {
            await work();
            return true;
        } catch (reason) {
            setError(reason);
            return false;
        } finally {
            isRunning.current = false;
            setBusy(false);
        }
    }, []);
    const forget = useCallback(() => setError(undefined), []);
    return { isBusy, error, run, forget };
}
