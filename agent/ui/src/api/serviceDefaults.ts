import { settings } from '../settings';
import { escaped, quote } from '../text/serverFilter';
import { ApiError, read, withQuery } from './client';

/** A `service-defaults` config entry. Its other fields are written back as they were read. */
export interface ServiceDefaults {
    readonly Name: string;
    readonly Meta?: Readonly<Record<string, string>>;
    /** 0 if the entry does not exist yet. */
    readonly ModifyIndex: number;
}

/** Lists a service's entry, if any. Check-and-set needs the index in the primary datacenter, where writes go. */
export function serviceDefaultsPath(service: string): string {
    const filter = `Name matches ${quote(`(?i)^${escaped(service)}$`)}`;
    return withQuery('/v1/config/service-defaults', { dc: settings.primaryDatacenter, filter });
}

/** Sets metadata keys with check-and-set, and returns the stored entry. An empty value removes its key. */
export async function saveMeta(
    entry: ServiceDefaults,
    changes: Readonly<Record<string, string>>,
): Promise<ServiceDefaults | undefined> {
    const Meta = Object.fromEntries(
        Object.entries({ ...entry.Meta, ...changes }).filter(([key]) => changes[key] !== ''),
    );
    const path = withQuery('/v1/config', { dc: settings.primaryDatacenter, cas: entry.ModifyIndex });
    const saved = await read<boolean>(path, { method: 'PUT', body: { ...entry, Kind: 'service-defaults', Meta } });
    if (!saved.value) {
        throw new ApiError(409, 'Someone else just changed this config entry, so nothing was saved. Save again.');
    }
    return (await read<readonly ServiceDefaults[]>(serviceDefaultsPath(entry.Name))).value[0];
}
