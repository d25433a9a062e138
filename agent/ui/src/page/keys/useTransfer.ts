import { useCallback, useEffect, useRef, useState } from 'preact/hooks';
import { readUnwritable } from '../../api/keyAccess';
import { applyStep, Unconfirmed } from '../../api/keyChanges';
import { readDeadlines, readKeys } from '../../api/keys';
import { checkSyntax } from '../../api/syntax';
import { useDatacenter } from '../../route/router';
import { type Change, type Comparison, compare, type DesiredKey, stepsFor } from '../../text/keyTransactions';
import { type Findings, problemsIn } from './syntaxProblems';

export interface Preview {
    readonly comparison: Comparison;
    readonly syntax: Findings;
    /** The keys that the token may not write. */
    readonly denied: ReadonlySet<string>;
    /** Says that the source may be incomplete. */
    readonly warning: string | undefined;
}

export type Transfer =
    | { readonly state: 'reading' }
    | { readonly state: 'checking' | 'writing'; readonly done: number; readonly of: number }
    | ({ readonly state: 'compared' } & Preview)
    | {
          readonly state: 'stopped';
          readonly done: number;
          /** The number of further keys that may have been written. */
          readonly unknown: number;
          readonly of: number;
          readonly error: unknown;
      }
    | { readonly state: 'done'; readonly done: number };

/** Loads the desired keys. */
export type Source = (
    onProgress: (done: number, of: number) => void,
) => Promise<{ readonly keys: readonly DesiredKey[]; readonly warning?: string | undefined }>;

interface Actions {
    readonly write: (changes: readonly Change[]) => void;
    /** Loads and compares again. Keys that were already written then count as equal. */
    readonly again: () => void;
    readonly stop: () => void;
}

const stopped = () => new Error('Stopped at your request.');

/** Compares the desired keys with the stored ones, checks them and writes them. Can resume after a partial failure. */
export function useTransfer(read: Source): [Transfer, Actions] {
    const datacenter = useDatacenter();
    const [transfer, setTransfer] = useState<Transfer>({ state: 'reading' });
    const isStopped = useRef(false);
    const isWriting = useRef(false);
    const source = useRef(read);

    const again = useCallback(async () => {
        isStopped.current = false;
        setTransfer({ state: 'reading' });
        const onProgress = (done: number, of: number) => {
            if (isStopped.current) {
                throw stopped();
            }
            setTransfer({ state: 'checking', done, of });
        };
        try {
            const { keys, warning } = await source.current(onProgress);
            const names = keys.map(({ key }) => key);
            const denied = await readUnwritable(names, datacenter);
            const existing = await readKeys(names, datacenter);
            const comparison = compare(
                keys,
                existing,
                await readDeadlines([...existing.keys()], datacenter, onProgress),
            );
            const syntax = await problemsIn(changesOf(comparison, true), checkSyntax, onProgress);
            setTransfer({ state: 'compared', comparison, syntax, denied, warning });
        } catch (error) {
            setTransfer({ state: 'stopped', done: 0, unknown: 0, of: 0, error });
        }
    }, [datacenter]);
    const stop = useCallback(() => {
        isStopped.current = true;
    }, []);
    useEffect(() => {
        void again();
        return stop;
    }, [again, stop]);

    const write = async (changes: readonly Change[]) => {
        if (isWriting.current) {
            return;
        }
        isWriting.current = true;
        isStopped.current = false;
        let [done, pending] = [0, 0];
        const of = changes.length;
        try {
            for (const step of stepsFor(changes)) {
                if (isStopped.current) {
                    throw stopped();
                }
                setTransfer({ state: 'writing', done, of });
                pending = step.changes.length;
                await applyStep(step, datacenter);
                done += pending;
            }
            setTransfer({ state: 'done', done });
        } catch (error) {
            setTransfer({ state: 'stopped', done, unknown: error instanceof Unconfirmed ? pending : 0, of, error });
        }
        isWriting.current = false;
    };
    return [transfer, { write: (changes) => void write(changes), again: () => void again(), stop }];
}

/** The changes to write. Keys with a TTL each need their own request, and come first so that the others can share one. */
export function changesOf({ added, differing, equal }: Comparison, overwrites: boolean): readonly Change[] {
    const isPermanent = ({ write }: Change) => Number(write?.ttlOf === undefined);
    return [
        ...added,
        ...(overwrites ? differing.map(({ change }) => change) : []),
        ...equal.filter(({ remove }) => remove !== undefined),
    ].sort((a, b) => isPermanent(a) - isPermanent(b));
}
