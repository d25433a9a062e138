import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { request, withQuery } from '../../api/client';
import { type Live, NOTHING } from '../../api/LiveRead';
import { useOptional } from '../../api/optional';
import { poll, withTimeout } from '../../api/poll';
import { useDatacenter } from '../../route/router';
import './Badges.css';

const POLL_SECONDS = 5;
const TIMEOUT_SECONDS = 30;

export function ClusterOwned(): JSX.Element {
    return (
        <span class="tag catalog-badge" title="Registered without an agent. The servers run the checks.">
            Cluster-owned
        </span>
    );
}

export function Flapping(): JSX.Element {
    return (
        <span
            class="tag catalog-badge held"
            title="A check failed repeatedly, and is held critical until it is stable."
        >
            Flapping
        </span>
    );
}

/** Appears while the protect threshold overrides a service's health filter. */
export function Protected({ service }: { service: string }): JSX.Element | null {
    const path = withQuery('/v1/praetor/health', { dc: useDatacenter(), service, passing: true, count: true });
    const [state, setState] = useState<Live<boolean>>(NOTHING);
    const isProtected = useOptional(state);
    useEffect(() => {
        const end = new AbortController();
        const load = async (signal: AbortSignal) =>
            (await request(path, { signal })).headers.has('X-Praetor-Protected');
        void poll((signal) => withTimeout(load, TIMEOUT_SECONDS, signal), setState, POLL_SECONDS, end.signal);
        return () => end.abort();
    }, [path]);
    return isProtected ? (
        <span
            class="tag catalog-badge held"
            title="Too few instances are passing, so clients also discover the others."
        >
            Protected
        </span>
    ) : null;
}
