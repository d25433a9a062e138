import type { JSX } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { ApiError } from '../api/client';
import { CheckAccessLink } from '../session/CheckAccessLink';
import { LoginButton } from '../session/LoginButton';
import { denialKind, TOKEN_LOST } from '../text/missingRule';
import { Icon } from './Icon';
import './notices.css';

interface Notice {
    readonly id: number;
    readonly text: string;
    readonly isError: boolean;
    /** The server's message, if it denied permission. */
    readonly denial?: string | undefined;
}

const SHOWN = 5_000;
let next = 0;
let add: ((notice: Notice) => void) | undefined;

/** Shows a success notice for a few seconds. */
export function notify(text: string): void {
    add?.({ id: next++, text, isError: false });
}

/** Shows an error notice until it is dismissed. */
export function notifyError(error: unknown): void {
    const message = error instanceof Error ? error.message : String(error);
    const text = denialKind(message) === 'token-lost' ? TOKEN_LOST : message;
    const denial = error instanceof ApiError && error.isDenied ? text : undefined;
    add?.({ id: next++, text, isError: true, denial });
}

/** Runs an action and shows the outcome. Returns whether it succeeded. */
export async function attempt(work: () => Promise<unknown>, done?: string): Promise<boolean> {
    try {
        await work();
    } catch (error) {
        notifyError(error);
        return false;
    }
    if (done !== undefined) {
        notify(done);
    }
    return true;
}

/** Hosts notices. Render it once. */
export function Notices(): JSX.Element {
    const [notices, setNotices] = useState<readonly Notice[]>([]);
    useLayoutEffect(() => {
        const close = (id: number) => setNotices((old) => old.filter((each) => each.id !== id));
        add = (notice) => {
            setNotices((old) => [...old.slice(-3), notice]);
            if (!notice.isError) {
                setTimeout(() => close(notice.id), SHOWN);
            }
        };
        return () => {
            add = undefined;
        };
    }, []);
    return (
        <div class="notices no-print" role="status" aria-live="polite">
            {notices.map((notice) => (
                <div key={notice.id} class={notice.isError ? 'notice error' : 'notice'}>
                    <span class="text">
                        {notice.text}
                        {notice.denial !== undefined && (
                            <>
                                {'\n'}
                                {notice.text === TOKEN_LOST ? (
                                    <LoginButton isTokenLost />
                                ) : (
                                    <CheckAccessLink denial={notice.denial} />
                                )}
                            </>
                        )}
                    </span>
                    <button
                        type="button"
                        class="button bare"
                        aria-label="Dismiss"
                        onClick={() => setNotices((old) => old.filter((each) => each.id !== notice.id))}
                    >
                        <Icon name="close" size={14} />
                    </button>
                </div>
            ))}
        </div>
    );
}
