import type { JSX } from 'preact';
import { useOptionalFailure } from '../api/optional';
import { useOutage } from '../api/useOutage';
import { useDatacenter } from '../route/router';
import { clockTime } from '../text/time';
import './OutageBanner.css';

/** Says that the page is stale because the datacenter has no leader, or else that a part of it failed to load. */
export function OutageBanner(): JSX.Element | null {
    const outage = useOutage();
    const dc = useDatacenter();
    const failure = useOptionalFailure();
    if (outage === undefined) {
        return failure ? (
            <p class="partial text" role="status">
                This page is incomplete, because a request failed: {failure.message}
            </p>
        ) : null;
    }
    const { kind, lastContact } = outage;
    // Without a last contact, no server has responded, and the leader itself may be fine.
    const silence =
        lastContact === undefined ? `No response from the servers of ${dc}` : `The leader of ${dc} is not responding`;
    return (
        <div class="outage" role="alert">
            <strong class="text">
                <span class="outage-tag">Stale</span> {kind === 'no-leader' ? `${dc} has no leader` : silence}
            </strong>
            <p>
                This page shows the last known state
                {lastContact !== undefined && `, from ${clockTime(new Date(lastContact).toISOString())}`}. Changes fail
                until a leader is back, and the page then updates by itself. If this lasts, run{' '}
                <code>praetor doctor</code> on a server.
            </p>
        </div>
    );
}
