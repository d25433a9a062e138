import type { JSX } from 'preact';
import { withQuery } from '../../api/client';
import { useFetched } from '../../api/useFetched';
import { useDatacenter } from '../../route/router';
import { settings } from '../../settings';
import { visible } from '../../text/visible';
import { TextField } from './fields';
import { ALL } from './intentions';

export interface Pair {
    readonly SourceName: string;
    readonly DestinationName: string;
}

export const trimmed = (pair: Pair): Pair => ({
    SourceName: pair.SourceName.trim(),
    DestinationName: pair.DestinationName.trim(),
});

const MAX_SUGGESTIONS = 1000;

/** Fields for a source and a destination, which suggest the registered services. */
export function PairFields({ value, onChange }: { value: Pair; onChange: (pair: Pair) => void }): JSX.Element {
    const services = useFetched<object>(withQuery('/v1/catalog/services', { dc: useDatacenter() }), undefined);
    const names = Object.keys(services ?? {}).filter((name) => !name.endsWith('-sidecar-proxy'));
    // An intention may precede its service, so this is not an error.
    const unknown = [...new Set(Object.values(trimmed(value)))]
        .filter((name) => services && name !== '' && name !== ALL && !Object.hasOwn(services, name))
        .map((name) => `“${visible(name)}”`);
    return (
        <>
            <div class="mesh-fields">
                <TextField
                    label="Source"
                    required
                    list="services"
                    value={value.SourceName}
                    onChange={(SourceName) => onChange({ ...value, SourceName })}
                />
                <TextField
                    label="Destination"
                    required
                    list="services"
                    value={value.DestinationName}
                    onChange={(DestinationName) => onChange({ ...value, DestinationName })}
                />
                <datalist id="services">
                    {names.slice(0, MAX_SUGGESTIONS).map((name) => (
                        <option key={name} value={name} />
                    ))}
                </datalist>
            </div>
            {unknown.length > 0 && (
                <p class="partial text" role="status">
                    No service named {unknown.join(' or ')} is{' '}
                    {settings.aclsEnabled ? 'visible to your token' : 'registered'}.
                </p>
            )}
        </>
    );
}
