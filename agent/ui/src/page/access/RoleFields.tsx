import type { JSX } from 'preact';
import type { Role } from '../../api/acl';
import { GrantsField } from './GrantsField';
import { grantsOf, holderOf } from './grants';
import { NameFields } from './NameFields';

export type RoleText = Omit<Role, 'ID' | 'ModifyIndex'>;

interface RoleFieldsProps {
    readonly role: RoleText;
    readonly onChange: (part: Partial<RoleText>) => void;
}

export function RoleFields({ role, onChange }: RoleFieldsProps): JSX.Element {
    return (
        <>
            <NameFields value={role} onChange={onChange} />
            <GrantsField
                grants={grantsOf(role)}
                kinds={['policy', 'service', 'node', 'template']}
                onChange={(grants) => {
                    const { Roles, ...parts } = holderOf(grants);
                    onChange(parts);
                }}
            />
        </>
    );
}
