import type { JSX } from 'preact';
import { withQuery } from '../../api/client';
import { type Cause, useCauses } from '../../api/explain';
import type { Check } from '../../api/records';
import { Since } from '../../part/Since';
import { useDatacenter } from '../../route/router';
import './catalog.css';

/** The delay in milliseconds before a row sends its request, so that rows scrolling past send none. */
const SCROLL_DELAY_MS = 200;

/**
 * Loads the cause of one failing check, for lists that span many services and nodes.
 *
 * @param alike checks of the same service with the same error. The result is for the one that has failed longest
 */
export function useCause(check: Check | undefined, alike: readonly Check[] = []): Cause | undefined {
    const dc = useDatacenter();
    const about = check?.ServiceID === '' ? { node: check.Node } : { service: check?.Sidecar ?? check?.ServiceName };
    const path = withQuery('/v1/praetor/explain/health', { dc, ...about });
    const causes = useCauses(path, check === undefined || check.PeerName ? [] : [check], SCROLL_DELAY_MS);
    const start = ({ Since, Before }: Cause) => Date.parse(Since || Before);
    return [check, ...alike]
        .flatMap((each) => (each && causes(each)) ?? [])
        .reduce<Cause | undefined>((a, b) => (a === undefined || start(b) < start(a) ? b : a), undefined);
}

/** Shows how long a status has lasted, if known. */
export function StatusDuration({ cause }: { cause: Cause | undefined }): JSX.Element | null {
    return cause === undefined ? null : (
        <span class="duration soft">
            <Since since={cause.Since} before={cause.Before} />
        </span>
    );
}
