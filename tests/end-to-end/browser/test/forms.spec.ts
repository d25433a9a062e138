import type { Page } from '@playwright/test';
import { ROOT } from '../data/access';
import { instance, register } from '../data/catalog';
import type { Agent } from '../support/Agent';
import { checkAppearance } from '../support/appearance';
import { dropNextWrite } from '../support/faults';
import { expect, logIn, test } from '../support/test';

const EXACT = '/v1/connect/intentions/exact?source=web&destination=db';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function tokensNamed(agent: Agent, name: string): Promise<number> {
    const tokens = await agent.get<readonly { Description: string }[]>('/v1/acl/tokens');
    return tokens.filter(({ Description }) => Description === name).length;
}

test('forms keep their drafts through an expired login', async ({ page, aclAgent, watch }) => {
    watch.expect(/status of 403/);
    await aclAgent.put(EXACT, { Action: 'allow' });
    await register(aclAgent, instance('web-1', 'web', 'passing'));
    const forms = [
        ['intentions/web/db', 'Description', 'kept', 'Save', EXACT],
        ['services/web/policies', /^Flap window/, '2m', 'Save', '/v1/config/service-defaults/web'],
        ['nodes/web-1', /^Reason/, 'new disk', 'Start maintenance anyway', '/v1/health/node/web-1'],
        ['acls/roles/shop-team', 'Policy name', 'unused', 'Save', '/v1/acl/role/name/shop-team'],
    ] as const;
    for (const [path, label, text, action, stored] of forms) {
        const login = JSON.parse(await aclAgent.put('/v1/acl/token', { Policies: [{ Name: 'global-management' }] }));
        await logIn(page, login.SecretID, login.AccessorID);
        await page.goto(`${aclAgent.url}/ui/dc1/${path}`);
        if (path.startsWith('nodes')) {
            await button(page, 'Start maintenance').click();
        }
        await page.getByLabel(label).fill(text);
        const submit = page.locator('form').getByRole('button', { name: action });
        await expect(submit).toBeEnabled();
        await aclAgent.send('DELETE', `/v1/acl/token/${login.AccessorID}`);
        await expect(page.getByRole('heading', { name: 'Your token is no longer valid' }).first()).toBeAttached();
        await expect(page.getByLabel(label)).toHaveValue(text);

        await submit.click();
        await page.locator('form').getByRole('button', { name: 'Log in' }).click();
        await page.getByLabel('Token secret').fill(ROOT);
        await page.keyboard.press('Enter');
        await expect(page.getByRole('heading', { name: 'Your token is no longer valid' })).toHaveCount(0);
        await submit.click();
        await expect(async () => expect(JSON.stringify(await aclAgent.get(stored))).toContain(text)).toPass();
        // The count of logouts would void the next login.
        await page.evaluate(() => localStorage.clear());
    }
});

test('an intention’s names are trimmed, and its metadata is kept', async ({ page, launch }) => {
    const agent = await launch({ node: 'server' });
    await agent.ready();
    await register(agent, instance('db-1', 'db', 'passing'));
    const Meta = { team: 'shop' };
    await agent.send('POST', '/v1/connect/intentions', {
        SourceName: 'a',
        DestinationName: 'db',
        Action: 'allow',
        Meta,
    });

    await page.goto(`${agent.url}/ui/dc1/intentions/create`);
    await page.getByLabel('Source').fill('web ');
    await page.getByLabel('Destination').fill(' db');
    await expect(page.locator('form').getByRole('status')).toHaveText('No service named “web” is registered.');
    await page.getByText('Deny', { exact: true }).click();
    await checkAppearance(page, 'intention-unknown-service');
    await button(page, 'Create intention').click();
    await expect(page.getByText('Created.')).toBeVisible();
    expect(await agent.get(EXACT)).toMatchObject({ Action: 'deny' });

    await page.goto(`${agent.url}/ui/dc1/intentions/a/db`);
    await page.getByLabel('Description').fill('edited');
    await button(page, 'Save').click();
    await expect(page.getByText('Saved.')).toBeVisible();
    expect(await agent.get(EXACT.replace('web', 'a'))).toMatchObject({ Description: 'edited', Meta });
});

test('a double click submits once, and a token cannot expire after zero seconds', async ({ page, aclAgent }) => {
    const created = page.getByRole('dialog', { name: 'Token created' });
    await logIn(page, ROOT);
    await page.goto(`${aclAgent.url}/ui/dc1/acls/tokens/create`);
    await page.getByLabel('Description').fill('Job');
    await page.getByLabel('Expires after').fill('0s');
    await button(page, 'Create token').click();
    await expect(page.getByRole('alert')).toContainText('at least one minute');
    await page.getByLabel('Expires after').fill('1h');
    await page.locator('form').evaluate((form: HTMLFormElement) => {
        form.requestSubmit();
        form.requestSubmit();
    });
    await button(page, 'Done').click();
    expect(await tokensNamed(aclAgent, 'Job')).toBe(1);

    await button(page, 'Duplicate').dblclick();
    await button(page, 'Done').click();
    expect(await tokensNamed(aclAgent, 'Copy of Job')).toBe(1);

    // The second click may also come after the response, and must not dismiss the secret.
    await expect(page.getByRole('heading', { name: 'Copy of Job' })).toBeVisible();
    await button(page, 'Duplicate').click();
    await expect(created).toBeVisible();
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    await button(page, 'Done').click();
    expect(await tokensNamed(aclAgent, 'Copy of Copy of Job')).toBe(1);
});

test('a dropped response is not reported as a failure', async ({ page, aclAgent, watch }) => {
    watch.expect(/ERR_CONNECTION_RESET/);
    await logIn(page, ROOT);
    await page.goto(`${aclAgent.url}/ui/dc1/acls/tokens/create`);
    await page.getByLabel('Description').fill('Job');
    await dropNextWrite(page, '**/v1/acl/token?*');
    await button(page, 'Create token').click();
    await button(page, 'Done').click();
    expect(await tokensNamed(aclAgent, 'Job')).toBe(1);

    await expect(page.getByRole('heading', { name: 'Job' })).toBeVisible();
    await page.getByLabel('Description').fill('Nightly job');
    await dropNextWrite(page, '**/v1/acl/token/*');
    await button(page, 'Save').click();
    await expect(page.getByRole('heading', { name: 'Nightly job' })).toBeVisible();
    await expect(page.locator('form')).not.toContainText(/Someone else|Discard|agent/);

    await dropNextWrite(page, '**/v1/acl/token/*/clone*');
    await button(page, 'Duplicate').click();
    await expect(page.getByText('the change may have been applied')).toBeVisible();
    expect(await tokensNamed(aclAgent, 'Copy of Nightly job')).toBe(1);
});
