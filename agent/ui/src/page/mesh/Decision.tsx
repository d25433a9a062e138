import type { JSX } from 'preact';
import type { Action } from '../../api/mesh';
import { Status } from '../../part/Status';

/** Shows an intention's action. An intention without one decides per request. */
export function Decision({ action }: { action: Action | undefined }): JSX.Element {
    if (action === undefined) {
        return <Status health="degraded" label="Per request" />;
    }
    return action === 'allow' ? <Status health="passing" label="Allow" /> : <Status health="critical" label="Deny" />;
}
