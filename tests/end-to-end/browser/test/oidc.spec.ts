import type { Page } from '@playwright/test';
import { DEFAULT_DENY, ROOT } from '../data/access';
import type { Agent } from '../support/Agent';
import { checkAppearance } from '../support/appearance';
import { IdentityProvider } from '../support/IdentityProvider';
import { startPrefixProxy } from '../support/prefixProxy';
import { expect, test } from '../support/test';

let provider: IdentityProvider;

test.beforeAll(async () => {
    provider = await IdentityProvider.start();
});

test.afterAll(() => provider.close());

async function addMethod(agent: Agent, Name: string, DisplayName: string, redirect: string): Promise<void> {
    const Config = {
        OIDCDiscoveryURL: provider.url,
        OIDCClientID: 'praetor',
        OIDCClientSecret: 's',
        AllowedRedirectURIs: [redirect],
    };
    await agent.put('/v1/acl/auth-method', { Name, DisplayName, Type: 'oidc', Config });
    await agent.put('/v1/acl/binding-rule', { AuthMethod: Name, BindType: 'policy', BindName: 'global-management' });
}

async function chooseMethod(page: Page, name: string): Promise<void> {
    await page.getByRole('banner').getByRole('button', { name: 'Log in' }).click();
    await page.getByRole('button', { name: `Log in with ${name}` }).click();
}

test('an OIDC login returns to the page that started it, and failures are explained', async ({
    page,
    aclAgent,
    watch,
}) => {
    watch.expect(/status of 400.*auth-url/);
    await addMethod(aclAgent, 'sso', 'Example SSO', `${aclAgent.url}/ui/oidc/callback`);
    await addMethod(aclAgent, 'elsewhere', '', 'http://localhost:8550/oidc/callback');
    const start = `${aclAgent.url}/ui/dc1/nodes?filter=server`;
    await page.goto(start);

    await chooseMethod(page, 'elsewhere');
    await expect(page.getByRole('dialog').getByRole('alert')).toContainText('/ui/oidc/callback');
    await checkAppearance(page, 'login-oidc');

    await page.getByRole('button', { name: 'Log in with Example SSO' }).click();
    await page.getByRole('link', { name: 'Deny' }).click();
    await expect(page.getByRole('alert')).toHaveText('Example SSO rejected the login: <b>Not today</b>');
    await checkAppearance(page, 'login-oidc-failed');
    await page.getByRole('link', { name: 'Go back and try again' }).click();

    await chooseMethod(page, 'Example SSO');
    const callback = (await page.getByRole('link', { name: 'Allow' }).getAttribute('href')) ?? '';
    // Another tab cannot finish the login, so a link cannot log a user in as someone else.
    const other = await page.context().newPage();
    await other.goto(callback);
    await expect(other.getByRole('alert')).toContainText('not started in this browser tab');
    await expect(other).toHaveURL(`${aclAgent.url}/ui/oidc/callback`);
    await other.close();

    await page.getByRole('link', { name: 'Allow' }).click();
    await expect(page).toHaveURL(start);
    await expect(page.getByRole('row', { name: /server-1/ })).toBeVisible();
    const tokens = () => aclAgent.get<readonly unknown[]>('/v1/acl/tokens?authmethod=sso');
    expect(await tokens()).toHaveLength(1);
    expect(await page.evaluate(() => [localStorage.getItem('praetor-token'), Object.keys(sessionStorage)])).toEqual([
        null,
        ['praetor-token'],
    ]);

    await page.goto(`${aclAgent.url}/ui/dc1/acls/tokens`);
    await page.getByRole('searchbox').fill('identity:sso:ada');
    await expect(page.getByRole('row', { name: /Anonymous/ })).toBeHidden();
    await page.getByRole('row', { name: /sso:ada/ }).click();
    await expect(page.getByRole('heading', { name: 'sso:ada' })).toBeVisible();

    watch.expect(/status of 403/);
    await page.getByRole('button', { name: 'Example SSO login' }).click();
    await page.getByRole('button', { name: 'Log out' }).click();
    await expect.poll(tokens).toHaveLength(0);
});

test('an OIDC login works under a path prefix', async ({ page, launch }) => {
    const configuration = `${DEFAULT_DENY}\nui_config { content_path = "/consul/ui/" }`;
    const agent = await launch({ node: 'below', configuration, token: ROOT });
    await agent.ready();
    const proxy = await startPrefixProxy(agent);
    try {
        await addMethod(agent, 'sso', '', `${proxy.url}/consul/ui/oidc/callback`);
        await page.goto(`${proxy.url}/consul/ui/dc1/nodes`);
        await page.getByRole('banner').getByRole('button', { name: 'Log in' }).click();
        await page.getByRole('checkbox', { name: 'Stay logged in' }).check();
        await page.getByRole('button', { name: 'Log in with sso' }).click();
        await page.getByRole('link', { name: 'Allow' }).click();
        await expect(page.getByRole('row', { name: /below/ })).toBeVisible();
        await expect(page).toHaveURL(`${proxy.url}/consul/ui/dc1/nodes`);
        expect(await page.evaluate(() => localStorage.getItem('praetor-token'))).toContain('sso login');
        expect(proxy.outside).toEqual([]);
    } finally {
        await page.close();
        proxy.close();
    }
});

test('an OIDC login keeps a draft, by using a second window', async ({ page, context, aclAgent, watch }) => {
    watch.expect(/status of 403/);
    const exact = '/v1/connect/intentions/exact?source=web&destination=db';
    await addMethod(aclAgent, 'sso', '', `${aclAgent.url}/ui/oidc/callback`);
    await aclAgent.put(exact, { Action: 'allow' });
    await page.goto(`${aclAgent.url}/ui/dc1/intentions/web/db`);
    await chooseMethod(page, 'sso');
    await page.getByRole('link', { name: 'Allow' }).click();
    await page.getByLabel('Description').fill('kept');
    const [token] = await aclAgent.get<readonly { AccessorID: string }[]>('/v1/acl/tokens?authmethod=sso');
    await aclAgent.send('DELETE', `/v1/acl/token/${token?.AccessorID}`);

    await page.getByRole('main').getByRole('button', { name: 'Log in' }).click();
    const opening = context.waitForEvent('page');
    await page.getByRole('button', { name: 'Log in with sso' }).click();
    const login = await opening;
    await Promise.all([login.waitForEvent('close'), login.getByRole('link', { name: 'Allow' }).click()]);
    await page.getByRole('button', { name: 'Save' }).click();
    await expect(page.getByText('Saved.')).toBeVisible();
    expect(await aclAgent.get(exact)).toMatchObject({ Description: 'kept' });
});
