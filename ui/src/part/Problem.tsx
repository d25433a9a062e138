import type { ComponentChildren, JSX } from 'preact';
import type { ApiError } from '../api/client';
import { PermissionDenied } from '../session/PermissionDenied';
import './Problem.css';

/** An empty state with an optional suggestion. */
export function Empty({ title, children }: { title: string; children?: ComponentChildren }): JSX.Element {
    return (
        <div class="empty card">
            <h2>{title}</h2>
            {children && <div class="soft">{children}</div>}
        </div>
    );
}

/** Explains why data failed to load. */
export function Problem({ error }: { error: ApiError }): JSX.Element {
    if (error.isDenied) {
        return <PermissionDenied message={error.message} />;
    }
    return (
        <div class="empty card" role="alert">
            <h2>{error.status === 0 ? 'Cannot reach the agent' : 'Failed to load'}</h2>
            <p class="soft text">{error.message}</p>
            {(error.status === 0 || error.status >= 500) && <p class="soft">Retrying automatically.</p>}
        </div>
    );
}

/** Skeleton rows, which appear only if the response is slow. */
export function Loading(): JSX.Element {
    return (
        <div class="loading card" role="status">
            <span class="visually-hidden">Loading</span>
        </div>
    );
}
