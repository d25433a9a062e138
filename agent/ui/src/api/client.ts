import { session } from '../session/token';
import { apiRoot } from './apiRoot';
import { onOutageChange, readMode } from './outage';

/** An error response, or no response at all (status 0). */
export class ApiError extends Error {
    readonly status: number;
    /** The index to block on until the object exists, or 0 if there is none. */
    readonly index: number;

    constructor(status: number, text: string, index = 0) {
        super(text);
        this.status = status;
        this.index = index;
    }

    get isDenied(): boolean {
        return this.status === 403 || this.status === 401;
    }

    /** Whether a retry may succeed. */
    get isTransient(): boolean {
        return this.status === 0 || (this.status >= 429 && !isUnsupported(this));
    }
}

/** A write that got no response from the agent, so the servers may have applied it. */
export class UnknownOutcome extends ApiError {
    constructor(status: number) {
        super(status, 'The agent did not respond, so the change may have been applied. Check before you try again.');
    }
}

/** No response, or a proxy's response in place of the agent's. */
const UNANSWERED = [0, 502, 504];

/** Whether the servers do not support the request, as Consul's do not support Praetor's additions. */
export function isUnsupported(error: unknown): boolean {
    return error instanceof ApiError && error.status === 501;
}

export interface ApiResponse<T> {
    readonly value: T;
    /** The index to block on for the next change, or 0 if there is none. */
    readonly index: number;
    /** Whether ACLs removed results. Servers do not report this to anonymous callers. */
    readonly isFiltered?: boolean;
    /** When a key with a TTL is deleted, in RFC 3339. */
    readonly expires?: string | undefined;
}

export interface RequestOptions {
    readonly method?: 'GET' | 'PUT' | 'POST' | 'DELETE';
    /** Strings and bytes are sent unchanged; anything else is encoded as JSON. */
    readonly body?: unknown;
    readonly signal?: AbortSignal;
    /** Overrides the session's token. */
    readonly token?: string;
    /** Whether any server may respond while there is no leader. The default is true for GET. */
    readonly isRead?: boolean;
}

/** Appends query parameters to a path. Undefined parameters are omitted, and `true` adds the name without a value. */
export function withQuery(path: string, parameters: Record<string, string | number | true | undefined>): string {
    const parts = Object.entries(parameters)
        .filter(([, value]) => value !== undefined)
        .map(([name, value]) => (value === true ? name : `${name}=${encodeURIComponent(String(value))}`));
    return parts.length === 0 ? path : `${path}${path.includes('?') ? '&' : '?'}${parts.join('&')}`;
}

/**
 * Sends a request to the agent that served the UI. The path starts with /v1/. Throws an ApiError for any status other
 * than 2xx. Reads fall back to the last known state while there is no leader; see `outage.ts`.
 */
export async function request(path: string, call: RequestOptions = {}): Promise<Response> {
    if (!(call.isRead ?? (call.method ?? 'GET') === 'GET')) {
        return send(path, call).catch((error) => Promise.reject(asWriteError(error, call)));
    }
    for (;;) {
        const mode = readMode(path);
        if (mode === 'unavailable') {
            throw new ApiError(503, 'No cluster leader: only the leader has this information.');
        }
        const outdated = new AbortController();
        const unsubscribe = onOutageChange(() => readMode(path) !== mode && outdated.abort());
        const signal = call.signal ? AbortSignal.any([call.signal, outdated.signal]) : outdated.signal;
        try {
            return await send(mode === 'stale' ? withQuery(path, { stale: true }) : path, { ...call, signal });
        } catch (error) {
            if (!outdated.signal.aborted || call.signal?.aborted) {
                throw error;
            }
        } finally {
            unsubscribe();
        }
    }
}

function asWriteError(error: unknown, { method = 'GET', isRead = false }: RequestOptions): unknown {
    const isUnknown = method !== 'GET' && !isRead && error instanceof ApiError && UNANSWERED.includes(error.status);
    return isUnknown ? new UnknownOutcome(error.status) : error;
}

/** Converts a network failure, which can also interrupt a response's body. */
function unreachable(error: unknown, call: RequestOptions): unknown {
    return call.signal?.aborted ? error : new ApiError(0, 'Cannot reach the agent.');
}

async function send(path: string, call: RequestOptions): Promise<Response> {
    const headers = new Headers();
    const token = call.token ?? session()?.secret;
    if (token) {
        headers.set('X-Consul-Token', token);
    }
    const init: RequestInit = { method: call.method ?? 'GET', headers, cache: 'no-store', credentials: 'same-origin' };
    if (call.signal) {
        init.signal = call.signal;
    }
    if (call.body !== undefined) {
        const isRaw = typeof call.body === 'string' || call.body instanceof Blob || call.body instanceof Uint8Array;
        init.body = isRaw ? (call.body as BodyInit) : JSON.stringify(call.body);
    }
    let response: Response;
    try {
        response = await fetch((await apiRoot()) + path, init);
    } catch (error) {
        throw unreachable(error, call);
    }
    if (!response.ok) {
        const text = (await response.text().catch(() => '')).trim();
        throw new ApiError(response.status, text || defaultMessage(response.status), indexOf(response));
    }
    return response;
}

function defaultMessage(status: number): string {
    return status === 404 ? 'Not found.' : `The agent returned status ${status}.`;
}

function indexOf(response: Response): number {
    return Number(response.headers.get('X-Consul-Index') ?? 0);
}

/** Key flags have 64 bits, more than a JavaScript number holds, so large values are parsed as strings. */
export function parseJson(text: string): unknown {
    // Quotes inside JSON strings are escaped, so this can match only a property name.
    return JSON.parse(text.replace(/"Flags":(\s*)(\d{16,})/g, '"Flags":$1"$2"'));
}

/** Sends a request and parses the JSON response. */
export async function read<T>(path: string, call: RequestOptions = {}): Promise<ApiResponse<T>> {
    const response = await request(path, call);
    const text = await response.text().catch((error) => Promise.reject(asWriteError(unreachable(error, call), call)));
    return {
        value: (text === '' ? null : parseJson(text)) as T,
        index: indexOf(response),
        isFiltered: response.headers.get('X-Consul-Results-Filtered-By-ACLs') === 'true',
        expires: response.headers.get('X-Praetor-Expires') ?? undefined,
    };
}
