import type { JSX } from 'preact';
import { ApiError } from '../api/client';
import { missingRule } from '../text/missingRule';
import './Fault.css';

/** Shows a form's submission error next to its buttons. */
export function Fault({ fault }: { fault: unknown }): JSX.Element | null {
    if (fault === undefined) {
        return null;
    }
    const text = fault instanceof Error ? fault.message : String(fault);
    const rule = fault instanceof ApiError && fault.isRefusal ? missingRule(text) : undefined;
    return (
        <div class="fault" role="alert">
            <p class="text">{text}</p>
            {rule && (
                <>
                    <p>Your token’s policies are missing this rule:</p>
                    <pre class="text">{rule}</pre>
                </>
            )}
        </div>
    );
}
