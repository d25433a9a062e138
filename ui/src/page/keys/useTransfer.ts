import { useCallback, useEffect, useRef, useState } from 'preact/hooks';
import { applyStep } from '../../api/keyChanges';
import { readKeys } from '../../api/keys';
import { checkSyntax } from '../../api/syntax';
import { useDatacenter } from '../../route/router';
import { type Change, type Comparison, compare, type DesiredKey, stepsFor } from '../../text/keyTransactions';
import { type Findings, problemsIn } from './syntaxProblems';

export type Transfer =
    | { readonly state: 'reading' }
    | { readonly state: 'checking'; readonly done: number; readonly of: number }
    | { readonly state: 'compared'; readonly comparison: Comparison; readonly syntax: Findings }
    | { readonly state: 'writing'; readonly done: number; readonly of: number }
    | { readonly state: 'stopped'; readonly done: number; readonly of: number; readonly reason: string }
    | { readonly state: 'done'; readonly done: number };

interface Actions {
    /** Writes the keys. Existing keys with different values are written only if `overwrites` is set. */
    readonly write: (overwrites: boolean) => void;
    /** Loads and compares again. Keys that were already written then count as equal. */
    readonly again: () => void;
    readonly stop: () => void;
}

/**
 * Compares the desired keys with the stored ones, checks their syntax and writes them. Can resume after a partial
 * failure.
 */
export function useTransfer(read: () => Promise<readonly DesiredKey[]>): [Transfer, Actions] {
    const datacenter = useDatacenter();
    const [transfer, setTransfer] = useState<Transfer>({ state: 'reading' });
    const isStopped = useRef(false);
    const source = useRef(read);

    const again = useCallback(async () => {
        isStopped.current = false;
        setTransfer({ state: 'reading' });
        try {
            const desiredKeys = await source.current();
            const existing = await readKeys(
                desiredKeys.map(({ key }) => key),
                datacenter,
            );
            const comparison = compare(desiredKeys, existing);
            const syntax = await problemsIn(
                changesOf(comparison, true),
                async (key, value) => (isStopped.current ? 'unavailable' : checkSyntax(key, value)),
                (done, of) => setTransfer({ state: 'checking', done, of }),
            );
            setTransfer({ state: 'compared', comparison, syntax });
        } catch (error) {
            setTransfer({ state: 'stopped', done: 0, of: 0, reason: (error as Error).message });
        }
    }, [datacenter]);
    useEffect(() => {
        void again();
        return () => {
            isStopped.current = true;
        };
    }, [again]);

    const write = async (changes: readonly Change[]) => {
        isStopped.current = false;
        let done = 0;
        const of = changes.length;
        try {
            for (const step of stepsFor(changes)) {
                if (isStopped.current) {
                    setTransfer({ state: 'stopped', done, of, reason: 'Stopped at your request.' });
                    return;
                }
                setTransfer({ state: 'writing', done, of });
                await applyStep(step, datacenter);
                done += step.changes.length;
            }
            setTransfer({ state: 'done', done });
        } catch (error) {
            setTransfer({ state: 'stopped', done, of, reason: (error as Error).message });
        }
    };
    const writeCompared = (overwrites: boolean) => {
        if (transfer.state === 'compared') {
            void write(changesOf(transfer.comparison, overwrites));
        }
    };
    const stop = () => {
        isStopped.current = true;
    };
    return [transfer, { write: writeCompared, again: () => void again(), stop }];
}

/** The changes to write, in comparison order. */
export function changesOf({ added, differing, equal }: Comparison, overwrites: boolean): readonly Change[] {
    return [
        ...added,
        ...(overwrites ? differing.map(({ change }) => change) : []),
        ...equal.filter(({ remove }) => remove !== undefined),
    ];
}
