import { useEffect, useMemo, useState } from 'preact/hooks';
import { type ApiError, withQuery } from '../../api/client';
import { useLive } from '../../api/live';
import type { ServiceSummary } from '../../api/records';
import { useFetched } from '../../api/useFetched';
import { useKept } from '../../part/useKept';
import { useDatacenter } from '../../route/router';
import { both } from '../../text/serverFilter';
import { type ServiceRow, serviceRows } from './serviceRows';

interface Services {
    readonly rows: readonly ServiceRow[] | undefined;
    readonly error: ApiError | undefined;
}

const PATH = '/v1/internal/ui/services';

/** With this many services, the full list is reloaded less often. A list of 5,000 services is 3 MB. */
const MANY = 1000;

/**
 * Watches the services that match a filter expression. Only services with an instance that is not passing use a
 * blocking query, so health updates immediately. The full list is reloaded after each change.
 */
export function useServices(condition: string | undefined): Services {
    const dc = useDatacenter();
    const [isLarge, setLarge] = useState(false);
    const failing = useLive<readonly ServiceSummary[]>(
        withQuery(PATH, { dc, filter: both(condition, 'Checks.Status != "passing"') }),
    );
    const all = useFetched<readonly ServiceSummary[]>(
        withQuery(PATH, { dc, filter: condition }),
        failing,
        isLarge ? 5 : 1,
    );
    useEffect(() => {
        if (all !== undefined) {
            setLarge(all.length >= MANY);
        }
    }, [all]);
    const rows = useMemo(
        () => (all && failing.value ? serviceRows(all, failing.value) : undefined),
        [all, failing.value],
    );
    return { rows: useKept(rows, failing.error?.isDenied ?? false), error: failing.error };
}
