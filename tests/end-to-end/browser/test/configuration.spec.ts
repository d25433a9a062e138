import type { Page } from '@playwright/test';
import { DEFAULT_DENY, READER, ROOT } from '../data/access';
import { instance, register } from '../data/catalog';
import type { Agent } from '../support/Agent';
import { checkAppearance, fitsInAllWidths } from '../support/appearance';
import { expect, logIn, test } from '../support/test';

const KEY = 'shop/application.yml';
const DESKTOP = { width: 1280, height: 800 };

const settings = (size: number | string) =>
    `spring:\n  datasource:\n    hikari:\n      maximum-pool-size: ${size}\n      connection-timeout: 5000\n`;

const rawValue = async (agent: Agent, key: string) => (await agent.send('GET', `/v1/kv/${key}?raw`)).text();

const records = (page: Page) => page.getByRole('list', { name: /^History of/ }).locator('> li');

const editor = (page: Page) => page.getByRole('textbox', { name: 'Value' });

const underlined = (page: Page) =>
    page.evaluate(() => [...(CSS.highlights.get('code-error') ?? [])].map((range) => range.toString()));

async function save(page: Page): Promise<void> {
    await page.getByRole('button', { name: 'Save' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Save', exact: true }).click();
}

async function createToken(
    agent: Agent,
    name: string,
    Rules: string,
): Promise<{ AccessorID: string; SecretID: string }> {
    await agent.put('/v1/acl/policy', { Name: name, Rules });
    return JSON.parse(await agent.put('/v1/acl/token', { Description: name, Policies: [{ Name: name }] }));
}

/** Logs in as someone who may write the shop's keys and see its instances, and nothing else. */
async function logInAsDeveloper(page: Page, agent: Agent): Promise<void> {
    const rules =
        'key_prefix "shop/" { policy = "write" } service "shop" { policy = "read" } node_prefix "app-" { policy = "read" }';
    const { AccessorID, SecretID } = await createToken(agent, 'developer', rules);
    await logIn(page, SecretID, AccessorID);
}

/** Registers instances of `shop`. Returns a function with which one of them reads its keys and reports the outcome. */
async function startShop(agent: Agent, nodes: readonly string[]) {
    const rules = 'key_prefix "shop/" { policy = "read" } service "shop" { policy = "write" }';
    const { SecretID } = await createToken(agent, 'shop', rules);
    const report = async (Node: string, Status: string, Reason = '') => {
        const read = await agent.send(
            'GET',
            `/v1/kv/shop/?recurse&node=${Node}&service-id=shop-${Node}`,
            undefined,
            SecretID,
        );
        const Candidate = read.headers.get('X-Praetor-Candidate') ?? undefined;
        const Index = Number(read.headers.get('X-Consul-Index'));
        const body = { Node, ServiceID: `shop-${Node}`, Prefix: 'shop/', Index, Status, Reason, Candidate };
        await agent.send('PUT', '/v1/praetor/config-reports', body, SecretID);
    };
    for (const node of nodes) {
        await register(agent, instance(node, 'shop', 'passing'));
        await report(node, 'applied');
    }
    return report;
}

test('a bad change shows its syntax error and its rejection, and is undone', async ({ page, aclAgent: agent }) => {
    await agent.put(`/v1/kv/${KEY}`, settings(20));
    const report = await startShop(agent, ['app-01', 'app-02', 'app-03', 'app-04', 'app-05']);
    await logInAsDeveloper(page, agent);
    await page.goto(`${agent.url}/ui/dc1/kv/shop/?selected=${KEY}`);
    const instances = page.getByRole('region', { name: 'Instances' });
    await expect(instances).toContainText('5 applied');

    await page.getByRole('link', { name: 'Edit' }).click();
    await editor(page).fill(settings('size: -1'));
    await expect(page.getByRole('button', { name: /^Line 4, column \d+: / })).toBeVisible();
    await expect.poll(() => underlined(page)).toHaveLength(1);
    await checkAppearance(page, 'syntax-error');
    await page.setViewportSize(DESKTOP);
    await page.keyboard.press('Control+s');
    const review = page.getByRole('dialog', { name: 'Review changes' });
    await expect(review.getByRole('alert')).toContainText('Invalid YAML at line 4');
    await expect(review.getByRole('button', { name: 'Save invalid YAML' })).toBeVisible();
    await review.getByRole('button', { name: 'Back to editing' }).click();
    expect(await rawValue(agent, KEY)).toBe(settings(20));

    await editor(page).fill(settings(-1));
    await expect(page.getByRole('button', { name: /^Line / })).toHaveCount(0);
    expect(await underlined(page)).toEqual([]);
    await save(page);
    await expect(instances).toContainText('5 not reported yet');
    await report('app-01', 'applied');
    await report('app-02', 'restart-needed', 'spring.datasource cannot change while the application runs');
    await report('app-03', 'rejected', 'maximum-pool-size must be at least 1 <img src=x>');
    await expect(instances).toContainText('1 rejected · 1 restart needed · 2 not reported yet · 1 applied');
    await checkAppearance(page, 'key-reports');
    await page.setViewportSize(DESKTOP);
    await instances.getByRole('button', { name: 'Show 1 more' }).click();
    await expect(instances.getByRole('listitem')).toHaveText([
        /Rejected.*shop-app-03 on app-03.*must be at least 1 <img src=x>/,
        /Restart needed.*shop-app-02.*cannot change/,
        /Not reported yet.*shop-app-04/,
        /Not reported yet.*shop-app-05/,
        /Applied.*shop-app-01/,
    ]);

    await instances.getByRole('link', { name: 'shop-app-03' }).click();
    await expect(page.locator('.page-head')).toContainText(/Passing.*Configuration rejected/);
    await expect(page.getByRole('region', { name: 'Configuration' })).toContainText(/Rejected.*shop\/.*at least 1/);
    await checkAppearance(page, 'instance-reports');
    await page.setViewportSize(DESKTOP);
    await page.goBack();

    await instances.getByRole('button', { name: 'Undo' }).click();
    await expect(page.getByRole('dialog')).toContainText(/will be reverted.*size: -1.*size: 20/);
    await page.getByRole('button', { name: 'Roll back 1 key' }).click();
    await expect(instances).toContainText('5 not reported yet');
    expect(await rawValue(agent, KEY)).toBe(settings(20));
    await report('app-03', 'applied');
    await expect(instances).toContainText('4 not reported yet · 1 applied');

    await page.getByRole('link', { name: 'History' }).last().click();
    await expect(records(page)).toHaveText([
        /updated.*rollback · developer/,
        /updated.*developer/,
        /created.*Initial Management Token/,
    ]);
});

test('the overview leads to a rejected change, and Undo reverts only that change', async ({ page, launch }) => {
    const agent = await launch({ node: 'server-1', configuration: DEFAULT_DENY, token: ROOT });
    await agent.ready();
    const sync = (message: string, Key: string, value: string) =>
        agent.put(`/v1/praetor/sync?prefix=shop/&message=${encodeURIComponent(message)}`, {
            Set: [{ Key, Value: btoa(value) }],
        });
    const pool = (size: number) => `{\n  "password": "hunter2",\n  "size": ${size}\n}\n`;
    await sync('Add the pool', 'shop/settings.json', pool(20));
    const nodes = ['app-01', 'app-02', 'app-03'];
    const report = await startShop(agent, nodes);
    await sync('4f2a91c Shrink the pool', 'shop/settings.json', pool(-1));
    await sync('An unrelated change', 'shop/data', settings(20));
    await Promise.all(nodes.map((node) => report(node, 'rejected', 'settings.json: size must be at least 1')));
    await logInAsDeveloper(page, agent);

    await page.goto(`${agent.url}/ui/dc1/kv/shop/?selected=shop/data`);
    await page.getByRole('region', { name: 'Instances' }).getByRole('button', { name: 'Undo' }).click();
    await expect(page.getByRole('dialog')).toContainText('shop/settings.json will be reverted');
    await page.getByRole('button', { name: 'Cancel' }).click();
    await page.getByRole('link', { name: 'Edit' }).click();
    await expect(page.getByRole('note')).toContainText('This key comes from kv sync');
    await editor(page).fill(settings('size: -1'));
    await expect(page.getByRole('button', { name: /^Line 4, column \d+: / })).toBeVisible();
    await fitsInAllWidths(page, 'rejected-editor');
    await page.setViewportSize(DESKTOP);
    await editor(page).fill(settings(20));
    await expect(page.getByRole('button', { name: /^Line / })).toHaveCount(0);

    await page.goto(`${agent.url}/ui/dc1/services`);
    await expect(page.getByRole('main')).toContainText(/shop.*Passing.*Configuration rejected/);
    await fitsInAllWidths(page, 'rejected-services');
    await page.goto(`${agent.url}/ui/dc1/services/shop`);
    const card = page.getByRole('region', { name: 'Configuration of shop' });
    await expect(card.getByRole('button', { name: 'Undo' })).toBeVisible();
    await fitsInAllWidths(page, 'rejected-service');

    await page.goto(`${agent.url}/ui/dc1/overview`);
    const verdict = page.getByRole('region', { name: 'Verdict' });
    await expect(verdict).toContainText('1 service is rejecting a configuration change');
    await expect(card).toContainText(/3\srejected.*4f2a91c Shrink the pool.*size must be at least 1/);
    await checkAppearance(page, 'rejected-overview');
    await page.setViewportSize(DESKTOP);
    await card.getByRole('link', { name: 'shop/settings.json' }).click();
    await expect(records(page).filter({ hasText: 'Shrink the pool' })).toBeVisible();
    await page.goBack();
    await card.getByRole('button', { name: 'Undo' }).click();
    await expect(page.getByRole('dialog')).toContainText(/will be reverted.*"size": -1.*"size": 20/);
    await expect(page.getByRole('dialog')).not.toContainText('hunter2');
    await fitsInAllWidths(page, 'rejected-undo');
    await page.getByRole('button', { name: 'Roll back 1 key' }).click();
    await expect(card).toHaveCount(0);
    await expect(verdict).not.toContainText('rejecting');
    expect(await rawValue(agent, 'shop/settings.json')).toBe(pool(20));
    expect(await rawValue(agent, 'shop/data')).toBe(settings(20));
});

test('Undo returns to the accepted value after several writes', async ({ page, aclAgent: agent }) => {
    await agent.put(`/v1/kv/${KEY}`, settings(20));
    const report = await startShop(agent, ['app-01']);
    for (const [key, value] of [
        [KEY, settings(-1)],
        [KEY, settings(-2)],
        ['shop/motd', 'Welcome'],
    ]) {
        await agent.put(`/v1/kv/${key}`, value);
        await report('app-01', 'rejected', 'the check exited with 1');
    }
    await logInAsDeveloper(page, agent);
    await page.goto(`${agent.url}/ui/dc1/overview`);
    await page.getByRole('region', { name: 'Configuration of shop' }).getByRole('button', { name: 'Undo' }).click();
    await expect(page.getByRole('dialog')).toContainText(/application.yml will be reverted.*size: -2.*size: 20/);
    await fitsInAllWidths(page, 'rejected-twice-undo');
    await page.getByRole('button', { name: 'Roll back 1 key' }).click();
    await expect.poll(() => rawValue(agent, KEY)).toBe(settings(20));
    expect(await rawValue(agent, 'shop/motd')).toBe('Welcome');
});

test('a candidate appears with its canaries, and is no rejection of the stored keys', async ({
    page,
    aclAgent: agent,
}) => {
    await agent.put(`/v1/kv/${KEY}`, settings(20));
    const report = await startShop(agent, ['app-01', 'app-02', 'app-03']);
    await logInAsDeveloper(page, agent);
    const id = crypto.randomUUID();
    await agent.put(`/v1/praetor/candidates?id=${id}&prefix=shop/&message=4f2a91c+Shrink+the+pool`, {
        Set: [{ Key: KEY, Value: btoa(settings(-1)) }],
        Canaries: ['app-01', 'app-02'].map((Node) => ({ Node, ServiceID: `shop-${Node}` })),
    });
    const renewal = setInterval(() => agent.put(`/v1/praetor/candidate-renew?id=${id}`, '').catch(String), 2000);
    const card = page.getByRole('region', { name: 'Candidate for shop/' });
    try {
        await report('app-01', 'rejected', 'maximum-pool-size must be at least 1');
        const paths = { overview: 'overview', service: 'services/shop', key: `kv/shop/?selected=${KEY}` };
        for (const [name, path] of Object.entries(paths)) {
            await page.goto(`${agent.url}/ui/dc1/${path}`);
            await expect(card).toContainText(/shop\/application.yml before it is stored.*4f2a91c Shrink the pool/);
            await expect(card.getByRole('listitem')).toHaveText([
                /Rejected.*app-01.*at least 1/,
                /Not reported.*app-02/,
            ]);
            await expect(page.getByRole('main')).not.toContainText(/Configuration rejected|rejecting|Undo/);
            await (name === 'key' ? checkAppearance : fitsInAllWidths)(page, `candidate-${name}`);
            await page.setViewportSize(DESKTOP);
        }
        await expect(page.getByRole('region', { name: 'Instances' })).toContainText('1 on a candidate');
    } finally {
        clearInterval(renewal);
    }
    await agent.send('DELETE', `/v1/praetor/candidates?id=${id}`);
    await expect(card).toHaveCount(0);
});

test('a failed trial appears beside the failure of its canary', async ({ page, aclAgent: agent }) => {
    await logInAsDeveloper(page, agent);
    await agent.put(`/v1/kv/${KEY}`, settings(20));
    await startShop(agent, ['app-01']);
    const id = crypto.randomUUID();
    await agent.put(`/v1/praetor/candidates?id=${id}&prefix=shop/&message=4f2a91c`, {
        Set: [{ Key: KEY, Value: btoa(settings(-1)) }],
        Canaries: [{ Node: 'app-01', ServiceID: 'shop-app-01' }],
    });
    await register(agent, instance('app-01', 'shop', 'critical', 'connection pool exhausted'));
    await agent.send('DELETE', `/v1/praetor/candidates?id=${id}&reason=unhealthy`);

    await page.goto(`${agent.url}/ui/dc1/timeline?filter=shop`);
    await expect(page.getByRole('main')).toContainText(/trial failed.*pool exhausted.*trial started with shop-app-01/);
    await page.goto(`${agent.url}/ui/dc1/services/shop`);
    const trial = page.getByRole('region', { name: /this trial/ });
    await trial.getByRole('button', { name: 'Details' }).first().click();
    await expect(trial).toContainText(/health got worse.*4f2a91c.*Keys: shop\/application.yml/);
    await checkAppearance(page, 'failed-trial');
});

test('reports stay hidden from a token that cannot read their keys', async ({ page, aclAgent: agent }) => {
    await agent.put(`/v1/kv/${KEY}`, settings(-1));
    const report = await startShop(agent, ['app-01']);
    await report('app-01', 'rejected', 'too small');
    await logIn(page, READER);
    const loaded = page.waitForResponse(/config-reports/);
    await page.goto(`${agent.url}/ui/dc1/services/shop/instances/app-01/shop-app-01`);
    expect(await (await loaded).json()).toEqual([]);
    await expect(page.locator('.page-head')).toContainText('Passing');
    await expect(page.getByRole('main')).not.toContainText('Configuration');
});

test('a value that breaks a key rule stays in the editor', async ({ page, launch, watch }) => {
    watch.expect(/status of (400|507) .*\/v1\/txn/);
    const configuration = 'key_rules = [{ prefix = "shop/", validate = true, max_bytes = 2000 }]';
    const agent = await launch({ node: 'server-1', configuration });
    await agent.ready();
    await expect.poll(() => agent.put('/v1/kv/shop/probe.json', '{').catch(String)).toContain('400');
    await agent.put(`/v1/kv/${KEY}`, settings(20));
    await page.goto(`${agent.url}/ui/dc1/kv/${KEY}/edit`);
    await editor(page).fill(settings('['));
    await page.keyboard.press('Control+s');
    await page.getByRole('button', { name: 'Save invalid YAML' }).click();
    await expect(page.getByRole('alert')).toContainText(/Not saved.*shop\/application.yml.*invalid YAML at line/);
    await expect(editor(page)).toHaveValue(settings('['));
    await checkAppearance(page, 'key-rule');
    await page.setViewportSize(DESKTOP);
    await editor(page).fill(settings(30));
    await save(page);
    await expect(page.getByText('Saved.', { exact: true })).toBeVisible();
    await expect(page.getByRole('alert')).toHaveCount(0);

    await page.goto(`${agent.url}/ui/dc1/kv/shop/create`);
    await page.getByLabel('Name').fill('shop/large');
    await editor(page).fill('x'.repeat(3000));
    await page.getByRole('button', { name: 'Create' }).click();
    await expect(page.getByRole('alert')).toContainText(/Not saved.*shop\/.*max_bytes/);
    await expect(editor(page)).toHaveValue('x'.repeat(3000));
});

test('new and duplicated keys are checked, and saving works without the check', async ({ page, agent, watch }) => {
    await page.goto(`${agent.url}/ui/dc1/kv/staging/create`);
    await page.getByLabel('Name').fill('staging/a b.hcl');
    await editor(page).fill('port = = 1');
    await page.getByRole('button', { name: 'Create' }).click();
    await page.getByRole('dialog', { name: 'Invalid HCL' }).getByRole('button', { name: 'Save invalid HCL' }).click();
    await expect(page.getByText('Created staging/a b.hcl.')).toBeVisible();

    await agent.put('/v1/kv/staging/good.yml', settings(20));
    await agent.put('/v1/kv/staging/twice.json', '{"a": 1, "a": 2}');
    await page.getByRole('button', { name: 'Folder', exact: true }).click();
    await page.getByRole('menuitem', { name: 'Duplicate' }).click();
    await page.getByLabel('Name of the duplicate').fill('production/');
    await page.getByRole('button', { name: 'Next' }).click();
    const dialog = page.getByRole('dialog');
    await expect(dialog.getByRole('alert')).toHaveText(/^production\/a b.hcl Invalid HCL.*twice.json Invalid JSON/);
    await expect(dialog.getByRole('button', { name: 'Duplicate 3 keys' })).toBeDisabled();
    await checkAppearance(page, 'invalid-values');
    await page.setViewportSize(DESKTOP);
    await dialog.getByRole('checkbox', { name: 'Write 2 invalid values anyway' }).check();
    await dialog.getByRole('button', { name: 'Duplicate 3 keys' }).click();
    await expect(page.getByText('Duplicated 3 keys.')).toBeVisible();

    watch.expect(/ERR_FAILED .*kv-check/);
    await page.route(/kv-check/, (route) => route.abort());
    await page.goto(`${agent.url}/ui/dc1/kv/staging/good.yml/edit`);
    await editor(page).fill(settings('['));
    await page.keyboard.press('Control+s');
    await expect(page.getByRole('alert')).toHaveText('The agent could not check the syntax of this value.');
    await page.getByRole('dialog').getByRole('button', { name: 'Save', exact: true }).click();
    await expect(page.getByText('Saved.')).toBeVisible();
    expect(await rawValue(agent, 'staging/good.yml')).toBe(settings('['));
});

/** Delays the syntax checks until the returned function is called. */
async function holdChecks(page: Page): Promise<() => void> {
    let release = () => {};
    const released = new Promise<void>((resolve) => {
        release = resolve;
    });
    await page.route(/kv-check/, (route) => released.then(() => route.continue()));
    // On a busy machine, the check's timeout could otherwise end the delay.
    await page.evaluate(() => {
        AbortSignal.timeout = () => new AbortController().signal;
    });
    return release;
}

test('a slow or failed syntax check loses no edit and lets no error pass', async ({ page, agent, watch }) => {
    const writes: string[] = [];
    page.on('request', (request) => request.postData()?.includes('"cas"') && writes.push(request.url()));
    const error = page.locator('[aria-live]').getByRole('button', { name: /^Line / });
    await page.goto(`${agent.url}/ui/dc1/kv/slow/create`);
    let release = await holdChecks(page);
    await page.getByLabel('Name').fill('slow/a.yml');
    await editor(page).fill('a: 1');
    await page.getByRole('button', { name: 'Create' }).click();
    await editor(page).fill('a: [');
    release();
    await expect(error).toBeVisible();
    release = await holdChecks(page);
    await editor(page).fill('a: 2');
    await page.getByRole('button', { name: 'Create' }).dblclick();
    release();
    await expect(page.getByRole('region', { name: 'Value of slow/a.yml' })).toContainText('a: 2');
    expect(writes).toHaveLength(1);

    await page.getByRole('link', { name: 'Edit' }).click();
    release = await holdChecks(page);
    await editor(page).fill('a: 3');
    await save(page);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);
    const checked = page.waitForResponse((response) => response.request().postData() === 'a: 3');
    release();
    await (await checked).finished();
    await editor(page).fill('a: {');
    await expect(error).toBeVisible();
    expect(writes).toHaveLength(1);

    watch.expect(/ERR_FAILED .*kv-check/);
    await page.route(/kv-check/, (route) => route.abort());
    const failed = page.waitForEvent('requestfailed', (request) => request.postData() === 'a: [');
    await editor(page).fill('a: [');
    await failed;
    await page.unroute(/kv-check/);
    await page.keyboard.press('Control+s');
    await expect(page.getByRole('button', { name: 'Save invalid YAML' })).toBeVisible();
    expect(await rawValue(agent, 'slow/a.yml')).toBe('a: 2');
});

test('an import writes invalid values only after a confirmation that covers them', async ({ page, agent }) => {
    await agent.put('/v1/kv/imported/old.yml', 'a: 1');
    const values = {
        'old.yml': 'password: hunter2: x',
        '<b>.json': '\xff\x00\x80',
        'large.yml': `a: ${'x'.repeat(300_000)}`,
    };
    const keys = Object.entries(values).map(([name, value]) => ({ key: `imported/${name}`, value: btoa(value) }));
    await page.goto(`${agent.url}/ui/dc1/kv/imported/`);
    await page.getByRole('button', { name: 'Folder', exact: true }).click();
    await page.getByRole('menuitem', { name: 'Import' }).click();
    const dialog = page.getByRole('dialog');
    const buffer = Buffer.from(JSON.stringify(keys));
    await dialog.getByLabel('File').setInputFiles({ name: 'keys.json', mimeType: 'application/json', buffer });
    await dialog.getByRole('button', { name: 'Next' }).click();
    await expect(dialog.getByRole('alert')).toHaveText(
        /^imported\/<b>.json Invalid JSON.*not UTF-8; save it as UTF-8$/,
    );
    await dialog.getByRole('checkbox', { name: 'Write 1 invalid value anyway' }).check();
    await dialog.getByLabel(/^Overwrite/).check();
    await expect(dialog.getByRole('alert')).toContainText('imported/old.yml Invalid YAML at line 1');
    await expect(dialog).not.toContainText('hunter2');
    await expect(dialog.getByRole('button', { name: 'Import 3 keys' })).toBeDisabled();
    await dialog.getByRole('checkbox', { name: 'Write 2 invalid values anyway' }).check();
    await dialog.getByRole('button', { name: 'Import 3 keys' }).click();
    await expect(page.getByText('Imported 3 keys.')).toBeVisible();
    expect(await rawValue(agent, 'imported/old.yml')).toBe(values['old.yml']);
});

test('a rejection leads the list of 500 instances, which the keyboard can extend', async ({ page, agent }) => {
    await agent.put(`/v1/kv/${KEY}`, settings(-1));
    const Index = Number((await agent.send('GET', '/v1/kv/shop/?recurse')).headers.get('X-Consul-Index'));
    const start = async (number: number) => {
        const Node = `pool-${number}`;
        await register(agent, instance(Node, 'shop', 'passing'));
        const Status = number === 599 ? 'rejected' : 'applied';
        await agent.put('/v1/praetor/config-reports', {
            Node,
            ServiceID: `shop-${Node}`,
            Prefix: 'shop/',
            Index,
            Status,
        });
    };
    for (let first = 100; first < 600; first += 20) {
        await Promise.all(Array.from({ length: 20 }, (_, offset) => start(first + offset)));
    }
    await page.goto(`${agent.url}/ui/dc1/kv/shop/?selected=${KEY}`);
    const instances = page.getByRole('region', { name: 'Instances' });
    await expect(instances).toContainText('1 rejected · 499 applied');
    await expect(instances.getByRole('listitem')).toHaveText([
        /Rejected.*pool-599/,
        /pool-100/,
        /pool-101/,
        /pool-102/,
    ]);
    await instances.getByRole('button', { name: 'Show 100 more' }).press('Enter');
    await expect(instances.getByRole('listitem')).toHaveCount(104);
    await expect(instances.getByRole('link', { name: 'shop-pool-103' })).toBeFocused();
    expect(await agent.get('/v1/praetor/config-reports?rejected')).toMatchObject([{ Node: 'pool-599' }]);
});

test('the timeline shows a sync as one change with its message', async ({ page, launch }) => {
    const agent = await launch({ node: 'server-1', configuration: DEFAULT_DENY, token: ROOT });
    await agent.ready();
    const sync = (prefix: string, message: string, values: Record<string, string>) =>
        agent.put(`/v1/praetor/sync?prefix=${prefix}&message=${encodeURIComponent(message)}`, {
            Set: Object.entries(values).map(([name, value]) => ({ Key: prefix + name, Value: btoa(value) })),
        });
    await agent.put(`/v1/kv/${KEY}`, settings(20));
    const texts = Object.fromEntries(Array.from({ length: 700 }, (_, number) => [number, 'x']));
    await sync('shop/texts/', 'Add translations', texts);
    await sync('shop/', '4f2a91c Tune the <b>pool</b>', { 'application.yml': settings(5), 'features/discount': 'on' });
    await logInAsDeveloper(page, agent);
    await page.goto(`${agent.url}/ui/dc1/overview`);
    await expect(page.getByRole('list', { name: 'Recent changes' }).getByRole('listitem')).toHaveText([
        /2 keys synced in shop\/.*4f2a91c Tune/,
        /700 keys synced.*Add translations/,
        /application.yml created/,
    ]);
    await checkAppearance(page, 'overview-sync');
    await page.setViewportSize(DESKTOP);

    await page.getByRole('link', { name: 'All changes' }).click();
    await expect(records(page)).toHaveText([
        /2 keys synced in shop\/.*4f2a91c Tune the <b>pool<\/b>/,
        /700 keys synced.*Add translations/,
        /application.yml created/,
    ]);
    const change = records(page).first();
    await change.getByRole('button', { name: 'Keys' }).click();
    await expect(change.getByRole('listitem').filter({ hasText: 'features/discount created' })).toBeVisible();
    await checkAppearance(page, 'timeline-sync');
    await change.getByRole('button', { name: 'Roll back folder' }).click();
    await page.getByRole('button', { name: 'Roll back 2 keys' }).click();
    await expect(page.getByText('Rolled back 2 keys.')).toBeVisible();
    expect(await rawValue(agent, KEY)).toBe(settings(20));

    const large = records(page).filter({ hasText: 'Add translations' });
    await large.getByRole('button', { name: 'Keys' }).click();
    await large.getByRole('link', { name: 'Show every record' }).click();
    await expect(
        records(page)
            .filter({ hasText: /texts\/\d+ created.*Add translations/ })
            .first(),
    ).toBeVisible();
});
