import type { JSX } from 'preact';
import { Icon } from '../../part/Icon';
import { pathOf } from '../../route/address';
import { Link } from '../../route/router';
import { usePermission } from '../../session/usePermission';
import { AddGrant } from './AddGrant';
import { type Grant, type GrantKind, isSameGrant, KINDS } from './grants';
import './GrantsField.css';

interface GrantsFieldProps {
    readonly grants: readonly Grant[];
    readonly onChange: (grants: readonly Grant[]) => void;
    /** The kinds on offer. A role cannot contain roles. */
    readonly kinds: readonly GrantKind[];
}

/** Edits the permissions of a token or role, one per line. */
export function GrantsField({ grants, onChange, kinds }: GrantsFieldProps): JSX.Element {
    const mayWrite = usePermission('acl', 'write') === true;
    const add = (grant: Grant) => onChange([...grants.filter((each) => !isSameGrant(each, grant)), grant]);
    return (
        <fieldset class="field grants">
            <legend class="name">Permissions</legend>
            {grants.length > 0 && (
                <ul class="grants-list">
                    {grants.map((grant) => (
                        <li key={[grant.kind, grant.name, grant.about, ...grant.datacenters].join('\n')}>
                            <span class="soft">{KINDS[grant.kind]}</span>
                            <span class="text">
                                <GrantName grant={grant} />
                                {grant.about && ` for ${grant.about}`}
                                {grant.datacenters.length > 0 && (
                                    <span class="soft"> in {grant.datacenters.join(', ')}</span>
                                )}
                            </span>

                            <button
                                type="button"
                                class="button bare"
                                aria-label={`Remove ${grant.name}`}
                                onClick={() => onChange(grants.filter((each) => each !== grant))}
                            >
                                <Icon name="close" size={14} />
                            </button>
                        </li>
                    ))}
                </ul>
            )}
            {grants.length === 0 && <p class="soft">None yet.</p>}
            {mayWrite && <AddGrant kinds={kinds} onAdd={add} />}
        </fieldset>
    );
}

function GrantName({ grant: { kind, id, name } }: { grant: Grant }): JSX.Element {
    if (id === undefined) {
        return <>{name}</>;
    }
    return <Link to={pathOf('acls', kind === 'policy' ? 'policies' : 'roles', id)}>{name}</Link>;
}
