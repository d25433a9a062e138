import type { JSX } from 'preact';
import { useLive } from '../../api/live';
import { useDatacenter } from '../../route/router';

interface DatacentersProps {
    /** Empty means all datacenters. */
    readonly value: readonly string[];
    readonly onChange: (value: readonly string[]) => void;
}

/**
 * Selects the datacenters in which a policy applies. Hidden if there is only one, unless the policy already names a
 * datacenter.
 */
export function Datacenters({ value, onChange }: DatacentersProps): JSX.Element | null {
    const own = useDatacenter();
    const known = useLive<readonly string[]>('/v1/catalog/datacenters').value ?? [own];
    const all = [...new Set([...known, ...value])];
    if (all.length < 2 && value.length === 0) {
        return null;
    }
    const toggle = (name: string, isOn: boolean) =>
        onChange(isOn ? [...value, name] : value.filter((each) => each !== name));
    return (
        <fieldset class="field grants">
            <legend class="name">Datacenters</legend>
            <div class="row">
                {all.map((name) => (
                    <label key={name} class="row">
                        <input
                            type="checkbox"
                            checked={value.includes(name)}
                            onChange={(event) => toggle(name, event.currentTarget.checked)}
                        />
                        <span class="text">{name}</span>
                    </label>
                ))}
            </div>
            <span class="hint">
                {value.length === 0
                    ? 'Applies in all datacenters if none is selected.'
                    : 'Applies only in the selected datacenters.'}
            </span>
        </fieldset>
    );
}
