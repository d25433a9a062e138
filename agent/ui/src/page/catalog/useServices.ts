import { useEffect, useMemo, useState } from 'preact/hooks';
import { type ApiError, withQuery } from '../../api/client';
import { useLive } from '../../api/live';
import { useOptional } from '../../api/optional';
import type { Check, ServiceSummary } from '../../api/records';
import { useFetchedOrError } from '../../api/useFetched';
import { usePolled } from '../../api/usePolled';
import { useKept } from '../../part/useKept';
import { useDatacenter } from '../../route/router';
import { both, quote } from '../../text/serverFilter';
import { serviceKey } from './failures';
import { type ServiceRow, serviceRows } from './serviceRows';

interface Services {
    readonly rows: readonly ServiceRow[] | undefined;
    /** All checks that are not passing. */
    readonly checks: readonly Check[] | undefined;
    /** Whether ACLs hid some results. */
    readonly isFiltered: boolean;
    readonly error: ApiError | undefined;
}

export const servicesPath = (dc: string, filter?: string) =>
    withQuery('/v1/internal/ui/services', { dc, filter, instances: true });

export const failingServicesPath = (dc: string, filter?: string) =>
    servicesPath(dc, both(filter, 'Checks.Status != "passing"'));

export const failingChecksPath = (dc: string) =>
    withQuery('/v1/health/state/any', { dc, filter: 'Status != "passing"' });

/** With this many services, the full list is reloaded less often. A list of 5,000 services is 3 MB. */
export const MANY_SERVICES = 1000;
/** With this many failures, a stream of changes is applied in larger batches. */
const MANY_FAILURES = 50;

const paceOfServices = (services: readonly ServiceSummary[] = []) => (services.length >= MANY_FAILURES ? 2000 : 0);
const paceOfChecks = (checks: readonly Check[] = []) => (checks.length >= MANY_FAILURES ? 5000 : 0);

/**
 * Watches the services that match a filter expression. Only services with an instance that is not passing use a
 * blocking query, so health updates immediately. The full list is reloaded after each change.
 */
export function useServices(condition: string | undefined): Services {
    const dc = useDatacenter();
    const [isLarge, setLarge] = useState(false);
    const failing = useLive<readonly ServiceSummary[]>(failingServicesPath(dc, condition), paceOfServices);
    const checks = useLive<readonly Check[]>(failingChecksPath(dc), paceOfChecks);
    const { value: all, error } = useFetchedOrError<readonly ServiceSummary[]>(
        servicesPath(dc, condition),
        failing,
        isLarge ? 5 : 1,
    );
    useEffect(() => {
        if (all !== undefined) {
            setLarge(all.length >= MANY_SERVICES);
        }
    }, [all]);
    const rows = useMemo(
        () => (all && failing.value ? serviceRows(all, failing.value, checks.value) : undefined),
        [all, failing.value, checks.value],
    );
    return {
        rows: useKept(rows, failing.error?.isDenied ?? false),
        checks: checks.value,
        isFiltered: Boolean(failing.isFiltered || checks.isFiltered),
        error: failing.error ?? checks.error ?? error,
    };
}

/** With more names than this, one unfiltered request is cheaper for the servers than a long filter. */
const MAX_FILTERED_NAMES = 20;

/** Returns a filter expression that selects at least these services and their sidecars. */
export function filterForNames(names: readonly string[]): string | undefined {
    return names.length > MAX_FILTERED_NAMES
        ? undefined
        : names
              .map(quote)
              .map((name) => `Service.Service == ${name} or Service.Proxy.DestinationServiceName == ${name}`)
              .join(' or ');
}

/**
 * Returns a lookup for the rows of some local services, for pages that mention them. Polls, because those pages need
 * their connections for their own blocking queries.
 */
export function useServiceRows(names: readonly string[]): (name: string) => ServiceRow | undefined {
    const dc = useDatacenter();
    const filter = filterForNames(names);
    const polled = usePolled<readonly ServiceSummary[]>(
        names.length === 0 ? undefined : servicesPath(dc, filter),
        filter ? 2 : 10,
    );
    const value = useOptional(polled);
    const rows = useMemo(() => new Map(value && serviceRows(value, value).map((row) => [row.key, row])), [value]);
    return (name) => rows.get(serviceKey(name));
}
