import { useMemo } from 'preact/hooks';
import { withQuery } from '../../api/client';
import { type Live, useLive } from '../../api/live';
import type { Instance } from '../../api/records';
import { useDatacenter } from '../../route/router';
import { withSidecarChecks } from './instanceRows';

interface Instances extends Live<readonly Instance[]> {
    /** Whether the service takes part in the mesh, or may through proxies that the token cannot read. */
    readonly isInMesh: boolean;
}

const NONE: readonly Instance[] = [];

/** Watches the instances of a service, each with the checks of its sidecar. A filter applies to both. */
export function useInstances(service: string, query: { peer?: string; filter?: string } = {}): Instances {
    const dc = useDatacenter();
    const path = (list: string) => withQuery(`/v1/health/${list}/${encodeURIComponent(service)}`, { dc, ...query });
    const own = useLive<readonly Instance[]>(path('service'));
    const hasInstances = Boolean(own.value?.length);
    const mesh = useLive<readonly Instance[]>(hasInstances ? path('connect') : undefined);
    // Sidecars that the token cannot read count on no page.
    const isDenied = mesh.error?.isDenied;
    const sidecars = hasInstances && !isDenied ? mesh.value : NONE;
    const value = useMemo(() => own.value && sidecars && withSidecarChecks(own.value, sidecars), [own.value, sidecars]);
    return {
        value,
        error: own.error ?? (isDenied ? undefined : mesh.error),
        isFiltered: Boolean(own.isFiltered),
        isInMesh: Boolean(mesh.value?.length || mesh.isFiltered || own.value?.[0]?.Service.Kind),
    };
}
