import { DEFAULT_DENY, ROOT } from '../data/access';
import { instance, register } from '../data/catalog';
import { checkAppearance } from '../support/appearance';
import { paste } from '../support/shell';
import { expect, logIn, test } from '../support/test';

test('the overview covers all datacenters, and commands reach the one on screen', async ({ page, launch, watch }) => {
    test.slow();
    watch.expect(/status of 404|status of 500/);
    const configuration = `${DEFAULT_DENY}\nprimary_datacenter = "dc1"`;
    const dc1 = await launch({ node: 'server-1', configuration, token: ROOT });
    await dc1.ready();
    const dc2 = await launch({
        node: 'server-2',
        flags: ['-dev', '-datacenter=dc2', `-retry-join-wan=${dc1.wanAddress}`],
        configuration: `primary_datacenter = "dc1"\nacl { enabled = true default_policy = "deny" tokens { agent = "${ROOT}" replication = "${ROOT}" } }`,
        token: ROOT,
    });
    await dc2.ready();
    await register(dc1, instance('app-104', 'web', 'passing'));
    await register(dc2, instance('app-104', 'web', 'critical', 'out of memory'));
    await register(dc2, {
        Node: 'app-104',
        Address: '10.0.0.1',
        Checks: [{ CheckID: 'ping', Name: 'Ping', Status: 'critical', Output: 'no reply' }],
    });

    await logIn(page, ROOT);
    await page.goto(`${dc1.url}/ui/`);
    const title = page.getByRole('region', { name: 'Verdict' }).getByRole('heading');
    const datacenters = page.getByRole('list', { name: 'Datacenters' }).getByRole('listitem');
    await expect(title).toHaveText('dc2: 1 service is down');
    await expect(page.getByRole('link', { name: '0 down' })).toHaveCount(0);
    await expect(datacenters).toHaveText([/dc1.*All checks are passing/, /dc2.*app-104: Ping: no reply/]);
    await datacenters.getByRole('link', { name: 'dc2' }).click();
    await expect(page.getByRole('list', { name: 'Causes' })).toContainText('app-104');
    await checkAppearance(page, 'overview-datacenters');

    await page.goto(`${dc1.url}/ui/dc1/services/web/instances`);
    await page.getByRole('combobox', { name: 'Datacenter' }).selectOption('dc2');
    await expect(page).toHaveURL(/\/dc2\/services\/web\/instances$/);
    await page.getByRole('link', { name: /web-app-104/ }).click();
    const command = page.locator('.command code');
    await expect(command).not.toContainText(ROOT);
    await paste(command, dc1);
    expect(await dc2.get('/v1/catalog/service/web')).toEqual([]);

    await page.goto(`${dc1.url}/ui/dc2/nodes/app-104`);
    await paste(command, dc1);
    expect(await dc2.get('/v1/catalog/node/app-104')).toBeNull();
    expect(await dc1.get('/v1/catalog/service/web')).toHaveLength(1);

    await page.goto(`${dc1.url}/ui/`);
    await expect(title).toHaveText('All checks are passing in 2 datacenters');
    await dc2.kill();
    await expect(title).toHaveText('dc2: Health is unknown', { timeout: 60_000 });
    await checkAppearance(page, 'overview-unreachable');
});
