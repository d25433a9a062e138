import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { ApiError } from '../api/client';
import { WhyLink } from '../session/WhyLink';
import { missingRule } from '../text/missingRule';
import { Icon } from './Icon';
import './notices.css';

interface Notice {
    readonly id: number;
    readonly text: string;
    readonly isFault: boolean;
    /** The server's message, if it denied permission. */
    readonly refusal?: string | undefined;
}

const SHOWN = 5_000;
let next = 0;
let add: ((notice: Notice) => void) | undefined;

/** Shows a success notice for a few seconds. */
export function tell(text: string): void {
    add?.({ id: next++, text, isFault: false });
}

/** Shows an error notice until it is dismissed. */
export function tellFault(fault: unknown): void {
    const text = fault instanceof Error ? fault.message : String(fault);
    const refusal = fault instanceof ApiError && fault.isRefusal ? text : undefined;
    const rule = refusal && missingRule(refusal);
    add?.({
        id: next++,
        text: rule ? `${text}\nYour token’s policies are missing this rule:\n${rule}` : text,
        isFault: true,
        refusal,
    });
}

/** Runs an action and shows the outcome. Returns whether it succeeded. */
export async function attempt(work: () => Promise<unknown>, done?: string): Promise<boolean> {
    try {
        await work();
    } catch (fault) {
        tellFault(fault);
        return false;
    }
    if (done !== undefined) {
        tell(done);
    }
    return true;
}

/** Hosts notices. Render it once. */
export function Notices(): JSX.Element {
    const [notices, setNotices] = useState<readonly Notice[]>([]);
    useEffect(() => {
        const close = (id: number) => setNotices((old) => old.filter((each) => each.id !== id));
        add = (notice) => {
            setNotices((old) => [...old.slice(-3), notice]);
            if (!notice.isFault) {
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
                <div key={notice.id} class={notice.isFault ? 'notice fault' : 'notice'}>
                    <span class="text">
                        {notice.text}
                        {notice.refusal !== undefined && (
                            <>
                                {'\n'}
                                <WhyLink refusal={notice.refusal} />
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
