import { afterEach, expect, it, vi } from 'vitest';
import { request } from './client';
import { outageAfter, probeOnce } from './leaderProbe';
import { publishOutage, readMode } from './outage';

const DC1 = { datacenter: 'dc1', isLocal: true };

afterEach(() => {
    publishOutage(DC1, undefined);
    vi.unstubAllGlobals();
});

it('derives the outage from what the servers say', () => {
    const contact = (hasLeader: boolean, silence: number) => ({ kind: 'contact', hasLeader, silence }) as const;
    expect(outageAfter(undefined, contact(true, 900), 10_000)).toBeUndefined();
    const frozen = outageAfter(undefined, contact(true, 4_000), 10_000);
    expect(frozen).toEqual({ kind: 'no-response', lastContact: 6_000 });
    const lost = outageAfter(frozen, { kind: 'no-leader' }, 12_000);
    expect(lost).toEqual({ kind: 'no-leader', lastContact: 6_000 });
    expect(outageAfter(lost, contact(false, 6_100), 12_000)).toBe(lost);
    expect(outageAfter(lost, { kind: 'no-response' }, 20_000)).toBe(lost);
    expect(outageAfter(lost, contact(true, 0), 30_000)).toBeUndefined();
});

it('probes with one request, and confirms a failure with a second', async () => {
    vi.stubGlobal(
        'document',
        Object.assign(new EventTarget(), { baseURI: 'http://agent/ui/', visibilityState: 'visible' }),
    );
    const probe = async (...responses: Response[]) => {
        const remaining = [...responses];
        const fetch = vi.fn(async () => remaining.shift());
        vi.stubGlobal('fetch', fetch);
        const { kind } = await probeOnce('dc1', new AbortController().signal);
        expect(fetch).toHaveBeenCalledTimes(responses.length);
        return kind;
    };
    const failure = (status: number) => new Response('', { status });
    expect(await probe(Response.json([]))).toBe('contact');
    expect(await probe(failure(500), Response.json('10.0.0.1:8300'))).toBe('inconclusive');
    expect(await probe(failure(500), Response.json(''))).toBe('no-leader');
    expect(await probe(failure(403), Response.json(''))).toBe('no-leader');
    expect(await probe(failure(500), failure(500))).toBe('no-response');
    for (const status of [429, 502, 503, 504]) {
        expect(await probe(failure(status), failure(status))).toBe('inconclusive');
    }
});

it('changes only the reads that need the missing leader', () => {
    const paths = ['/v1/kv/a?dc=dc1', '/v1/kv/a', '/v1/kv/a?dc=dc2', '/v1/agent/members', '/v1/peerings'];
    expect(new Set(paths.map(readMode))).toEqual(new Set(['default']));
    publishOutage(DC1, { kind: 'no-leader' });
    expect(paths.map(readMode)).toEqual(['stale', 'stale', 'default', 'default', 'unavailable']);
    publishOutage({ datacenter: 'dc2', isLocal: false }, { kind: 'no-leader' });
    expect(paths.map(readMode)).toEqual(['default', 'default', 'stale', 'default', 'default']);
});

it('sends a waiting read again when an outage begins or ends, but never a write', async () => {
    const sent: string[] = [];
    vi.stubGlobal('document', { baseURI: 'http://agent/ui/' });
    vi.stubGlobal('fetch', (url: string, { method, signal }: RequestInit) => {
        sent.push(`${method} ${url}`);
        return new Promise((_, reject) => signal?.addEventListener('abort', reject));
    });
    void request('/v1/kv/a', { token: '' });
    void request('/v1/kv/b', { token: '', method: 'PUT' });
    await vi.waitFor(() => expect(sent).toHaveLength(2));
    publishOutage(DC1, { kind: 'no-response' });
    await vi.waitFor(() => expect(sent).toHaveLength(3));
    publishOutage(DC1, { kind: 'no-leader' });
    publishOutage(DC1, undefined);
    await vi.waitFor(() =>
        expect(sent).toEqual(['GET /v1/kv/a', 'PUT /v1/kv/b', 'GET /v1/kv/a?stale', 'GET /v1/kv/a']),
    );
});
