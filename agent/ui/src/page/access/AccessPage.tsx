import type { ComponentChildren, JSX } from 'preact';
import type { ApiError } from '../../api/client';
import { Page } from '../../part/Page';
import { Problem } from '../../part/Problem';
import { Tabs } from '../../part/Tabs';
import { denialKind } from '../../text/missingRule';
import { AccessOff } from './AccessOff';

const TABS = [
    { path: 'tokens', name: 'Tokens' },
    { path: 'policies', name: 'Policies' },
    { path: 'roles', name: 'Roles' },
    { path: 'auth-methods', name: 'Auth methods' },
    { path: 'why', name: 'Check access' },
] as const;

export type AccessTab = (typeof TABS)[number]['path'];

interface AccessPageProps {
    readonly tab: AccessTab;
    readonly actions?: ComponentChildren;
    readonly error?: ApiError | undefined;
    readonly children: ComponentChildren;
}

/** The shared layout of the ACL lists. */
export function AccessPage({ tab, actions, error, children }: AccessPageProps): JSX.Element {
    const isOff = error !== undefined && denialKind(error.message) === 'off';
    return (
        <Page title={TABS.find((each) => each.path === tab)?.name ?? ''} actions={!isOff && actions}>
            <Tabs base="acls" tabs={TABS} current={tab} />
            {isOff ? <AccessOff /> : error && <Problem error={error} />}
            {!isOff && children}
        </Page>
    );
}
