import { fitsInAllWidths } from '../support/appearance';
import { expect, test } from '../support/test';

test('two clusters are peered, share a service and are separated', async ({ page, launch, watch }) => {
    const [east, west] = await Promise.all([
        launch({ node: 'east', acceptsPeers: true, needsProcess: true }),
        launch({ node: 'west', acceptsPeers: true, configuration: 'datacenter = "dc2"' }),
    ]);
    await Promise.all([east.ready(), west.ready()]);
    await east.put('/v1/agent/service/register', { Name: 'billing', Port: 8000 });
    const Services = [{ Name: 'billing', Consumers: [{ Peer: 'west' }] }];
    await east.put('/v1/config', { Kind: 'exported-services', Name: 'default', Services });
    const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
    const list = (name: string) => page.getByRole('list', { name });
    const dialog = page.getByRole('dialog');

    await page.goto(`${east.url}/ui/dc1/peers`);
    await click('Generate token');
    await page.getByLabel('Name for the other cluster').fill('west');
    await click('Generate');
    await expect(dialog.locator('code')).toHaveText('••••••••');
    await click('Show');
    await expect(dialog.locator('code')).toHaveText(/^ey/);
    const token = await dialog.locator('code').innerText();
    await fitsInAllWidths(page, 'peering-token');
    await click('Done');
    await expect(list('Peers')).toContainText('Pendingwest');

    watch.expect(/status of [45]00/);
    await page.goto(`${west.url}/ui/dc2/peers`);
    await click('Establish peering');
    await page.getByLabel('Name for the other cluster').fill('east');
    await page.getByLabel('Token from').fill('not a token');
    await click('Establish');
    await expect(dialog.getByRole('alert')).toContainText('token');
    await page.getByLabel('Token from').fill(token);
    await click('Establish');
    await expect(list('Peers')).toContainText('Activeeast1 imported, 0 exported');
    await fitsInAllWidths(page, 'peers-active');
    await page.getByRole('link', { name: 'east' }).click();
    await expect(list('Imported services')).toHaveText('Passingbilling1 instance');
    await fitsInAllWidths(page, 'peer');

    await west.put('/v1/agent/service/register', { Name: 'billing', Port: 8001 });
    await east.put('/v1/agent/check/register', { Name: 'ready', ServiceID: 'billing', TTL: '1h' });
    await expect(list('Imported services')).toHaveText('Downbilling1 instance');
    await page.goto(`${west.url}/ui/dc2/overview`);
    await expect(list('Causes')).toHaveText(/^Downbilling0 of 1 passingPeer east reports/);
    await page.goto(`${west.url}/ui/dc2/services?filter=billing`);
    await expect(page.locator('.list-row')).toHaveText([/^billingpeer eastDown/, /^billingPassing/]);
    await page.getByRole('link', { name: /peer east/ }).click();
    await expect(page.locator('.page-head')).toContainText('billingDown');
    await fitsInAllWidths(page, 'imported-service');

    await page.goto(`${east.url}/ui/dc1/peers/west/exported-services`);
    await expect(list('Exported services')).toHaveText('billing');
    await click('Delete');
    await click('Delete peer');
    await expect(page.getByText('No peers')).toBeVisible();
    await page.goto(`${west.url}/ui/dc2/peers`);
    await expect(list('Peers')).toContainText('Terminatedeast');

    const { PeeringToken } = await (await east.send('POST', '/v1/peering/token', { PeerName: 'again' })).json();
    await west.send('DELETE', '/v1/peering/east');
    await expect(page.getByText('No peers')).toBeVisible();
    await west.send('POST', '/v1/peering/establish', { PeerName: 'east', PeeringToken });
    await expect(list('Peers')).toContainText('Activeeast');
    await east.kill();
    await page.goto(`${west.url}/ui/dc2/overview`);
    await expect(list('Peerings')).toContainText('Failingeast');
    await expect(page.getByRole('region', { name: 'Verdict' })).toContainText('1 peering is failing');
    await fitsInAllWidths(page, 'overview-peering');
});
