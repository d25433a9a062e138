import { useCallback, useState } from 'preact/hooks';

export interface Versioned {
    readonly ModifyIndex: number;
}

export interface Draft<T> {
    /** The value in the form: the latest from the servers until the user edits it. */
    readonly value: T | undefined;
    readonly change: (part: Partial<T>) => void;
    readonly isChanged: boolean;
    /** Whether someone else has changed the object since editing began. */
    readonly isOutdated: boolean;
    /** Resets to the server's value, or to the result of a write. */
    readonly reset: (saved?: T) => void;
}

interface State<T> {
    readonly base: T;
    readonly value: T;
}

const text = (value: unknown) => JSON.stringify(Array.isArray(value) && value.length === 0 ? null : (value ?? null));

/** Returns the edited fields that another version lacks. After a save whose response was lost, it has them all. */
function edits<T extends object>({ base, value }: State<T>, other: T | undefined): readonly (keyof T)[] {
    return (Object.keys(value) as (keyof T)[]).filter(
        (field) => text(value[field]) !== text(base[field]) && text(value[field]) !== text((other ?? base)[field]),
    );
}

/** Tracks edits to an object that others may change concurrently. */
export function useDraft<T extends Versioned>(current: T | undefined): Draft<T> {
    const [state, setState] = useState<State<T> | undefined>(undefined);
    const isChanged = state !== undefined && edits(state, current).length > 0;
    const isNewer = state === undefined || (current !== undefined && current.ModifyIndex > state.base.ModifyIndex);
    const shown = isChanged || !isNewer ? state?.value : current;
    const change = useCallback(
        (part: Partial<T>) =>
            setState((old) => {
                const base = isChanged && old !== undefined ? old.base : shown;
                return base && { base, value: { ...(isChanged && old !== undefined ? old.value : base), ...part } };
            }),
        [isChanged, shown],
    );
    const reset = useCallback((saved?: T) => setState(saved && { base: saved, value: saved }), []);
    return { value: shown, change, isChanged, isOutdated: isChanged && isNewer, reset };
}
