import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { ApiError } from '../../api/client';
import '../../part/FormError.css';

/** The statuses of an invalid value, a value that is too large, and a full prefix or store. */
const REJECTED = [400, 413, 507];

export const isRejection = (error: unknown): error is ApiError =>
    error instanceof ApiError && REJECTED.includes(error.status);

/** Says why the servers rejected a value. Unlike a notice, it goes away with the next attempt to save. */
export function Rejection({ error }: { error: ApiError }): JSX.Element {
    const element = useRef<HTMLDivElement>(null);
    // Ctrl-S also works at the end of a long value.
    useLayoutEffect(() => {
        element.current?.scrollIntoView({ block: 'center' });
    }, []);
    return (
        <div ref={element} class="error" role="alert">
            <strong>Not saved. Your changes are still in the editor.</strong>
            <p class="text">{error.message}</p>
        </div>
    );
}
