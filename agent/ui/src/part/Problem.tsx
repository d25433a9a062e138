import type { ComponentChildren, JSX } from 'preact';
import type { ApiError } from '../api/client';
import { LoginButton } from '../session/LoginButton';
import { PermissionDenied } from '../session/PermissionDenied';
import type { Permission } from '../session/permissions';
import { useDecisions } from '../session/usePermission';
import { useSession } from '../session/useSession';
import { settings } from '../settings';
import { denialKind } from '../text/missingRule';
import './Problem.css';

interface EmptyProps {
    readonly title: string;
    /** The permissions that the absent objects need. Required wherever ACLs can be the reason for an empty result. */
    readonly reads?: readonly Permission[];
    /** Whether the servers said that ACLs removed results. */
    readonly isFiltered?: boolean | undefined;
    /** Whether search terms are the likelier reason, unless the user is not logged in. */
    readonly isSearch?: boolean;
    /** Content after the card, such as a deleted object's history. */
    readonly below?: ComponentChildren;
    /** A suggestion. */
    readonly children?: ComponentChildren;
}

/**
 * The empty or "not found" state of every page. Servers omit the objects that a token cannot read, and do not tell an
 * anonymous caller that they did. So this claims that something is absent only if the token could have read it, and
 * otherwise asks for a login.
 */
export function Empty({ title, reads = [], isFiltered, isSearch, below, children }: EmptyProps): JSX.Element {
    const isAnonymous = useSession() === null && settings.aclsEnabled;
    const decisions = useDecisions(reads);
    if (decisions === undefined) {
        return <Loading />;
    }
    const isUnknown = decisions instanceof Error;
    if (isUnknown && ['token-lost', 'no-tokens-yet'].includes(denialKind(decisions.message))) {
        return <Problem error={decisions} />;
    }
    const lacking = reads.filter((_, index) => isUnknown || !decisions[index]);
    const mayBeHidden = lacking.length > 0 || isFiltered;
    if (mayBeHidden && (isAnonymous || !(isSearch || isUnknown))) {
        return <PermissionDenied lacking={lacking} />;
    }
    return (
        <>
            <div class="empty card">
                <h2>{title}</h2>
                {children && <div class="soft">{children}</div>}
                {mayBeHidden && <p class="soft">ACLs may hide some results from your token.</p>}
                {/* A narrower rule can still deny single objects. */}
                {isAnonymous && reads.length > 0 && (
                    <>
                        <p class="soft">You are not logged in, so ACLs may hide some results.</p>
                        <LoginButton />
                    </>
                )}
            </div>
            {below}
        </>
    );
}

/** Explains why data failed to load. */
export function Problem({ error }: { error: ApiError }): JSX.Element {
    // A blocked endpoint or a proxy also responds with 403, and no login helps then.
    if (error.isDenied && /permission|\bACL/i.test(error.message)) {
        return <PermissionDenied message={error.message} />;
    }
    return (
        <div class="empty card" role="alert">
            <h2>{error.status === 0 ? 'Cannot reach the agent' : 'Failed to load'}</h2>
            <p class="soft text">{error.message}</p>
            {error.isTransient && <p class="soft">Retrying automatically.</p>}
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
