import { ApiError, request, withQuery } from './client';
import type { Outage } from './outage';
import { pause } from './poll';
import { whenShown } from './whenShown';

const INTERVAL_MS = 2_000;
const TIMEOUT_MS = 3_000;
/** Followers hear from their leader at least once a second, and take up to ten to give up on it. */
const MAX_SILENCE_MS = 3_000;

/** What one request revealed about the leader. */
export type Sign =
    | { readonly kind: 'no-leader' | 'no-response' | 'inconclusive' }
    | { readonly kind: 'contact'; readonly hasLeader: boolean; readonly silence: number };

/** Returns the outage after a sign, and the same object if nothing has changed. Pure. */
export function outageAfter(outage: Outage | undefined, sign: Sign, now: number): Outage | undefined {
    switch (sign.kind) {
        case 'inconclusive':
            return undefined;
        case 'no-response':
            return outage ?? { kind: 'no-response' };
        case 'no-leader':
            return outage?.kind === 'no-leader' ? outage : { ...outage, kind: 'no-leader' };
        case 'contact': {
            if (sign.hasLeader && sign.silence < MAX_SILENCE_MS) {
                return undefined;
            }
            const kind = sign.hasLeader ? 'no-response' : 'no-leader';
            const lastContact = outage?.lastContact ?? (sign.silence > 0 ? now - sign.silence : undefined);
            return kind === outage?.kind && lastContact === outage.lastContact ? outage : { kind, lastContact };
        }
    }
}

/** Watches a datacenter's leader while the tab is visible, until the signal aborts. */
export async function probeLeader(
    dc: string,
    report: (outage: Outage | undefined) => void,
    signal: AbortSignal,
): Promise<void> {
    let outage: Outage | undefined;
    while (!signal.aborted) {
        const sign = await probeOnce(dc, signal);
        if (!signal.aborted) {
            outage = outageAfter(outage, sign, Date.now());
            report(outage);
        }
        await pause(INTERVAL_MS, signal);
    }
}

/**
 * Any stale read reports the last contact with the leader, so one small read that needs no permission is usually enough.
 * Its failure proves nothing: a server that has just restarted holds it, but so does a healthy secondary datacenter that
 * cannot resolve the anonymous token. `status/leader` then decides, because it needs neither a leader nor a token. It
 * cannot be the only request, because a follower keeps naming a frozen leader until its election timeout.
 */
export async function probeOnce(dc: string, signal: AbortSignal): Promise<Sign> {
    const contact = await send(withQuery('/v1/health/node/-', { stale: true, dc }), signal, contactOf);
    if (contact.kind === 'contact') {
        return contact;
    }
    return send(withQuery('/v1/status/leader', { dc }), signal, async (response) => ({
        kind: (await response.json()) === '' ? 'no-leader' : 'inconclusive',
    }));
}

async function contactOf(response: Response): Promise<Sign> {
    await response.text();
    return {
        kind: 'contact',
        hasLeader: response.headers.get('X-Consul-KnownLeader') !== 'false',
        silence: Number(response.headers.get('X-Consul-LastContact')),
    };
}

async function send(path: string, signal: AbortSignal, signOf: (response: Response) => Promise<Sign>): Promise<Sign> {
    await whenShown(signal);
    const timeout = AbortSignal.timeout(TIMEOUT_MS);
    try {
        // Without the session's token, an expired one cannot fail the probe.
        const options = { signal: AbortSignal.any([signal, timeout]), token: '', isRead: false };
        return await signOf(await request(path, options));
    } catch (error) {
        // An agent that reaches no server returns 500. The pages themselves report a rejected request, and an unreachable
        // agent, for which a proxy returns 502, 503 or 504.
        const isSilent = timeout.aborted || (error instanceof ApiError && error.status === 500);
        return { kind: isSilent ? 'no-response' : 'inconclusive' };
    }
}
