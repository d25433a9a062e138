import type { Check } from './records';
import { useFetched } from './useFetched';

/** The reason that a check is not passing: /v1/praetor/explain/health. */
export interface Cause {
    readonly Node: string;
    readonly ServiceID: string;
    readonly CheckID: string;
    /** When the status began, in RFC 3339. Empty if it is only known to be earlier than `Before`. */
    readonly Since: string;
    readonly Before: string;
    /** A sentence that describes how to fix the check. */
    readonly Cure: string;
    /** The server that runs the check, if no agent does. */
    readonly ProbedBy?: string;
}

/** Looks up the cause for a check. */
export type Causes = (check: Pick<Check, 'Node' | 'CheckID'>) => Cause | undefined;

const keyOf = (check: Pick<Check, 'Node' | 'CheckID'>) => `${check.Node}\n${check.CheckID}`;

/**
 * Loads the causes of failing checks and reloads them when the set of failing checks changes. Sends no request if none
 * fail. List rows pass a delay in milliseconds, because they may only be scrolling past.
 */
export function useCauses(path: string, failing: readonly Check[], delay = 0): Causes {
    const failureKey = failing.map((check) => `${keyOf(check)}\n${check.Status}`).join('\n');
    const response = useFetched<{ readonly Checks: readonly Cause[] | null }>(
        failing.length === 0 ? undefined : path,
        failureKey,
        2,
        delay,
    );
    const byKey = new Map((response?.Checks ?? []).map((cause) => [keyOf(cause), cause]));
    return (check) => byKey.get(keyOf(check));
}
