import { useLayoutEffect, useState } from 'preact/hooks';
import type { ApiError } from './client';
import type { Live } from './LiveRead';

/** The errors of the requests that the page is shown without. */
const failures = new Map<object, ApiError>();
let onChange: (() => void) | undefined;

/**
 * Returns the value of a query that a page can be shown without. Its absence must not read as "there is none", so the
 * frame reports a failure, unless the data does not exist for this token or cluster.
 */
export function useOptional<T>({ value, error }: Live<T>): T | undefined {
    const failure = error?.isTransient ? error : undefined;
    useLayoutEffect(() => {
        if (failure === undefined) {
            return undefined;
        }
        const id = {};
        failures.set(id, failure);
        onChange?.();
        return () => {
            failures.delete(id);
            onChange?.();
        };
    }, [failure]);
    return value;
}

/** Returns the error of one such query. Only the frame calls this. */
export function useOptionalFailure(): ApiError | undefined {
    const [failure, setFailure] = useState<ApiError>();
    useLayoutEffect(() => {
        onChange = () => setFailure(failures.values().next().value);
        onChange();
        return () => {
            onChange = undefined;
        };
    }, []);
    return failure;
}
