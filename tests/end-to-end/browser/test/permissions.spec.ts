import type { Page } from '@playwright/test';
import { createToken, READER, ROOT } from '../data/access';
import { checkAppearance } from '../support/appearance';
import { RESULTS } from '../support/directories';
import { expect, logIn, test } from '../support/test';

const decision = (page: Page, level: string) =>
    page.getByRole('listitem').filter({ has: page.getByRole('heading', { name: level, exact: true }) });

test('a suggested rule only adds permissions', { tag: '@gate' }, async ({ page, aclAgent, watch }) => {
    const token = await createToken(aclAgent, 'deploy', 'service_prefix "shop" { policy = "write" }');
    const send = (path: string, body: object) => aclAgent.send('PUT', path, body, token.SecretID);
    const rule = 'service "shop-ui" { policy = "write" intentions = "write" }';

    // The token's owner sees the rule in the error of a denied request.
    watch.expect(/status of 403/);
    await logIn(page, token.SecretID, token.AccessorID);
    await aclAgent.put('/v1/connect/intentions/exact?source=cart&destination=shop-ui', { Action: 'deny' });
    await page.goto(`${aclAgent.url}/ui/dc1/intentions/cart/shop-ui`);
    await expect(page.locator('form')).toContainText(rule);

    await logIn(page, ROOT);
    await page.goto(`${aclAgent.url}/ui/dc1/acls/why?accessor=${token.AccessorID}&resource=intention&segment=shop-ui`);
    await expect(decision(page, 'write')).toContainText('Denied');
    await page.getByRole('link', { name: 'Create a policy with this rule' }).click();
    await page.getByLabel('Name').fill('suggested');
    await page.getByRole('button', { name: 'Create policy' }).click();
    await expect(page.getByRole('heading', { name: 'suggested' })).toBeVisible();
    await aclAgent.put(`/v1/acl/token/${token.AccessorID}`, { Policies: [{ Name: 'deploy' }, { Name: 'suggested' }] });

    await send('/v1/connect/intentions/exact?source=web&destination=shop-ui', { Action: 'allow' });
    await send('/v1/agent/service/register', { Name: 'shop-ui' });
});

test('Check access agrees with a real listing', { tag: '@gate' }, async ({ page, aclAgent }) => {
    const token = await createToken(aclAgent, 'shop-read', 'key_prefix "shop/" { policy = "read" }');
    const list = async (folder: string) =>
        (await aclAgent.send('GET', `/v1/kv/${folder}?keys`, undefined, token.SecretID)).json();
    await aclAgent.put('/v1/kv/shop/colour', 'blue');
    await aclAgent.put('/v1/kv/bank/limit', '100');
    await logIn(page, ROOT);
    await page.goto(`${aclAgent.url}/ui/dc1/acls/why?accessor=${token.AccessorID}&segment=shop/`);

    expect(await list('shop/')).toEqual(['shop/colour']);
    await expect(decision(page, 'list')).toContainText('Allowed');
    await expect(decision(page, 'write')).toContainText('Denied');

    await expect(list('bank/')).rejects.toThrow('404');
    await page.getByLabel('Key', { exact: true }).fill('bank/');
    await expect(decision(page, 'list')).toContainText('Denied');
});

test('Check access names an unknown token, and puts no secret in a URL', async ({ page, aclAgent, watch }) => {
    watch.expect(/status of 404/);
    const urls: string[] = [];
    page.on('request', (request) => urls.push(request.url()));
    page.on('framenavigated', (frame) => urls.push(frame.url()));
    await logIn(page, ROOT);
    await page.goto(`${aclAgent.url}/ui/dc1/acls/why?resource=acl&accessor=${crypto.randomUUID()}`);
    await expect(page.getByRole('alert')).toContainText('No token has this accessor ID');

    const field = page.getByRole('combobox', { name: /^Token/ });
    await field.fill(READER);
    await expect(page.getByRole('main')).toContainText('No rule matches');
    await expect(field).not.toHaveValue(READER);
    const foreign = crypto.randomUUID();
    await field.fill(foreign);
    await expect(page.getByRole('alert')).toContainText('No token has this accessor ID');
    await expect(decision(page, 'read')).toHaveCount(0);
    await checkAppearance(page, 'check-access-unknown');
    expect([...urls, page.url()].filter((url) => url.includes(READER) || url.includes(foreign))).toEqual([]);
});

test('effective rules follow a policy, and its deletion counts the tokens of roles', async ({ page, aclAgent }) => {
    await logIn(page, ROOT);
    await page.goto(`${aclAgent.url}/ui/dc1/acls/tokens/bbbbbbbb-0000-4000-8000-000000000001`);
    await page.getByText('Effective rules').click();
    await expect(page.locator('details')).toContainText('"shop/"');
    const { ID } = await aclAgent.get<{ ID: string }>('/v1/acl/policy/name/shop-write');
    await aclAgent.put(`/v1/acl/policy/${ID}`, { Name: 'shop-write', Rules: 'key "moved" { policy = "read" }' });
    await expect(page.locator('details')).toContainText('"moved"');

    await page.goto(`${aclAgent.url}/ui/dc1/acls/policies/shop-write`);
    await page.getByRole('button', { name: 'Delete' }).click();
    await expect(page.getByRole('dialog')).toContainText('from 1 token and 1 role');
});

test.describe('on a phone', () => {
    test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

    test('a tap on a disabled button shows the reason', async ({ page, aclAgent, watch }) => {
        watch.expect(/status of 403/);
        await logIn(page, READER);
        await page.goto(`${aclAgent.url}/ui/dc1/nodes/server-1`);
        const button = page.getByRole('button', { name: 'Start maintenance' });
        await expect(button).toBeDisabled();
        await button.tap({ force: true });
        await page.screenshot({ path: `${RESULTS}/pictures/denied-action-tapped.png` });
        await expect(page.getByRole('tooltip')).toHaveText('Your token needs node:write on “server-1”.');
        await expect(page.getByRole('tooltip')).toBeInViewport({ ratio: 1 });
        await page.getByRole('heading', { name: 'server-1' }).tap();
        await expect(page.getByRole('tooltip')).toHaveCount(0);
    });
});
