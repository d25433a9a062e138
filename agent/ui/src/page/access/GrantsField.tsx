import type { JSX } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { Icon } from '../../part/Icon';
import { useKept } from '../../part/useKept';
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
    // The input row keeps its text while another token's permission is being checked.
    const mayWrite = useKept(usePermission('acl', 'write', true), false) === true;
    // The permission in the input row is already among the grants, so that saving includes it, but is not listed yet.
    const [typed, setTyped] = useState<Grant | undefined>(undefined);
    const listed = grants.filter((each) => typed === undefined || !isSameGrant(each, typed));
    const type = (grant: Grant | undefined) => {
        const next = grant && listed.some((each) => isSameGrant(each, grant)) ? undefined : grant;
        if (next !== undefined || typed !== undefined) {
            setTyped(next);
            onChange(next ? [...listed, next] : listed);
        }
    };
    // Discarding the form's changes removes the typed permission, so the input row starts over.
    const [discards, setDiscards] = useState(0);
    const isDiscarded = typed !== undefined && listed.length === grants.length;
    useLayoutEffect(() => {
        if (isDiscarded) {
            setTyped(undefined);
            setDiscards((number) => number + 1);
        }
    }, [isDiscarded]);
    return (
        <fieldset class="field grants">
            <legend class="name">Permissions</legend>
            {listed.length > 0 && (
                <ul class="grants-list">
                    {listed.map((grant) => (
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
            {listed.length === 0 && <p class="soft">None yet.</p>}
            {(mayWrite || typed) && (
                <AddGrant key={discards} kinds={kinds} onType={type} onAdd={() => setTyped(undefined)} />
            )}
        </fieldset>
    );
}

function GrantName({ grant: { kind, id, name } }: { grant: Grant }): JSX.Element {
    if (id === undefined) {
        return <>{name}</>;
    }
    return <Link to={pathOf('acls', kind === 'policy' ? 'policies' : 'roles', id)}>{name}</Link>;
}
