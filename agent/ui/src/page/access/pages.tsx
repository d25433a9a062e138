import type { ComponentType, JSX } from 'preact';
import { Page } from '../../part/Page';
import { useAddress } from '../../route/router';
import { settings } from '../../settings';
import { AccessOff } from './AccessOff';
import './access.css';
import { AuthMethodPage } from './AuthMethodPage';
import { AuthMethods } from './AuthMethods';
import { CheckAccess } from './CheckAccess';
import { NewPolicy } from './NewPolicy';
import { NewRole } from './NewRole';
import { NewToken } from './NewToken';
import { Policies } from './Policies';
import { PolicyPage } from './PolicyPage';
import { RolePage } from './RolePage';
import { Roles } from './Roles';
import { Settings } from './Settings';
import { TokenPage } from './TokenPage';
import { Tokens } from './Tokens';

/** Routes between the list, detail and create pages of one kind of object. */
function pagesOf(List: ComponentType, One: ComponentType<{ id: string }>, New?: ComponentType): ComponentType {
    return function Pages(): JSX.Element {
        const id = useAddress().segments[2] ?? '';
        // The key discards unsaved edits when the object changes.
        return id === '' ? <List /> : id === 'create' && New ? <New /> : <One key={id} id={id} />;
    };
}

const PAGES: Readonly<Record<string, ComponentType>> = {
    '': Tokens,
    tokens: pagesOf(Tokens, TokenPage, NewToken),
    policies: pagesOf(Policies, PolicyPage, NewPolicy),
    roles: pagesOf(Roles, RolePage, NewRole),
    'auth-methods': pagesOf(AuthMethods, AuthMethodPage),
    why: CheckAccess,
};

function Off(): JSX.Element {
    return (
        <Page title="Access">
            <AccessOff />
        </Page>
    );
}

/** Returns the ACL or settings page for a path, or undefined if there is none. */
export function accessPage([section, kind = '']: readonly string[]): ComponentType | undefined {
    if (section === 'settings') {
        return Settings;
    }
    if (section !== 'acls') {
        return undefined;
    }
    // With ACLs disabled there is nothing to load.
    return settings.aclsEnabled ? PAGES[kind] : Off;
}
