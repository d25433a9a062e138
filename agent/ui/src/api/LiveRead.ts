import { denialKind } from '../text/missingRule';
import { ApiError, type ApiResponse, withQuery } from './client';

/** The state of a query that is repeated whenever its result changes. */
export interface Live<T> {
    /** The latest value. Retained while later requests fail with a transient error. */
    readonly value: T | undefined;
    /** The error from the latest request. */
    readonly error: ApiError | undefined;
    /** Whether ACLs removed results from the value. */
    readonly isFiltered?: boolean;
    /** When a key with a TTL is deleted, in RFC 3339. */
    readonly expires?: string | undefined;
}

export const NOTHING: Live<never> = { value: undefined, error: undefined };

/** The I/O and clock that a query depends on. */
export interface Environment {
    readonly read: (path: string, signal: AbortSignal) => Promise<ApiResponse<unknown>>;
    /** Whether a request may wait for a change. Otherwise the query polls. */
    readonly mayBlock: () => boolean;
    /** Whether the value must outlive the token; see `drafts.ts`. */
    readonly hasDraft: () => boolean;
    /** Monotonic time in milliseconds. */
    readonly now: () => number;
    /** Sleeps, returning early if the signal aborts. */
    readonly pause: (milliseconds: number, signal: AbortSignal) => Promise<void>;
}

type Listener = (state: Live<unknown>) => void;

/** The minimum interval between requests in milliseconds, so that a busy cluster cannot keep the browser busy. */
const PACE = 900;
const PACE_WITHOUT_BLOCKING = 2_000;
/** The polling interval for endpoints that return no index and so cannot block. */
const PACE_WITHOUT_INDEX = 5_000;
const MAX_BACKOFF = 15_000;

/** Returns the minimum interval in milliseconds between the request that returned a value and the next one. */
export type Pace<T> = (value: T | undefined) => number;

/** Repeats a blocking query until paused and notifies listeners of each new state. */
export class LiveRead {
    private readonly listeners = new Set<Listener>();
    private state: Live<unknown> = NOTHING;
    /** The index of the latest value, or 0 if the next request must not block. */
    private index = 0;
    private running: AbortController | undefined;

    constructor(
        private readonly path: string,
        private readonly environment: Environment,
        private readonly pace?: Pace<unknown>,
    ) {}

    get hasNoListeners(): boolean {
        return this.listeners.size === 0;
    }

    /** Calls the listener with the current state and every later one. Returns a function that unsubscribes. */
    listen(listener: Listener): () => void {
        this.listeners.add(listener);
        listener(this.state);
        return () => this.listeners.delete(listener);
    }

    resume(): void {
        if (this.running === undefined) {
            this.running = new AbortController();
            void this.run(this.running.signal);
        }
    }

    pause(): void {
        this.running?.abort();
        this.running = undefined;
    }

    /** Discards the value, because another token may see different data. */
    forget(): void {
        this.index = 0;
        this.notify(NOTHING);
    }

    /** Makes the next request return without blocking. */
    refresh(): void {
        this.index = 0;
    }

    /** Skips the backoff after a failure. */
    retryNow(): void {
        if (this.state.error !== undefined) {
            this.restart();
        }
    }

    /** Abandons the request in flight and sends a new one, unless the query is paused. */
    restart(): void {
        if (this.running !== undefined) {
            this.pause();
            this.resume();
        }
    }

    private async run(signal: AbortSignal): Promise<void> {
        let failures = 0;
        while (!signal.aborted) {
            const started = this.environment.now();
            try {
                const waited = this.index;
                const blocks = this.environment.mayBlock();
                const path = blocks && waited > 0 ? withQuery(this.path, { index: waited, wait: '60s' }) : this.path;
                const { state, index } = await this.fetchState(path, signal);
                if (signal.aborted) {
                    return;
                }
                failures = 0;
                // A lower index means a restored or new cluster, so the next request must not wait for the old index.
                this.index = index < waited ? 0 : index;
                if (
                    index !== waited ||
                    waited === 0 ||
                    this.state.error !== undefined ||
                    state.isFiltered !== this.state.isFiltered ||
                    state.expires !== this.state.expires
                ) {
                    this.notify(state);
                }
                const least = blocks ? PACE : PACE_WITHOUT_BLOCKING;
                const pace = index === 0 ? PACE_WITHOUT_INDEX : Math.max(least, this.pace?.(state.value) ?? 0);
                await this.environment.pause(pace - (this.environment.now() - started), signal);
            } catch (cause) {
                if (signal.aborted) {
                    return;
                }
                failures += 1;
                const error = cause instanceof ApiError ? cause : new ApiError(0, String(cause));
                const isHeld = this.environment.hasDraft() && denialKind(error.message) === 'token-lost';
                this.index = 0;
                this.notify({ value: error.isTransient || isHeld ? this.state.value : undefined, error });
                const backoff = Math.min(MAX_BACKOFF, 500 * 2 ** failures);
                await this.environment.pause(backoff * (0.75 + Math.random() / 2), signal);
            }
        }
    }

    /** A 404 response with an index can be blocked on like any other result. */
    private async fetchState(path: string, signal: AbortSignal): Promise<{ state: Live<unknown>; index: number }> {
        try {
            const { value, index, isFiltered = false, expires } = await this.environment.read(path, signal);
            return { state: { value, error: undefined, isFiltered, expires }, index };
        } catch (cause) {
            if (cause instanceof ApiError && cause.status === 404 && cause.index > 0) {
                return { state: { value: undefined, error: cause }, index: cause.index };
            }
            throw cause;
        }
    }

    private notify(state: Live<unknown>): void {
        this.state = state;
        for (const listener of this.listeners) {
            listener(state);
        }
    }
}
